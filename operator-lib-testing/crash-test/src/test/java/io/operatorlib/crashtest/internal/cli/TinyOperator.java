package io.operatorlib.crashtest.internal.cli;

import com.google.gson.JsonObject;
import io.operatorlib.KubeApis;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Keeps a ConfigMap {@code copy} while the ConfigMap {@code source} exists. The sound version compares the two. The
 * version {@code buggy} first marks the source as done, and cleans up only what it remembers.
 */
final class TinyOperator {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final KubeApi api = KubeApis.fromKubeconfig(Path.of(System.getenv("KUBECONFIG")));
    private final KubeClient client = new KubeClient(api);
    private final boolean buggy;
    private boolean sawSource;

    private TinyOperator(boolean buggy) {
        this.buggy = buggy;
    }

    /** Exits at the first error, and relies on being restarted. */
    public static void main(String[] arguments) throws InterruptedException {
        Thread.currentThread().setUncaughtExceptionHandler((_, error) -> {
            System.err.println(error);
            System.exit(1);
        });
        var operator = new TinyOperator(arguments[0].equals("buggy"));
        // fails while the Lease of a killed predecessor exists
        operator.client.send(ApiRequest.of(Method.POST, "/apis/coordination.k8s.io/v1/namespaces/default/leases")
                .withBody("application/json", "{\"metadata\":{\"name\":\"leader\"}}"));
        while (true) {
            operator.reconcileAndWait();
        }
    }

    private void reconcileAndWait() throws InterruptedException {
        JsonObject list = client.send(ApiRequest.of(Method.GET, MAPS).with("resourceVersion", "0"));
        Map<String, JsonObject> maps = Json.objects(list, "items").stream()
                .collect(Collectors.toMap(map -> Json.key(map).name(), map -> map));
        JsonObject source = maps.get("source");
        sawSource |= source != null;
        if (source == null) {
            if (maps.containsKey("copy") && (sawSource || !buggy)) {
                client.send(ApiRequest.of(Method.DELETE, MAPS + "/copy"));
            }
        } else if (buggy ? !source.has("data") : !maps.containsKey("copy")) {
            if (buggy) {
                source.add("data", Json.parse("{done: 'yes'}"));
                client.send(
                        ApiRequest.of(Method.PUT, MAPS + "/source").withBody("application/json", source.toString()));
            }
            client.send(ApiRequest.of(Method.POST, MAPS)
                    .withBody("application/json", "{\"metadata\":{\"name\":\"copy\"}}"));
        }
        try (ApiWatch watch = api.watch(ApiRequest.of(Method.GET, MAPS)
                .with("watch", "true")
                .with("resourceVersion", Json.resourceVersion(list)))) {
            watch.next(Duration.ofMinutes(10));
        }
    }
}
