package io.operatorlib.internal.cache;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.LargeSpecs;
import io.operatorlib.spi.ApiWatch;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the first part of a watch that begins with all existing objects, up to the bookmark that ends this part
 * (Kubernetes documentation, API concepts, Streaming lists). Used by one thread.
 */
final class InitialEvents {
    private static final String END = "k8s.io/initial-events-end";

    private final Store store;
    private final TreeMap<ResourceKey, StoredObject> objects = new TreeMap<>();
    private String version = "";
    private boolean silent;
    private String problem = "";

    InitialEvents(Store store) {
        this.store = store;
    }

    /** Handles the next element of the stream, and tells whether this part continues. */
    boolean takes(ApiWatch.Next next) {
        switch (next) {
            case ApiWatch.Line(var json) -> {
                try {
                    event(LargeSpecs.parseEvent(json));
                } catch (CodecException e) {
                    problem = "an event cannot be parsed: " + e.getMessage();
                }
            }
            case ApiWatch.Idle _ -> {
                silent = true;
                problem = "the stream sent nothing for too long";
            }
            case ApiWatch.Ended _ -> {
                silent = false;
                problem = "the stream ended before all objects were sent";
            }
        }
        return !complete() && problem.isEmpty();
    }

    private void event(JsonObject event) {
        JsonObject object = Json.object(event, "object");
        switch (Json.text(event, "type")) {
            case "ADDED", "MODIFIED" -> store.read(object).ifPresent(read -> objects.put(read.key(), read));
            case "DELETED" -> objects.remove(Json.key(object));
            case "BOOKMARK" -> {
                if (Json.text(object, "metadata", "annotations", END).equals("true")) {
                    version = Json.resourceVersion(object);
                }
            }
            default -> problem = Json.number(0, object, "code") + " " + Json.text(object, "message");
        }
    }

    boolean complete() {
        return !version.isEmpty();
    }

    /** Tells whether the server sent nothing for too long, as a server does that does not support such watches. */
    boolean silent() {
        return silent;
    }

    /** The problem of the stream; empty if there was none. */
    String problem() {
        return problem;
    }

    SortedMap<ResourceKey, StoredObject> objects() {
        return objects;
    }

    /** Releases the objects: the stream is read for minutes after they have been stored. */
    void forget() {
        objects.clear();
    }

    /** The resource version up to which the objects contain all changes. */
    String version() {
        return version;
    }
}
