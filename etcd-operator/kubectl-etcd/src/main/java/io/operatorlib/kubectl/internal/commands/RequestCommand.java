package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.base.Wait;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Sets a field of {@code spec.maintenance.requests}, and waits until the operator has carried it out. */
abstract class RequestCommand extends ChangeCommand {
    private static final String REQUESTS = "spec.maintenance.requests";
    private static final String CONDITION = "RequestsCompleted";

    /** A request that is further ahead was scheduled on purpose. */
    private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(1);

    private enum State {
        OPEN,
        DONE,
        REFUSED
    }

    private final String field;

    /** The ConfigMap in which the operator stores the requests that it has accepted or refused. Later releases keep its format. */
    private Doc record = Doc.NONE;

    RequestCommand(Plugin plugin, String field) {
        super(plugin);
        this.field = field;
    }

    @Command(name = "restart", description = "Restart the members, one at a time.")
    static final class Restart extends RequestCommand {
        Restart(Plugin plugin) {
            super(plugin, "restartAt");
        }
    }

    @Command(name = "defragment", description = "Defragment the members, one at a time.")
    static final class Defragment extends RequestCommand {
        Defragment(Plugin plugin) {
            super(plugin, "defragmentAt");
        }
    }

    @Command(name = "move-leader", description = "Make another member the leader.")
    static final class MoveLeader extends RequestCommand {
        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "MEMBER",
                converter = Resources.Name.class,
                description = "Default: any other member.")
        String member = "";

        MoveLeader(Plugin plugin) {
            super(plugin, "moveLeaderAt");
        }

