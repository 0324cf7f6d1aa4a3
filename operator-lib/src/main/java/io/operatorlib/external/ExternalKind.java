package io.operatorlib.external;

import io.operatorlib.Observed;
import io.operatorlib.internal.engine.systems.Listing;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * A kind of objects in an external system. An object has a name, and a value that describes it. An immutable value.
 *
 * <pre>{@code
 * record Queue(int partitions) {}
 *
 * static final ExternalKind<Queue> QUEUE = ExternalKind.of("queue", Queue.class);
 * }</pre>
 *
 * @param <D> describes an object; usually a record. It appears in conditions, so it must hold no password
 */
public final class ExternalKind<D> {
    private final String name;
    private final Class<D> type;
    private final Function<D, ?> compared;

    private ExternalKind(String name, Class<D> type, Function<D, ?> compared) {
        this.name = name;
        this.type = type;
        this.compared = compared;
    }

    /**
     * A kind whose objects are as wanted if their values are equal.
     *
     * @param name a noun for messages, as in "the queue orders"
     * @param type a class that no other kind or poll of the controller has
     */
    public static <D> ExternalKind<D> of(String name, Class<D> type) {
        if (name.isBlank()) {
            throw new IllegalArgumentException(
                    "the kind of " + type.getSimpleName() + " needs a name, such as \"queue\"");
        }
        return new ExternalKind<>(name, type, value -> value);
    }

    /**
     * Compares only a part of each value. Leave out what the system chooses, such as an ID.
     *
     * <pre>{@code
     * ExternalKind.of("queue", Queue.class).comparing(Queue::partitions)
     * }</pre>
     */
    public ExternalKind<D> comparing(Function<D, ?> part) {
        return new ExternalKind<>(name, type, Objects.requireNonNull(part));
    }

    /**
     * The resource's object with this name, as it was last listed; empty if it does not exist.
     *
     * <p>It is also empty while the listing fails. The library then leaves the fields of the status as they are, stops the plan at the
     * first step of this kind, and holds cleanups back. So put a child that needs the object, and its pruning, after the object's own step.
     */
    public Optional<D> find(Observed<?, ?> seen, String objectName) {
        return Listing.of(seen, this).map(listing -> listing.get(objectName)).map(type::cast);
    }

    /** The class of the values. */
    public Class<D> type() {
        return type;
    }

    Function<D, ?> compared() {
        return compared;
    }

    /** The name of the kind. */
    @Override
    public String toString() {
        return name;
    }
}
