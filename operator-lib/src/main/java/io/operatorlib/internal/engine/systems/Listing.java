package io.operatorlib.internal.engine.systems;

import com.google.common.collect.ForwardingMap;
import com.google.common.collect.ImmutableSortedMap;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.external.ExternalKind;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/** The objects of one kind and one resource, by their names. It is polled under the class of their values, and equals any equal map. */
public final class Listing extends ForwardingMap<String, Object> {
    private static final String ADVICE =
            ": use .externalObjects(kind, objects) in a unit test, and .manages(...) in a controller";

    private final NavigableMap<String, Object> objects;
    private final long ended;
    private final Optional<Map<String, String>> credentials;

    Listing(Map<String, ?> objects, long ended, Optional<Map<String, String>> credentials) {
        this.credentials = credentials;
        this.objects = ImmutableSortedMap.copyOf(objects);
        this.ended = ended;
    }

    /** A listing that a unit test supplies. */
    public Listing(Map<String, ?> objects) {
        this(objects, 0, Optional.empty());
    }

    /** Empty if the listing is unknown. */
    public static Optional<Listing> of(Observed<?, ?> seen, ExternalKind<?> kind) {
        ExternalState<?> state;
        try {
            state = seen.externalState(kind.type());
        } catch (IllegalArgumentException e) { // its advice is for polled state
            throw new IllegalArgumentException(
                    "the observation has no external objects of " + kind.type().getSimpleName() + ADVICE, e);
        }
        return state.known().map(value -> {
            if (value instanceof Listing listing) {
                return listing;
            }
            throw new IllegalArgumentException("the observation has "
                    + kind.type().getSimpleName() + " as polled state, not as external objects" + ADVICE);
        });
    }

    boolean wasMadeWith(Optional<Map<String, String>> others) {
        return credentials.equals(others);
    }

    long ended() {
        return ended;
    }

    @Override
    protected NavigableMap<String, Object> delegate() {
        return objects;
    }
}