        @Override
        Doc subject() {
            return Doc.NONE.with("moveLeaderTo", member.isEmpty() ? Doc.NONE : member);
        }
    }

    @Command(name = "replace", description = "Replace a member and its volume.")
    static final class Replace extends RequestCommand {
        @Parameters(index = "1", paramLabel = "MEMBER", converter = Resources.Name.class, description = "The member.")
        String member = "";

        Replace(Plugin plugin) {
            super(plugin, "replaceMember");
        }

        @Override
        Doc subject() {
            return Doc.NONE.with("replaceMember", member);
        }
    }

    /** The fields of the request that name a member. */
    Doc subject() {
        return Doc.NONE;
    }

    @Override
    final int run(Kubectl kubectl, Doc cluster) {
        if (dryRun) {
            // without a kind: kubectl apply would take the fragment for the whole spec
            return printManifest(Doc.NONE.with(REQUESTS, request(cluster, host.now())));
        }
        requireActive(cluster);
        requireOperator(kubectl);
        var now = readServerTime(kubectl, cluster);
        record = readRecord(kubectl, cluster);
        var present = cluster.at(REQUESTS);
        String cancel = kubectl.suggest(
                "patch", "etcd", cluster.name(), "--type=merge", "-p", removal().toString());
        String goesOn = "The request goes on.\n  Follow it: " + kubectl.suggest("etcd", "status", cluster.name())
                + "\n  Cancel the rest: " + cancel;
        if (!present.has(field) || findState(cluster) != State.OPEN) {
            var patch =
                    Doc.NONE.with("metadata.uid", cluster.text("metadata.uid")).with(REQUESTS, request(cluster, now));
            return follow(kubectl, submit(() -> kubectl.patch(Resources.CLUSTERS, cluster.name(), patch), goesOn));
        }
        if (present.time(field).isAfter(now.plus(CLOCKS_DIFFER))
                || !subject().fields().entrySet().stream()
                        .allMatch(asked -> present.at(asked.getKey()).equals(asked.getValue()))) {
            throw new Failure("the request " + label(cluster)
                    + " has not ended, so nothing was changed. Wait for it, or cancel it: " + cancel);
        }
        terminal.tell("The request " + label(cluster) + " is already under way. Following it.");
        aftermath = goesOn;
        return follow(kubectl, cluster);
    }

    private Doc request(Doc cluster, Instant now) {
        subject().fields().values().stream()
                .filter(Doc::exists)
                .forEach(member -> Resources.requireMember(cluster, member.text()));
        var time = Collections.max(List.of(
                now,
                cluster.at(REQUESTS).time(field).plusSeconds(1),
                findRecorded("accepted").time("value").plusSeconds(1),
                cluster.time("metadata.creationTimestamp").plusSeconds(1)));
        return subject().has(field)
                ? subject()
                : subject().with(field, time.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /** With this machine's clock, a restart could skip the newest pods, or wait. The API server dates even a dry run. */
    private Instant readServerTime(Kubectl kubectl, Doc cluster) {
        var patch = Doc.NONE.with("metadata.annotations", Map.of(Resources.GROUP + "/clock", "read"));
        var entry = kubectl.patch(
                        Resources.CLUSTERS, cluster.name(), patch, "--dry-run=server", "--show-managed-fields")
                .find("metadata.managedFields", "manager", Kubectl.MANAGER);
        return entry.has("time") ? entry.time("time") : host.now();
    }

    private int follow(Kubectl kubectl, Doc written) {
        var wait = new Wait(host, timeout);
        var ended = await(kubectl, wait, Resources.CLUSTERS, written, current -> {
            if (!label(current).equals(label(written))) {
                aftermath = "";
                throw new Failure("the request " + label(written)
                        + " is no longer in the spec: another user or a GitOps tool has changed it");
            }
            var state = findState(current);
            String report = current.condition(CONDITION).text("message");
            var ready = current.condition("Ready");
            if (state == State.DONE) {
                // without a quorum, the operator takes a member that has neither pod nor volume for replaced
                String replaced = subject().text("replaceMember");
                if (Resources.listVoters(current).contains(replaced)) {
                    throw giveUp(
                            kubectl,
                            written,
                            replaced + " is still a member: a replacement needs a quorum. For the next step: "
                                    + kubectl.suggest("etcd", "status", written.name()));
                }
                return true;
            }
            if (state == State.REFUSED) {
                throw giveUp(kubectl, written, report);
            }
            String text = Text.or(report, label(current) + " waits")
                    + (ready.is("reason", "AllServing") ? "" : "; " + ready.text("message"));
            // for the next poll, because the operator writes the status after the record
            var before = record;
            record = wait.tryRead(() -> readRecord(kubectl, written)).orElse(before);
            // a defragmentation leaves the cluster at rest between two members, and records each
            boolean blocked = !current.condition("Progressing").is("status", "True") && record.equals(before);
            if (wait.lasts("blocked", blocked)) {
                throw new Failure(text);
            }
            wait.show(text);
            return false;
        });
        print(
                ended,
                List.of("Done: " + label(ended) + ". The leader is " + Text.or(ended.text("status.leader"), "unknown")
                        + "."));
        return 0;
    }

    private String label(Doc cluster) {
        var requests = cluster.at(REQUESTS);
        return field + " "
                + (requests.time(field).equals(Instant.EPOCH)
                        ? requests.text(field)
                        : requests.time(field).toString());
    }

    private static Doc readRecord(Kubectl kubectl, Doc cluster) {
        return kubectl.get("configmaps", cluster.name() + "-latch");
    }

    private Doc findRecorded(String verdict) {
        return Doc.parse(record.at("metadata.annotations")
                        .field(Resources.GROUP + "/requests")
                        .text())
                .at(verdict + "." + field);
    }

    /** The reason of the condition sums up all requests, so only the record tells the state of one. */
    private State findState(Doc cluster) {
        var requests = cluster.at(REQUESTS);
        if (requests.text(field).equals(findRecorded("refused").text())) {
            return State.REFUSED;
        }
        var accepted = findRecorded("accepted");
        boolean ended = accepted.list("subjects").isEmpty();
        if (this instanceof Replace) {
            String member = requests.text(field);
            // a cancelled replacement has ended too, and can be requested again
            boolean replaced = accepted.is("value", member)
                    && ended
                    && !Resources.listVoters(cluster).contains(member);
            return replaced || hasCompletedAll(cluster) ? State.DONE : State.OPEN;
        }
        return ended && requests.time(field).equals(accepted.time("value")) ? State.DONE : State.OPEN;
    }

    private static boolean hasCompletedAll(Doc cluster) {
        var condition = cluster.condition(CONDITION);
        return condition.is("reason", "Completed")
                && condition.number("observedGeneration") == cluster.number("metadata.generation");
    }

    /** With the subject, because the operator refuses {@code moveLeaderTo} alone. */
    private Doc removal() {
        var removed = Doc.NONE.with(field, Doc.NONE);
        for (String name : subject().fields().keySet()) {
            removed = removed.with(name, Doc.NONE);
        }
        return Doc.NONE.with(REQUESTS, removed);
    }

    @Override
    final void withdraw(Kubectl kubectl, Doc written) {
        kubectl.patch(Resources.CLUSTERS, written.name(), removal());
    }
}
