package io.operatorlib.testing.rules;

import static io.operatorlib.testing.rules.Shops.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1IngressRule;
import io.kubernetes.client.openapi.models.V1IngressSpec;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V2CrossVersionObjectReference;
import io.kubernetes.client.openapi.models.V2HorizontalPodAutoscaler;
import io.kubernetes.client.openapi.models.V2HorizontalPodAutoscalerSpec;
import io.operatorlib.CommandResult;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Plan;
import io.operatorlib.PodCommand;
import io.operatorlib.Pods;
import io.operatorlib.ResourceKey;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import io.operatorlib.testing.rules.Shops.Spec;
import io.operatorlib.testing.rules.Shops.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** The cases of {@link Checks} that need a particular deletion, outage, Ingress or workload. */
@LargeOnly
class CheckCasesTest {
    record Entry(boolean exists) {}

    record Publish(boolean on) implements ExternalAction {}

    private static ChaosScenario<SimCluster> scenario(Function<Sim, SimCluster> fixture) {
        return ChaosScenario.ofFixture("shop", fixture, cluster -> cluster).given(SHOP, "a", new Spec("1", true));
    }

    private static ChaosScenario<SimCluster> withWorkloads(Controller<Spec, Status> controller) {
        return scenario(sim -> {
            var cluster = SimCluster.running(sim, _ -> Shops.operator(controller));
            SimulatedWorkloads.addTo(cluster);
            return cluster;
        });
    }

    private static Controller<Spec, Status> publisher(SimPorts ports, Set<String> entries, boolean givesUp) {
        return Controller.of(SHOP)
                .polls(
                        Entry.class,
                        Duration.ofMinutes(5),
                        _ -> ports.call("get a", () -> new Entry(entries.contains("a"))))
                .handles(Publish.class, (action, seen, _) -> {
                    try {
                        var _ = ports.effect(
                                action.toString(),
                                () -> action.on() ? entries.add("a") : entries.remove("a"),
                                () -> new UncheckedIOException(new IOException("no reply")));
                    } catch (UncheckedIOException e) {
                        if (!givesUp || !seen.deleting()) {
                            throw e;
                        }
                    }
                })
                .cleanup("example.com/entry", _ -> Plan.<Status>withoutStatus().run(new Publish(false)))
                .reconcile(seen -> {
                    var plan = Plan.of(new Status(true));
                    return seen.externalState(Entry.class)
                            .known()
                            .filter(entry -> entry.exists() != seen.spec().debug())
                            .map(_ -> plan.run(new Publish(seen.spec().debug())))
                            .orElse(plan);
                });
    }

    private static ChaosScenario<SimCluster> withdrawnAtLast(boolean givesUp) {
        return scenario(sim -> {
                    var entries = new HashSet<String>();
                    return SimCluster.running(sim, ports -> Shops.operator(publisher(ports, entries, givesUp)));
                })
                .edit("withdraw", SHOP, "a", _ -> new Spec("1", false));
    }

    @Test
    void aLastEditThatTurnsAPartOffHidesNoBugOfItsCleanup() throws Throwable {
        assertThatThrownBy(() -> Shops.run("earlyDeletions", withdrawnAtLast(true)))
                .hasMessageContainingAll(
                        "something is left in an external system", "deleted after the setup, and external calls fail");
        Shops.run("earlyDeletions", withdrawnAtLast(false));
    }

    private static ChaosScenario<SimCluster> pollingByCommand(boolean unknownIsAbsent) {
        var ask = PodCommand.of(new ResourceKey("default", "store"), "store", "exists");
        var controller = Controller.of(SHOP)
                .owns(V1ConfigMap.class)
                .pollsPods(
                        Entry.class,
                        Duration.ofMinutes(1),
                        Duration.ofSeconds(10),
                        (_, pods) -> new Entry(pods.exec(ask).stdout().equals("yes")))
                .reconcile(seen -> {
                    var plan = Plan.of(new Status(true));
                    if (seen.externalState(Entry.class).known().isEmpty()) {
                        return seen.owned(V1ConfigMap.class, "a-client")
                                .filter(_ -> unknownIsAbsent)
                                .map(plan::delete)
                                .orElse(plan);
                    }
                    return plan.apply(new V1ConfigMap().metadata(seen.childMeta("client")));
                });
        return scenario(sim -> SimCluster.running(
                        sim,
                        _ -> Shops.operator(controller)
                                .options(ControllerOptions.of(SHOP).podClientMay("exec"))))
                .setup((_, cluster, _) -> {
                    SimulatedWorkloads.addTo(cluster);
                    cluster.onExec((_, _) -> Optional.of(new CommandResult(0, "yes", "")));
                })
                .given(
                        "{apiVersion: v1, kind: Pod, metadata: {name: store}, spec: {containers: [{name: store, image: store}]}}");
    }

    @Slow
    @Test
    void anOutageHitsTheCommandsOfAPoll() throws Throwable {
        assertThatThrownBy(() -> Shops.run("outages", pollingByCommand(true)))
                .hasMessageContaining("created again: [default/a-client]");
        Shops.run("outages", pollingByCommand(false));
    }

