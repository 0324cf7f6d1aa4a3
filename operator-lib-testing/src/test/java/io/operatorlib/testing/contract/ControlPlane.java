package io.operatorlib.testing.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** An API server with its controllers and several users, for the contracts that an administrator's requests alone cannot show. */
interface ControlPlane {
    KubeApi admin();

    KubeApi connect(String token);

    void pause(Duration time) throws InterruptedException;

    /** The status and the body of a response. */
    record Answer(int status, JsonObject body) {
        String message() {
            return Json.text(body, "message");
        }
    }

    /** Sends a request whose body is given as YAML. A patch with a kind is an apply. */
    static Answer send(KubeApi api, ApiRequest request, String yaml) {
        JsonObject body = YamlReader.STRICT.first(yaml).orElseThrow().getAsJsonObject();
        String type = request.method() != Method.PATCH
                ? "application/json"
                : body.has("kind") ? "application/apply-patch+yaml" : "application/merge-patch+json";
        try (var reply = api.send(
                request.method() == Method.GET
                        ? request
                        : request.with("fieldManager", "contract").withBody(type, body.toString()))) {
            return new Answer(reply.status(), Json.parse(reply.text()));
        }
    }

    static Answer send(KubeApi api, Method method, String path, String yaml) {
        return send(api, ApiRequest.of(method, path), yaml);
    }

    default Answer get(String path) {
        return send(admin(), Method.GET, path, "{}");
    }

    default JsonObject create(String collection, String yaml) {
        Answer answer = send(admin(), Method.POST, collection, yaml);
        assertThat(answer.status()).as(answer.message()).isEqualTo(201);
        return answer.body();
    }

    /** Waits for at most two minutes. */
    default void await(String what, BooleanSupplier condition) throws InterruptedException {
        for (int attempt = 0; !condition.getAsBoolean(); attempt++) {
            assertThat(attempt).as(what).isLessThan(1200);
            pause(Duration.ofMillis(100));
        }
    }
}
