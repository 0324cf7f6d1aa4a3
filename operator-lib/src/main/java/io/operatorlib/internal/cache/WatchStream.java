package io.operatorlib.internal.cache;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.LargeSpecs;
import io.operatorlib.spi.ApiWatch;

/** Reads the events of one watch stream into the store. Used by one thread. */
final class WatchStream {
    /** The cause in the reply of a server that has not reached the requested version. */
    static final String TOO_LARGE = "ResourceVersionTooLarge";

    private final Store store;
    private String version;
    private int brought;
    private End end = End.OPEN;
    private String problem = "";

    /** Whether and why a stream has ended. */
    enum End {
        OPEN,
        /** The server or a proxy closed it. */
        CLOSED,
        /** Nothing arrived for so long that the connection must be dead. */
        SILENT,
        /** The server does not know the version from which to continue: all objects must be listed again. */
        FORGOTTEN,
        /** The server sent an error, or an event that cannot be parsed. */
        FAILED
    }

    WatchStream(Store store, String version) {
        this.store = store;
        this.version = version;
    }

    /** Handles the next element of the stream, and tells whether the stream continues. */
    boolean takes(ApiWatch.Next next) {
        switch (next) {
            case ApiWatch.Line(var json) -> event(json);
            case ApiWatch.Idle _ -> end = End.SILENT;
            case ApiWatch.Ended _ -> end = End.CLOSED;
        }
        return end == End.OPEN;
    }

    private void event(String line) {
        JsonObject event;
        try {
            event = LargeSpecs.parseEvent(line);
        } catch (CodecException e) {
            fail(End.FAILED, "an event cannot be parsed: " + e.getMessage());
            return;
        }
        JsonObject object = Json.object(event, "object");
        switch (Json.text(event, "type")) {
            case "ADDED", "MODIFIED" -> changed(object, true);
            case "DELETED" -> changed(object, false);
            case "BOOKMARK" -> bookmark(Json.resourceVersion(object));
            case "ERROR" -> error(object);
            default -> fail(End.FAILED, "an event of unknown type " + Json.text(event, "type"));
        }
    }

    private void changed(JsonObject object, boolean there) {
        String next = Json.resourceVersion(object);
        if (ResourceVersions.older(next, version)) {
            fail(End.FORGOTTEN, "the versions went back from " + version + " to " + next);
            return;
        }
        brought++;
        version = next;
        store.readChanged(object).ifPresent(read -> store.apply(read.key(), there ? read : null, next));
        store.advance(next);
    }

    private void bookmark(String next) {
        if (ResourceVersions.older(next, version)) {
            fail(End.FORGOTTEN, "the versions went back from " + version + " to " + next);
            return;
        }
        brought++;
        version = next;
        store.advance(next);
    }

    private void error(JsonObject status) {
        int code = (int) Json.number(0, status, "code");
        boolean tooLarge = Json.objects(status, "details", "causes").stream()
                .anyMatch(cause -> Json.text(cause, "reason").equals(TOO_LARGE));
        fail(forgotten(code, tooLarge) ? End.FORGOTTEN : End.FAILED, code + " " + Json.text(status, "message"));
    }

    /** Tells whether an error means that no watch can start at this version. */
    static boolean forgotten(int code, boolean tooLarge) {
        return code == 410 || tooLarge;
    }

    private void fail(End how, String why) {
        end = how;
        problem = why;
    }

    End end() {
        return end;
    }

    /** The problem of the stream; empty if there was none. */
    String problem() {
        return problem;
    }

    /** The resource version up to which all events have been handled. */
    String version() {
        return version;
    }

    /** The number of events that arrived. */
    int brought() {
        return brought;
    }
}
