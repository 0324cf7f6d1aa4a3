package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.OperatorPresence;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The health of a cluster, its cause and the next step. The cause is the operator's, unless the Lease, the generation or the pods
 * show that the status is stale.
 */
final class Diagnosis {
    enum Health {
        Healthy(0),
        Degraded(3),
        Unavailable(4),
        Unknown(5);

        final int exitCode;

        Health(int exitCode) {
            this.exitCode = exitCode;
        }
    }

    /** @param command empty if no command does it */
    record Next(String advice, String command) {}

    /** @param stale whether the status of the EtcdCluster cannot be trusted */
    record Verdict(Health health, String reason, String message, Next next, boolean stale) {}

    /** The conditions that make a cluster unhealthy when they are false, the most telling first. */
    private static final List<String> VITAL =
            List.of("Ready", "Available", "DataConsistent", "ClaimsIntact", "SpecAccepted", "Reconciled");

    private final Kubectl kubectl;
    private final Doc cluster;
    private final @Nullable List<Doc> pods;
    private final OperatorPresence operator;
    private final Doc backup;

    /**
     * @param pods null if they cannot be read
     * @param backup the EtcdBackup that has stored the newest state, if one is known
     */
    Diagnosis(Kubectl kubectl, Doc cluster, @Nullable List<Doc> pods, OperatorPresence operator, Doc backup) {
        this.kubectl = kubectl;
        this.cluster = cluster;
        this.pods = pods;
        this.operator = operator;
        this.backup = backup;
    }

    Verdict judge() {
        if (operator.state() == OperatorPresence.State.Absent) {
            return stale(
                    "NoOperator", "no operator observes this cluster, so nothing repairs it, and its status is stale");
        }
        if (!cluster.isObserved() || !cluster.condition("Ready").exists()) {
            return stale(
                    "StatusStale",
                    "the operator has not reported on generation " + cluster.number("metadata.generation")
                            + " of the spec");
        }
        if (cluster.has("metadata.deletionTimestamp")) {
            return new Verdict(
                    reportedHealth(),
                    "Deleting",
                    "the EtcdCluster is being deleted. "
                            + cluster.condition("Ready").text("message"),
                    describeCluster(),
                    false);
        }
        var problem = findProblem();
        if (problem.isPresent()) {
            String reason = problem.get().text("reason");
            // the message of Ready ends with a manifest, which the command replaces
            var available = cluster.condition("Available");
            String message = cluster.has("status.recovery") && available.is("reason", reason)
                    ? available.text("message")
                    : problem.get().text("message");
            String word = problem.get().is("type", "Ready") ? Text.or(cluster.text("status.reason"), reason) : reason;
            return new Verdict(reportedHealth(), word, message, advise(reason), false);
        }
        if (pods == null && operator.state() == OperatorPresence.State.Unknown) {
            return stale(
                    "StatusUnconfirmed",
                    "neither the pods nor the operator's Lease can be read, so the status may be stale");
        }
        var ready = cluster.condition("Ready");
        if (pods != null
                && voters().stream().anyMatch(any -> any.is("health", "Serving") && !isReady(any))
                && !ready.is("reason", "Defragmenting")) {
            return stale("StatusStale", "the status and the pods disagree");
        }
        return new Verdict(Health.Healthy, ready.text("reason"), ready.text("message"), new Next("", ""), false);
    }

    private Optional<Doc> findProblem() {
        var ready = cluster.condition("Ready");
        if (cluster.condition("Available").is("reason", "NoSpace")) {
            return Optional.of(cluster.condition("WithinQuota"))
                    .filter(Doc::exists)
                    .or(() -> Optional.of(cluster.condition("Available")));
        }
        if (cluster.condition("DataConsistent").is("status", "False")
                && !Set.of("QuorumLost", "DataLost", "Restoring", "Paused").contains(ready.text("reason"))) {
            return Optional.of(cluster.condition("DataConsistent"));
        }
        if (!ready.is("status", "True") || cluster.is("spec.paused", "true")) {
            return Optional.of(ready);
        }
        return VITAL.stream()
                .map(cluster::condition)
                .filter(any -> any.is("status", "False"))
                .findFirst();
    }

