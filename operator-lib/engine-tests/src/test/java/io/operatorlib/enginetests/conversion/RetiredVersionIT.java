package io.operatorlib.enginetests.conversion;

import static io.operatorlib.enginetests.conversion.Retirement.MAPS;
import static io.operatorlib.enginetests.conversion.Retirement.V1;
import static io.operatorlib.enginetests.conversion.Retirement.V2;
import static io.operatorlib.enginetests.conversion.Retirement.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Command;
import testsupport.FreePorts;
import testsupport.Programs;
import testsupport.Servers;
import testsupport.Slow;

/** The retirement of a version on a real kube-apiserver, with kubectl, Helm and the garbage collector. */
@Slow
class RetiredVersionIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    private KubeApiServerProcess server;
    private KubeClient client;
    private Retirement retirement;
    private @Nullable RunningOperator running;

    @BeforeEach
    void createInTheOldVersion() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
        Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
        client = new KubeClient(server.api());
        retirement = new Retirement(client, "https://127.0.0.1:" + FreePorts.pick());
        upgrade(retirement.first());
        retirement.apply(V1, "gitops", "size: 1");
        await(() -> assertThat(retirement.children()).hasSize(3));
    }

    @AfterEach
    void stop() throws Exception {
        try {
            stopOperator();
        } finally {
            if (server != null) {
                server.close();
            }
        }
    }

    @Test
    void everyClientAppliesAfterwardsAndADeletionCollectsTheChildren() throws Exception {
        kubectl(V1, "size: 1");
        helm(V1, "size: 1");
        await(() -> assertThat(retirement.children()).hasSize(9));
        deprecate();
        helm(V2, "replicas: 1"); // Helm cannot upgrade a release whose manifest has a version that is not served
        upgrade(retirement.unserving());
        await(() -> assertThat(retirement.namingTheOldVersion()).isEmpty());
        upgrade(retirement.removing());
        assertThat(Json.list(client.get(Retirement.CRDS, Retirement.CRD), "spec", "versions"))
                .hasSize(1);

        kubectl(V2, "replicas: 7");
        helm(V2, "replicas: 7");
        retirement.checkThatEveryManagerHasItsFields();
        for (String child : List.of("kubectl-applied", "helm-applied")) {
            await(() -> assertThat(Json.text(client.get(MAPS, key(child)), "data", "spec"))
                    .contains("replicas=7"));
        }

        // started only now, because a running one remembers the removed version for up to 30 s
        var collector = Servers.controllerManager(folder.resolve("kubeconfig"), "garbagecollector")
                .start();
        try (collector) {
            List.of("a", "kubectl", "helm").forEach(name -> client.delete(V2, key(name), DeleteOptions.DEFAULT));
            await(() -> assertThat(retirement.children()).isEmpty());
        }
    }

    @Test
    void aVersionThatWasRemovedWithoutAMigrationIsRepaired() throws Exception {
        deprecate();
        stopOperator();
        retirement.removeByHand();
        await(retirement::checkThatTheManagersAreUnusable);

        upgrade(retirement.removing());

        await(() -> assertThat(retirement.namingTheOldVersion()).isEmpty());
        retirement.checkThatApplyWorks();
    }

    private void deprecate() throws InterruptedException {
        upgrade(retirement.deprecating());
        await(() -> assertThat(retirement.storageIsMigrated()).isTrue());
        retirement.writeInTheOldVersion();
    }

    private void upgrade(Operator operator) throws InterruptedException {
        stopOperator();
        RunningOperator next = operator.withoutHttpServer().serve(OperatorEnvironment.of(server.api()));
        running = next;
        await(() -> assertThat(next.ready()).as("%s", next.problems()).isTrue());
    }

    private void stopOperator() throws InterruptedException {
        if (running != null) {
            assertThat(running.stop(PATIENCE)).isTrue();
            running = null;
        }
    }

    private void kubectl(KindRef version, String spec) throws Exception {
        Files.writeString(folder.resolve("website.yaml"), manifest(version, "kubectl", spec));
        run(Programs.kubectl(), "apply --server-side -f website.yaml");
    }

    private void helm(KindRef version, String spec) throws Exception {
        Path templates = Files.createDirectories(folder.resolve("chart/templates"));
        Files.writeString(templates.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: website, version: 1.0.0}");
        Files.writeString(templates.resolve("website.yaml"), manifest(version, "helm", spec));
        run(Programs.helm4(), "upgrade --install --server-side=true website ./chart");
    }

    private static String manifest(KindRef version, String name, String spec) {
        return "apiVersion: %s\nkind: Website\nmetadata: {name: %s}\nspec: {%s}\n"
                .formatted(version.apiVersion(), name, spec);
    }

    private void run(Path program, String arguments) throws Exception {
        Command.of(program, arguments.split(" "))
                .in(folder)
                .env("KUBECONFIG", folder.resolve("kubeconfig"))
                // no command sees the served versions that an earlier one has cached
                .env("HOME", Files.createTempDirectory(folder, "home"))
                .run()
                .successful();
    }

    private void await(Runnable assertion) {
        Await.within(PATIENCE).untilAsserted(ApiException.class, assertion::run);
    }
}
