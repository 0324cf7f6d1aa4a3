package com.example.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.KubeApis;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.PodClientException;
import io.operatorlib.PodCommand;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.yaml.KubeYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/** The contract for clusters that run a real etcd, and the cases that need real streams. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RealProgramContract extends SettingContract {
    private static final String ETCDCTL = """
            #!/bin/sh
            export ETCDCTL_ENDPOINTS=localhost:2379 # on the local cluster, 127.0.0.1 is not the pod
            case "$*" in
              "put fails") cat >&2; exit 3 ;;
              "put hangs") real-etcdctl put started yes; exec sleep 600 ;;
              "put floods") exec head -c 100000000 /dev/zero ;;
              *) exec real-etcdctl "$@" ;;
            esac
            """;

    final Deque<AutoCloseable> started = new ArrayDeque<>();

    /** The files of the image, by their paths in it. */
    static Map<String, Path> prepareImage(Path folder) throws IOException {
        Path script = Files.writeString(folder.resolve("etcdctl"), ETCDCTL);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        return Map.of(
                "/usr/local/bin/etcd",
                Programs.etcd().resolve("etcd"),
                "/usr/local/bin/real-etcdctl",
                Programs.etcdctl(),
                "/usr/local/bin/etcdctl",
                script);
    }

    /** Starts the operator as a user who has only the generated role. */
    void startOperator(Path admin) throws IOException {
        Operator operator = SettingOperator.operator();
        kubectl(admin, "create", "--validate=false", "-f", "-")
                .input(operator.rbacManifests())
                .run()
                .successful();
        kubectl(admin, "create", "clusterrolebinding", "operator", "--clusterrole=setting-operator", "--user=operator")
                .run()
                .successful();
        kubectl(admin, "create", "rolebinding", "operator", "--role=setting-operator", "--user=operator")
                .run()
                .successful();
        JsonObject config = new Gson()
                .toJsonTree(KubeYaml.read(Files.readString(admin)).get(0))
                .getAsJsonObject();
        Json.objects(config, "users")
                .forEach(user -> user.getAsJsonObject("user").addProperty("as", "operator"));
        KubeApi limited =
                KubeApis.fromKubeconfig(Files.writeString(admin.resolveSibling("operator"), config.toString()));
        assertThat(limited.send(ApiRequest.of(ApiRequest.Method.GET, "/api/v1/secrets"))
                        .text())
                .contains("Forbidden");
        RunningOperator running = operator.start(OperatorEnvironment.of(limited));
        started.push(() -> running.stop(Duration.ofSeconds(10)));
        await("the operator is ready", running::ready);
    }

    static Command kubectl(Path kubeconfig, String... arguments) {
        return Command.of(Programs.kubectl(), "--kubeconfig", kubeconfig, arguments);
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @Override
    void await(String what, BooleanSupplier condition) {
        Await.within(Duration.ofMinutes(2)).every(Duration.ofMillis(300)).until(what, condition);
    }

    @Test
    void argumentsArriveUnchanged() {
        var command = PodCommand.of(STORE, "etcd", "printf", "[%s]", VALUE, "", "a;b #c", "*");
        assertThat(pods().exec(command).stdout()).isEqualTo("[" + VALUE + "][][a;b #c][*]");
    }

    @Test
    void aProgramCanPrintTheLargestOutputWhileItReads() {
        String text = "ä".repeat(2 << 20);
        var cat = PodCommand.of(STORE, "etcd", "cat").waitAtMost(Duration.ofMinutes(1));
        assertThat(pods().exec(cat.input(text)).stdout().equals(text)).isTrue();
        assertThatThrownBy(() -> pods().exec(cat.input(text + "x"))).hasMessageContaining("more than 4 MiB");
        assertThat(pods().exec(cat).stdout()).isEmpty();
    }

    @Test
    void aMissingProgramIsNoSuccess() {
        assertThatThrownBy(() -> pods().exec(PodCommand.of(STORE, "etcd", "missing", "s3cret")))
                .isInstanceOf(PodClientException.class)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    @Slow
    void aLongCommandRunsOnceUnderAnElectionAndALostLeaseEndsTheWait() throws InterruptedException {
        new LongCommands(admin(), pods()).check();
    }

    @Test
    void anAbandonedCommandRunsOn() {
        var late = PodCommand.of(STORE, "etcd", "sh", "-c", "sleep 3; echo ended > /tmp/abandoned");
        assertThatThrownBy(() -> pods().exec(late.waitAtMost(Duration.ofSeconds(2))))
                .hasMessageEndingWith("within its timeout");

        var read = PodCommand.of(STORE, "etcd", "sh", "-c", "cat /tmp/abandoned || true");
        await("the command has ended", () -> pods().exec(read).stdout().equals("ended\n"));
    }

    @Test
    void aCommandDoesNotStartIfTheLeadershipEndsWhileItConnects() {
        var late = new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return admin().send(request.notAfter(System.nanoTime()));
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return admin().watch(request);
            }
        };
        var append = PodCommand.of(STORE, "etcd", "sh", "-c", "echo ran >> /tmp/runs; cat /tmp/runs");
        assertThatThrownBy(() -> new KubeClient(late).podsForPoll().exec(append))
                .hasMessageEndingWith("too late to be started");
        assertThat(pods().exec(append).stdout()).isEqualTo("ran\n");
    }
}