    private Health reportedHealth() {
        var available = cluster.condition("Available");
        if (available.is("status", "False")
                || !cluster.list("status.database.alarms").isEmpty()
                || hasNoReadyPod()) {
            return Health.Unavailable;
        }
        return available.is("status", "True") ? Health.Degraded : Health.Unknown;
    }

    private Verdict stale(String reason, String message) {
        String ofPods = pods == null || voters().isEmpty()
                ? ""
                : ". The pods of " + voters().stream().filter(this::isReady).count() + " of " + voters().size()
                        + " members are ready";
        String last = findProblem()
                .filter(Doc::exists)
                .map(problem -> ". Last reported: " + Resources.describe(problem))
                .orElse("");
        return new Verdict(
                hasNoReadyPod() ? Health.Unavailable : Health.Unknown,
                reason,
                message + ofPods + last,
                new Next(
                        operator.state() == OperatorPresence.State.Absent
                                ? "Start the operator. To see why it does not run:"
                                : "Look again in a few seconds. If this stays, check the operator:",
                        operator.suggestCheck(kubectl)),
                true);
    }

    private boolean hasNoReadyPod() {
        return pods != null && pods.stream().noneMatch(Resources::isReady);
    }

    private List<Doc> voters() {
        return cluster.list("status.members").stream()
                .filter(any -> any.is("role", "Voter"))
                .toList();
    }

    private Doc podOf(Doc member) {
        return Stream.ofNullable(pods)
                .flatMap(List::stream)
                .filter(pod -> member.is("name", pod.name()))
                .findFirst()
                .orElse(Doc.NONE);
    }

    private boolean isReady(Doc member) {
        return Resources.isReady(podOf(member));
    }

    /** The members of the status. Their pods add what an earlier release or a stale status does not tell. */
    List<Doc> describeMembers(boolean stale) {
        return cluster.list("status.members").stream()
                .map(member -> {
                    var pod = podOf(member);
                    String ofPod = pods == null || isReady(member) || member.is("role", "None")
                            ? ""
                            : pod.exists()
                                    ? Text.or(Resources.describeObstacle(pod), "its pod is not ready")
                                    : "it has no pod";
                    return member.with("node", Text.or(pod.text("spec.nodeName"), member.text("node")))
                            .with(
                                    "role",
                                    !stale && cluster.is("status.leader", member.text("name"))
                                            ? "Leader"
                                            : member.text("role"))
                            .with("health", stale ? "Unknown" : member.text("health"))
                            .with("message", stale ? ofPod : Text.or(member.text("message"), ofPod));
                })
                .toList();
    }

    private Next advise(String reason) {
        String name = cluster.name();
        if (cluster.has("status.recovery") && !reason.equals("Restoring")) {
            return next(
                    "If the lost members cannot come back, go on with the data of "
                            + cluster.text("status.recovery.member") + ":",
                    "etcd",
                    "recover",
                    name);
        }
        return switch (reason) {
            case "QuorumLost" ->
                cluster.has("status.reason")
                        ? restore("Bring the members back, or restore")
                        : next(
                                "Bring the members back, or apply the EtcdRestore in the condition Ready:",
                                "describe",
                                "etcd",
                                name);
            case "DataLost" -> restore("Restore");
            case "NoMajority", "DataDiffers" ->
                restore("Use recover --member with the member that you trust, or restore");
            case "NoSpace" ->
                cluster.is("spec.maintenance.compactWhenFull", "true")
                        ? next(
                                "If the operator cannot free enough, raise spec.options.quotaBackendBytes:",
                                "edit",
                                "etcd",
                                name)
                        : patch(
                                "If the alarm stays, raise spec.options.quotaBackendBytes, or delete the history and keep the present values:",
                                "spec.maintenance.compactWhenFull",
                                true);
            case "MemberCorrupt" -> adviseOnCorruption();
            case "Paused" -> patch("Let the operator act again:", "spec.paused", false);
            case "Hibernated" -> next("To resume the cluster, set spec.size:", "edit", "etcd", name);
            case "SpecInvalid", "EditRefused", "WrongVersion" ->
                next("Correct the spec, or revert the last edit:", "edit", "etcd", name);
            case "Restoring" -> next("Wait for the restore:", "get", "etcdrestores", "--watch");
            case "SnapshotPending" -> next("Wait for the snapshot, or repair its backup:", "get", "etcdbackups");
            case "ForeignMember" ->
                next(
                        "Find the member's ID, and remove it with member remove:",
                        "etcd",
                        "ctl",
                        name,
                        "--",
                        "member",
                        "list");
            case "SecretInvalid",
                    "AuthenticationEnabled",
                    "ObjectRefused",
                    "EarlierData",
                    "BootstrapBroken",
                    "OldOperatorRuns",
                    "OldMembers",
                    "AlarmRaised" -> describeCluster();
            case "PodNotRunning",
                    "MemberSilent",
                    "MemberNotStarted",
                    "TooFewHealthy",
                    "EtcdUnreachable",
                    "NotObserved",
                    "LeaderUnsettled" -> adviseOnPods().orElseGet(this::adviseOnSilence);
            default -> adviseOnPods().orElseGet(() -> isProgressing() ? awaitOperator() : describeCluster());
        };
    }

