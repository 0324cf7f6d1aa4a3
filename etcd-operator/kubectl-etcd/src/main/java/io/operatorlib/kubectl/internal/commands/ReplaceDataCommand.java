package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.base.Wait;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/**
 * A command that replaces the data of a cluster with an EtcdRestore.
 *
 * <p><b>Flow.</b> Follow the same request if it is under way. Otherwise: propose → tell the loss → ask → read the cluster again →
 * create → wait.
 *
 * <p><b>Guarantees.</b> The EtcdRestore names the source and the cluster ID that were shown. A restore changes that ID, so of two
 * commands that are confirmed at once, only one acts.
 */
abstract class ReplaceDataCommand extends ChangeCommand {
    /** On an EtcdRestore: the command that has created it. */
    private static final String COMMAND = Resources.GROUP + "/command";

    private static final Set<String> ADVANCING = Set.of("Pending", "Restoring", "MembersJoin");

    /** The reasons with which an EtcdRestore leaves the cluster unchanged until a user acts. Any other failure may pass. */
    private static final Set<String> REFUSALS = Set.of(
            ("SpecInvalid AlreadyRestored Expired ClusterMissing ClusterReplaced ClusterNotReady OperatorImageUnknown NameTaken"
                            + " ClusterIdMismatch ClusterHasQuorum KeyMissing TargetUnavailable"
                            + " BackupMissing SnapshotMissing SnapshotAmbiguous Damaged NotASnapshot AnotherCluster NewerVersion BadArgument BucketMissing"
                            + " WrongCredentials AccessDenied WrongRegion StoreFull StoreRefused EtcdCredentials InternalError")
                    .split(" "));

    /** @param spec of the EtcdRestore; the cluster and its ID are added */
    record Proposal(Doc spec, String source, String loses) {}

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask. Required without a terminal.")
    boolean yes;

    private final String verb;

    ReplaceDataCommand(Plugin plugin, String verb) {
        super(plugin);
        this.verb = verb;
    }

    /** @param done the EtcdRestores that have replaced the data, the newest first */
    abstract Proposal propose(Kubectl kubectl, Doc cluster, List<Doc> done);

    /** Tells whether the options given ask for nothing else than this spec. */
    abstract boolean agreesWith(Doc spec, Doc cluster);

    /** The parts of the cluster that must not change between the question and the write. */
    List<Object> readPremises(Doc cluster) {
        return List.of(cluster.text("metadata.uid"), cluster.text("status.clusterId"));
    }

    /** Only another restore helps such a cluster, even if the last one has not ended. */
    static boolean isLost(Doc cluster) {
        return Set.of("QuorumLost", "DataLost")
                .contains(cluster.condition("Ready").text("reason"));
    }

    final boolean repeats(Doc restore, Doc cluster) {
        return restore.at("metadata.annotations").field(COMMAND).text().equals(verb)
                && agreesWith(restore.at("spec"), cluster);
    }

    @Override
    final int run(Kubectl kubectl, Doc cluster) {
        var restores = new ArrayList<>(Resources.listFor(kubectl, Resources.RESTORES, cluster));
        restores.removeIf(any -> hasEnded(any)
                && any.time("metadata.creationTimestamp").isBefore(cluster.time("metadata.creationTimestamp")));
        Collections.reverse(restores);
        var open = restores.stream()
                .filter(any -> !dryRun && !hasEnded(any))
                .filter(any -> !(any.has("status.restored") && isLost(cluster)))
                .findFirst()
                .orElse(Doc.NONE);
        var source = open.at("spec").only("snapshot", "to", "file", "member", "bestVolume", "volume", "undo");
        if (repeats(open, cluster)) {
            terminal.tell(
                    "The EtcdRestore " + open.name() + " with " + source + " is already under way. Following it.");
            return follow(kubectl, open);
        }
        if (open.exists() && !open.has("status.restored")) {
            throw new Failure("another restore of " + cluster.name() + ", with " + source
                    + ", has not ended, so nothing was changed.\n" + describeSequel(kubectl, open));
        }
        if (!dryRun) {
            requireActive(cluster);
            requireOperator(kubectl);
        }
        var proposal = propose(
                kubectl,
                cluster,
                restores.stream().filter(any -> any.has("status.restored")).toList());
        var spec = proposal.spec().with("cluster", cluster.name());
        var manifest = Resources.manifest(
                "EtcdRestore",
                cluster,
                Resources.newName(cluster, verb, host.now()),
                cluster.has("status.clusterId") ? spec.with("clusterId", cluster.text("status.clusterId")) : spec);
        explain(kubectl, cluster, proposal);
        if (dryRun) {
            return printManifest(manifest);
        }
        confirm(kubectl, cluster);
        var written = submit(
                () -> kubectl.create(manifest.with("metadata.annotations", Map.of(COMMAND, verb))),
                describeSequel(kubectl, manifest));
        terminal.tell("Created the EtcdRestore " + written.name() + ".");
        return follow(kubectl, written);
    }

    static boolean hasEnded(Doc restore) {
        var ready = restore.condition("Ready");
        return restore.isObserved()
                && (ready.is("status", "True")
                        || ready.is("reason", "Superseded")
                        || findRefusal(restore).exists());
    }

    /** The condition that tells why the cluster stays unchanged, if any. {@code Failed} also covers the reasons of a later operator. */
    private static Doc findRefusal(Doc restore) {
        var failed = restore.condition("Failed");
        if (failed.is("status", "True")) {
            return failed;
        }
        var ready = restore.condition("Ready");
        return REFUSALS.contains(ready.text("reason")) ? ready : Doc.NONE;
    }

