package io.operatorlib.docs.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Releases;
import testsupport.Servers;

/**
 * The wiki and the Valkey example of the last release, continued by today's build and rolled back, on a real kube-apiserver with its
 * controller manager. The test reports the status of pods in place of a kubelet.
 */
class ExamplesUpgradeIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final KindRef CLUSTERS = KindRef.assumed("example.com/v1", "ValkeyCluster");
    private static final KindRef USERS = KindRef.assumed("example.com/v1", "ValkeyUser");
    private static final KindRef WIKIS = KindRef.assumed("example.com/v1", "Wiki");
    private static final KindRef PODS = KindRef.assumed("v1", "Pod");
    private static final KindRef JOBS = KindRef.assumed("batch/v1", "Job");
    private static final List<KindRef> RESOURCES = List.of(CLUSTERS, USERS, WIKIS);
    private static final List<String> VERDICTS = List.of("Ready", "Reconciled");

    @TempDir
    Path folder;

    private final List<ChildProcess> processes = new ArrayList<>();
    /** The name of every pod that has run, by its UID. No Job can finish unnoticed. */
    private final Map<String, String> started = new TreeMap<>();

    private KubeApiServerProcess server;
    private KubeClient client;

    @BeforeEach
    void startCluster() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
        client = new KubeClient(server.api());
        Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
        client.create(KindRef.assumed("v1", "Namespace"), "", Json.parse("{\"metadata\":{\"name\":\"shop\"}}"), "user");
    }

    @AfterEach
    void stop() throws Exception {
        processes.forEach(ChildProcess::close);
        if (server != null) {
            server.close();
        }
    }

    @Test
    void theLastReleaseIsUpgradedAndRolledBack() throws Exception {
        String released = classPathOf(Releases.last().checkout());
        ChildProcess operators = startOperators(released);
        declare(CLUSTERS, "cache", "{'size':2}");
        declare(USERS, "cart", "{'cluster':'cache','keyPrefix':'cart:'}");
        declare(WIKIS, "wiki", "{'metrics':true}");
        String controllers = "garbagecollector,deployment,replicaset,statefulset,job,ttl-after-finished";
        start("controllers.log", Servers.controllerManager(folder.resolve("kubeconfig"), controllers));
        awaitReady();
        // only what is recorded prevents a second migration
        client.delete(
                JOBS,
                Json.key(list(JOBS).getFirst()),
                DeleteOptions.DEFAULT.propagation(DeletionPropagation.BACKGROUND));
        await(() -> assertThat(list(JOBS)).isEmpty());
        await(() -> assertThat(list(PODS)).hasSize(4));
        Map<String, String> before = state();
        assertThat(started).hasSize(5);
        assertThat(before).containsKeys("Secret shop/cache-admin", "Secret shop/cart-login", "Secret shop/wiki-login");

        for (String classPath : List.of(System.getProperty("java.class.path"), released)) {
            operators.close();
            resetVerdicts();
            operators = startOperators(classPath);
            awaitReady();
            // the second reconcile observes what the first one has migrated
            resetVerdicts();
            awaitReady();

            assertThat(state())
                    .as(classPath.equals(released) ? "rolled back" : "upgraded")
                    .isEqualTo(before);
            if (!classPath.equals(released)) {
                JsonObject wiki = list(WIKIS).getFirst();
                assertThat(RememberedValues.of(wiki).uid())
                        .as("the records name their resource")
                        .isEqualTo(Json.uid(wiki));
                assertThat(list(KindRef.assumed("v1", "PersistentVolumeClaim")))
                        .extracting(claim -> Json.text(claim, "metadata", "annotations", "done.operatorlib.io/schema"))
                        .contains("wiki:1");
            }
        }
        assertNoFinalizerIsStuck();
    }

    private void assertNoFinalizerIsStuck() throws Exception {
        assertThat(Json.list(list(USERS).getFirst(), "metadata", "finalizers")).hasSize(1);
        for (KindRef kind : List.of(USERS, CLUSTERS, WIKIS)) {
            client.delete(kind, Json.key(list(kind).getFirst()), DeleteOptions.DEFAULT);
            await(() -> assertThat(list(kind)).isEmpty());
        }
    }

    /** The examples and the library of a release, and of today's classes only those of the tests. */
    private static String classPathOf(Path checkout) throws IOException {
        String entries = "docs/target/classes:"
                + Files.readString(checkout.resolve("docs/target/test-class-path"))
                        .strip();
        return Stream.concat(
                        Stream.of(entries.split(":")).map(checkout::resolve),
                        Stream.of(Checkout.file("docs/examples/target/test-classes")))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private ChildProcess startOperators(String classPath) {
        var java = Command.of(Command.JAVA, "-XX:TieredStopAtLevel=1", "-cp", classPath);
        return start("operators.log", java.with(BothExamples.class.getName(), "kubeconfig"));
    }

    private ChildProcess start(String log, Command command) {
        var process = command.in(folder).log(folder.resolve(log)).start();
        processes.add(process);
        return process;
    }

    private void declare(KindRef kind, String name, String spec) throws Exception {
        JsonObject object = json("{'metadata':{'name':'" + name + "'},'spec':" + spec + "}");
        await(() -> client.apply(kind, new ResourceKey("shop", name), object, "user", true));
    }

    /** Makes the next reconcile visible, and asks for it. */
    private void resetVerdicts() throws Exception {
        for (KindRef kind : RESOURCES) {
            await(() -> list(kind).forEach(resource -> {
                verdicts(resource).forEach(condition -> condition.addProperty("status", "Unknown"));
                client.mergePatch(kind, Json.key(resource), "status", resource, "user");
                String label = "{'metadata':{'labels':{'reset':'" + Json.resourceVersion(resource) + "'}}}";
                client.mergePatch(kind, Json.key(resource), json(label), "user");
            }));
        }
    }

    private static Stream<JsonObject> verdicts(JsonObject resource) {
        return Json.objects(resource, "status", "conditions").stream()
                .filter(condition -> VERDICTS.contains(Json.text(condition, "type")));
    }

    private void awaitReady() throws Exception {
        await(() -> assertThat(
                        RESOURCES.stream().flatMap(kind -> list(kind).stream()).flatMap(ExamplesUpgradeIT::verdicts))
                .hasSize(RESOURCES.size() * VERDICTS.size())
                .allMatch(condition -> Json.text(condition, "status").equals("True")));
    }

    /** All that must stay. The specs would show a restart that has yet to begin. */
    private Map<String, String> state() {
        var state = new TreeMap<>(started);
        var kinds = new ArrayList<>(List.of(PODS, JOBS));
        List.of("Secret", "Service", "PersistentVolumeClaim").forEach(kind -> kinds.add(KindRef.assumed("v1", kind)));
        List.of("StatefulSet", "Deployment").forEach(kind -> kinds.add(KindRef.assumed("apps/v1", kind)));
        for (KindRef kind : kinds) {
            list(kind)
                    .forEach(object -> state.put(
                            kind.kind() + " " + Json.key(object),
                            Json.uid(object)
                                    + Json.text(object, "metadata", "deletionTimestamp")
                                    + Json.object(object, "spec")
                                    + Json.object(object, "data")));
        }
        return state;
    }

    private List<JsonObject> list(KindRef kind) {
        var all = new ArrayList<JsonObject>();
        client.list(ListQuery.all(kind).in("shop"), all::add);
        return all;
    }

    private void runPods() {
        for (JsonObject pod : list(PODS)) {
            if (Json.text(pod, "status", "phase").equals("Pending")) {
                started.put(Json.uid(pod), Json.key(pod).name());
                String status = Json.text(pod, "spec", "restartPolicy").equals("Never")
                        ? "{'phase':'Succeeded'}"
                        : "{'phase':'Running','podIP':'10.0.0.%d','conditions':[{'type':'Ready','status':'True'}]}"
                                .formatted(started.size());
                client.mergePatch(PODS, Json.key(pod), "status", json("{'status':" + status + "}"), "kubelet");
            }
        }
    }

    private static JsonObject json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    private void await(Runnable assertion) {
        Await.within(PATIENCE)
                .every(Duration.ofMillis(200))
                .showing(() -> Files.readString(folder.resolve("operators.log")))
                .untilAsserted(RuntimeException.class, () -> {
                    runPods();
                    assertion.run();
                });
    }
}
