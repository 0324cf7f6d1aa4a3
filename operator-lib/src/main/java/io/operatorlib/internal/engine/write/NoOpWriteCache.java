package io.operatorlib.internal.engine.write;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Fingerprint;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers writes whose result differs from what was sent, because the server prunes unknown fields, adds defaults and
 * normalizes values. While the object still equals that result, the same write would change nothing and is skipped.
 * Without this cache such an object would look different from its desired state forever.
 *
 * <p><b>Limits.</b> In memory only: after a restart each such object costs one request.
 */
public final class NoOpWriteCache {
    /**
     * An entry takes some hundred bytes. Beyond this number, an object whose entry was evicted costs one more request.
     */
    private static final int MOST = 50_000;

    private final Map<Key, Value> results = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Value> eldest) {
            return size() > MOST;
        }
    };

    private record Key(ObjectRef target, Part part) {}

    /** @param version of the result, with its UID */
    private record Value(long sent, long result, long version) {}

    /** The part of an object that a request writes. */
    public enum Part {
        /** All but the status, as applied. */
        APPLIED,
        /** All but the status, as patched. */
        PATCHED,
        STATUS,
        /** The copy of the remembered values in the status. */
        STATUS_COPY
    }

    /** Remembers the result of a request. */
    public void remember(ObjectRef target, Part part, JsonObject sent, JsonObject result) {
        var value = value(part, sent, result);
        synchronized (this) {
            results.put(new Key(target, part), value);
        }
    }

    public synchronized void forget(Part part) {
        results.keySet().removeIf(key -> key.part() == part);
    }

    /** Tells whether the object still equals the result of the same request. */
    public boolean test(ObjectRef target, Part part, JsonObject toSend, JsonObject live) {
        var key = new Key(target, part);
        synchronized (this) {
            if (!results.containsKey(key)) {
                return false;
            }
        }
        var value = value(part, toSend, live);
        synchronized (this) {
            Value known = results.get(key);
            // a watch can show a version of a built-in object with other defaults than the reply did
            boolean same = known != null
                    && known.sent() == value.sent()
                    && (known.result() == value.result()
                            || (known.version() == value.version()
                                    && BuiltInKinds.known(target.kind()).isPresent()));
            if (same) {
                results.put(key, value);
            }
            return same;
        }
    }

    private static Value value(Part part, JsonObject sent, JsonObject object) {
        return new Value(
                Fingerprint.of(sent),
                part == Part.STATUS || part == Part.STATUS_COPY ? status(object) : Fingerprint.withoutStatus(object),
                Fingerprint.of(Json.array(List.of(Json.uid(object), Json.resourceVersion(object)))));
    }

    private static long status(JsonObject object) {
        var status = new JsonArray();
        status.add(Json.uid(object));
        status.add(Json.object(object, "status"));
        return Fingerprint.of(status);
    }
}