    @Test
    void anInvalidIngressIsRefused() {
        var scenario = withWorkloads(Controller.of(SHOP)
                        .owns(V1Ingress.class)
                        .reconcile(seen -> Plan.of(new Status(true))
                                .apply(new V1Ingress()
                                        .metadata(seen.childMeta("web"))
                                        .spec(new V1IngressSpec()
                                                .addRulesItem(new V1IngressRule().host("https://example.com"))))))
                .eventually(
                        "the Ingress exists",
                        cluster -> cluster.get(V1Ingress.class, "a-web").isPresent());

        assertThatThrownBy(() -> Checks.tests(scenario)).hasMessageContaining("spec.rules[0].host: Invalid value");
        assertThatThrownBy(() -> Chaos.of(1).crashPoints(scenario))
                .hasMessageContaining("spec.rules[0].host: Invalid value");
    }

    @ParameterizedTest
    @CsvSource({"'', '', spec.ingressClassName: Invalid value", "nginx, other, differs from spec.ingressClassName"})
    void aWrongIngressClassIsRefused(String name, String annotated, String refusal) {
        var scenario = withWorkloads(Controller.of(SHOP).owns(V1Ingress.class).reconcile(seen -> {
                    var meta = seen.childMeta("web").putAnnotationsItem("kubernetes.io/ingress.class", annotated);
                    V1Ingress ingress = Resources.ingress(meta, null, "web", "http");
                    ingress.getSpec().ingressClassName(name);
                    return Plan.of(new Status(true)).apply(ingress);
                }))
                .eventually(
                        "the Ingress exists without an empty class",
                        cluster -> cluster.get(V1Ingress.class, "a-web")
                                .filter(ingress -> !"".equals(ingress.getSpec().getIngressClassName()))
                                .isPresent());

        assertThatThrownBy(() -> Checks.tests(scenario)).hasMessageContaining(refusal);
    }

    @Test
    void theWorkloadsOfAFixtureRunDaemonSets() {
        var scenario = withWorkloads(Controller.of(SHOP).reconcile(_ -> Plan.of(new Status(true))))
                .given("""
                        apiVersion: apps/v1
                        kind: DaemonSet
                        metadata: {name: agent}
                        spec:
                          selector: {matchLabels: {app: agent}}
                          template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: agent, image: agent}]}}
                        """)
                .eventually(
                        "a pod exists", cluster -> !cluster.list("/api/v1/pods").isEmpty());

        assertThat(Checks.tests(scenario)).isNotEmpty();
        assertThat(Chaos.of(1).faults(0).play(scenario).seeds()).isOne();
    }

    @Test
    void anAutoscalerCarriesAnEditToItsWorkload() throws Throwable {
        var scenario = withWorkloads(Controller.of(SHOP)
                .owns(V1Deployment.class)
                .owns(V2HorizontalPodAutoscaler.class)
                .reconcile(seen -> {
                    int least = seen.spec().debug() ? 2 : 1;
                    var pod = new V1PodTemplateSpec()
                            .spec(new V1PodSpec()
                                    .addContainersItem(
                                            new V1Container().name("web").image("web")));
                    var web = Resources.deployment(seen.childMeta("web"), Map.of("shop", "a"), least, pod);
                    var target = new V2CrossVersionObjectReference()
                            .apiVersion("apps/v1")
                            .kind("Deployment")
                            .name("a-web");
                    var range = new V2HorizontalPodAutoscalerSpec()
                            .scaleTargetRef(target)
                            .minReplicas(least)
                            .maxReplicas(5);
                    return Plan.of(new Status(true))
                            .apply(new V2HorizontalPodAutoscaler()
                                    .metadata(seen.childMeta("web"))
                                    .spec(range))
                            .apply(Rollout.of(seen, web).autoscaled());
                }));

        Shops.run("specEdits", scenario);
    }

    @Test
    void aJobThatRunsOnceIsComparedByItsTextAndItsImages() throws Throwable {
        var scenario = withWorkloads(Controller.of(SHOP).owns(V1Job.class).reconcile(seen -> {
            var container = new V1Container()
                    .name("import")
                    .image("import:" + seen.spec().version())
                    .addArgsItem("--debug=" + seen.spec().debug());
            var pod = new V1PodSpec().restartPolicy("Never").addContainersItem(container);
            var job = new V1Job()
                    .metadata(seen.childMeta("import"))
                    .spec(new V1JobSpec().template(new V1PodTemplateSpec().spec(pod)));
            return Plan.of(new Status(true)).apply(Rollout.of(seen, job).oncePer("once"));
        }));

        Shops.run("freshStarts", scenario.edit("quiet", SHOP, "a", _ -> new Spec("1", false)));
        assertThatThrownBy(() ->
                        Shops.run("freshStarts", scenario.edit("upgrade", SHOP, "a", _ -> new Spec("2", true))))
                .hasMessageContaining("containers[0].image");
    }

    @Test
    void theClaimsThatASecretWasFirstUsedWithAreNotComparedWithAFreshStart() throws Throwable {
        var controller = Controller.of(SHOP).owns(V1Secret.class).owns(V1StatefulSet.class);
        var scenario = withWorkloads(controller.reconcile(seen -> {
            var container = new V1Container()
                    .name("store")
                    .image("store")
                    .addEnvItem(Pods.envFromSecret("PASSWORD", "a-login", "password"));
            var set = Resources.statefulSet(
                    seen.childMeta("store"),
                    Map.of("app", "store"),
                    Integer.parseInt(seen.spec().version()),
                    new V1PodTemplateSpec().spec(new V1PodSpec().addContainersItem(container)));
            set.getSpec()
                    .addVolumeClaimTemplatesItem(
                            Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null));
            return Plan.of(new Status(true))
                    .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                            .password("password")
                            .retained())
                    .apply(set);
        }));

        Shops.run("freshStarts", scenario.edit("grow", SHOP, "a", _ -> new Spec("2", false)));
    }
}
