package io.operatorlib.crashtest.internal.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.KubeApis;
import io.operatorlib.crashtest.internal.scenario.JavaCode;
import io.operatorlib.crashtest.internal.scenario.JvmLaunch;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Code of the user that does not cooperate. */
class JvmOperatorIT {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final Path folder;
    private final LocalCluster cluster;
    private final TestCode code;
    private final Set<String> warnings = new ConcurrentSkipListSet<>();

    /** Waiting for this ignores interrupts. */
    private final CompletableFuture<AutoCloseable> hang = new CompletableFuture<>();

    JvmOperatorIT(@TempDir Path folder) {
        this.folder = folder;
        cluster = LocalCluster.start(
                LocalClusterOptions.in(folder).images(new ImageCatalog(List.of(LocalImage.simulated("*")))));
        code = new TestCode(cluster.kubeconfig(), Duration.ofMinutes(2));
    }

    @AfterEach
    void end() {
        hang.complete(() -> {});
        cluster.close();
    }

    private JvmOperator start(JavaCode<AutoCloseable> start) throws Exception {
        var launch = new JvmLaunch(
                run -> {
                    assertThat(run.kubeconfig()).exists();
                    return start.call(run);
                },
                warnings);
        var operator =
                new JvmOperator(launch, code, folder, Files.readString(cluster.kubeconfig()), Duration.ofSeconds(1));
        operator.start();
        return operator;
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(20);
        }
    }

    private static void create(KubeApi api, String name) {
        new KubeClient(api)
                .send(ApiRequest.of(ApiRequest.Method.POST, MAPS)
                        .withBody("application/json", "{\"metadata\":{\"name\":\"" + name + "\"}}"));
    }

    @Test
    void aKilledOperatorWhoseStopHangsReachesNothingBesideItsSuccessor() throws Exception {
        var calls = new AtomicInteger();
        code.addFixture(() -> (Runnable) calls::incrementAndGet);
        var starts = new LinkedBlockingQueue<JavaCode.Context>();
        try (var operator = start(run -> {
            starts.add(run);
            return hang::join;
        })) {
            JavaCode.Context first = starts.take();
            KubeApi connected = KubeApis.fromKubeconfig(first.kubeconfig());
            Runnable external = first.fixture(Runnable.class);
            create(connected, "before");
            external.run();

            operator.kill();
            operator.start();

            assertThatThrownBy(() -> create(connected, "zombie-1")).isInstanceOf(KubeApi.NoReplyException.class);
            assertThatThrownBy(() -> create(KubeApis.fromKubeconfig(first.kubeconfig()), "zombie-2"))
                    .isInstanceOf(KubeApi.NoReplyException.class);
            assertThatThrownBy(external::run).hasMessageContaining("killed");
            create(KubeApis.fromKubeconfig(starts.take().kubeconfig()), "successor");
        }
        assertThat(calls).hasValue(1);
        assertThat(new KubeClient(cluster.admin())
                        .send(ApiRequest.of(ApiRequest.Method.GET, MAPS))
                        .toString())
                .contains("before", "successor")
                .doesNotContain("zombie");
        assertThat(warnings).singleElement().asString().contains("did not always stop");
    }

    @Test
    void aStartThatReturnsAfterItsRunIsStopped() throws Exception {
        try (var operator = start(_ -> hang.join())) {
            await(() -> operator.whyNotReady().contains("JvmOperatorIT"));
            assertThat(operator.ready()).isFalse();
        }
        var stopped = new AtomicBoolean();
        hang.complete(() -> stopped.set(true));
        await(stopped::get);
    }

    @Test
    void atTheEndOfARunTheOperatorIsStoppedWhileItIsConnected() throws Exception {
        var reply = new CompletableFuture<String>();
        try (var operator = start(run -> {
            KubeApi api = KubeApis.fromKubeconfig(run.kubeconfig());
            create(api, "connected");
            return () -> reply.complete(new KubeClient(api)
                    .send(ApiRequest.of(ApiRequest.Method.GET, MAPS))
                    .toString());
        })) {
            await(operator::ready);
        }
        assertThat(reply).isCompletedWithValueMatching(list -> list.contains("connected"));
    }

    @Test
    void aStopThatThrowsIsAWarning() throws Exception {
        try (var operator = start(_ -> () -> {
            throw new IOException("no connection");
        })) {
            operator.kill();
            operator.start();
            await(operator::ready);
        }
        assertThat(warnings).isNotEmpty().allMatch(warning -> warning.endsWith("its threads may be left."));
    }

    @Test
    void aThreadIsBusyWhileItComputesAndNotWhileItWaitsForASocket() throws Exception {
        try (var operator = start(_ -> {
            var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            new Thread(new FutureTask<>(() -> {
                        while (!hang.isDone()) {
                            Thread.onSpinWait();
                        }
                        return socket.accept();
                    }))
                    .start();
            return socket;
        })) {
            await(() -> operator.ready() && operator.busy());
            hang.complete(() -> {});
            await(() -> !operator.busy());
        }
    }

    @Test
    void aCheckThatHangsEndsTheRun() {
        var impatient = new TestCode(cluster.kubeconfig(), Duration.ofMillis(100));

        assertThatThrownBy(() -> impatient.failures(List.of(new Step.Check("slow", _ -> hang.join()))))
                .hasMessageStartingWith("the check \"slow\" did not return within 100ms");
    }
}
