package io.operatorlib.etcd.e2e.releases;

import com.google.common.io.Closer;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1ReplicaSet;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.cluster.LocalNode;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import io.operatorlib.testing.network.TcpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import testsupport.Await;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;

/**
 * A real kube-apiserver with a local node, on which releases of the operator run in pods with the roles of their manifests.
 * Services have loopback addresses, so that a proxy can lead the API server to the operator's webhook.
 */
final class ClusterOfReleases implements AutoCloseable {
    private static final String OWN = "/namespaces/etcd-operator/";
    private static final String CLUSTERS = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdclusters/";

    private final Closer parts = Closer.create();
    private final Path folder;
    private final KubeApiServerProcess server;
    private final TcpProxy services;
    private final Path kubeconfig;
    private final String path;
    private final List<LocalImage> images = new ArrayList<>();
    private String routedPod = "";

    /** @param checkout a folder with the release's {@code etcd-operator/deploy} */
    record Release(Path checkout, String image) {}

    ClusterOfReleases(Path folder, Path helm) throws IOException, InterruptedException {
        this.folder = folder;
        this.path = helm.getParent() + ":" + Programs.kubernetes() + ":/usr/bin:/bin";
        this.server = new KubeApiServerProcess(
                Programs.kubernetes(), "--service-cluster-ip-range=" + Loopback.network() + ".0/24");
        parts.register(server::close);
        this.services = TcpProxy.start(1);
        parts.register(services::close);
        this.kubeconfig = Files.writeString(Files.createTempFile(folder, "kubeconfig", ""), server.kubeconfig());
    }

    /** Adds the image of a built checkout, and copies its manifests with one replica, which halves the time of a rollout. */
    Release add(String name, Path built) throws IOException, InterruptedException {
        var release = new Release(Files.createDirectory(folder.resolve(name)), "localhost/" + name + ":1");
        Files.createSymbolicLink(release.checkout().resolve("built"), built.toAbsolutePath());
        run(release, """
                mkdir etcd-operator
                cp -R built/etcd-operator/deploy etcd-operator
                rm built
                find . -name '*.yaml' -exec sed -i 's/replicas: 2$/replicas: 1/' {} +
                """);
        Path java = Path.of(System.getProperty("java.home"));
        Path target = built.resolve("etcd-operator/target");
        images.add(new LocalImage(
                release.image(),
                Map.of(java.toString(), java, "/app", target, "/account", folder.resolve("account")),
                Map.of("KUBECONFIG", "/account/kubeconfig", "KUBERNETES_SERVICE_HOST", "127.0.0.1"),
                List.of(
                        java + "/bin/java",
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        "/app/classes:/app/*:/app/lib/*",
                        LocalPrograms.OPERATOR),
                List.of()));
        return release;
    }

    /** Starts the node. It mounts no tokens, so the images get one of the ServiceAccount that a release has installed. */
    void startNode(Release installed) throws IOException, InterruptedException {
        String token = run(installed, "kubectl -n etcd-operator create token etcd-operator")
                .strip();
        Files.writeString(
                Files.createDirectory(folder.resolve("account")).resolve("kubeconfig"),
                server.kubeconfig().replaceFirst("token: \\w+", "token: " + token));
        var options = BuildOutput.programs().options(folder.resolve("node"));
        images.addAll(options.images().images());
        var collected = Stream.of(V1Deployment.class, V1ReplicaSet.class, V1Pod.class)
                .map(BuiltInKinds::of)
                .toList();
        var node = LocalNode.join(kubeconfig, options.images(new ImageCatalog(images)), collected);
        parts.register(node::close);
    }

    /** Starts Kubernetes' own garbage collector, because that of the node completes the deletion of only three kinds. */
    void startGarbageCollector() {
        var collector = Command.of(Programs.kubernetes().resolve("kube-controller-manager"), "--kubeconfig", kubeconfig)
                .with("--controllers=garbagecollector", "--leader-elect=false", "--secure-port=0")
                .start();
        parts.register(collector::close);
    }

    /** Runs commands in the checkout of a release, and returns their output. */
    String run(Release release, String commands) {
        return Command.of("bash", "-euo", "pipefail", "-c", commands)
                .in(release.checkout())
                .clearEnv()
                .env("PATH", path)
                .env("HOME", folder)
                .env("KUBECONFIG", kubeconfig)
                .env("IMAGE", release.image())
                .run()
                .successful();
    }

    /** Manages the clusters of the namespace {@code default}. */
    EtcdAdmin admin() {
        return new EtcdAdmin(server.api());
    }

    JsonObject get(String resource) {
        return new KubeClient(server.api()).send(ApiRequest.of(ApiRequest.Method.GET, resource));
    }

    List<JsonObject> list(String collection) {
        return Json.objects(get(collection), "items");
    }

    /** The names of the pods that an autoscaler finds through the subresource {@code scale} of an EtcdCluster. */
    List<String> findScaledPods(String cluster) {
        String selector = Json.text(get(CLUSTERS + cluster + "/scale"), "status", "selector");
        return Command.of(
                        Programs.kubectl(),
                        "--kubeconfig",
                        kubeconfig,
                        "get",
                        "pods",
                        "-oname",
                        "--selector=" + selector)
                .env("HOME", folder)
                .run()
                .successful()
                .lines()
                .map(line -> line.replace("pod/", ""))
                .toList();
    }

    /** The names of the members in the status of an EtcdCluster. */
    List<String> findMembers(String cluster) {
        return Json.objects(get(CLUSTERS + cluster), "status", "members").stream()
                .map(member -> Json.text(member, "name"))
                .toList();
    }

    List<JsonObject> operatorPods() {
        return list("/api/v1" + OWN + "pods");
    }

    /** Waits until the operator's only pod is of this release, and is ready. */
    void awaitOperator(Release release) {
        Await.until(
                release.image() + " is ready",
                () -> {
                    List<JsonObject> pods = operatorPods();
                    pods.stream()
                            .filter(pod -> !Json.text(pod, "status", "podIP").isEmpty())
                            .max(Comparator.comparing(pod -> Json.text(pod, "metadata", "creationTimestamp")))
                            .ifPresent(this::routeWebhook);
                    return pods.size() == 1
                            && Json.objects(pods.get(0), "status", "containerStatuses").stream()
                                    .anyMatch(container -> Json.flag(container, "ready")
                                            && Json.text(container, "image").equals(release.image()));
                },
                this::operatorPods);
    }

    private void routeWebhook(JsonObject pod) {
        if (!Json.uid(pod).equals(routedPod)) {
            String service = Json.text(get("/api/v1" + OWN + "services/etcd-operator-webhook"), "spec", "clusterIP");
            services.forget("webhook");
            try {
                services.open(
                        "apiserver",
                        "webhook",
                        new InetSocketAddress(service, 443),
                        new InetSocketAddress(Json.text(pod, "status", "podIP"), 9443));
                routedPod = Json.uid(pod);
            } catch (UncheckedIOException e) {
                System.out.println("the former route may still have the port; trying again: " + e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        parts.close();
    }
}
