package io.operatorlib.internal.kube;

import com.google.gson.JsonObject;
import io.operatorlib.KubeApiException;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * The requests of one call about one kind, to a server that may be no API server. It passes on only replies in the form of
 * Kubernetes. A user who has named the address of some other server could otherwise read its reply in a condition. For one thread.
 */
public final class CheckedReplies implements KubeApi {
    /** For all replies of one call together, so that a list cannot have endless pages. Ten times the largest object in etcd. */
    static final int MOST_BYTES = 16 << 20;

    static final String TOO_LARGE = "the reply has more than " + (MOST_BYTES >> 20) + " MiB";

    private final KubeApi api;
    private final KindRef kind;
    private final Duration timeout;
    private int bytesLeft = MOST_BYTES;

    public CheckedReplies(KubeApi api, KindRef kind, Duration timeout) {
        this.api = api;
        this.kind = kind;
        this.timeout = timeout;
    }

    /** @throws KubeApiException if the reply is not from Kubernetes */
    @Override
    public ApiResponse send(ApiRequest request) {
        String what = request.method() + " " + request.path();
        try (ApiResponse response = api.send(request.within(timeout))) {
            byte[] body = response.body().readNBytes(bytesLeft + 1);
            if (body.length > bytesLeft) {
                throw new NoReplyException(what + ": " + TOO_LARGE);
            }
            bytesLeft -= body.length;
            if (!isFromKubernetes(request, response, parse(body))) {
                throw new KubeApiException(
                        response.status(),
                        "",
                        what + ": the reply " + response.status()
                                + " is not a Kubernetes object: check the server's address, and that it serves "
                                + kind.title());
            }
            return new ApiResponse(response.status(), response.headers(), new ByteArrayInputStream(body));
        } catch (IOException _) {
            // without the cause, which may quote the reply
            throw new NoReplyException(what + ": the reply broke off, or did not end within " + timeout);
        }
    }

    private static JsonObject parse(byte[] body) {
        try {
            return Json.parse(new String(body, StandardCharsets.UTF_8));
        } catch (CodecException _) {
            return new JsonObject();
        }
    }

    private boolean isFromKubernetes(ApiRequest request, ApiResponse response, JsonObject reply) {
        String version = Json.text(reply, "apiVersion");
        String name = Json.text(reply, "kind");
        if (name.equals("Status") && version.equals("v1")) {
            return response.ok()
                    ? request.method() == ApiRequest.Method.DELETE
                    : !missesGateway(request, response, reply);
        }
        // a CRD chooses the name of its list
        return response.ok()
                && (name.equals("APIResourceList")
                        || (version.equals(kind.apiVersion()) && (name.equals(kind.kind()) || reply.has("items"))));
    }

    /** A server's address can lead through an object of another cluster. If that object is missing, ours is unknown, and not absent. */
    private boolean missesGateway(ApiRequest request, ApiResponse response, JsonObject status) {
        String missing = Json.text(status, "details", "kind");
        return request.method() == ApiRequest.Method.GET
                && response.status() == 404
                && !missing.isEmpty()
                && !missing.equals(kind.plural());
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        throw new UnsupportedOperationException("the events of a watch are not checked");
    }
}
