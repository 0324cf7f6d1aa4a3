package io.operatorlib.enginetests.crd.generated;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import testsupport.Shrinker;

/** What a team, an administrator and the users do to one CRD over the years. Its text is the Java that builds it. */
record Sequence(List<Trait> traits, List<Move> moves) {
    /** What holds for all releases. */
    enum Trait {
        /** Several versions are served without a conversion webhook. */
        UNCONVERTED,
        STRICT_SPOKES,
        OWN_CONDITIONS,
        CHECK,
        PRINT,
        /** With CHECK or PRINT, the operator starts before the administrator applies its CRD. */
        LATE_CRD,
        /** One resource has a long text, which kubectl repeats in an annotation. */
        LARGE,
        /** The clients use only the stored version, so nothing notices a faulty spoke before its promotion. */
        HUB_CLIENTS
    }

    /** A move that does not fit the state does nothing, so every part of a sequence is a sequence. */
    enum Verb {
        // the team edits the next release
        ADD_FIELD,
        ADD_FIELD_EVERYWHERE,
        RENAME_FIELD,
        REMOVE_FIELD,
        CHANGE_DEFAULT,
        /** The field is removed from all versions, and declared as dropped. */
        DROP_FIELD,
        ADD_SHORT_NAME,
        ADD_TAKEN_SHORT_NAME,
        ADD_VERSION,
        PROMOTE,
        /** The oldest spoke is deprecated, then no longer served, then removed. */
        RETIRE,
        // the administrator
        RELEASE,
        /** The release is built, and not installed. */
        SKIP_RELEASE,
        ROLL_BACK,
        RESTART,
        DRY_RUN,
        /** A tool applies the previous CRD, a user labels a resource, and the right CRD returns. */
        LABEL_UNDER_OLDER_CRD,
        EDIT_UNDER_OLDER_CRD,
        // the users
        APPLY,
        APPLY_WITHOUT,
        PATCH,
        PATCH_AWAY,
        PATCH_EMPTY_LIST,
        LABEL,
        EXPORT_AND_APPLY,
        EXPORT_AND_REPLACE,
        /** An export is rewritten for the next version, and applied with its annotations. */
        EXPORT_AND_MOVE,
        REMOVE_UNKNOWN_FIELDS,

        // those that are inserted into a finished sequence
        ADD_UNSERVED_VERSION,
        /** A version gets a rule that both stored resources break. */
        ADD_RULE,
        /** During the next upgrade, there is a resource that the spec's constructor refuses. */
        STORE_UNDECODABLE
    }

    /** @param age selects a version: 0 is the newest one */
    record Move(Verb verb, Field field, int age) {
        <V> V select(List<V> oldestFirst) {
            return oldestFirst.get(Math.floorMod(-1 - age, oldestFirst.size()));
        }
    }

    private static final List<Verb> LIFE_OF_A_VERSION =
            List.of(Verb.ADD_VERSION, Verb.PROMOTE, Verb.RETIRE, Verb.RETIRE, Verb.RETIRE);

    static Sequence of(Trait... traits) {
        return new Sequence(List.of(traits), List.of());
    }

    Sequence then(Verb verb) {
        return then(verb, Field.MESSAGE, 0);
    }

