package io.operatorlib.testing.neighbours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1CronJobSpec;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1JobTemplateSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosReport;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Neighbour;
import io.operatorlib.testing.neighbours.Apps.Spec;
import io.operatorlib.testing.neighbours.Apps.Status;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;

/** Operators that follow the manual, and leave it to the library to get along with their neighbours. */
@Sampled
class OrdinaryOperatorsTest {
    record Note(@Nullable String text) {}

    static List<ChaosScenario<SimCluster>> operators() {
        return Samples.everyNth(
                8,
                List.of(
                        Apps.scenario(
                                "names its Secret in the spec",
                                _ -> Controller.of(Apps.KIND)
                                        .owns(V1Secret.class)
                                        .reconcile(seen -> Apps.reported(seen)
                                                .apply(new V1Secret()
                                                        .metadata(seen.ownedMeta(
                                                                seen.spec().secret()))
                                                        .putDataItem(
                                                                "app",
                                                                seen.meta()
                                                                        .name()
                                                                        .getBytes(StandardCharsets.UTF_8))))),
                        Apps.withWorkloads(Apps.scenario(
                                "runs a Deployment and a Job",
                                _ -> Controller.of(Apps.KIND)
                                        .owns(V1Deployment.class)
                                        .owns(V1Job.class)
                                        .reconcile(OrdinaryOperatorsTest::migrates))),
                        Apps.withWorkloads(Apps.scenario(
                                "runs a StatefulSet",
                                _ -> Controller.of(Apps.KIND)
                                        .owns(V1StatefulSet.class)
                                        .owns(V1Service.class)
                                        .reconcile(OrdinaryOperatorsTest::runsAStatefulSet))),
                        createsAChildWithARandomName()
                                .withoutNeighbour(Neighbour.NEW_UID, "it cannot find an orphan with a random name"),
                        Apps.scenario(
                                "publishes to another namespace",
                                _ -> Apps.controller()
                                        .reconcile(seen -> Apps.reported(seen)
                                                .apply(Apps.settings(
                                                        seen,
                                                        seen.childMeta("settings")
                                                                .namespace("kube-public"))))),
                        stampsItsDeployment(),
                        setsAReadinessGate()));
    }

    @LargeOnly
    @Test
    void theTableMarksARunThatPassedOnlyByACondition() {
        var scenario = Apps.scenario(
                "creates its Secret",
                _ -> Controller.of(Apps.KIND)
                        .owns(V1Secret.class)
                        .reconcile(seen -> seen.owned(V1Secret.class).isEmpty()
                                ? Apps.reported(seen).create(new V1Secret().metadata(seen.childMeta("login")))
                                : Apps.reported(seen)));
        var report = runBeside(Neighbour.NEW_UID, scenario);
        assertThat(report.line()).contains("1 of the runs, which passed only by a condition");
        assertThat(report.table().lines())
                .filteredOn(row -> row.contains("passed only by reporting"))
                .singleElement()
                .asString()
                .contains("Orphan", "Reconciled");
    }

    @Test
    void aRecreatedResourceDoesNotInheritWhatTheOperatorRemembered() {
        var scenario = Apps.scenario(
                "generates its Secret",
                _ -> Controller.of(Apps.KIND)
                        .owns(V1Secret.class)
                        .reconcile(seen -> Apps.reported(seen)
                                .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                                        .password("password"))));

