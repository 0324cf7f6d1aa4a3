package io.operatorlib.external;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a listed object needs: nothing, time, or an update. It is the answer of {@link ExternalKind#comparedBy}, and an immutable value.
 * The first rule that applies decides.
 *
 * <pre>{@code
 * Comparison.asWanted()
 *         .waitIf(found.state().equals("creating"), "it is being created")
 *         .updateIf(found.nodes() != wanted.nodes(), "number of nodes")
 * }</pre>
 *
 * <p>The strings of the rules appear in conditions. Comparisons are equal if the same rule has decided them.
 */
public final class Comparison {
    private static final Comparison AS_WANTED = new Comparison(Need.NOTHING, "", /* usable= */ true);

    enum Need {
        NOTHING,
        WAIT,
        UPDATE
    }

    private final Need need;
    private final String text;
    private final boolean usable;

    private Comparison(Need need, String text, boolean usable) {
        this.need = need;
        this.text = text;
        this.usable = usable;
    }

    /** The answer if no rule applies. */
    public static Comparison asWanted() {
        return AS_WANTED;
    }

    /** An update of an object whose value is not the wanted one. The values stay out of its text, because they may be confidential. */
    static Comparison ofDifferent(Object found, Object wanted) {
        String fields = found instanceof Record && found.getClass().equals(wanted.getClass())
                ? Stream.of(found.getClass().getRecordComponents())
                        .filter(field -> differs(field.getAccessor(), found, wanted))
                        .map(RecordComponent::getName)
                        .collect(Collectors.joining(", "))
                : "";
        return AS_WANTED.updateIf(true, fields.isEmpty() ? "shows its update" : "shows its update: " + fields);
    }

    /** A component that a module does not open is not named. */
    private static boolean differs(Method accessor, Object found, Object wanted) {
        try {
            return accessor.trySetAccessible() && !Objects.equals(accessor.invoke(found), accessor.invoke(wanted));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the accessor " + accessor + " has failed", e);
        }
    }

    /**
     * Adds a rule for an object that is busy or not usable. Such an object gets no password, and no update unless an earlier rule asks for
     * one. The plan waits.
     *
     * @param why such as the state that the system reports
     */
    public Comparison waitIf(boolean applies, String why) {
        return addRule(applies, Need.WAIT, why);
    }

    /**
     * Adds a rule for a difference that {@link ExternalClient#update} removes.
     *
     * @param what the setting that differs
     */
    public Comparison updateIf(boolean applies, String what) {
        return addRule(applies, Need.UPDATE, what);
    }

    private Comparison addRule(boolean applies, Need next, String words) {
        if (!applies) {
            return this;
        }
        boolean staysUsable = usable && next != Need.WAIT;
        return need == Need.NOTHING
                ? new Comparison(
                        next,
                        Objects.requireNonNull(words, "the text of a rule of the comparison is null"),
                        staysUsable)
                : new Comparison(need, text, staysUsable);
    }

    Comparison prefix(String start) {
        return need == Need.NOTHING ? this : new Comparison(need, start + text, usable);
    }

    /** False if any rule would wait, even after the one that asks for an update. */
    boolean isUsable() {
        return usable;
    }

    Need need() {
        return need;
    }

    String text() {
        return text;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Comparison comparison && need == comparison.need && text.equals(comparison.text);
    }

    @Override
    public int hashCode() {
        return Objects.hash(need, text);
    }

    @Override
    public String toString() {
        return switch (need) {
            case NOTHING -> "as wanted";
            case WAIT -> "wait: " + text;
            case UPDATE -> "update: " + text;
        };
    }
}
