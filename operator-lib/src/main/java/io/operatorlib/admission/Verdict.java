package io.operatorlib.admission;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The result of a validation: all that is wrong with a spec, and warnings. An immutable value.
 *
 * <pre>{@code
 * Verdict.allow()
 *         .denyIf(spec.replicas() % 2 == 0, "spec.replicas", "must be odd")
 *         .warnIf(spec.replicas() == 1, "one replica is not highly available")
 * }</pre>
 */
public final class Verdict {
    private final Map<String, String> denials;
    private final List<String> warnings;

    private Verdict(Map<String, String> denials, List<String> warnings) {
        this.denials = denials;
        this.warnings = warnings;
    }

    /** Allows the request, unless a denial is added. */
    public static Verdict allow() {
        return new Verdict(Map.of(), List.of());
    }

    /**
     * Denies the request.
     *
     * @param field the path of the field that is wrong, for example {@code spec.replicas}
     * @param message tells the user what to change
     */
    public Verdict deny(String field, String message) {
        var more = new LinkedHashMap<>(denials);
        more.merge(field, message, (first, second) -> first + ", " + second);
        return new Verdict(Collections.unmodifiableMap(more), warnings);
    }

    /** As {@link #deny}, if the condition holds. */
    public Verdict denyIf(boolean condition, String field, String message) {
        return condition ? deny(field, message) : this;
    }

    /** Adds a warning of one line if the condition holds. kubectl prints it. */
    public Verdict warnIf(boolean condition, String message) {
        return condition
                ? new Verdict(
                        denials,
                        Stream.concat(warnings.stream(), Stream.of(message)).toList())
                : this;
    }

    /** Tells whether nothing was denied. */
    public boolean allowed() {
        return denials.isEmpty();
    }

    /** The messages of the denials by field, in the order in which they were added. */
    public Map<String, String> denials() {
        return denials;
    }

    /** The warnings. */
    public List<String> warnings() {
        return warnings;
    }

    @Override
    public String toString() {
        return "Verdict[denials=" + denials + ", warnings=" + warnings + "]";
    }
}
