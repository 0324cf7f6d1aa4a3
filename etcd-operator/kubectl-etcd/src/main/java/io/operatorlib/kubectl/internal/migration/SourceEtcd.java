package io.operatorlib.kubectl.internal.migration;

import io.operatorlib.kubectl.internal.base.Wait;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Terminal;
import io.operatorlib.kubectl.internal.io.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the old etcd of a migration whether it has changed. It runs etcdctl in a temporary pod, and sends only reads. */
final class SourceEtcd {
    /** How long no client may write before the snapshot. A slower writer is noticed by the comparison afterwards. */
    private static final Duration QUIET = Duration.ofSeconds(10);

    /** Sessions of stopped applications end within this time. Waiting for longer leases would prolong the outage. */
    private static final Duration SHORT_LEASE = Duration.ofSeconds(90);

    /** etcd rounds the remaining time down, and looks for expired leases twice a second. */
    private static final int EXPIRY_SECONDS = 3;

    /** Each lease needs a call of kubectl. If one of the others expires later, the comparison tolerates that. */
    private static final int MOST_LEASES = 20;

    /** Enough to recognize an application. */
    private static final int SHOWN_KEYS = 3;

    private static final int DELETE_EVENT = 1;

    private final SourceStatefulSet source;
    private final SourceAccess access;
    private final Kubectl kubectl;
    private final String pod;
    private final List<String> program;
    private final String version;

    SourceEtcd(SourceStatefulSet source, Doc pod, SourceAccess access) {
        this.access = access;
        this.source = source;
        this.kubectl = source.kubectl();
        this.pod = pod.name();
        this.program = access.buildCommand(source);
        try {
            ask("user", "list"); // like a snapshot, this needs the root role
        } catch (Failure e) {
            throw e.isForbidden() ? e : new Failure(e.text() + "\n" + access.describeLogin(source));
        }
        this.version = ask("endpoint", "status").items().stream()
                .findFirst()
                .orElse(Doc.NONE)
                .text("Status.version");
    }

    String version() {
        return version;
    }

    /** The cluster's ID, and the revisions of the keys and of the users. etcd 3.4 does not tell the latter. */
    Doc readState() {
        var header = readHeader(source.pod());
        return Doc.NONE
                .with("clusterId", header.text("cluster_id"))
                .with("revision", header.number("revision"))
                .with(
                        "authRevision",
                        version.startsWith("3.4.") ? 0 : ask("auth", "status").number("authRevision"));
    }

    /**
     * Fails if the pods have different data, because the snapshot is of one pod. A pod that restarts empty can form a second cluster,
     * even with the same ID. Within one cluster, no read gives a lower revision than the read before it.
     */
    void requireOneCluster() {
        for (var other : source.otherPods()) {
            var before = readHeader(source.pod());
            var header = readHeader(other);
            if (!header.is("cluster_id", before.text("cluster_id"))
                    || header.number("revision") < before.number("revision")
                    || header.number("revision") > readHeader(source.pod()).number("revision")) {
                throw new Failure(
                        "the pods of " + source.name() + " do not have the same data: " + describe(source.pod(), before)
                                + ", and " + describe(other, header) + ".\n"
                                + "Repair the old cluster, or migrate with manifests, and name the pod with the right data in spec.endpoints.");
            }
        }
    }

    private static String describe(Doc member, Doc header) {
        return member.name() + " has revision " + header.text("revision") + " of the cluster "
                + Long.toHexString(header.number("cluster_id"));
    }

    private Doc readHeader(Doc member) {
        var header = ask(member, "get", "/", "--keys-only").at("header");
        if (header.number("revision") == 0) {
            throw new Failure("etcdctl has printed no revision of " + member.name());
        }
        return header;
    }

    /** Waits until the sessions of stopped applications have expired, and fails as soon as a client writes. */
    void awaitQuiet(Wait wait) {
        var before = readState();
        wait.show("Checking that no client writes to " + source.name());
        findRenewal(wait, QUIET, state -> requireUnused(before, state))
                .ifPresent(renewal -> new Terminal(kubectl.host()).tell("warning: " + renewal));
    }

    /**
     * Waits for short leases to expire, and describes those that do not. A renewal raises no revision.
     *
     * @param least how long to wait even without leases
     * @param check is called with each result of {@link #readState} meanwhile
     */
    Optional<String> findRenewal(Wait wait, Duration least, Consumer<Doc> check) {
        var host = kubectl.host();
        var quietAt = host.now().plus(least);
        var sessions = new ArrayList<>(listLeases().stream()
                .limit(MOST_LEASES)
                .map(id -> ask("lease", "timetolive", "--keys", "--", Long.toString(id, 16)))
                .filter(lease -> !lease.list("keys").isEmpty() && lease.number("ttl") <= SHORT_LEASE.toSeconds())
                .toList());
        long seconds = EXPIRY_SECONDS
                + sessions.stream()
                        .mapToLong(lease -> lease.number("ttl"))
                        .max()
                        .orElse(0);
        var expiredAt = host.now().plusSeconds(seconds);
        wait.until(this::readState, state -> {
            check.accept(state);
            var now = host.now();
            if (!sessions.isEmpty()) {
                wait.show("Waiting up to " + seconds + "s for leases to expire");
                var alive = listLeases();
                sessions.removeIf(lease -> !alive.contains(lease.number("id")));
            }
            return !now.isBefore(quietAt) && (sessions.isEmpty() || now.isAfter(expiredAt));
        });
        return sessions.isEmpty()
                ? Optional.empty()
                : Optional.of("a client is still running, and renews the lease of "
                        + nameKeys(sessions.stream().flatMap(lease -> lease.list("keys").stream()))
                        + ". In the new cluster, the lease expires with its keys.");
    }

