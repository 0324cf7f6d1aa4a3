package io.operatorlib.etcd.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** What each cluster has committed and acknowledged, independently of the members' data. */
final class WriteLog {
    private record Write(int index, long term, String key) {}

    private final Map<Long, List<Write>> writes = new TreeMap<>();
    private final Map<Long, AppliedState> newest = new LinkedHashMap<>();

    /** The IDs of the clusters that have ever committed an entry, in the order of their first commits. */
    List<Long> clusters() {
        return List.copyOf(newest.keySet());
    }

    /** The last committed state of a cluster. */
    AppliedState agreed(long clusterId) {
        return Objects.requireNonNull(newest.get(clusterId));
    }

    /** Records what a leader has committed. */
    void agreed(DataDir leader) {
        newest.put(leader.clusterId(), leader.applied());
    }

    /** Records that a client got the acknowledgement of a write. */
    void acknowledged(DataDir leader, int index, String key) {
        writes.computeIfAbsent(leader.clusterId(), _ -> new ArrayList<>())
                .add(new Write(index, leader.termAt(index), key));
    }

    /** The keys of acknowledged writes that this leader does not have; each is returned once. */
    List<String> lost(DataDir leader) {
        var lost = new ArrayList<String>();
        writes.getOrDefault(leader.clusterId(), new ArrayList<>()).removeIf(write -> {
            boolean gone = leader.termAt(write.index()) != write.term();
            return gone && lost.add(write.key());
        });
        return lost;
    }
}
