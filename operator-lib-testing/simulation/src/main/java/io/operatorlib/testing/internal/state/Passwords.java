package io.operatorlib.testing.internal.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values of an operator's Secrets in a simulated run, as first seen and at the end. {@link ChanceValues} judges them. */
public final class Passwords {
    /** A file, such as a certificate or a configuration, can depend on time and history. */
    private static final Pattern ONE_WORD = Pattern.compile("\\S+\\s*");

    private final Transition run;

    /** The values are in base64. */
    public Passwords(Map<Field, String> first, Map<Field, String> last) {
        // a URL has a copy of a password, but its other parts may change
        run = new Transition(
                select(first, text -> ONE_WORD.matcher(text).matches() && !text.contains("://")),
                select(last, text -> !text.contains("-----BEGIN")));
    }

    private static State select(Map<Field, String> values, Predicate<String> wanted) {
        var objects = new HashMap<ObjectId, Map<String, Value>>();
        values.forEach((field, value) -> {
            if (wanted.test(Texts.decoded(value))) {
                objects.computeIfAbsent(field.object(), _ -> new HashMap<>())
                        .put(field.path(), new Value(Texts.concealed(value), value));
            }
        });
        return new State(objects);
    }

    /** The values that have changed in this run, and not in another. */
    public List<Field> changedUnlike(Passwords other) {
        return run.before()
                .fields()
                .filter(field -> changes(field) && !other.changes(field))
                .toList();
    }

    private boolean changes(Field field) {
        return run.keeps(field) && run.changes(field, text -> text);
    }

    /** Whether there are several values, and not just those of another run. Only then can two copies be found to differ. */
    public boolean mayMismatch(Passwords other) {
        return run.after().fields().count() > 1 && !run.after().equals(other.run.after());
    }

    /** The random values that have changed, but stay in all of two or more runs without faults. */
    public List<String> findChanged(List<Passwords> faultFree) {
        return find(faultFree, Difference.CHANGED)
                .map(one -> one.field() + " has changed, but stays without faults")
                .toList();
    }

    /** The random values that differ from their copies, but match them in all of two or more runs without faults. */
    public List<String> findMismatched(List<Passwords> faultFree) {
        return find(faultFree, Difference.UNRELATED).map(Difference::toString).toList();
    }

    private Stream<Difference> find(List<Passwords> faultFree, String symptom) {
        List<Transition> runs = faultFree.stream().map(other -> other.run).toList();
        return new ChanceValues(
                        runs, new Consensus(runs.stream().map(Transition::after).toList()), Set.of())
                .differences(run).stream()
                        .filter(one -> one.actual().equals(symptom))
                        .sorted(Difference.ORDER);
    }
}
