package io.operatorlib.testing.internal.state;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Set;
import java.util.regex.Pattern;

/** A field with another value than without faults. Values are JSON or a placeholder, and empty for an absent field. */
public record Difference(Field field, String expected, String actual) {
    /** Stands for an owner's pods in ignored fields and in known findings. */
    static final String PODS = "pods";

    static final String REPLACED = "<replaced>";
    static final String CHANGING = "<changing>";
    static final String RANDOM = "<random>";
    static final String CHANGED = "<changed>";
    static final String UNCHANGED = "<unchanged>";

    /** With this actual value, the expected one names the field whose random value is missing here. */
    static final String UNRELATED = "<unrelated>";

    /** Follows the number of an owner's pods that were not replaced. */
    static final String KEPT = " kept";

    private static final Pattern DERIVED = Pattern.compile("(?i)hash|checksum|revision|last-applied");

    /** Causes come before their effects. */
    private enum Rank {
        OBJECT,
        CONTENT,
        LIFECYCLE,
        OUTCOME,
        STATUS,
        METADATA,
        DERIVED,
        MESSAGE,
        TIME
    }

    /** Two values of this length fit into a headline. */
    private static final int SHOWN = 60;

    /** The most telling difference first. */
    static final Comparator<Difference> ORDER =
            Comparator.comparing(Difference::rank).thenComparing(difference -> difference.field.toString());

    /** Whether an object exists that should not. */
    public boolean leftOver() {
        return field.path().isEmpty() && expected.isEmpty();
    }

    /** Whether two texts are equal apart from hashes in them. A plain number is a hash only if its field says so. */
    boolean onlyInHashes() {
        return actual.startsWith("\"")
                && (actual.chars().anyMatch(Character::isLetter)
                        || DERIVED.matcher(field.name()).find())
                && Texts.withoutHashes(actual).equals(Texts.withoutHashes(expected));
    }

    private Rank rank() {
        String path = field.path();
        if (path.isEmpty() || actual.equals(REPLACED)) {
            return Rank.OBJECT;
        }
        if (path.equals(PODS)) {
            return Rank.LIFECYCLE;
        }
        if (field.isMessage()) {
            return Rank.MESSAGE;
        }
        if (DERIVED.matcher(field.name()).find() || path.endsWith(".observedGeneration") || onlyInHashes()) {
            return Rank.DERIVED;
        }
        if (path.startsWith("metadata")) {
            return path.startsWith("metadata.finalizers")
                            || path.equals("metadata.deletionTimestamp")
                            || (path.startsWith("metadata.ownerReferences") && path.endsWith(".uid"))
                    ? Rank.LIFECYCLE
                    : Rank.METADATA;
        }
        if (!field.inStatus()) {
            return Rank.CONTENT;
        }
        if (expected.contains("<time>") || actual.contains("<time>") || actual.equals(UNCHANGED)) {
            return Rank.TIME;
        }
        return Set.of("status", "phase", "state").contains(field.name()) ? Rank.OUTCOME : Rank.STATUS;
    }

    @Override
    public String toString() {
        if (actual.equals(UNRELATED)) {
            return field + " does not match " + expected;
        }
        if (actual.equals(UNCHANGED)) {
            return field + " did not change in this step, but should";
        }
        if (field.path().equals(PODS) && actual.endsWith(KEPT)) {
            return field + " were not restarted in this step (" + actual + ", but " + expected + " without faults)";
        }
        if (actual.equals(CHANGED)) {
            return field + " changed in this step, but should not";
        }
        if (actual.equals(CHANGING)) {
            return field + " keeps changing";
        }
        if (actual.equals(REPLACED)) {
            return field.object() + " was deleted and created again, which loses its data";
        }
        if (field.path().isEmpty()) {
            return field + (leftOver() ? " exists, but should not" : " is missing");
        }
        return field + " is " + (actual.isEmpty() ? "missing" : excerpt(actual)) + ", should be "
                + (expected.isEmpty() ? "absent" : excerpt(expected));
    }

    /** The part of a long value where the two begin to differ. */
    private String excerpt(String value) {
        if (value.length() <= SHOWN) {
            return value;
        }
        int from = Math.max(0, Arrays.mismatch(expected.toCharArray(), actual.toCharArray()) - SHOWN / 2);
        int to = Math.min(value.length(), from + SHOWN);
        return (from > 0 ? "..." : "") + value.substring(from, to) + (to < value.length() ? "..." : "");
    }
}
