package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;

/** What the real Helm 4 waits for on kube-apiserver. */
class DefaultStatusIT {
    record Spec() {}

    record Status(int n) {}

    private static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);

    private static final Operator APPS = Operator.named("apps")
            .crd(Crd.hub(APP))
            .controller(Controller.of(APP).reconcile(seen -> {
                if (seen.meta().name().equals("failing")) {
                    throw new IllegalStateException("no such region");
                }
                return Plan.of(new Status(1)).condition(Condition.ready(true, "Provisioned", ""));
            }));

    private static Command install(Path chart, String name, String timeout) {
        return Command.of(Programs.helm4(), "install", name, ".", "--wait", "--timeout", timeout)
                .in(chart)
                .env("HOME", chart)
                .env("KUBECONFIG", chart.resolve("kubeconfig"));
    }

    @Test
    void helmWaitsUntilTheOperatorHasSeenAResourceAndItsPlanHasRun(@TempDir Path chart) throws Exception {
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: app, version: 1.0.0}");
        Files.writeString(
                Files.createDirectory(chart.resolve("templates")).resolve("app.yaml"),
                "apiVersion: example.com/v1\nkind: App\nmetadata:\n  name: {{ .Release.Name }}\nspec: {}\n");
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            Files.writeString(chart.resolve("kubeconfig"), server.kubeconfig());
            new CrdRegistrar(server.api(), new RealScheduler(), "apps").register(Crd.hub(APP));

            assertThat(install(chart, "unseen", "3s").run().expect(1)).contains("deadline exceeded");

            RunningOperator running = APPS.start(OperatorEnvironment.of(server.api()));
            try {
                Await.until("the operator is ready", running::ready);
                install(chart, "working", "2m").run().successful();
                assertThat(install(chart, "failing", "3s").run().expect(1)).contains("deadline exceeded");
            } finally {
                running.stop(Duration.ofSeconds(20));
            }
        }
    }
}
