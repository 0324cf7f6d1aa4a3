package io.operatorlib.crashtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.gson.JsonObject;
import io.operatorlib.KubeApis;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Command;
import testsupport.Slow;

/** Whole searches, on an operator that opens an external account for the ConfigMap {@code order}, and then notes that. */
class CrashTestsIT {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String ORDER =
            "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"order\"}}";
    private static final String SUMMARY = "the operator works without faults, and enough was tested";
    private static final String SAFE = "killed-after update configmaps order in step 1";
    private static final String LEAKING = "killed-before update configmaps order in step 1";

    @TempDir
    Path folder;

    private final AtomicInteger runs = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();

    private interface Accounts {
        void change(int by);
    }

    private final class FakeAccounts implements Accounts, AutoCloseable {
        private final int run = runs.incrementAndGet();
        private final AtomicInteger open = new AtomicInteger();

        @Override
        public void change(int by) {
            open.addAndGet(by);
        }

        @Override
        public void close() {
            closed.incrementAndGet();
        }
    }

    private static AutoCloseable start(CrashTests.Run run) {
        KubeApi api = KubeApis.fromKubeconfig(run.kubeconfigFile());
        Accounts accounts = run.fixture(Accounts.class);
        var work = new FutureTask<>(() -> {
            while (true) {
                reconcileAndWait(api, accounts);
            }
        });
        new Thread(work).start();
        return () -> work.cancel(true);
    }

    private static void reconcileAndWait(KubeApi api, Accounts accounts) throws InterruptedException {
        var client = new KubeClient(api);
        var orders = ApiRequest.of(Method.GET, MAPS).with("fieldSelector", "metadata.name=order");
        JsonObject list = client.send(orders);
        for (JsonObject order : Json.objects(list, "items")) {
            if (!order.has("data")) {
                accounts.change(1);
                order.add("data", Json.parse("{done: 'yes'}"));
                try {
                    client.send(
                            ApiRequest.of(Method.PUT, MAPS + "/order").withBody("application/json", order.toString()));
                } catch (RuntimeException e) {
                    accounts.change(-1); // would hide the leak, but a killed process never gets here
                    throw e;
                }
            }
        }
        try (ApiWatch watch =
                api.watch(orders.with("watch", "true").with("resourceVersion", Json.resourceVersion(list)))) {
            watch.next(Duration.ofMinutes(10));
        }
    }

    private CrashTests ordering(CrashTests.Starter starter) {
        return CrashTests.of(starter)
                .fixture(FakeAccounts::new)
                .set("quiet", "300ms")
                .set("patience", "500ms")
                .set("attempts", "1")
                .set("report", folder.toString())
                .step(
                        "order",
                        run -> new KubeClient(KubeApis.fromKubeconfig(run.kubeconfigFile()))
                                .send(ApiRequest.of(Method.POST, MAPS).withBody("application/json", ORDER)));
    }

    private CrashTests ordered() {
        return ordering(CrashTestsIT::start).waitFor("ConfigMap/order data.done=yes");
    }

    private static void hasOneAccount(CrashTests.Run run) {
        assertThat(run.fixture(FakeAccounts.class).open.get()).isEqualTo(1);
    }

    private static Map<String, String> outcomes(CrashTests tests) {
        return tests.trials()
                .collect(Collectors.toMap(
                        DynamicTest::getDisplayName,
                        test -> Objects.toString(catchThrowable(test.getExecutable()::execute), "passed")));
    }

    @TestFactory
    DynamicTest eachTrialIsATest() {
        var outcomes = outcomes(ordered()
                .check("one account", CrashTestsIT::hasOneAccount)
                .set("faults", "killed-after", "killed-before"));

        return DynamicTest.dynamicTest("and only the leak fails", () -> {
            assertThat(outcomes).hasSize(3).containsEntry(SUMMARY, "passed").containsEntry(SAFE, "passed");
            assertThat(outcomes.get(LEAKING))
                    .contains(
                            "AssertionError: " + LEAKING + ": the check \"one account\" fails: expected: 1 but was: 2")
                    .contains("FAULT " + LEAKING)
                    .contains("-Dtest=CrashTestsIT#eachTrialIsATest", "-Doperatorlib.crashtest.only=" + LEAKING);
            assertThat(closed).hasValue(runs.get());
            assertThat(folder.resolve("report.txt"))
                    .content()
                    .contains("static fields", "permissions were not checked");
        });
    }

    @TestFactory
    DynamicTest aFaultThatMissesItsWrite() {
        String missed = "killed-after create secrets a in step 1";
        var outcomes = outcomes(ordered().set("only", missed));

        return DynamicTest.dynamicTest("is not green", () -> {
            assertThat(outcomes.get(missed)).contains("TestAbortedException: not reached");
            assertThat(outcomes.get(SUMMARY)).contains("AssertionError: The test is incomplete");
        });
    }

