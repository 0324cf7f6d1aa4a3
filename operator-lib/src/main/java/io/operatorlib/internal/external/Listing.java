package io.operatorlib.internal.external;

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
    private final Basis basis;

    /**
     * What a listing was made from, beside the spec. After a change of any part, the resource needs a new listing.
     *
     * @param credentials others may be those of another server
     * @param host the fingerprint of the resource in which the system runs
     * @param deletesAll that cannot be undone, so the cleanups must see what was restored or handed over just before the deletion
     */
    public record Basis(Optional<Map<String, String>> credentials, Optional<Object> host, boolean deletesAll) {}

    public Listing(Map<String, ?> objects, long ended, Basis basis) {
        this.basis = basis;
        this.objects = ImmutableSortedMap.copyOf(objects);
        this.ended = ended;
    }

    /** A listing that a unit test supplies. */
    public Listing(Map<String, ?> objects) {
        this(objects, 0, new Basis(Optional.empty(), Optional.empty(), false));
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

    public Listing withBasis(Basis other) {
        return new Listing(objects, ended, other);
    }

    public Basis basis() {
        return basis;
    }

    public long ended() {
        return ended;
    }

    @Override
    public NavigableMap<String, Object> delegate() {
        return objects;
    }
}
