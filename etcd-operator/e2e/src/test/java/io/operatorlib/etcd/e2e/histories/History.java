package io.operatorlib.etcd.e2e.histories;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The life of a cluster with backups: how it begins, and what its users do. Every step is possible in every state, so each part of
 * a history is a history.
 *
 * @param minor the version of etcd with which it begins: 5 for 3.5
 * @param secured whether the cluster requires TLS and a user from the beginning
 */
record History(int minor, int size, boolean volumes, boolean secured, List<Step> steps) {
    /** What a user does, and how often in comparison. */
    enum Action {
        WRITE(5),
        DELETE(1),
        /** Ends a lease, which may have been in a snapshot. */
        REVOKE(1),
        COMPACT(2),
        HOURLY(6),
        NIGHTLY(3),
        SINGLE(1),
        /** Another etcd stores a snapshot under the same name. */
        FOREIGN(1),
        RESTORE_NEWEST(3),
        RESTORE_NAMED(3),
        /** A single backup begins during a restore. */
        OVERLAP(1),
        UNDO(2),
        RECOVER(1),
        /** A cluster with another name starts with a snapshot. */
        COPY(1),
        UPGRADE(1),
        /** Turns TLS on or off. */
        TLS(1),
        /** Turns authentication on. */
        AUTHENTICATION(1),
        /** A byte changes in the database of one of three members. */
        CORRUPT(2),
        /** The members get volumes, or larger or smaller ones, or another class. */
        STORAGE(2),
        RECREATE_RESTORE(3),
        RECREATE_BACKUPS(1),
        RECREATE_CLUSTER(1),
        RECREATE_EMPTY(1),
        DEFRAGMENT(2),
        RESTART(2),
        MOVE_LEADER(2),
        REPLACE_MEMBER(2),
        /** Notes the state, which an encrypted continuous backup has from then on. */
        MARK(5),
        /** Notes the state, writes, and goes back to any noted state by its time or revision. */
        RESTORE_MARK(6);

        private final int weight;

        Action(int weight) {
            this.weight = weight;
        }
    }

    /** @param choice selects keys, a revision or a snapshot among those that exist */
    record Step(Action action, int choice) {
        @Override
        public String toString() {
            return action.name().toLowerCase(Locale.ROOT) + ":" + choice;
        }
    }

    static History of(long seed, int length) {
        var random = new SplittableRandom(seed);
        var actions = Stream.of(Action.values())
                .flatMap(action -> Collections.nCopies(action.weight, action).stream())
                .toList();
        return new History(
                5 + Math.floorMod(seed, 3),
                random.nextInt(4) == 0 ? 3 : 1,
                random.nextBoolean(),
                random.nextInt(4) == 0,
                Stream.generate(() -> new Step(actions.get(random.nextInt(actions.size())), random.nextInt(100)))
                        .limit(length)
                        .toList());
    }

    /** Reads the text of {@link #toString}. */
    static History parse(String text) {
        var words = text.split(",", -1);
        return new History(
                Integer.parseInt(words[0].substring("3.".length())),
                Integer.parseInt(words[1]),
                words[2].equals("volumes"),
                words[3].equals("secured"),
                Stream.of(words)
                        .skip(4)
                        .map(word -> word.split(":", -1))
                        .map(parts ->
                                new Step(Action.valueOf(parts[0].toUpperCase(Locale.ROOT)), Integer.parseInt(parts[1])))
                        .toList());
    }

    History with(List<Step> others) {
        return new History(minor, size, volumes, secured, List.copyOf(others));
    }

    /**
     * A shorter history that still fails: it leaves out ever smaller runs of steps.
     *
     * @param runs how many histories may be played
     */
    History shrunk(Predicate<History> fails, int runs) {
        var best = this;
        int left = runs;
        for (int run = Math.max(1, steps.size() / 2); run > 0; run /= 2) {
            for (int from = 0; from + run < best.steps.size() && left > 0; left--) { // the last step has failed
                var rest = new ArrayList<>(best.steps);
                rest.subList(from, from + run).clear();
                if (fails.test(with(rest))) {
                    best = with(rest);
                } else {
                    from += run;
                }
            }
        }
        return best;
    }

    @Override
    public String toString() {
        return "3." + minor + "," + size + "," + (volumes ? "volumes" : "pods") + "," + (secured ? "secured" : "plain")
                + steps.stream().map(step -> "," + step).collect(Collectors.joining());
    }
}
