package io.operatorlib.testing.internal.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What fault-free runs tell about times and random values, whose text cannot be compared: which of them are copies of
 * each other, and which change in the step.
 */
final class ChanceValues {
    /** Shorter values are equal by chance too often. */
    private static final int MIN_RANDOM_LENGTH = 6;

    /** A fraction or a duration. */
    private static final Pattern MEASUREMENT = Pattern.compile("(PT)?[\\dhm]*\\.\\d+ ?\\p{L}{0,2}|\\d+ ?\\p{L}?s");

    private static final Set<String> BUILT_IN_GROUPS = Set.of("", "apps", "batch");

    private record Rule(Field field, Function<String, ?> aspect, boolean changes) {}

    private final List<Transition> runs;
    private final State first;
    private final Set<Field> random;
    private final Copies copies;
    private final List<Rule> rules = new ArrayList<>();

    /** The times outside the status that happen to be the same in all runs. */
    private final List<Field> coinciding = new ArrayList<>();

    ChanceValues(List<Transition> runs, Consensus consensus, Set<Field> periodic) {
        this.runs = runs;
        first = runs.get(0).after();
        List<Field> fields = first.fields()
                .filter(field -> consensus.inAll(field) && !periodic.contains(field) && !field.isMessage())
                .filter(field -> runs.stream().noneMatch(run -> run.after().isAmbiguous(field.object())))
                .toList();
        random = fields.stream()
                .filter(field ->
                        !consensus.agreesOn(field) || first.value(field).contains(Value.UNKNOWN_UID))
                .filter(this::looksRandom)
                .collect(Collectors.toSet());
        copies = new Copies(runs.stream().map(Transition::after).toList(), random);
        // an operator may make a new certificate for its webhooks at each start
        Set<ObjectId> webhookCertificates = copies.sharingWith(ChanceValues::isCaBundle);
        for (Field field : fields) {
            if (random.contains(field)) {
                boolean renewable = (field.inStatus() && field.isHeartbeat())
                        || isCaBundle(field)
                        || webhookCertificates.contains(field.object());
                learn(field, Texts::sortedWords, !renewable);
            }
            if (isTimeOfAction(field)) {
                // a retry may rewrite a timestamp, which matters only where it restarts pods
                learn(field, Texts::times, field.inPodTemplate());
                if (!field.inStatus() && originals(field).size() == 1) {
                    coinciding.add(field);
                }
            }
        }
    }

    private static boolean isCaBundle(Field field) {
        return field.path().endsWith(".caBundle");
    }

    private List<String> originals(Field field) {
        return runs.stream()
                .map(run -> Texts.decoded(run.after().original(field)))
                .distinct()
                .toList();
    }

    private boolean looksRandom(Field field) {
        List<String> texts = originals(field);
        return runs.size() > 1
                && texts.size() == runs.size()
                && texts.stream().allMatch(text -> text.length() >= MIN_RANDOM_LENGTH)
                && !texts.stream()
                        .allMatch(text -> Texts.isNumericTime(text)
                                || MEASUREMENT.matcher(text).matches())
                && (first.value(field).contains(Value.UNKNOWN_UID) || !Disagreements.isReordered(runs, field));
    }

    private boolean isTimeOfAction(Field field) {
        return !Texts.times(Texts.decoded(first.original(field))).isEmpty()
                && !field.isHeartbeat()
                && !(field.inStatus() && BUILT_IN_GROUPS.contains(field.object().group()));
    }

    private void learn(Field field, Function<String, ?> aspect, boolean mustStay) {
        boolean changes = runs.get(0).changes(field, aspect);
        if ((changes || mustStay)
                && runs.stream().allMatch(run -> run.keeps(field) && run.changes(field, aspect) == changes)) {
            rules.add(new Rule(field, aspect, changes));
        }
    }

    boolean isRandom(Field field) {
        return random.contains(field);
    }

    List<Difference> differences(Transition actual) {
        var found = new ArrayList<Difference>();
        for (Field field : random) {
            if (actual.after().has(field) && actual.after().original(field).isEmpty()) {
                found.add(new Difference(field, Difference.RANDOM, "\"\""));
            }
        }
        for (Rule rule : rules) {
            if (actual.keeps(rule.field) && actual.changes(rule.field, rule.aspect) != rule.changes) {
                found.add(
                        rule.changes
                                ? new Difference(rule.field, Difference.CHANGED, Difference.UNCHANGED)
                                : new Difference(rule.field, Difference.UNCHANGED, Difference.CHANGED));
            }
        }
        found.addAll(copies.differences(actual.after()));
        found.removeIf(
                difference -> actual.after().isAmbiguous(difference.field().object()));
        return found;
    }

    /**
     * Selects the hashes that can be of a time on which the fault-free runs agree and this run does not. Such a hash
     * must still change in the step if it does so without faults.
     */
    Predicate<Difference> hashesOfTimes(Transition actual) {
        State state = actual.after();
        if (coinciding.stream()
                .noneMatch(time -> state.has(time) && !state.original(time).equals(first.original(time)))) {
            return _ -> false;
        }
        return difference -> difference.onlyInHashes()
                && actual.changes(difference.field(), text -> text)
                        == runs.get(0).changes(difference.field(), text -> text);
    }
}
