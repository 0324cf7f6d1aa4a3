package io.operatorlib.internal.engine.systems;

import io.operatorlib.ActionContext;
import io.operatorlib.ExternalAction;
import java.util.Objects;

/** The action that makes one write of an external object. Writes with the same description and value are the same action. */
public final class ExternalWrite implements ExternalAction {
    private final String description;
    private final Object value;
    private final Body body;

    @FunctionalInterface
    interface Body {
        void run(ActionContext context) throws Exception;
    }

    ExternalWrite(String description, Object value, Body body) {
        this.description = description;
        this.value = value;
        this.body = body;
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
