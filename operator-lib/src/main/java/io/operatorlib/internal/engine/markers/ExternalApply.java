package io.operatorlib.internal.engine.markers;

import io.operatorlib.ExternalAction;
import io.operatorlib.external.ExternalKind;
import java.util.Objects;
import java.util.Optional;

/** The statement that applies an external object. It is replaced by actions and waits before its plan runs. */
public record ExternalApply(ExternalKind<?> kind, String name, Object wanted, Optional<Password> password)
        implements ExternalAction {
    /** Where the password of an object is. */
    public record Password(String secret, String key) {}

    public ExternalApply {
        Objects.requireNonNull(wanted, "wanted");
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the " + kind + " needs a name");
        }
    }

    @Override
    public String toString() {
        return "the " + kind + " " + name;
    }
}