    /** An edit of the storage may not have reached the members, so their pods tell more than the spec. */
    private static String describeUndo(Kubectl kubectl, Doc cluster, Proposal proposal) {
        var pods = findPods(kubectl, cluster);
        if (pods.stream()
                .anyMatch(pod -> pod.find("spec.volumes", "name", "data").has("persistentVolumeClaim"))) {
            return "yes, for at least 24 hours: the present volumes are kept";
        }
        if (pods.isEmpty() && !cluster.has("spec.storage.emptyDir")) {
            return "for at least 24 hours, if the members have volumes"
                    + (cluster.has("spec.storage.persistent") ? " as the spec says" : "");
        }
        return !proposal.spec().has("member") && cluster.condition("Available").is("status", "True")
                ? "yes, to a snapshot that is taken seconds before the data is replaced"
                : "no: the members have no volumes, and no snapshot of their data can be kept";
    }

    private static List<Doc> findPods(Kubectl kubectl, Doc cluster) {
        try {
            return Resources.memberPods(kubectl, cluster);
        } catch (Failure _) {
            return List.of(); // the permission is optional
        }
    }

    private void explain(Kubectl kubectl, Doc cluster, Proposal proposal) {
        tell(
                "Replaces: ",
                "all data of " + kubectl.namespace() + "/" + cluster.name() + " (cluster ID "
                        + Text.or(cluster.text("status.clusterId"), "unknown") + "), with its users");
        tell("With:     ", proposal.source());
        tell("Loses:    ", proposal.loses());
        tell("Undo:     ", describeUndo(kubectl, cluster, proposal));
    }

    private void tell(String label, String text) {
        Text.wrap(label, text, terminal.width(), Integer.MAX_VALUE).forEach(terminal::tell);
    }

    private void confirm(Kubectl kubectl, Doc cluster) {
        if (!yes && !host.hasTerminal()) {
            throw new Failure("there is no terminal to ask on: add --yes to accept this loss. Nothing was changed.");
        }
        if (!yes) {
            terminal.tell("To go on, type the name of the cluster:");
            if (!host.readLine().strip().equals(cluster.name())) {
                throw new Failure("the answer was not " + cluster.name() + ". Nothing was changed.");
            }
        }
        var present = kubectl.get(Resources.CLUSTERS, cluster.name());
        if (!readPremises(present).equals(readPremises(cluster))) {
            throw new Failure("the state of the cluster is no longer the one shown. Nothing was changed. Look again: "
                    + kubectl.suggest("etcd", "status", cluster.name()));
        }
    }

    private int follow(Kubectl kubectl, Doc restore) {
        aftermath = describeSequel(kubectl, restore);
        var wait = new Wait(host, timeout);
        var ended = await(kubectl, wait, Resources.RESTORES, restore, current -> {
            aftermath = describeSequel(kubectl, current);
            var ready = current.condition("Ready");
            String state = Resources.describe(ready);
            if (!current.at("spec").equals(restore.at("spec"))) {
                throw new Failure("the EtcdRestore was edited, and is no longer what you confirmed");
            }
            if (ready.is("status", "True")) {
                return true;
            }
            if (ready.is("reason", "Superseded")) {
                aftermath = "";
                throw new Failure(state);
            }
            var refusal = findRefusal(current);
            if (refusal.exists() && !current.has("status.restored")) {
                throw giveUp(kubectl, restore, Resources.describe(refusal));
            }
            if (wait.lasts("failing", !ADVANCING.contains(ready.text("reason")))) {
                throw new Failure(state);
            }
            if (wait.lasts(
                    "lost",
                    current.has("status.restored")
                            && wait.tryRead(() -> kubectl.get(Resources.CLUSTERS, clusterName))
                                    .filter(ReplaceDataCommand::isLost)
                                    .isPresent())) {
                throw new Failure("the restored cluster has lost its quorum. For the next step: "
                        + kubectl.suggest("etcd", "status", clusterName));
            }
            wait.show(ready.text("reason"), state);
            return false;
        });
        var lines = new ArrayList<>(
                List.of("Restored: " + ended.text("status.restored"), "Missing:  " + ended.text("status.missing")));
        if (ended.has("status.restoredTo")) {
            String proven = ended.text("status.restoredTo.provenRevision");
            lines.add("Proven:   "
                    + (proven.isEmpty() ? "no: no hash of the cluster was compared" : "up to revision " + proven));
        }
        if (ended.has("status.clientsToRestart")) {
            lines.add("Clients:  " + ended.text("status.clientsToRestart"));
        }
        if (ended.has("status.undo")) {
            lines.add("Undo:     " + kubectl.suggest("etcd", "undo", clusterName, ended.name()));
        }
        print(ended, lines);
        return 0;
    }

    private String describeSequel(Kubectl kubectl, Doc restore) {
        return "The EtcdRestore " + restore.name() + " goes on.\n  Follow it: "
                + kubectl.suggest("get", "etcdrestore", restore.name(), "--watch")
                + (restore.has("status.restored")
                        ? "\n  It has replaced the data, and can no longer be cancelled."
                        : "\n  Cancel it, until it shows MembersJoin: "
                                + kubectl.suggest("delete", "etcdrestore", restore.name()));
    }

    @Override
    final void withdraw(Kubectl kubectl, Doc written) {
        kubectl.delete(Resources.RESTORES, written.name());
    }
}
