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
    private final NavigableMap<String, Object> objects;
    private final long began;

    Listing(Map<String, ?> objects, long began) {
        this.objects = ImmutableSortedMap.copyOf(objects);
        this.began = began;
    }

    /** Empty if the listing is unknown. */
    public static Optional<Listing> of(Observed<?, ?> seen, ExternalKind<?> kind) {
        ExternalState<?> state = seen.externalState(kind.type());
        return state.known().map(Listing.class::cast);
    }

    long began() {
        return began;
    }

    @Override
    protected NavigableMap<String, Object> delegate() {
        return objects;
    }
}