    /** Fails if a client has written between two results of {@link #readState}. */
    void requireUnused(Doc before, Doc after) {
        findChange(before, after).ifPresent(change -> {
            throw new Failure(source.name() + " is still in use: " + change + ".\n"
                    + "Stop all applications that write, and run the command again. For a trial, add --rehearse.");
        });
    }

    /**
     * Describes how two results of {@link #readState} differ. Keys that ended with their lease do not count, because their copies
     * expire too.
     */
    Optional<String> findChange(Doc before, Doc after) {
        long from = before.number("revision");
        long to = after.number("revision");
        if (!after.is("clusterId", before.text("clusterId")) || to < from) {
            return Optional.of("its data was replaced");
        }
        if (after.number("authRevision") != before.number("authRevision")) {
            return Optional.of("its users or roles were edited");
        }
        if (to == from) {
            return Optional.empty();
        }
        String risen = "its revision rose from " + from + " to " + to;
        for (long seen = from; seen < to; ) {
            var events = readEvents(seen + 1);
            long last = events.stream()
                    .mapToLong(event -> event.number("kv.mod_revision"))
                    .max()
                    .orElse(0);
            if (last <= seen) {
                return Optional.of(risen + ", and its history no longer shows whether clients wrote or leases expired");
            }
            var alive = listLeases();
            var writes = events.stream()
                    .filter(event -> event.number("type") != DELETE_EVENT
                            || event.number("prev_kv.lease") == 0
                            || alive.contains(event.number("prev_kv.lease")))
                    .toList();
            if (!writes.isEmpty()) {
                return Optional.of(
                        risen + ", with writes to " + nameKeys(writes.stream().map(event -> event.at("kv.key"))));
            }
            seen = last;
        }
        return Optional.empty();
    }

    /** The first answer of a watch, which has whole revisions. It has no events if the revision is compacted. */
    private List<Doc> readEvents(long revision) {
        var watch = kubectl.host()
                .start(kubectl.command(
                        etcdctl(source.pod(), "watch", "", "--prefix", "--prev-kv", "--rev=" + revision)));
        watch.stop().run();
        var answer = Doc.parse(watch.firstLine());
        if (!answer.exists()) {
            throw new Failure("the changes of " + source.name() + " cannot be read: " + dropLog(watch.firstLine()));
        }
        return answer.list("Events");
    }

    private List<Long> listLeases() {
        return ask("lease", "list").list("leases").stream()
                .map(lease -> lease.number("id"))
                .toList();
    }

    private static String nameKeys(Stream<Doc> encoded) {
        var keys = encoded.map(key -> Text.clean(key.decode())).distinct().toList();
        return String.join(", ", keys.stream().limit(SHOWN_KEYS).toList())
                + (keys.size() > SHOWN_KEYS ? " and other keys" : "");
    }

    private Doc ask(String... arguments) {
        return ask(source.pod(), arguments);
    }

    private Doc ask(Doc member, String... arguments) {
        String output;
        try {
            output = kubectl.run(etcdctl(member, arguments).toArray(String[]::new));
        } catch (Failure e) {
            throw e.isForbidden() ? e : new Failure(member.name() + " cannot be read: " + dropLog(e.text()));
        }
        var answer = Doc.parse("{\"answer\":" + output + "}").at("answer"); // some answers are lists
        if (!answer.exists()) {
            throw new Failure(
                    "etcdctl " + arguments[0] + " has printed no JSON. The StatefulSet must run etcd 3.4 or later");
        }
        return answer;
    }

    /** etcdctl logs each attempt as JSON before its error. A timeout has its cause only there, so the last cause is kept. */
    private static String dropLog(String errors) {
        String error = errors.lines()
                .filter(line -> !line.startsWith("{") && !Kubectl.isExitNotice(line))
                .map(line -> line.replaceFirst("^Error: ", ""))
                .collect(Collectors.joining(" "));
        String cause = errors.lines()
                .map(line -> Doc.parse(line).text("error"))
                .reduce("", (earlier, later) -> Text.or(later, earlier));
        return cause.isEmpty() || cause.endsWith(error) ? error : error + " (" + cause + ")";
    }

    private List<String> etcdctl(Doc member, String... arguments) {
        var command = new ArrayList<>(
                List.of("exec", pod, "--container=" + source.container().text("name"), "--"));
        command.addAll(program);
        command.addAll(List.of(
                "--endpoints=" + access.findEndpoint(source, member),
                "--write-out=json",
                "--dial-timeout=10s",
                "--command-timeout=20s"));
        command.addAll(List.of(arguments));
        return command;
    }
}
