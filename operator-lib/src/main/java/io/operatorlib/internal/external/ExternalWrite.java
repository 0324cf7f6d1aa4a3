package io.operatorlib.internal.external;

import io.operatorlib.ActionContext;
import io.operatorlib.ExternalAction;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** The action that makes one write of an external object. Writes with the same description and value are the same action. */
public final class ExternalWrite implements ExternalAction {
    /** The value of a deletion. */
    public static final Object ABSENT = Optional.empty();

    private final String description;
    private final Object value;
    private final Supplier<Optional<String>> turn;
    private final Body body;

    @FunctionalInterface
    public interface Body {
        void run(ActionContext context) throws Exception;
    }

    /** @param turn see {@link #takeTurn} */
    public ExternalWrite(String description, Object value, Supplier<Optional<String>> turn, Body body) {
        this.description = description;
        this.value = value;
        this.turn = turn;
        this.body = body;
    }

    /**
     * Takes a place at the server, or puts the resource in the server's line. The resource is reconciled again when its turn has come.
     *
     * @return what the step waits for; empty if the write may begin
     */
    public Optional<String> takeTurn() {
        return turn.get();
    }

    public boolean deletes() {
        return value.equals(ABSENT);
    }

    public void run(ActionContext context) throws Exception {
        body.run(context);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ExternalWrite write
                && description.equals(write.description)
                && value.equals(write.value);
    }

    @Override
    public int hashCode() {
        return Objects.hash(description, value);
    }

    @Override
    public String toString() {
        return description;
    }
}
