package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import testsupport.Await;

/** Runs the test classes in this file with a JUnit of their own, to see what is left afterwards. */
class WithLocalClusterIT {

    private static final String MANIFESTS = "src/test/resources/manifests";
    private static final String GADGET = "/apis/example.com/v1/namespaces/shop/gadgets/first";
    private static final Set<Path> FOLDERS = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void forgetEarlierClusters() {
        FOLDERS.clear();
    }

    private static int send(LocalCluster cluster, Method method) {
        FOLDERS.add(cluster.kubeconfig().getParent());
        return cluster.admin().send(ApiRequest.of(method, GADGET)).status();
    }

    /** Also checks that no thread and no folder is left. */
    private static TestExecutionSummary run(Class<?>... classes) throws InterruptedException {
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(
                        Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                .build();
        var config = LauncherConfig.builder()
                .enableTestExecutionListenerAutoRegistration(false)
                .enableLauncherSessionListenerAutoRegistration(false)
                .build();
        var group = new ThreadGroup("clusters");
        var junit = new Thread(group, () -> LauncherFactory.create(config).execute(request, listener));
        junit.start();
        junit.join();
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (group.equals(thread.getThreadGroup())) {
                thread.join(ClusterTrial.DEADLINE.toMillis());
                assertThat(thread.isAlive()).as(thread.getName()).isFalse();
            }
        }
        assertThat(FOLDERS).noneMatch(Files::exists);
        return listener.getSummary();
    }

    private static List<String> failures(TestExecutionSummary summary) {
        return summary.getFailures().stream()
                .map(failure -> failure.getException().toString())
                .toList();
    }

    @WithLocalCluster(manifests = MANIFESTS)
    static class Shared {
        @BeforeAll
        @AfterAll
        static void aroundAll(LocalCluster cluster) {
            assertThat(send(cluster, Method.GET)).isEqualTo(200);
        }

        @Test
        @WithLocalCluster
        void hasItsOwn(LocalCluster cluster) {
            assertThat(send(cluster, Method.GET)).isEqualTo(404);
        }

        @Nested
        class Inner {
            @RepeatedTest(2)
            void shares(LocalCluster cluster) {
                assertThat(send(cluster, Method.GET)).isEqualTo(200);
            }
        }
    }

    @Test
    void aClassSharesItsClusterWithAllThatHasNoAnnotationOfItsOwn() throws InterruptedException {
        var summary = run(Shared.class);

        assertThat(failures(summary)).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(3);
        assertThat(FOLDERS).hasSize(2);
    }

    @WithLocalCluster(manifests = MANIFESTS, perTest = true)
    abstract static class Base {}

    @Execution(ExecutionMode.CONCURRENT)
    static class Parallel extends Base {
        private static final CyclicBarrier BOTH = new CyclicBarrier(2);
        private final LocalCluster ofConstructor;

        Parallel(LocalCluster cluster) {
            ofConstructor = cluster;
        }

        @Nested
        class Inner {
            @RepeatedTest(2)
            void deletes(LocalCluster cluster) throws Exception {
                BOTH.await(ClusterTrial.DEADLINE.toSeconds(), TimeUnit.SECONDS);
                assertThat(cluster).isSameAs(ofConstructor);
                assertThat(send(cluster, Method.DELETE)).isEqualTo(200);
            }
        }
    }

    @Test
    void parallelTestsGetAClusterEach() throws InterruptedException {
        assertThat(failures(run(Parallel.class))).isEmpty();
        assertThat(FOLDERS).hasSize(2);
    }

    static class TooEarly extends Base {
        @BeforeAll
        static void prepare(LocalCluster cluster) {}

        @Test
        void neverRuns() {}
    }

    static class Mistakes {
        @Test
        @WithLocalCluster(manifests = "missing")
        void path(LocalCluster cluster) {}

        @Test
        @WithLocalCluster(manifests = MANIFESTS + "/a-gadget.yaml")
        void noCrd(LocalCluster cluster) {}

        @Test
        @WithLocalCluster(readyAfter = "2s")
        void noDuration(LocalCluster cluster) {}

        @Test
        @WithLocalCluster(readyAfter = "-PT1S")
        void negative(LocalCluster cluster) {}

        @Test
        @WithLocalCluster
        void closingIsHarmless(LocalCluster cluster) {
            cluster.close();
        }
    }

    @Test
    void aMistakeFailsTheTestAndSaysWhatToDo() throws InterruptedException {
        List<String> failures = failures(run(TooEarly.class, Mistakes.class));

        assertThat(failures).hasSize(5);
        assertThat(failures.toString())
                .contains(
                        "remove perTest",
                        "missing does not exist",
                        "Add its CRD",
                        "readyAfter 2s: give",
                        "readyAfter -PT1S: give");
    }

    @Test
    @WithLocalCluster(readyAfter = "PT1H")
    void aPodRunsWithoutBeingReadyUntilTheDelayIsOver(LocalCluster cluster) throws InterruptedException {
        var client = new KubeClient(cluster.admin());
        JsonObject slow = startPod(
                client, "slow", pod -> Json.text(pod, "status", "phase").equals("Running"));
        assertThat(ClusterTrial.ready(slow)).isFalse();

        cluster.node().simulatedContainers().readyAfter(Duration.ofSeconds(1));
        long start = System.nanoTime();
        startPod(client, "fast", ClusterTrial::ready);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    private static JsonObject startPod(KubeClient client, String name, Predicate<JsonObject> until)
            throws InterruptedException {
        String pods = "/api/v1/namespaces/default/pods";
        client.send(ApiRequest.of(Method.POST, pods).withBody("application/json", """
                {"metadata": {"name": "%s"}, "spec": {"containers": [{"name": "a", "image": "a"}]}}""".formatted(name)));
        var get = ApiRequest.of(Method.GET, pods + "/" + name);
        return Await.within(ClusterTrial.DEADLINE)
                .every(Duration.ofMillis(20))
                .showing(() -> client.send(get))
                .untilPresent(
                        "a state of the pod",
                        () -> Optional.of(client.send(get)).filter(until));
    }
}
