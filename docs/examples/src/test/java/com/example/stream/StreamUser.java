package com.example.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What a user of Streams sees, on any API server. */
record StreamUser(KubeClient client) {
    static final KindRef STREAMS = KindRef.of(StreamOperator.STREAM);
    static final KindRef MAPS = KindRef.assumed("v1", "ConfigMap");
    static final ResourceKey ORDERS = new ResourceKey("default", "orders");

    void createSource() {
        client.create(MAPS, "default", Json.parse("{metadata: {name: orders}}"), "user");
    }

    JsonObject createStream() {
        String old = "{metadata: {name: orders, labels: {'example.com/team': web}}, spec: {input: orders, shards: 2}}";
        return client.create(KindRef.of(StreamOperator.OLD), "default", Json.parse(old), "user");
    }

    void patch(String patch) {
        client.mergePatch(STREAMS, ORDERS, Json.parse(patch), "user");
    }

    boolean runs(int shards) {
        return Json.number(-1, client.get(STREAMS, ORDERS), "status", "running") == shards;
    }

    void delete() {
        client.delete(STREAMS, ORDERS, DeleteOptions.DEFAULT);
    }

    void checkRules(Consumer<BooleanSupplier> await) {
        assertThat(Json.object(client.get(STREAMS, ORDERS), "metadata", "labels"))
                .isEqualTo(Json.parse("{'example.com/team': web, 'example.com/paused': 'false'}"));
        for (String typo : List.of("order", "", "default/orders", "orders ", "..")) {
            assertThatThrownBy(() -> patch("{spec: {source: '" + typo + "'}}"))
                    .hasMessageContaining("spec.source: no such ConfigMap");
        }
        for (String labels : List.of("null", "{'example.com/team': ''}")) {
            assertThatThrownBy(() -> patch("{metadata: {labels: " + labels + "}}"))
                    .hasMessageContaining("cannot change its team");
        }
        await.accept(() -> runs(2));
        assertThatThrownBy(this::delete)
                .hasMessageContaining(
                        "admission webhook \"delete.streams.example.com\" denied the request: status.running: set spec.shards to 0 first");
        patch("{spec: {shards: 0}}");
        await.accept(() -> runs(0));

        // the Stream is invalid from here on, but these requests do not reach its validator
        client.delete(MAPS, ORDERS, DeleteOptions.DEFAULT);
        patch("{metadata: {labels: {other: label}}}");
        delete();
        assertThat(client.find(STREAMS, ORDERS)).isEmpty();
    }
}
