package io.operatorlib.etcd.e2e.platform;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;

/**
 * Stands in for what a company's platform does to pods: a service mesh that puts its proxy first and knows no native sidecars, a
 * range of user IDs as on OpenShift, the Pod Security level {@code restricted}, and in one namespace a quota on limits.
 */
final class PlatformWebhook implements AutoCloseable {
    static final String PROXY_IMAGE = "example.com/proxy:1";
    private static final long FIRST_ID = 1_000_660_000;
    private static final long IDS = 10_000;
    private static final Set<String> VOLUMES = Set.of(
            "name",
            "configMap",
            "csi",
            "downwardAPI",
            "emptyDir",
            "ephemeral",
            "persistentVolumeClaim",
            "projected",
            "secret");
    private static final String PROXY = """
            {name: proxy, image: '%s', command: [sh, '-c', "trap 'exit 0' TERM; sleep 3600 & wait"],
             resources: {limits: {cpu: 100m, memory: 64Mi}},
             securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}""".formatted(PROXY_IMAGE);

    /** The names of the containers and init containers of all pods that were admitted. */
    final Set<String> admitted = ConcurrentHashMap.newKeySet();

    final Set<String> refusals = ConcurrentHashMap.newKeySet();
    private final Certificate authority = Certificate.authority("platform", Instant.now(), Duration.ofDays(1));
    private final HttpsServer server;
    private final String withQuota;

    PlatformWebhook(String withQuota) throws IOException, GeneralSecurityException {
        this.withQuota = withQuota;
        var own = authority.issue("webhook", List.of("127.0.0.1"), Instant.now(), Duration.ofHours(1));
        var tls = SSLContext.getInstance("TLS");
        tls.init(own.keyManagers(), null, null);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            var review = Json.parse(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            review.add("response", answer(review.remove("request").getAsJsonObject()));
            byte[] body = review.toString().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    String manifest() {
        return """
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingWebhookConfiguration
                metadata: {name: platform}
                webhooks:
                  - name: pods.example.com
                    admissionReviewVersions: [v1]
                    sideEffects: None
                    timeoutSeconds: 30
                    clientConfig: {url: "https://127.0.0.1:%d/", caBundle: %s}
                    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                """.formatted(server.getAddress().getPort(), base64(authority.chain()));
    }

    private JsonObject answer(JsonObject request) {
        var spec = Json.object(request, "object", "spec");
        var containers = new JsonArray();
        containers.add(Json.parse(PROXY));
        containers.addAll(spec.getAsJsonArray("containers"));
        spec.add("containers", containers);
        var context = Json.object(spec, "securityContext");
        List.of("runAsUser", "fsGroup").forEach(id -> context.addProperty(id, Json.number(FIRST_ID, context, id)));
        var all = new ArrayList<>(Json.objects(spec, "initContainers"));
        all.addAll(Json.objects(spec, "containers"));
        var problems = problems(spec, all, Json.text(request, "namespace").equals(withQuota));
        refusals.addAll(problems);

        var response = new JsonObject();
        response.addProperty("uid", Json.text(request, "uid"));
        response.addProperty("allowed", problems.isEmpty());
        if (problems.isEmpty()) {
            all.forEach(container -> admitted.add(Json.text(container, "name")));
            response.addProperty("patchType", "JSONPatch");
            response.addProperty("patch", base64("[{\"op\":\"replace\",\"path\":\"/spec\",\"value\":" + spec + "}]"));
        } else {
            // a code and a reason that do not tell a refusal from a failure
            response.add("status", Json.parse("{code: 500, reason: InternalError, message: '" + problems + "'}"));
        }
        return response;
    }

    private static List<String> problems(JsonObject spec, List<JsonObject> containers, boolean quota) {
        var problems = new ArrayList<String>();
        var pod = Json.object(spec, "securityContext");
        if (Json.objects(spec, "volumes").stream().anyMatch(volume -> !VOLUMES.containsAll(volume.keySet()))) {
            problems.add("a volume is not restricted");
        }
        for (var container : containers) {
            String name = Json.text(container, "name");
            var context = Json.merged(pod, Json.object(container, "securityContext"));
            for (String field : List.of("runAsUser", "fsGroup")) {
                long id = Json.number(0, context, field);
                if (id < FIRST_ID || id >= FIRST_ID + IDS) {
                    problems.add(field + " is outside the range of the namespace");
                }
            }
            boolean restricted = Json.flag(context, "runAsNonRoot")
                    && Json.text(context, "allowPrivilegeEscalation").equals("false")
                    && Json.text(context, "seccompProfile", "type").equals("RuntimeDefault")
                    && Json.list(context, "capabilities", "drop").toString().contains("ALL");
            if (!restricted) {
                problems.add(name + " is not restricted");
            }
            if (quota && !Json.object(container, "resources", "limits").keySet().containsAll(Set.of("cpu", "memory"))) {
                problems.add(name + " lacks a limit");
            }
        }
        return problems;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
