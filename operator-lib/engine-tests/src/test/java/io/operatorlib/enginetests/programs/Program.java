package io.operatorlib.enginetests.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import testsupport.Samples;

/** A reconciler and what happens to it, as data. {@link #toString} is the Java expression that builds it. */
record Program(List<Trait> traits, List<Part> parts, List<Move> history) {
    /** A property of the whole operator. */
    enum Trait {
        PRUNES,
        POLLS,
        CLUSTER_SCOPED,
        REMOTE_UNWATCHED,
        RETAINED_SECRETS,
        SYNCED_SECRETS,
        /** The controllers have names. */
        NAMED,
        /** They get names with the second release. */
        NAMED_LATER,
        /** Only a step releases a finalizer. */
        EXPLICIT_REMOVAL,
        /** Successive applies are sent at the same time. */
        TOGETHER,
        /** Each event causes a reconcile, and each apply a comparison. */
        NO_SHORTCUTS
    }

    /** What a part of a reconciler does. */
    enum Feature {
        /** Applies a ConfigMap with the version. */
        MAP,
        /** Applies a ConfigMap whose name has the version, so that it replaces the former one. */
        RENAMED,
        /** Applies a ConfigMap once, and then keeps it. */
        KEPT,
        /** Creates, patches and deletes a ConfigMap. */
        CREATED,
        /** Applies a ConfigMap for a watched object of another namespace. */
        ROUTED,
        /** Applies a ConfigMap, in another namespace if the resource is cluster-scoped. */
        REMOTE,
        CLAIM,
        /** Generates a password. Later releases add a label to its Secret. */
        PASSWORD,
        /** Generates a password, and rolls out a StatefulSet that uses it. Its claim has the version as its size. */
        DATABASE,
        SERVER,
        /** Runs a Job with the image of the release: the first release by a plain apply, later ones as a rollout. */
        MIGRATION,
        /** Runs a Job once. */
        IMPORT,
        /** Runs an action for each change of the version, and remembers that. */
        BACKUP,
        /** Applies an ownerless ClusterRoleBinding, which a finalizer deletes. */
        BINDING,
        /** Registers with an external system, which a finalizer undoes. */
        REGISTRATION,
        /** Runs a Job when the resource is deleted. */
        LAST_BACKUP
    }

    /** How a part joins its plan. */
    enum Option {
        /** Is left out unless the spec has {@code extras}. */
        OPTIONAL,
        INDEPENDENTLY,
        /** Waits until the spec has {@code open}, also with its cleanup. */
        WHEN_OPEN,
        /** Waits for the earlier parts of its controller. */
        WHEN_READY,
        SECOND_CONTROLLER,
        /** Its writes and actions fail after {@link Move#REFUSE}. */
        REFUSABLE
    }

    /** An event of a history. One that is impossible in the present state does nothing. */
    enum Move {
        NEXT_VERSION,
        TOGGLE_EXTRAS,
        TOGGLE_OPEN,
        REVERT,
        REFUSE,
        /** Refuses the operator's writes of the resource, except those of its status. */
        REFUSE_METADATA,
        /** Restarts the operator without access to the namespace of the watched object. */
        FORBID,
        END_FAULTS,
        /** As {@code kubectl replace} with the unchanged manifest. */
        REPLACE,
        RESTORE,
        RESTORE_ELSEWHERE,
        DELETE_FINISHED_JOBS,
        /** Deletes the Secrets by mistake, and restores them when the operator has noticed. */
        LOSE_SECRETS,
        DELETE,
        CREATE,
        /** Creates a resource of the same name in another namespace. */
        CREATE_TWIN,
        STOP,
        START,
        NEXT_RELEASE,
        REORDER_CONTROLLERS,
        /** Until this move, the operator lacks the second controller. */
        ADD_CONTROLLER
    }

    record Part(Feature feature, List<Option> options) {
        boolean is(Option option) {
            return options.contains(option);
        }

        int controller() {
            return is(Option.SECOND_CONTROLLER) ? 1 : 0;
        }
    }

    static Program of(Trait... traits) {
        return new Program(List.of(traits), List.of(), List.of());
    }

