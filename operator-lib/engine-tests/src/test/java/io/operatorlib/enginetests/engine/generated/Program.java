package io.operatorlib.enginetests.engine.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import testsupport.Samples;
import testsupport.Shrinker;

/** A reconciler and what happens to it, as data. {@link #toString} is the Java expression that builds it. */
record Program(List<Trait> traits, List<Part> parts, List<Move> history) {
    /** A property of the whole operator. */
    enum Trait {
        PRUNES,
        POLLS,
        CLUSTER_SCOPED,
        REMOTE_UNWATCHED,
        RETAINED_SECRETS,
        /** The controllers have names. */
        NAMED,
        /** They get names with the second release. */
        NAMED_LATER,
        /** Successive applies are sent at the same time. */
        TOGETHER,
        /** Each event causes a reconcile, and each apply a comparison. */
        NO_SHORTCUTS,
        /** Work on a volume has its record on the claim, and not on the resource. */
        MARKS_CLAIMS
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
        LAST_BACKUP,
        /** Generates a password, which each version after the first rotates. */
        ROTATED,
        /** Applies a claim, and runs a Job once to fill it. */
        FILLED,
        /** Applies a claim whose name has the version, and runs a Job that copies the data from the former claim. */
        COPIED,
        /** Opens an external account and runs a server. Its cleanup waits for the server, runs a last backup and drops the account. */
        ACCOUNT,
        /** Rolls out a StatefulSet, and runs a Job once to import into its claim. The claim outlives the part and the resource. */
        LOADED,
        /** The same with an action in place of the Job. */
        INITIALIZED;

        boolean hasCleanup() {
            return this == BINDING || this == REGISTRATION || this == LAST_BACKUP || this == ACCOUNT;
        }

        boolean hasSecret() {
            return this == PASSWORD || this == DATABASE || this == ROTATED;
        }

        boolean fillsClaim() {
            return this == FILLED || this == COPIED;
        }

        boolean fillsStatefulSet() {
            return this == LOADED || this == INITIALIZED;
        }

        boolean writesVolume() {
            return fillsClaim() || fillsStatefulSet();
        }
    }

    /** How a part joins its plan. */
    enum Option {
        /** Is left out unless the spec has {@code extras}. */
        OPTIONAL,
        INDEPENDENTLY,
        /** Waits until the spec has {@code open}, also with its cleanup. */
        WHEN_OPEN,
        /** Waits for the earlier parts of its controller: they use {@code applyAndWait}. */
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
        ADD_CONTROLLER,
        /** With a typo in the spec, no new server becomes ready and no copy succeeds. */
        TOGGLE_TYPO,
        /** The next move gets only a moment, so the move after it meets pods that are still starting. */
        HURRY,
        DELETE_IN_FOREGROUND,
        /** Deletes the passwords of the parts that are turned off. */
        DELETE_UNUSED_SECRETS,
        /** Applies an export of the resource under another name. */
        EXPORT_AS_COPY,
        DELETE_COPY,
        /** Applies an export in another namespace. */
        EXPORT_AS_TWIN,
        /** Applies an export in a cluster that has nothing else of the resource. */
        EXPORT_TO_EMPTY_CLUSTER,
        /** Applies an export in a cluster to which the user has brought the claims and the Secrets. */
        EXPORT_WITH_DATA,
        /** Deletes the resource, and applies its export after the cleanup. */
        EXPORT_DELETE_AND_APPLY,
        /** Deletes the claims that a Job or an action fills, and the pods of their StatefulSets. Empty claims take their place. */
        LOSE_VOLUMES,
        /** Deletes the resource, restarts the operator, and applies the manifest again. */
        REINSTALL,
        /** The pods of the complete rollouts stay unready, until {@link #END_FAULTS} or until their workload gets another spec. */
        FAIL_PODS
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

    boolean marksClaimOf(Feature feature) {
        return is(Trait.MARKS_CLAIMS) && feature.writesVolume();
    }

    /** Tells whether {@link Contents} judges the volumes of a feature. */
    boolean tracksContentsOf(Feature feature) {
        return feature.fillsStatefulSet() || marksClaimOf(feature);
    }

    boolean tracksContents() {
        return parts.stream().anyMatch(part -> tracksContentsOf(part.feature()));
    }

    /** Consecutive seeds, or the one of a replay. */
    static List<Long> seeds(int count) {
        Long replay = Long.getLong("operatorlib.programs.replay");
        return replay != null
                ? List.of(replay)
                : Samples.seeds(1, count).boxed().toList();
    }

    /** A program with the basic features and moves, which also run on a real API server. */
    static Program seeded(long seed) {
        return new Generator(seed).drawBasic();
    }

    /** A program that also meets exports, typos and early deletions. */
    static Program seededWithEpisodes(long seed) {
        return new Generator(seed).drawWithEpisodes();
    }

    /** A program with {@link Trait#MARKS_CLAIMS}, which may have every feature and every move. */
    static Program seededWithVolumes(long seed) {
        return new Generator(seed).drawWithVolumes();
    }

    boolean has(Feature... features) {
        return parts.stream().anyMatch(part -> List.of(features).contains(part.feature()));
    }

    boolean prunesClaims() {
        return is(Trait.PRUNES) && has(Feature.FILLED, Feature.COPIED);
    }

    /** The library demands that the password of a database lives as long as its claim. */
    boolean retainsSecretOf(Feature feature) {
        return is(Trait.RETAINED_SECRETS) || feature == Feature.DATABASE;
    }

    Program with(Trait more) {
        return new Program(Stream.concat(traits.stream(), Stream.of(more)).toList(), parts, history);
    }

    Program without(Trait less) {
        return new Program(traits.stream().filter(trait -> trait != less).toList(), parts, history);
    }

    /** Removes parts, moves, options and traits, until the program would no longer fail without any single one. */
    Program shrink(Predicate<Program> fails) {
        return Shrinker.shrink(this, Program::smaller, fails);
    }

    private List<Program> smaller() {
        var all = new ArrayList<Program>();
        lessOne(parts).forEach(fewer -> all.add(new Program(traits, fewer, history)));
        lessOne(history).forEach(fewer -> all.add(new Program(traits, parts, fewer)));
        // with the other kind of records, the same failure would have another cause
        traits.stream().filter(trait -> trait != Trait.MARKS_CLAIMS).forEach(trait -> all.add(without(trait)));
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
