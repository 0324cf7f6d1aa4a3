package io.operatorlib.etcd.e2e.monitoring;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.FreePorts;
import testsupport.Programs;
import testsupport.Servers;

/**
 * A process of a real Prometheus with the shipped configuration and rules. Debian builds it without the discovery of pods, so
 * this class lists the pods, and passes them with the labels that the discovery would set.
 */
public final class Prometheus implements AutoCloseable {
    static final Path FILES = Checkout.file("etcd-operator/deploy/chart/monitoring");

    private final HttpClient http = HttpClient.newHttpClient();
    private final ChildProcess process;
    private final String address;
    private final KubeClient cluster;
    private final Path folder;

    /** @param interval between scrapes, and between evaluations of the rules */
    public Prometheus(KubeClient cluster, Path folder, Duration interval) throws IOException {
        this.cluster = cluster;
        this.folder = folder;
        discoverPods();
        var config = read("prometheus.yaml");
        config.add(
                "global",
                Json.parse("{scrape_interval: '%1$ds', evaluation_interval: '%1$ds'}".formatted(interval.toSeconds())));
        config.add(
                "rule_files",
                Json.array(Json.list(config, "rule_files").stream()
                        .map(file -> FILES.resolve(file.getAsString()).toString())
                        .toList()));
        for (var job : Json.objects(config, "scrape_configs")) {
            job.add(
                    "file_sd_configs",
                    new Gson()
                            .toJsonTree(List.of(
                                    Map.of("files", List.of(targetsFile(job).toString())))));
            job.remove("kubernetes_sd_configs");
        }
        int port = FreePorts.pick();
        address = "127.0.0.1:" + port;
        process = Command.of(Programs.prometheus())
                .with("--config.file=" + Files.writeString(folder.resolve("prometheus.json"), config.toString()))
                .with("--storage.tsdb.path=" + folder.resolve("samples"), "--web.listen-address=" + address)
                .start()
                .await(() -> Servers.listens("127.0.0.1", port));
        Await.until("Prometheus is ready", () -> get("/-/ready").statusCode() == 200, process::output);
    }

    /** Makes the pods that exist now the targets. */
    public void discoverPods() throws IOException {
        for (var job : Json.objects(read("prometheus.yaml"), "scrape_configs")) {
            Files.writeString(targetsFile(job), new Gson().toJson(discover(cluster, job)));
        }
    }

    private Path targetsFile(JsonObject job) {
        return folder.resolve(Json.text(job, "job_name") + ".json");
    }

    static JsonObject read(String file) throws IOException {
        return YamlReader.STRICT.objects(Files.readString(FILES.resolve(file))).get(0);
    }

    /** One target for each port of each selected pod. */
    private static List<Map<String, ?>> discover(KubeClient cluster, JsonObject job) {
        var discovery = Json.objects(job, "kubernetes_sd_configs").get(0);
        var pods = ListQuery.all(BuiltInKinds.of(V1Pod.class))
                .labelled(Json.text(Json.objects(discovery, "selectors").get(0), "label"));
        var namespaces = Json.list(discovery, "namespaces", "names");
        var targets = new ArrayList<Map<String, ?>>();
        cluster.list(namespaces.isEmpty() ? pods : pods.in(namespaces.get(0).getAsString()), pod -> {
            for (var port : Json.objects(Json.objects(pod, "spec", "containers").get(0), "ports")) {
                var labels = new TreeMap<>(Map.of(
                        "__meta_kubernetes_namespace", Json.text(pod, "metadata", "namespace"),
                        "__meta_kubernetes_pod_name", Json.text(pod, "metadata", "name"),
                        "__meta_kubernetes_pod_phase", Json.text(pod, "status", "phase"),
                        "__meta_kubernetes_pod_container_port_name", Json.text(port, "name")));
                Json.object(pod, "metadata", "labels")
                        .asMap()
                        .forEach((key, value) -> labels.put(
                                "__meta_kubernetes_pod_label_" + key.replaceAll("\\W", "_"), value.getAsString()));
                String target = Json.text(pod, "status", "podIP") + ":" + Json.number(0, port, "containerPort");
                targets.add(Map.of("targets", List.of(target), "labels", labels));
            }
        });
        return targets;
    }

    /** The labels of the results of a query that are numbers. */
    public List<JsonObject> query(String expression) {
        return Json.objects(api("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8)), "result")
                .stream()
                .filter(result ->
                        !((JsonArray) result.get("value")).get(1).getAsString().equals("NaN"))
                .map(result -> Json.object(result, "metric"))
                .toList();
    }

    /** The alert rules, with the result of their last evaluation. */
    List<JsonObject> rules() {
        return Json.objects(api("rules"), "groups").stream()
                .flatMap(group -> Json.objects(group, "rules").stream())
                .toList();
    }

    private JsonObject api(String path) {
        var response = get("/api/v1/" + path);
        if (response.statusCode() != 200) {
            throw new AssertionError(path + ": " + response.body());
        }
        return Json.object(Json.parse(response.body()), "data");
    }

    private HttpResponse<String> get(String path) {
        try {
            return http.send(
                    HttpRequest.newBuilder(URI.create("http://" + address + path))
                            .timeout(Duration.ofMinutes(1))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while asking Prometheus", e);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
