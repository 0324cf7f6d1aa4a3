package io.operatorlib.internal.crd;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import java.util.function.Consumer;

/**
 * Lists the resources of a CRD in one of its versions and in all namespaces, page by page.
 *
 * <p><b>Limits.</b> The pages are no snapshot. If a token has expired, the list goes on at a later moment, or begins again.
 */
public record ResourcePages(KubeClient client, Crd crd, String version) {
    /** A webhook may get a whole page in one request, and a migration repeats at most one page after a crash. */
    private static final int SIZE = 100;

    /** Reads the page for a token; the first page for an empty one. */
    public JsonObject read(String token) {
        try {
            return request(token);
        } catch (ApiException e) {
            if (token.isEmpty() || !e.expired()) {
                throw e;
            }
            return request(e.continuation());
        }
    }

    void forEach(Consumer<JsonObject> each) {
        String next = "";
        do {
            JsonObject page = read(next);
            Json.objects(page, "items").forEach(each);
            next = Json.text(page, "metadata", "continue");
        } while (!next.isEmpty());
    }

    private JsonObject request(String token) {
        Kind<?, ?> hub = crd.kind();
        var kind = new KindRef(hub.group(), version, hub.kind(), hub.plural(), hub.namespaced());
        var first = ApiRequest.of(ApiRequest.Method.GET, kind.collection("")).with("limit", String.valueOf(SIZE));
        return client.send(token.isEmpty() ? first : first.with("continue", token));
    }
}