    Program part(Feature feature, Option... options) {
        var more = new ArrayList<>(parts);
        more.add(new Part(feature, List.of(options)));
        return new Program(traits, more, history);
    }

    Program then(Move... moves) {
        return new Program(
                traits, parts, Stream.concat(history.stream(), Stream.of(moves)).toList());
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Consecutive seeds, or the one of a replay. */
    static List<Long> seeds(int count) {
        Long replay = Long.getLong("operatorlib.programs.replay");
        return replay != null
                ? List.of(replay)
                : Samples.seeds(1, count).boxed().toList();
    }

    static Program seeded(long seed) {
        var random = new SplittableRandom(seed);
        var traits = Stream.of(Trait.values())
                .filter(trait -> trait != Trait.TOGETHER && trait != Trait.NO_SHORTCUTS)
                .filter(trait -> random.nextInt(10)
                        < switch (trait) {
                            case PRUNES -> 9;
                            case CLUSTER_SCOPED, NAMED -> 3;
                            default -> 5;
                        })
                .toList();
        var parts = new ArrayList<Part>();
        for (int left = random.nextInt(2, 7); left > 0; left--) {
            parts.add(new Part(
                    pick(random, Feature.values()),
                    Stream.of(Option.values())
                            .filter(any -> random.nextInt(10) < 3)
                            .toList()));
        }
        var history = new ArrayList<Move>();
        for (int left = random.nextInt(4, 10); left > 0; left--) {
            Move move = pick(random, Move.values());
            Move edit = pick(random, new Move[] {Move.NEXT_VERSION, Move.TOGGLE_EXTRAS, Move.TOGGLE_OPEN});
            // few moves matter without an edit, and none without a resource
            history.addAll(
                    switch (random.nextInt(6)) {
                        case 0 -> List.of(Move.STOP, move, edit, Move.START);
                        case 1, 2 -> List.of(move, edit);
                        default -> List.of(move);
                    });
            if (move == Move.DELETE) {
                history.add(Move.CREATE);
            }
        }
        return new Program(traits, parts, history);
    }

    Program with(Trait more) {
        return new Program(Stream.concat(traits.stream(), Stream.of(more)).toList(), parts, history);
    }

    private static <E> E pick(SplittableRandom random, E[] values) {
        return values[random.nextInt(values.length)];
    }

    /** Removes parts, moves, options and traits, until the program would no longer fail without any single one. */
    Program shrink(Predicate<Program> fails) {
        Program least = this;
        int next = 0;
        for (int inVain = 0; inVain < least.smaller().size(); ) {
            next %= least.smaller().size();
            Program candidate = least.smaller().get(next);
            if (fails.test(candidate)) {
                least = candidate;
                inVain = 0;
            } else {
                next++;
                inVain++;
            }
        }
        return least;
    }

    private List<Program> smaller() {
        var all = new ArrayList<Program>();
        lessOne(parts).forEach(fewer -> all.add(new Program(traits, fewer, history)));
        lessOne(history).forEach(fewer -> all.add(new Program(traits, parts, fewer)));
        lessOne(traits).forEach(fewer -> all.add(new Program(fewer, parts, history)));
        for (int i = 0; i < parts.size(); i++) {
            for (List<Option> fewer : lessOne(parts.get(i).options())) {
                var plainer = new ArrayList<>(parts);
                plainer.set(i, new Part(parts.get(i).feature(), fewer));
                all.add(new Program(traits, plainer, history));
            }
        }
        return all;
    }

    private static <E> List<List<E>> lessOne(List<E> list) {
        var all = new ArrayList<List<E>>();
        for (int i = 0; i < list.size(); i++) {
            var fewer = new ArrayList<>(list);
            fewer.remove(i);
            all.add(fewer);
        }
        return all;
    }

    @Override
    public String toString() {
        var java = new StringBuilder("Program.of" + arguments(traits.stream()));
        for (Part part : parts) {
            java.append("\n    .part")
                    .append(arguments(Stream.concat(Stream.of(part.feature()), part.options().stream())));
        }
        return java + "\n    .then" + arguments(history.stream());
    }

    private static String arguments(Stream<? extends Enum<?>> values) {
        return values.map(value -> value.getDeclaringClass().getSimpleName() + "." + value.name())
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