        assertThat(runBeside(Neighbour.NEW_UID, scenario).table())
                .contains("created again at once")
                .doesNotContain("passed only by reporting");
    }

    @Test
    void aNameOf63CharactersIsTooLongForACronJob() {
        var scenario = Apps.scenario(
                "applies a CronJob",
                _ -> Controller.of(Apps.KIND).owns(V1CronJob.class).reconcile(seen -> {
                    var pod = new V1PodTemplateSpec()
                            .spec(Apps.template(seen).getSpec().restartPolicy("Never"));
                    var job = new V1JobTemplateSpec().spec(new V1JobSpec().template(pod));
                    return Apps.reported(seen)
                            .apply(new V1CronJob()
                                    .metadata(seen.ownedMeta(seen.meta().name()))
                                    .spec(new V1CronJobSpec().schedule("@daily").jobTemplate(job)));
                }));

        assertThat(runBeside(Neighbour.LONGEST_NAME, scenario).table())
                .contains("63 characters (passed only by reporting");
    }

    @Test
    void aRetainedPasswordMayStayOnlyBesideAClaim() {
        Function<Boolean, ChaosScenario<SimCluster>> retaining = withClaim -> Apps.scenario(
                "retains its Secret",
                _ -> Controller.of(Apps.KIND)
                        .owns(V1Secret.class)
                        .owns(V1PersistentVolumeClaim.class)
                        .reconcile(seen -> {
                            var plan = Apps.reported(seen)
                                    .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                                            .password("password")
                                            .retained());
                            var claim = Resources.persistentVolumeClaim(
                                    new V1ObjectMeta().namespace("default").name("data"), "1Gi", null);
                            return withClaim ? plan.apply(claim) : plan;
                        }));

        assertThat(runBeside(Neighbour.GARBAGE_COLLECTOR, retaining.apply(true)).seeds())
                .isEqualTo(2);
        assertThatThrownBy(() -> runBeside(Neighbour.GARBAGE_COLLECTOR, retaining.apply(false)))
                .hasMessageContaining("secrets default/web-login, which has no owner");
    }

    private static ChaosReport runBeside(Neighbour only, ChaosScenario<SimCluster> scenario) {
        for (Neighbour other : Neighbour.values()) {
            scenario = other == only ? scenario : scenario.withoutNeighbour(other, "not the subject");
        }
        return Chaos.of(1).neighbours(scenario);
    }

    static ChaosScenario<SimCluster> createsAChildWithARandomName() {
        return Apps.replicated(
                "creates a child with a random name",
                _ -> Controller.of(Apps.KIND)
                        .owns(V1Secret.class)
                        .reconcile(seen -> seen.owned(V1Secret.class).isEmpty()
                                ? Apps.reported(seen)
                                        .create(new V1Secret().metadata(seen.childMeta(Long.toHexString(seen.nonce()))))
                                : Apps.reported(seen)));
    }

    /** Runs one Job for each image, and deletes those of other images. */
    private static Plan<Status> migrates(Observed<Spec, Status> seen) {
        var meta = seen.childMeta(seen.spec().image().replace(':', '-'));
        var plan = Apps.reported(seen).apply(Apps.deployment(seen, Apps.template(seen)));
        for (var job : seen.owned(V1Job.class)) {
            plan = Objects.equals(meta.getName(), job.getMetadata().getName()) ? plan : plan.delete(job);
        }
        var template =
                new V1PodTemplateSpec().spec(Apps.template(seen).getSpec().restartPolicy("Never"));
        boolean ready =
                seen.remembered("migrated").filter(seen.spec().image()::equals).isPresent();
        return plan.apply(new V1Job().metadata(meta).spec(new V1JobSpec().template(template)))
                .remember("migrated", seen.spec().image())
                .condition(Condition.ready(ready, ready ? "Migrated" : "Migrating", ""));
    }

    private static Plan<Status> runsAStatefulSet(Observed<Spec, Status> seen) {
        String name = seen.meta().name();
        var headless = new V1ServiceSpec()
                .clusterIP("None")
                .selector(Apps.selector(seen).getMatchLabels());
        return Apps.reported(seen)
                .apply(new V1Service().metadata(seen.ownedMeta(name)).spec(headless))
                .apply(new V1Service().metadata(seen.childMeta("client")).spec(headless))
                .apply(new V1StatefulSet()
                        .metadata(seen.ownedMeta(name))
                        .spec(new V1StatefulSetSpec()
                                .replicas(2)
                                .serviceName(name)
                                .selector(Apps.selector(seen))
                                .template(Apps.template(seen))));
    }

    /** Its pod template differs at each reconcile. The scenario accepts that, so the library must pace the writes. */
    private static ChaosScenario<SimCluster> stampsItsDeployment() {
        var scenario = Apps.scenario(
                "stamps its Deployment",
                _ -> Controller.of(Apps.KIND).owns(V1Deployment.class).reconcile(seen -> {
                    var template = Apps.template(seen);
                    template.getMetadata().putAnnotationsItem("example.com/stamp", Long.toHexString(seen.nonce()));
                    return Apps.reported(seen).apply(Apps.deployment(seen, template));
                }));
        return Apps.withWorkloads(scenario)
                .ignoreEffects("*/deployments/*")
                .ignoreEffects("*/apps/*/status")
                .ignoreEffects("*/events*")
                .ignoreField("apps", "status.conditions");
    }

    /** A controller of a built-in kind, whose status belongs to others. */
    private static ChaosScenario<SimCluster> setsAReadinessGate() {
        Kind<V1PodSpec, V1PodStatus> pods = Kind.builtIn(V1Pod.class);
        return ChaosScenario.of(
                        "sets a readiness gate",
                        ports -> Operator.named("gates")
                                .controller(Controller.of(pods)
                                        .reconcile(_ -> Plan.<V1PodStatus>withoutStatus()
                                                .condition(Condition.of(
                                                        "Registered", true, "Registered", "in the load balancer"))))
                                .start(ports.environment()))
                .given("""
                        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "namespace": "default"},
                         "spec": {"containers": [{"name": "app", "image": "web:1"}]}}""")
                .eventually(
                        "the pod is registered",
                        cluster -> cluster.get("/api/v1/namespaces/default/pods/web")
                                .filter(pod -> SimCluster.holds(pod, "Registered"))
                                .isPresent());
    }

    @Test
    void objectsOfAnotherKindThatItReconcilesAreNotUnrelated(@TempDir Path folder) {
        Kind<Note, Status> notes = Kind.of("zoo.operatorlib.io", "v1", "Note", Note.class, Status.class);
        var scenario = Apps.withApp(ChaosScenario.of(
                "has two kinds",
                ports -> Apps.operator(Apps.controller().reconcile(Apps::withSettings))
                        .crd(Crd.hub(notes))
                        .controller(Controller.of(notes).reconcile(_ -> Plan.of(new Status("none"))))
                        .start(ports.environment())));
        var report = Chaos.of(1).into(folder).neighbours(Apps.beside(Neighbour.UNRELATED_OBJECTS, scenario));
        assertThat(report.times()).containsKey("UNRELATED_OBJECTS");
    }

    @ParameterizedTest
    @MethodSource("operators")
    void itGetsAlongWithAllNeighbours(ChaosScenario<SimCluster> scenario, @TempDir Path folder) {
        var report = Chaos.of(1).every(Samples.size(10, 1)).into(folder).neighbours(scenario);
        System.out.println(report.line() + "\n" + report.table());
        assertThat(report.times()).containsKeys("SECOND_RESOURCE", "OTHER_CONTROLLER", "GARBAGE_COLLECTOR");
    }
}
