package io.operatorlib.testing.internal.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads from an API server whose cache is stale: requests that accept any state get an old one, all others the current
 * one. The server can return only states that are still in its history.
 */
final class StaleReads {
    private final KubeApi server;
    private final long revision;

    StaleReads(KubeApi server, long revision) {
        this.server = server;
        this.revision = revision;
    }

    /**
     * Whether a request accepts any state, and can get an old one. The old state of a watch is that of a list. Operators may
     * watch their own CRDs, and may not list them.
     */
    static boolean allowed(ApiRequest request) {
        var version = request.query().getOrDefault("resourceVersion", "");
        boolean mayList = !request.path().endsWith("/customresourcedefinitions");
        if (request.method().mutating() || request.query().containsKey("sendInitialEvents") || !mayList) {
            return false;
        }
        return version.equals("0") || (version.isEmpty() && request.query().containsKey("watch"));
    }

    /** Whether a watch continues from a stale state: it gets later events only when the server has caught up. */
    static boolean continues(ApiRequest watch, long revision) {
        var version = WatchEvent.number(watch.query().getOrDefault("resourceVersion", ""));
        return version.isPresent() && version.getAsLong() <= revision;
    }

    /** The old response to a list, or to a read of one object; empty if it is not in the history any more. */
    Optional<ApiResponse> send(ApiRequest request) {
        return isObject(request.path())
                ? object(request)
                : list(request).map(list -> ApiResponse.of(200, list.toString()));
    }

    private Optional<ApiResponse> object(ApiRequest request) {
        int slash = request.path().lastIndexOf('/');
        var collection = new ApiRequest(
                request.method(),
                request.path().substring(0, slash),
                request.query(),
                "",
                "",
                request.deadline(),
                request.notAfter());
        return list(collection.with(
                        "fieldSelector", "metadata.name=" + request.path().substring(slash + 1)))
                .map(list -> list.getAsJsonArray("items"))
                .map(items -> items.isEmpty()
                        ? ErrorStatus.response(404, "NotFound", "not found at that time")
                        : ApiResponse.of(200, items.get(0).toString()));
    }

    private Optional<JsonObject> list(ApiRequest request) {
        var query = new TreeMap<>(request.query());
        query.keySet().removeAll(List.of("watch", "allowWatchBookmarks", "timeoutSeconds", "limit"));
        query.put("resourceVersion", String.valueOf(revision));
        query.put("resourceVersionMatch", "Exact");
        try (var reply = server.send(new ApiRequest(
                ApiRequest.Method.GET, request.path(), query, "", "", request.deadline(), request.notAfter()))) {
            return reply.ok() ? Optional.of(JsonValues.parseReply(reply.text())) : Optional.empty();
        }
    }

    /** A watch that starts with the old state; empty if that is not in the history any more. */
    Optional<ApiWatch> watch(ApiRequest request) {
        return list(request)
                .map(list -> new InitialEvents(
                        added(list), server.watch(request.with("resourceVersion", String.valueOf(revision)))));
    }

    private static Deque<ApiWatch.Next> added(JsonObject list) {
        var lines = new ArrayDeque<ApiWatch.Next>();
        var items = new ArrayList<JsonObject>();
        Optional.ofNullable(list.getAsJsonArray("items"))
                .orElse(new JsonArray())
                .forEach(item -> items.add(item.getAsJsonObject()));
        items.forEach(item -> lines.add(new ApiWatch.Line("{\"type\":\"ADDED\",\"object\":" + item + "}")));
        return lines;
    }

    /** The events of the initial state, followed by another watch. */
    private static final class InitialEvents extends ForwardingWatch {
        private final Deque<Next> lines;

        InitialEvents(Deque<Next> lines, ApiWatch rest) {
            super(rest);
            this.lines = lines;
        }

        @Override
        public Next next(Duration atMost) throws InterruptedException {
            return lines.isEmpty() ? watch.next(atMost) : lines.remove();
        }
    }

    /** Whether a path is that of an object, and not of a collection. */
    private static boolean isObject(String path) {
        var words = List.of(path.substring(1).split("/"));
        var place = words.subList(words.get(0).equals("api") ? 2 : 3, words.size());
        boolean namespaced = place.get(0).equals("namespaces") && place.size() > 2;
        return place.size() - (namespaced ? 2 : 0) > 1;
    }
}