    @Test
    @Slow
    void aWrongStateThatDoesNotRecurFails() {
        int firstTrial = 4;
        var tests = ordered()
                .check(
                        "race",
                        run -> assertThat(run.fixture(FakeAccounts.class).run).isNotEqualTo(firstTrial))
                .set("only", SAFE);

        assertThatThrownBy(tests::trials)
                .hasMessageStartingWith(SAFE + ": the check \"race\" fails")
                .hasMessageContaining("in one run only");
    }

    @Test
    @Slow
    void aStateThatIsRightWithinThePatiencePassesEvenIfOnlyOneRunIsSlow() {
        int firstTrial = 4;
        var calls = new AtomicInteger();
        var tests = ordered()
                .check("slow once", run -> {
                    if (run.fixture(FakeAccounts.class).run == firstTrial) {
                        assertThat(calls.incrementAndGet()).isGreaterThan(8);
                    }
                })
                .set("patience", "5m")
                .set("only", SAFE);

        assertThat(outcomes(tests)).containsEntry(SAFE, "passed");
    }

    @TestFactory
    DynamicTest twoSearchesOfOneMethod() {
        var failures = Stream.of("first cause", "second cause")
                .map(cause -> CrashTests.of(_ -> {
                    throw new IOException(cause);
                }))
                .map(tests -> outcomes(tests.step("nothing", _ -> {})).get(SUMMARY))
                .toList();

        return DynamicTest.dynamicTest("keep both reports", () -> {
            String link = failures.get(0).replaceFirst("(?s).*Details: ", "");
            assertThat(Path.of(URI.create(link))).content().contains("first cause");
        });
    }

    @Test
    void aCheckThatFailsWithoutFaultsFails() {
        var tests = ordered()
                .check(
                        "none",
                        run -> assertThat(run.fixture(FakeAccounts.class).open).hasValue(0));

        assertThatThrownBy(tests::trials)
                .hasMessageContaining("without any fault, after step 1 (order) the check \"none\" fails");
    }

    @Test
    void aSearchWithoutATrialFails() {
        assertThatThrownBy(ordered().set("faults", "none")::trials).hasMessageContaining("no trial was run");
    }

    @Test
    @Slow
    void aMissingPermissionFailsAndWebhooksAreLeftOut() throws IOException {
        Path manifest = Files.writeString(folder.resolve("install.yaml"), """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: operator}
                spec:
                  selector: {matchLabels: {app: operator}}
                  template: {metadata: {labels: {app: operator}}, spec: {containers: [{name: a, image: a}]}}
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: orders}
                webhooks:
                  - name: orders.example.com
                    clientConfig: {service: {namespace: default, name: operator}}
                    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
                    sideEffects: None
                    admissionReviewVersions: [v1]
                """);

        assertThatThrownBy(ordering(CrashTestsIT::start).install(manifest)::trials)
                .hasMessageContaining("lacks the permission to list configmaps")
                .hasMessageContaining("nothing proves step 1");
        assertThat(folder.resolve("report.txt")).content().contains("left out: webhook orders.example.com");
    }

    @Test
    void aStartThatThrowsFailsWithItsCause() {
        var tests = ordering(_ -> {
            System.out.println("reading the licence");
            throw new IllegalStateException("cannot start ".repeat(50), new IOException("no licence"));
        });

        assertThatThrownBy(tests::trials)
                .hasMessageContaining("exited in step 0")
                .hasMessageContaining("no licence");
        assertThat(folder.resolve("logs/run-001-no-fault.log")).content().contains("reading the licence");
        assertThat(folder.resolve("report.html")).content().contains("reading the licence");
    }

    @Test
    void aStartThatHangsFails() {
        var tests = CrashTests.of(_ -> new CompletableFuture<AutoCloseable>().get())
                .step("nothing", _ -> {})
                .set("quiet", "100ms")
                .set("timeout", "1s")
                .set("report", folder.toString());

        assertThatThrownBy(tests::trials).hasMessageContaining("the code that starts it has not returned");
    }

    /** A search whose operator never becomes ready. */
    static final class Endless {
        private Endless() {}

        public static void main(String[] arguments) {
            PrintStream console = System.out;
            var _ = CrashTests.of(run -> {
                        console.println("started with " + run.kubeconfigFile());
                        return () -> {};
                    })
                    .step("nothing", _ -> {})
                    .set("parallel", "1")
                    .trials();
        }
    }

    @Test
    @Slow
    void aSignalEndsTheRunsAndDeletesTheirFiles() throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        try (var jvm = Command.java(Endless.class, "-Djava.io.tmpdir=" + temporary)
                .in(folder)
                .start()) {
            jvm.awaitLine("started");
            assertThat(jvm.terminate().awaitExit().exitCode()).isNotZero();
        }
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void aStartThatIgnoresTheKubeconfigFails() {
        assertThatThrownBy(ordering(_ -> () -> {})::trials).hasMessageContaining("without run.kubeconfig()");
    }

    @Test
    void aFixtureThatRunsShareIsRefused() {
        assertThatThrownBy(ordered().fixture(() -> runs)::trials).hasMessageContaining("a new object for each run");
    }
}
