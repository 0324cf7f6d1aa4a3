package io.operatorlib.internal.engine.systems;

import io.operatorlib.ActionContext;
import io.operatorlib.internal.engine.markers.PruningAction;
import io.operatorlib.internal.engine.markers.ServerCall;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** The action that makes one write of an external object. Writes with the same description and value are the same action. */
public final class ExternalWrite implements PruningAction, ServerCall {
    /** The value of a deletion. */
    static final Object ABSENT = Optional.empty();

    private final String description;
    private final Object value;
    private final Supplier<Optional<String>> turn;
    private final Body body;

    @FunctionalInterface
    interface Body {
        void run(ActionContext context) throws Exception;
    }

    /** @param turn see {@link #takeTurn} */
    ExternalWrite(String description, Object value, Supplier<Optional<String>> turn, Body body) {
        this.description = description;
        this.value = value;
        this.turn = turn;
        this.body = body;
    }

    @Override
    public Optional<String> takeTurn() {
        return turn.get();
    }

    @Override
    public boolean prunes() {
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