    private Next restore(String advice) {
        var words = new ArrayList<>(List.of("etcd", "restore", cluster.name(), "--to=latest"));
        if (backup.exists()) {
            words.add("--backup=" + backup.name());
        }
        return next(advice + " the latest stored state:", words.toArray(String[]::new));
    }

    private boolean isProgressing() {
        return cluster.condition("Progressing").is("status", "True");
    }

    private Next awaitOperator() {
        return next("Wait: the operator is working on it.", "get", "etcd", cluster.name(), "--watch");
    }

    private Next adviseOnCorruption() {
        if (isProgressing() && !cluster.is("spec.maintenance.corruptionCheck.replace", "false")) {
            return awaitOperator();
        }
        return cluster.texts("status.corruptMembers").stream()
                .findFirst()
                .map(member ->
                        next("Request the replacement of " + member + ":", "etcd", "replace", cluster.name(), member))
                .orElseGet(this::describeCluster);
    }

    private Optional<Next> adviseOnPods() {
        if (cluster.is("status.reason", "NodeDrained")) {
            return Optional.of(describeCluster()); // the operator's message has the node and the command
        }
        return Stream.ofNullable(pods)
                .flatMap(List::stream)
                .flatMap(pod -> adviseOn(pod).stream())
                .findFirst();
    }

    private Optional<Next> adviseOn(Doc pod) {
        if (pod.condition("PodScheduled").is("reason", "Unschedulable")) {
            return Optional.of(new Next(
                    "No node takes " + pod.name() + ". Uncordon a drained node, or make room:",
                    kubectl.in("").suggest("get", "nodes")));
        }
        return switch (pod.find("status.containerStatuses", "name", "etcd").text("state.waiting.reason")) {
            case "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull" ->
                Optional.of(next("Correct the image, the version or the pull secret:", "edit", "etcd", cluster.name()));
            case "CrashLoopBackOff" ->
                Optional.of(next("See why etcd stops:", "logs", pod.name(), "--previous", "--tail=20"));
            default -> Optional.empty();
        };
    }

    private Next adviseOnSilence() {
        var silent = describeMembers(false).stream()
                .filter(any -> any.is("health", "Silent") && !any.is("node", ""))
                .toList();
        return silent.size() == 1
                ? next(
                        "Check the node " + silent.get(0).text("node") + ". If the member cannot come back:",
                        "etcd",
                        "replace",
                        cluster.name(),
                        silent.get(0).text("name"))
                : next(
                        "Check the pods, their nodes and the network:",
                        "get",
                        "pods",
                        "-l",
                        "etcd_cluster=" + cluster.name(),
                        "-o",
                        "wide");
    }

    private Next describeCluster() {
        return next("Act on the cause above. For the conditions and Events:", "describe", "etcd", cluster.name());
    }

    private Next patch(String advice, String field, boolean value) {
        return next(
                advice,
                "patch",
                "etcd",
                cluster.name(),
                "--type=merge",
                "-p",
                Doc.NONE.with(field, value).toString());
    }

    private Next next(String advice, String... command) {
        return new Next(advice, kubectl.suggest(command));
    }
}
