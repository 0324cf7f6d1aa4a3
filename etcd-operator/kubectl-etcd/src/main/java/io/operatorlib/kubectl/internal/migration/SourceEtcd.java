package io.operatorlib.kubectl.internal.migration;

import io.operatorlib.kubectl.internal.base.Wait;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Terminal;
import io.operatorlib.kubectl.internal.io.Text;
import io.operatorlib.kubectl.internal.migration.SourceEndpoints.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Asks the old etcd of a migration whether it has changed. It sends only reads. */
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
    private final Kubectl kubectl;
    private final Etcdctl etcdctl;
    private final List<Endpoint> endpoints;
    private final List<String> users;
    private final Doc status;

    /** @param pod has etcdctl, with the login */
    SourceEtcd(SourceStatefulSet source, Doc pod, SourceAccess access, Wait wait) {
        this.source = source;
        this.kubectl = source.kubectl();
        this.etcdctl = new Etcdctl(source, pod.name(), access.buildCommand(source));
        this.endpoints = new SourceEndpoints(etcdctl, access, wait).find();
        try {
            this.users = ask("user", "list").texts("users"); // like a snapshot, this needs the root role
        } catch (Failure e) {
            throw access.explain(source, e);
        }
        this.status = ask("endpoint", "status").items().stream()
                .findFirst()
                .orElse(Doc.NONE)
                .at("Status");
    }

    /** The backup needs all to verify its snapshot, because the members may advertise only a shared Service. */
    List<String> listUrls() {
        return endpoints.stream().map(Endpoint::url).distinct().toList();
    }

    private String endpoint() {
        return endpoints.get(0).url();
    }

    /** False for etcd 3.4, which does not tell. */
    boolean needsLogin() {
        return readAuthStatus().is("enabled", "true");
    }

    boolean hasRootRole(String user) {
        return users.contains(user)
                && ask("user", "get", "--", user).texts("roles").contains("root");
    }

    private Doc readAuthStatus() {
        return version().startsWith("3.4.") ? Doc.NONE : ask("auth", "status");
    }

    String version() {
        return status.text("version");
    }

    /** The size of the database's file, which a snapshot keeps. */
    long sizeBytes() {
        return status.number("dbSize");
    }

    /** The cluster's ID, and the revisions of the keys and of the users. etcd 3.4 does not tell the latter. */
    Doc readState() {
        var header = etcdctl.readHeader(endpoint());
        return Doc.NONE
                .with("clusterId", header.text("cluster_id"))
                .with("revision", header.number("revision"))
                .with("authRevision", readAuthStatus().number("authRevision"));
    }

    /**
     * Fails if the pods have different data, because the snapshot is of one pod. A pod that restarts empty can form a second cluster,
     * even with the same ID. Within one cluster, no read gives a lower revision than the read before it.
     */
    void requireOneCluster() {
        for (var other : endpoints.subList(1, endpoints.size())) {
            var before = etcdctl.readHeader(endpoint());
            var header = etcdctl.readHeader(other.url());
            if (!header.is("cluster_id", before.text("cluster_id"))
                    || header.number("revision") < before.number("revision")
                    || header.number("revision")
                            > etcdctl.readHeader(endpoint()).number("revision")) {
                throw new Failure(
                        "the pods of " + source.name() + " do not have the same data: "
                                + describe(endpoints.get(0), before)
                                + ", and " + describe(other, header) + ".\n"
                                + "If you have passed --endpoint, check it. Otherwise repair the old cluster, or migrate with manifests, and name the pod with the right data in spec.endpoints.");
            }
        }
    }

    private static String describe(Endpoint member, Doc header) {
        return member.name() + " has revision " + header.text("revision") + " of the cluster "
                + Long.toHexString(header.number("cluster_id"));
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
        var leases = listLeases();
        if (leases.size() > MOST_LEASES) {
            new Terminal(host)
                    .tell("warning: " + (leases.size() - MOST_LEASES) + " of " + leases.size()
                            + " leases are not checked, so a client that only renews one of them is not noticed");
        }
        var sessions = new ArrayList<>(leases.stream()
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
            var events = etcdctl.readEvents(endpoint(), seen + 1);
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
        return etcdctl.ask(endpoint(), arguments);
    }
}
