package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Move;
import io.operatorlib.enginetests.engine.generated.Program.Option;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Draws a program and its history from a seed. */
final class Generator {

    private static final List<Feature> BASIC_FEATURES = List.copyOf(EnumSet.range(Feature.MAP, Feature.LAST_BACKUP));

    private static final List<Move> BASIC_MOVES = List.copyOf(EnumSet.range(Move.NEXT_VERSION, Move.ADD_CONTROLLER));

    private static final List<Move> EDITS = List.of(Move.NEXT_VERSION, Move.TOGGLE_EXTRAS, Move.TOGGLE_OPEN);
    private static final List<Move> FAULTS = List.of(Move.REFUSE, Move.REFUSE_METADATA, Move.FORBID);
    private static final List<Move> DELETIONS = List.of(Move.DELETE, Move.DELETE_IN_FOREGROUND);
    private static final List<Move> EXPORTS = List.of(
            Move.EXPORT_AS_TWIN, Move.EXPORT_TO_EMPTY_CLUSTER, Move.EXPORT_WITH_DATA, Move.EXPORT_DELETE_AND_APPLY);

    private final SplittableRandom random;

    Generator(long seed) {
        this.random = new SplittableRandom(seed);
    }

    Program drawBasic() {
        var program = new Program(drawTraits(), drawParts(BASIC_FEATURES), List.of());
        for (int left = random.nextInt(4, 10); left > 0; left--) {
            program = addMove(program);
        }
        return program;
    }

    Program drawWithEpisodes() {
        var features = new ArrayList<>(EnumSet.range(Feature.MAP, Feature.ACCOUNT));
        // most rules are about steps that wait or have a record, so those count twice
        features.addAll(List.of(Feature.SERVER, Feature.BACKUP, Feature.FILLED, Feature.COPIED));
        var program = new Program(drawTraits(), drawParts(features), List.of());
        program = random.nextInt(10) < 3 ? program.with(Trait.TOGETHER) : program;
        for (int left = random.nextInt(3, 6); left > 0; left--) {
            program = addEpisode(program);
        }
        return program;
    }

    Program drawWithVolumes() {
        var features = new ArrayList<>(List.of(Feature.values()));
        // about half of the parts write to a volume or have a pod that can fail
        features.addAll(List.of(Feature.SERVER, Feature.SERVER, Feature.FILLED, Feature.COPIED));
        features.addAll(List.of(Feature.LOADED, Feature.LOADED, Feature.LOADED, Feature.INITIALIZED));
        var program = new Program(drawTraits(), drawParts(features), List.of()).with(Trait.MARKS_CLAIMS);
        // a ClaimMark names a claim in the namespace of its resource
        program = program.tracksContents() ? program.without(Trait.CLUSTER_SCOPED) : program;
        program = random.nextInt(10) < 3 ? program.with(Trait.TOGETHER) : program;
        for (int left = random.nextInt(3, 6); left > 0; left--) {
            program = random.nextBoolean() ? addLoss(program) : addEpisode(program);
        }
        return program;
    }

    private List<Trait> drawTraits() {
        return EnumSet.range(Trait.PRUNES, Trait.NAMED_LATER).stream()
                .filter(trait -> random.nextInt(10)
                        < switch (trait) {
                            case PRUNES -> 9;
                            case CLUSTER_SCOPED, NAMED -> 3;
                            default -> 5;
                        })
                .toList();
    }

    private List<Part> drawParts(List<Feature> features) {
        var parts = new ArrayList<Part>();
        for (int left = random.nextInt(2, 7); left > 0; left--) {
            parts.add(new Part(
                    pick(features),
                    Stream.of(Option.values())
                            .filter(_ -> random.nextInt(10) < 3)
                            .toList()));
        }
        return parts;
    }

    private Program addMove(Program program) {
        Move move = pick(BASIC_MOVES);
        Move edit = pick(EDITS);
        // few moves matter without an edit, and none without a resource
        Program longer = switch (random.nextInt(6)) {
            case 0 -> program.then(Move.STOP, move, edit, Move.START);
            case 1, 2 -> program.then(move, edit);
            default -> program.then(move);
        };
        return move == Move.DELETE ? longer.then(Move.CREATE) : longer;
    }

    /** Adds moves that chance would seldom put in a row. */
    private Program addEpisode(Program program) {
        return switch (random.nextInt(14)) {
            case 0 -> program.then(Move.TOGGLE_EXTRAS, Move.DELETE_UNUSED_SECRETS, Move.TOGGLE_EXTRAS);
            case 1 -> addMove(program.then(Move.TOGGLE_EXTRAS)).then(Move.TOGGLE_EXTRAS);
            case 2, 3 -> program.then(pick(EXPORTS));
            case 4 -> addMove(program.then(Move.EXPORT_AS_COPY)).then(Move.DELETE_COPY);
            case 5 -> program.then(Move.HURRY, pick(EDITS), pick(DELETIONS), Move.CREATE);
            case 6 ->
                program.then(
                        pick(DELETIONS),
                        pick(List.of(Move.HURRY, Move.TOGGLE_TYPO)),
                        Move.CREATE,
                        pick(DELETIONS),
                        Move.REVERT,
                        Move.CREATE);
            case 7 -> addMove(program.then(Move.TOGGLE_TYPO, Move.NEXT_VERSION)).then(Move.TOGGLE_TYPO);
            case 8 -> addMove(program.then(Move.HURRY, pick(EDITS)));
            case 9 -> addEpisode(program.then(pick(FAULTS), pick(EDITS))).then(Move.END_FAULTS);
            default -> addMove(program);
        };
    }

    /** Adds the loss of the volumes, of the resource or of the pods' readiness. */
    private Program addLoss(Program program) {
        return switch (random.nextInt(10)) {
            case 0 -> program.then(Move.LOSE_VOLUMES);
            case 1 -> addEpisode(program.then(Move.HURRY, Move.LOSE_VOLUMES));
            case 2 -> program.then(Move.STOP, Move.LOSE_VOLUMES, pick(EDITS), Move.START);
            case 3 -> program.then(pick(FAULTS), Move.LOSE_VOLUMES, Move.END_FAULTS);
            case 4 -> addLoss(program.then(Move.HURRY, pick(List.of(Move.LOSE_VOLUMES, Move.NEXT_VERSION))));
            case 5, 6 -> program.then(Move.REINSTALL);
            case 7 -> addEpisode(program.then(Move.FAIL_PODS));
            default -> program.then(Move.FAIL_PODS, Move.TOGGLE_EXTRAS, pick(EDITS));
        };
    }

    private <E> E pick(List<E> values) {
        return values.get(random.nextInt(values.size()));
    }
}
