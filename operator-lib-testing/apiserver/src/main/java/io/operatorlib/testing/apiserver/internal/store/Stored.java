package io.operatorlib.testing.apiserver.internal.store;

import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.kinds.Versions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A stored state of an object: immutable, and encoded at most once for each served version. */
public final class Stored {
    private final JsonObject json;
    private final long revision;
    /** A benign race: each thread that finds no view creates an equal one. */
    private @Nullable View view;

    /**
     * Sets the revision of a state.
     *
     * @param unstamped the object without revision; must not be modified afterwards
     */
    Stored(JsonObject unstamped, long revision) {
        this.json = Meta.with(unstamped, "resourceVersion", Long.toString(revision));
        this.revision = revision;
    }

    /** The object as it is served at one version with one schema. */
    record View(ServedKind kind, JsonObject json, String text) {}

    /** The stored object; must not be modified. */
    public JsonObject json() {
        return json;
    }

    public long revision() {
        return revision;
    }

    /** The served object; must not be modified. */
    public JsonObject json(ServedKind kind) {
        return view(kind).json();
    }

    /** The served object, encoded. */
    public String text(ServedKind kind) {
        return view(kind).text();
    }

    /** Converts all objects that have no view of the kind yet in one call, as an API server does for a list. */
    public static void serve(ServedKind kind, List<Stored> objects) {
        if (kind.custom()) {
            var others = objects.stream().filter(stored -> !stored.viewed(kind)).toList();
            List<JsonObject> served =
                    Versions.served(kind, others.stream().map(Stored::json).toList());
            for (int i = 0; i < served.size(); i++) {
                others.get(i).view = new View(kind, served.get(i), served.get(i).toString());
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // as below
    private boolean viewed(ServedKind kind) {
        View known = view;
        return known != null && known.kind() == kind;
    }

    // a changed definition makes new kinds; to compare schemas would cost more than to encode
    @SuppressWarnings("ReferenceEquality")
    private View view(ServedKind kind) {
        View known = view;
        if (known == null || known.kind() != kind) {
            JsonObject served = Versions.served(kind, json);
            known = new View(kind, served, served.toString());
            view = known;
        }
        return known;
    }
}
