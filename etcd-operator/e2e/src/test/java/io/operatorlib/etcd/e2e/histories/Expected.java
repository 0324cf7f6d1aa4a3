package io.operatorlib.etcd.e2e.histories;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the manual promises after a history. It knows neither revisions nor manifests, and shares no code with the operator. */
final class Expected {
    static final int KEEP = 2;

    /**
     * One etcd cluster, from its start to its replacement.
     *
     * @param resource counts the EtcdClusters
     * @param continues how many snapshots had been taken when it was restored; 0 if it began empty
     */
    record Life(int number, int resource, int continues) {}

    /** @param number counts the snapshots */
    record Snapshot(int number, String name, String owner, Life life, Map<String, String> keys) {}

    static final Life FOREIGN = new Life(-1, -1, 0);

    final Map<String, String> keys = new TreeMap<>();

    /** Those that must exist, the oldest first. No others may. */
    final List<Snapshot> snapshots = new ArrayList<>();

    private Life life = new Life(0, 0, 0);
    private int taken;

    Life life() {
        return life;
    }

    /** @param keep null to keep all */
    void stored(String name, String owner, Life of, Map<String, String> content, @Nullable Integer keep) {
        snapshots.add(new Snapshot(taken++, name, owner, of, Map.copyOf(content)));
        var own = snapshots.stream()
                .filter(snapshot -> snapshot.owner.equals(owner) && snapshot.life.equals(of))
                .toList();
        if (keep != null && own.size() > keep) {
            snapshots.removeAll(own.subList(0, own.size() - keep));
        }
    }

    /** @param recreated whether the EtcdCluster is another one */
    void restored(Map<String, String> content, boolean recreated) {
        var copy = Map.copyOf(content);
        keys.clear();
        keys.putAll(copy);
        life = new Life(life.number + 1, life.resource + (recreated ? 1 : 0), taken);
    }

    void recreatedEmpty() {
        keys.clear();
        life = new Life(life.number + 1, life.resource + 1, 0);
    }

    /**
     * The snapshot of a restore to the latest state; empty if it has to be refused.
     *
     * @param inPlace whether the present EtcdCluster gets it
     */
    Optional<Snapshot> newest(boolean inPlace) {
        if (snapshots.isEmpty()) {
            return Optional.empty();
        }
        var newest = snapshots.get(snapshots.size() - 1);
        var strangers = snapshots.stream()
                .filter(other -> other.life.resource != newest.life.resource)
                .toList();
        boolean evident = strangers.stream()
                .allMatch(other ->
                        other.number < newest.life.continues && !(inPlace && other.life.resource == life.resource));
        return evident ? Optional.of(newest) : Optional.empty();
    }

    Optional<Snapshot> chosen(int choice) {
        return snapshots.isEmpty() ? Optional.empty() : Optional.of(snapshots.get(choice % snapshots.size()));
    }
}
