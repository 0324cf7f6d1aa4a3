package io.operatorlib.crashtest.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.ScenarioReader;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.crashtest.internal.scenario.YamlFiles;
import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.internal.local.Kubectl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Await;
import testsupport.Programs;

/** Steps and {@code exec} in a cluster without an operator. */
@Timeout(300)
class StepPlayerIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(50);

    private static final String JOB = """
            ---
            {apiVersion: batch/v1, kind: Job, metadata: {name: %s}, spec: {%s,
              template: {spec: {restartPolicy: %s, containers: [{name: main, image: any}]}}}}
            """;

    private static final String DB = """
            {apiVersion: v1, kind: Service, metadata: {name: db, labels: {tier: %s}},
              spec: {clusterIP: None, selector: {app: db}, ports: [{port: 80}]}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: gated},
              spec: {schedulingGates: [{name: later}], containers: [{name: main, image: any}]}}
            ---
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, serviceName: db,
              selector: {matchLabels: {app: db}},
              template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: any}]}}}}
            """;

    private static final String STEPS = """
            - apply: db.yaml
            - wait: StatefulSet/db status.readyReplicas=2
            - wait: EndpointSlice/db-* metadata.labels.tier=first
            - wait: EndpointSlice/db-* metadata.labels=*service.kubernetes.io/headless*
            - wait: EndpointSlice/db-* endpoints[1].hostname=db-*
            - apply: relabelled.yaml
            - wait: EndpointSlice/db-* metadata.labels.tier=second
            - wait: Endpoints/db metadata.labels.tier=second
            - unreadyPod: db-*
            - wait: Pod/db-* condition=Ready=False
            - wait: statefulsets.apps/default/db status.readyReplicas=0
            - readyPod: db-0
            - wait: StatefulSet/db status.readyReplicas=1
            - deleteChild: Pod/db-1
            - wait: StatefulSet/db status.readyReplicas=2
            - apply: jobs.yaml
            - wait: Job/quick condition=Complete
            - wait: Job/bad-* status.ready=1
            - wait: Job/indexed status.ready=2
            - failJob: bad-*
            - wait: Job/bad-* condition=Failed
            - wait: Pod/bad-once-* status.containerStatuses[0].state.terminated.exitCode=1
            - wait: Pod/bad-again-* deleted
            - apply: suspended.yaml
            - wait: Job/indexed condition=Suspended
            - wait: Pod/indexed-* deleted
            - apply: jobs.yaml
            - wait: Job/indexed status.ready=2
            - completeJob: indexed
            - wait: Job/indexed condition=Complete
            - wait: Job/indexed condition=Suspended=False
            - wait: Job/indexed status.completedIndexes=0-2
            - wait: Job/endless status.ready=1
            - deleteChild: Job/bad-once
            - wait: Pod/bad-once-* deleted
            - apply: jobs.yaml
            - wait: Job/bad-once status.ready=1
            """;

    private final Path folder;

    StepPlayerIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        String indexed = "completionMode: Indexed, completions: 3, parallelism: 2, backoffLimit: 0, suspend: ";
        Files.writeString(folder.resolve("db.yaml"), DB.formatted("first"));
        Files.writeString(folder.resolve("relabelled.yaml"), DB.formatted("second"));
        Files.writeString(folder.resolve("suspended.yaml"), JOB.formatted("indexed", indexed + true, "Never"));
        Files.writeString(
                folder.resolve("jobs.yaml"),
                JOB.formatted("indexed", indexed + false, "Never")
                        + JOB.formatted("quick", "completions: 1", "Never")
                        + JOB.formatted("endless", "completions: 1", "Never")
                        + JOB.formatted("bad-once", "completions: 1", "Never")
                        + JOB.formatted("bad-again", "completions: 1", "OnFailure"));
    }

    private Scenario scenario(String server, String steps) throws IOException {
        Path file = Files.writeString(folder.resolve("scenario.yaml"), """
                command: [/bin/sh]
                apiServer: %s
                runningJobs: [endless]
                exec:
                - {command: "db role*", stdout: primary}
                - {command: "db *", stderr: no such command, exitCode: 3}
                steps:
                %s""".formatted(server, steps));
        var environment = Map.of("KUBEBUILDER_ASSETS", Programs.kubernetes().toString());
        return new ScenarioReader(YamlFiles.read(file).get(0).getAsJsonObject(), folder, environment).read();
    }

    /** One test, because a real API server takes long to start. */
    @ParameterizedTest
    @ValueSource(strings = {"built-in", "real"})
    void stepsChangeTheClusterAndContainersAnswer(String server) throws Exception {
        // kube-apiserver refuses endpoints with the loopback addresses that pods have here
        Scenario scenario = scenario(server, server.equals("real") ? STEPS.replaceAll(".*Endpoint.*\n", "") : STEPS);
        try (var cluster = TestCluster.start(scenario, Files.createDirectory(folder.resolve("cluster")))) {
            var player = new StepPlayer(cluster);
            for (Step step : scenario.steps()) {
                player.act(step);
                Await.within(PATIENCE)
                        .every(POLL)
                        .showing(() -> player.explain(step))
                        .until(step.describe(), () -> player.unmet(step).isEmpty());
                assertThat(player.explain(step)).as(step.describe()).isEmpty();
            }
            mistakesAreExplained(player);
            containersAnswer(cluster);
        }
    }

    private void mistakesAreExplained(StepPlayer player) throws IOException {
        List<Step> steps = scenario("built-in", """
                - deleteChild: StatefulSet/bd
                - wait: Pod/db-0 exists
                - wait: Pod/db-0  status.phase=Failed
                - failJob: quick
                - wait: Gizmo/a deleted
                """).steps();
        assertThatThrownBy(() -> player.act(steps.get(0)))
                .isInstanceOf(CannotTestException.class)
                .hasMessageEndingWith("there is no StatefulSet/bd, only StatefulSet/default/db");
        assertThat(player.unmet(steps.get(0))).containsExactly("Pod/db-0  status.phase=Failed");
        assertThat(player.explain(steps.get(0))).isEqualTo("Pod/default/db-0 has status.phase=Running");
        assertThatThrownBy(() -> player.act(steps.get(1))).hasMessageEndingWith("quick is Complete already");
        assertThatThrownBy(() -> player.unmet(steps.get(1))).hasMessageContaining("has no kind Gizmo");
    }

    private void containersAnswer(TestCluster cluster) {
        try (var proxy = ApiProxy.before(cluster.kubeconfig())) {
            proxy.serveExec(cluster.client().api(), cluster.node().connections());
            var kubectl = new Kubectl(Programs.kubectl(), folder.resolve("kubeconfig"), folder);
            proxy.writeKubeconfig(kubectl.kubeconfig());
            for (boolean webSocket : List.of(true, false)) {
                String exec = "KUBECTL_REMOTE_COMMAND_WEBSOCKETS=" + webSocket + " kubectl exec db-0 ";
                assertThat(kubectl.run(exec + "-- anything; echo $?").text().strip())
                        .isEqualTo("0");
                // the command ends without reading its input, which kubectl logs if it is still sending
                assertThat(kubectl.run("seq 50000 | " + exec + "-i -- db role --short 2> /dev/null; echo , $?")
                                .text()
                                .strip())
                        .isEqualTo("primary, 0");
                assertThat(kubectl.run(exec + "-- db stop").text()).contains("no such command", "exit code 3");
            }
            assertThat(kubectl.run("kubectl --as nobody get --raw /api/v1/namespaces/default/pods/db-0/exec?command=a")
                            .text())
                    .contains("Forbidden");
            assertThat(kubectl.run("kubectl exec gated -- db role").text()).contains("does not have a host assigned");
        }
    }
}