    Sequence then(Verb verb, Field field, int age) {
        var more = new ArrayList<>(moves);
        more.add(new Move(verb, field, age));
        return new Sequence(traits, more);
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** The seeds of a sample, or the one of a replay. */
    static List<Long> seeds(int count) {
        Long replay = Long.getLong("operatorlib.releases.replay");
        long first = Long.getLong("operatorlib.releases.first", 1);
        return replay != null
                ? List.of(replay)
                : LongStream.range(first, first + count).boxed().toList();
    }

    static Sequence seeded(long seed) {
        var random = new SplittableRandom(seed);
        var habits = new SplittableRandom(~seed); // the same releases and edits, whichever versions the clients use
        var traits = Stream.of(Trait.values())
                .filter(trait -> (trait == Trait.HUB_CLIENTS ? habits : random).nextInt(100)
                        < switch (trait) {
                            case LARGE -> 3;
                            case UNCONVERTED, CHECK, PRINT, OWN_CONDITIONS, HUB_CLIENTS -> 22;
                            case STRICT_SPOKES, LATE_CRD -> 50;
                        })
                .toList();
        var verbs = new ArrayList<Verb>();
        addUses(random, verbs);
        int stage = 0;
        for (int left = random.nextInt(3, 8); left > 0; left--) {
            // pure chance would hardly ever take a version to its removal
            if (random.nextInt(10) < 7) {
                Verb next = LIFE_OF_A_VERSION.get(stage++ % LIFE_OF_A_VERSION.size());
                verbs.add(next);
                for (int edits = next == Verb.ADD_VERSION ? random.nextInt(4) : 0; edits > 0; edits--) {
                    verbs.add(pick(random, Verb.ADD_FIELD, Verb.CHANGE_DEFAULT));
                }
            } else {
                verbs.add(pick(random, Verb.ADD_FIELD, Verb.RETIRE));
            }
            if (random.nextBoolean()) {
                verbs.add(List.of(Verb.ADD_FIELD, Verb.ADD_FIELD_EVERYWHERE, Verb.CHANGE_DEFAULT)
                        .get(random.nextInt(3)));
            }
            verbs.add(random.nextInt(8) == 0 ? Verb.SKIP_RELEASE : Verb.RELEASE);
            addUses(random, verbs);
            while (random.nextInt(10) < 4) {
                verbs.add(
                        random.nextBoolean() ? Verb.ROLL_BACK : pick(random, Verb.RESTART, Verb.EDIT_UNDER_OLDER_CRD));
                addUses(random, verbs);
            }
        }
        return new Sequence(traits, insertMoves(habits, addArguments(random, verbs)));
    }

    private static List<Move> insertMoves(SplittableRandom random, List<Move> moves) {
        var all = new ArrayList<Move>();
        for (Move move : moves) {
            for (Verb extra : List.of(Verb.ADD_RULE, Verb.STORE_UNDECODABLE)) {
                if (move.verb() == Verb.RELEASE && random.nextInt(5) == 0) {
                    all.add(new Move(extra, Field.MESSAGE, random.nextInt(6)));
                }
            }
            all.add(
                    move.verb() == Verb.ADD_VERSION && random.nextBoolean()
                            ? new Move(Verb.ADD_UNSERVED_VERSION, move.field(), move.age())
                            : move);
        }
        return all;
    }

    private static void addUses(SplittableRandom random, List<Verb> verbs) {
        if (random.nextBoolean()) {
            verbs.add(random.nextBoolean() ? Verb.APPLY : Verb.PATCH);
        }
        for (int left = random.nextInt(4); left > 0; left--) {
            verbs.add(pick(random, Verb.APPLY, Verb.REMOVE_UNKNOWN_FIELDS));
        }
    }

    /** Successive moves tend to be about the same field, and edits about the newest version. */
    private static List<Move> addArguments(SplittableRandom random, List<Verb> verbs) {
        var moves = new ArrayList<Move>();
        Field field = Field.MESSAGE;
        var added = new ArrayList<>(List.of(field));
        for (Verb verb : verbs) {
            boolean edits = verb.compareTo(Verb.RETIRE) <= 0;
            if (verb == Verb.ADD_FIELD || verb == Verb.ADD_FIELD_EVERYWHERE) {
                field = List.of(Field.values()).get(random.nextInt(Field.values().length));
                added.add(field);
            } else if (random.nextInt(10) < (edits ? 5 : 1)) {
                field = added.get(random.nextInt(added.size()));
            }
            moves.add(new Move(verb, field, edits && random.nextInt(4) > 0 ? 0 : random.nextInt(6)));
        }
        return moves;
    }

    private static Verb pick(SplittableRandom random, Verb first, Verb last) {
        var range = List.copyOf(EnumSet.range(first, last));
        return range.get(random.nextInt(range.size()));
    }

    /** Removes moves, traits and arguments, until the sequence would no longer fail without any single one. */
    Sequence shrink(Predicate<Sequence> fails) {
        return Shrinker.shrink(this, Sequence::listSmaller, fails);
    }

    private List<Sequence> listSmaller() {
        var all = new ArrayList<Sequence>();
        for (Trait trait : traits) {
            all.add(new Sequence(traits.stream().filter(other -> other != trait).toList(), moves));
        }
        for (int i = moves.size() - 1; i >= 0; i--) {
            var fewer = new ArrayList<>(moves);
            fewer.remove(i);
            all.add(new Sequence(traits, fewer));
        }
        for (int i = 0; i < moves.size(); i++) {
            var plainer = new ArrayList<>(moves);
            plainer.set(i, new Move(moves.get(i).verb(), Field.MESSAGE, 0));
            if (!plainer.equals(moves)) {
                all.add(new Sequence(traits, plainer));
            }
        }
        return all;
    }

    @Override
    public String toString() {
        var java = new StringBuilder(
                traits.stream().map(trait -> "Trait." + trait).collect(Collectors.joining(", ", "Sequence.of(", ")")));
        for (Move move : moves) {
            boolean plain = move.field() == Field.MESSAGE && move.age() == 0;
            java.append("\n    .then(Verb." + move.verb() + (plain ? "" : ", Field." + move.field() + ", " + move.age())
                    + ")");
        }
        return java.toString();
    }
}
