package io.operatorlib.etcd.internal.jobs.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A random store, and what the manual says about restoring from it. It uses no code of the operator.
 *
 * <p>Three backups share a path. Revision N is written at second 100 × N. Some stores have a restore, after which the revisions are
 * those of another etcd cluster.
 *
 * @param keys the number of each backup's key; 0 for plain files
 * @param restoredAt the first revision of the second cluster
 * @param neighbour the changes of an unrelated etcd cluster without snapshots, which runs all the time. They affect no result
 */
record StoreModel(
        List<Integer> keys, int restoredAt, List<Snapshot> snapshots, List<Changes> changes, List<Changes> neighbour) {

    static final int BACKUPS = 3;
    static final int REVISIONS = 30;
    static final int SECONDS_PER_REVISION = 100;

    /** Ten minutes. */
    private static final int RECENT_REVISIONS = 6;

    enum Proof {
        VERIFIED,
        UNPROVEN,
        CONTRADICTED
    }

    record Snapshot(int backup, int revision, Proof proof) {}

    record Changes(int backup, int after, int last) {}

    static StoreModel generate(long seed) {
        var random = new SplittableRandom(seed);
        var keys = random.ints(BACKUPS, 0, random.nextBoolean() ? 1 : 3).boxed().toList();
        var store = new StoreModel(
                keys, random.nextInt(2, 3 * REVISIONS), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (int revision :
                random.ints(random.nextInt(7), 1, REVISIONS).distinct().sorted().toArray()) {
            var proof = random.nextBoolean() ? Proof.VERIFIED : Proof.values()[random.nextInt(3)];
            store.snapshots.add(new Snapshot(random.nextInt(BACKUPS), revision, proof));
        }
        for (int backup = random.nextInt(1, BACKUPS + 1); backup < BACKUPS; backup++) {
            int end = random.nextInt(REVISIONS + 1);
            for (int after = random.nextInt(1, 10); after < end; ) {
                int last = after + random.nextInt(1, 5);
                boolean lost = random.nextInt(8) == 0;
                if (!lost && store.clusterAt(after).equals(store.clusterAt(last))) {
                    store.changes.add(new Changes(backup, after, last));
                }
                after = last;
            }
        }
        if (!store.snapshots.isEmpty() && random.nextBoolean()) {
            store.neighbour.add(new Changes(BACKUPS, 1, 2 * REVISIONS));
        }
        return store;
    }

    String clusterAt(int revision) {
        return revision < restoredAt ? "a" : "b";
    }

    /** The highest revision in any file; 0 for an empty store. */
    int latest() {
        return IntStream.concat(
                        snapshots.stream().mapToInt(Snapshot::revision),
                        changes.stream().mapToInt(Changes::last))
                .max()
                .orElse(0);
    }

    /** Tells whether a snapshot has this revision, or stored changes lead to it from one. */
    boolean reaches(int revision) {
        return snapshots.stream().anyMatch(any -> any.revision() == revision)
                || (changes.stream().anyMatch(any -> any.after() < revision && revision <= any.last())
                        && reaches(revision - 1));
    }

    /** Tells whether no file gives a restore with the keys of this backup a reason to refuse. */
    boolean isUsableFor(int backup) {
        return IntStream.range(0, BACKUPS).allMatch(other -> opens(backup, other))
                && snapshots.stream().noneMatch(any -> any.proof() == Proof.CONTRADICTED);
    }

    private boolean opens(int backup, int other) {
        return keys.get(other) == 0 || keys.get(other).equals(keys.get(backup));
    }

    /**
     * The revision that release 0.3.0 restores if no state is named; empty if it refuses.
     *
     * @param named whether the restore names the backup, or only its store and keys
     */
    Optional<Integer> chooseWithoutState(int backup, boolean named) {
        var candidates = snapshots.stream()
                .filter(any -> !named || any.backup() == backup)
                .toList();
        var owners = candidates.stream().map(Snapshot::backup).toList();
        return candidates.stream()
                .reduce((_, newer) -> newer)
                .filter(newest -> changes.stream()
                        .noneMatch(any ->
                                owners.contains(any.backup()) && any.last() > newest.revision() - RECENT_REVISIONS))
                .filter(newest -> newest.proof() == Proof.VERIFIED
                        || candidates.stream().noneMatch(any -> any.proof() == Proof.VERIFIED))
                .filter(newest -> opens(backup, newest.backup()))
                .map(Snapshot::revision);
    }
}
