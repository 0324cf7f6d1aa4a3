package com.example.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.Installation;
import io.operatorlib.Operator;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.internal.images.Busybox;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import testsupport.Await;
import testsupport.Slow;

/** The generated manifest for one namespace, with two replicas of the operator that run from it under its roles. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
@Timeout(300)
class SiteDeploymentIT {
    private static final Caller OPERATOR = Caller.serviceAccount("site-operator", "site-operator");
    private static final String DEPLOYMENT = "/apis/apps/v1/namespaces/site-operator/deployments/site-operator";
    private static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/site-operator/leases/site-operator";
    private static final String SITE = "/apis/example.com/v1/namespaces/default/sites/hello";

    // region installation
    static Operator installable(Operator operator) {
        return operator.installation(Installation.defaults()
                .image("registry.example.com/site-operator:1")
                .env("DNS_URL", "http://dns.example.com")
                .withhold("services", "delete"));
    }
    // endregion

    @Test
    void twoReplicasServeASiteAndOneTakesOverWhenTheLeaderIsGone(@TempDir Path folder) throws Exception {
        var images = ImageCatalog.of(image(folder.resolve("lib")), Busybox.in(folder.resolve("busybox")));
        try (var dns = new DnsServer();
                var cluster = LocalCluster.start(
                        LocalClusterOptions.in(folder.resolve("cluster")).images(images))) {
            var roles = cluster.server().roleUse(OPERATOR);
            var operator =
                    SiteOperator.operator(new HttpDns(dns.url())).leaderElection(LeaderElection.lease("site-operator"));
            create(cluster, installable(operator).installManifest("--watch=default", "--env=DNS_URL=" + dns.url()));
            await("two replicas are ready", () -> number(cluster, DEPLOYMENT, "readyReplicas") == 2);

            create(cluster, """
                    apiVersion: v1
                    kind: ConfigMap
                    metadata: {name: pages, namespace: default}
                    data: {index.html: Hello}
                    ---
                    apiVersion: example.com/v1
                    kind: Site
                    metadata: {name: hello, namespace: default}
                    spec: {files: pages, host: www.example.com}
                    """);
            await(
                    "the Site is ready",
                    () -> get(cluster, SITE)
                            .filter(site -> SimCluster.holds(site, "Ready"))
                            .isPresent());
            assertThat(dns.records).containsEntry("www.example.com", "hello.default.svc.cluster.local");

            String leader = holder(cluster);
            send(cluster, ApiRequest.of(Method.DELETE, "/api/v1/namespaces/site-operator/pods/" + leader));
            await("the other replica leads", () -> !List.of("", leader).contains(holder(cluster)));
            send(cluster, ApiRequest.of(Method.DELETE, SITE));
            await("the Site is gone", () -> get(cluster, SITE).isEmpty());
            assertThat(dns.records).isEmpty();
            assertThat(roles.forbidden()).isEmpty();
        }
    }

    /** The image of the page's Dockerfile, with this machine's Java in the place of its base image. */
    private static LocalImage image(Path libraries) throws IOException {
        Files.createDirectory(libraries);
        int modules = 0;
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            if (entry.endsWith(".jar")) {
                Files.copy(path, libraries.resolve(path.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            } else if (Files.isDirectory(path)) {
                String jar = libraries.resolve("module-" + modules++ + ".jar").toString();
                ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "cf", jar, "-C", entry, ".");
            }
        }
        Path java = Path.of(System.getProperty("java.home"));
        var files = new HashMap<>(Map.of(java.toString(), java));
        List<String> entrypoint = List.of();
        for (String line : Files.readAllLines(Path.of("src/main/deploy/Dockerfile"))) {
            String[] words = line.split(" ", 3);
            if (words[0].equals("COPY")) {
                files.put(
                        words[2],
                        words[1].equals("target/lib")
                                ? libraries
                                : Path.of(words[1]).toAbsolutePath());
            } else if (words[0].equals("ENTRYPOINT")) {
                entrypoint = List.of(new Gson().fromJson(line.substring("ENTRYPOINT ".length()), String[].class));
            }
        }
        return new LocalImage(
                "registry.example.com/site-operator:1",
                files,
                Map.of("PATH", java.resolve("bin") + ":/usr/bin:/bin"),
                entrypoint,
                List.of());
    }

    /** The pod that holds the Lease; empty where none does. */
    private static String holder(LocalCluster cluster) {
        return get(cluster, LEASE)
                .map(lease -> lease.getAsJsonObject("spec").get("holderIdentity"))
                .map(holder -> holder.getAsString().replaceFirst("_.*", ""))
                .orElse("");
    }

    private static int number(LocalCluster cluster, String path, String field) {
        return get(cluster, path)
                .map(object -> object.getAsJsonObject("status"))
                .filter(status -> status.has(field))
                .map(status -> status.get(field).getAsInt())
                .orElse(0);
    }

    /** Creates what a manifest lists, in its order. */
    private static void create(LocalCluster cluster, String manifest) {
        for (JsonObject object : objects(manifest)) {
            String version = object.get("apiVersion").getAsString();
            var kind = cluster.server().served().stream()
                    .filter(served -> served.apiVersion().equals(version)
                            && served.kind().equals(object.get("kind").getAsString()))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("not served: " + object));
            String namespace = kind.namespaced()
                    ? "/namespaces/"
                            + object.getAsJsonObject("metadata")
                                    .get("namespace")
                                    .getAsString()
                    : "";
            String root = version.contains("/") ? "/apis/" : "/api/";
            send(
                    cluster,
                    ApiRequest.of(Method.POST, root + version + namespace + "/" + kind.plural())
                            .withBody("application/json", object.toString()));
        }
    }

    static List<JsonObject> objects(String manifest) {
        var objects = new ArrayList<JsonObject>();
        for (Object document : new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(manifest)) {
            objects.add(new Gson().toJsonTree(document).getAsJsonObject());
        }
        return objects;
    }

    private static void send(LocalCluster cluster, ApiRequest request) {
        try (var reply = cluster.admin().send(request)) {
            assertThat(reply.ok()).as("%s: %s", request, reply.text()).isTrue();
        }
    }

    private static Optional<JsonObject> get(LocalCluster cluster, String path) {
        try (var reply = cluster.admin().send(ApiRequest.of(Method.GET, path))) {
            return reply.ok() ? Optional.of(JsonParser.parseString(reply.text()).getAsJsonObject()) : Optional.empty();
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        Await.within(Duration.ofMinutes(2)).until(what, condition);
    }
}
