package io.operatorlib.etcd.model;

import io.operatorlib.etcd.MemberIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The start of a process with an empty data directory: it bootstraps a cluster or joins one. */
final class FirstStart {
    private final EtcdModel model;
    private final TreeSet<Long> seeds = new TreeSet<>();
    private final Map<Long, String> tokens = new TreeMap<>();
    private Consumer<EtcdFlags> beforeBootstrap = _ -> {};

    FirstStart(EtcdModel model) {
        this.model = model;
    }

    /** Sets a listener that is called before a process bootstraps a cluster. */
    void beforeBootstrap(Consumer<EtcdFlags> listener) {
        beforeBootstrap = listener;
    }

    /** The tokens with which clusters were bootstrapped, by cluster ID. */
    Map<Long, String> tokens() {
        return new TreeMap<>(tokens);
    }

    /** Gives a process its IDs; returns why that fails, or an empty text. */
    String of(EtcdProcess process) {
        var flags = process.flags;
        var own = flags.initialCluster().get(flags.name());
        if (own == null) {
            return "couldn't find local name \"" + flags.name() + "\" in the initial cluster configuration";
        }
        if (!own.equals(flags.peerUrl())) {
            return "--initial-cluster has " + flags.name() + "=" + own
                    + " but missing from --initial-advertise-peer-urls=" + flags.peerUrl();
        }
        return flags.newCluster() ? bootstrap(process) : join(process);
    }

    private String bootstrap(EtcdProcess process) {
        var flags = process.flags;
        var members = new ArrayList<LogEntry.AddMember>();
        flags.initialCluster()
                .forEach((name, url) ->
                        members.add(new LogEntry.AddMember(MemberIds.member(url, flags.token()), name, url, false)));
        members.sort(Comparator.comparing(LogEntry.AddMember::id, Long::compareUnsigned));
        long id = MemberIds.member(flags.peerUrl(), flags.token());
        long cluster =
                MemberIds.cluster(members.stream().map(LogEntry.AddMember::id).toList());
        for (var other : remotes(process)) {
            if (other.applied().peer(id).filter(AppliedState.Peer::started).isPresent()) {
                return "member " + Long.toHexString(id) + " has already been bootstrapped";
            }
        }
        if (!seeds.add(id) && model.clusters().contains(cluster)) {
            model.violation("I14: " + process + " bootstrapped again although its cluster exists");
        }
        if (tokens.containsValue(flags.token()) && !tokens.containsKey(cluster)) {
            model.violation("I15: " + process + " bootstrapped another cluster with the token " + flags.token());
        }
        beforeBootstrap.accept(flags);
        tokens.put(cluster, flags.token());
        process.dir.begin(
                id, cluster, members.stream().map(seed -> new LogEntry(1, seed)).toList());
        return "";
    }

    /** Makes a data directory with these keys, as {@code etcdutl snapshot restore} does. */
    void restore(EtcdFlags flags, DataDir dir, Map<String, String> keys) {
        var entries = new ArrayList<LogEntry>();
        var ids = new TreeSet<Long>(Long::compareUnsigned);
        flags.initialCluster().forEach((name, url) -> {
            long id = MemberIds.member(url, flags.token());
            ids.add(id);
            entries.add(new LogEntry(1, new LogEntry.AddMember(id, name, url, false)));
        });
        keys.forEach((key, value) -> entries.add(new LogEntry(1, new LogEntry.Put(key, value))));
        long cluster = MemberIds.cluster(List.copyOf(ids));
        beforeBootstrap.accept(flags);
        tokens.put(cluster, flags.token());
        dir.begin(MemberIds.member(flags.peerUrl(), flags.token()), cluster, entries);
    }

    private String join(EtcdProcess process) {
        var flags = process.flags;
        var remotes = remotes(process);
        if (remotes.isEmpty()) {
            return "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given"
                    + " URLs";
        }
        var list = remotes.get(0).applied();
        if (list.peers().size() != flags.initialCluster().size()) {
            return "error validating peerURLs: member count is unequal";
        }
        for (var url : flags.initialCluster().values()) {
            if (list.peer(url).isEmpty()) {
                return "error validating peerURLs: unmatched member while checking PeerURLs";
            }
        }
        if (process.release.minor() < list.minor()) {
            return "incompatible with current running cluster";
        }
        var me = list.peer(flags.peerUrl()).orElseThrow();
        if (me.started()) {
            model.violation("I12: " + process + " took the identity of a member that had data of its own");
        }
        process.dir.begin(me.id(), remotes.get(0).dir.clusterId(), List.of());
        return "";
    }

    /** The other processes of the initial cluster that answer. */
    private List<EtcdProcess> remotes(EtcdProcess process) {
        var found = new ArrayList<EtcdProcess>();
        process.flags.initialCluster().values().forEach(url -> {
            if (!url.equals(process.flags.peerUrl())) {
                var there = process.resolve(url);
                found.addAll(model.running(
                        other -> other.isAt(there, url) && !model.isCut(process, other) && !other.dir.isEmpty()));
            }
        });
        return found;
    }
}
