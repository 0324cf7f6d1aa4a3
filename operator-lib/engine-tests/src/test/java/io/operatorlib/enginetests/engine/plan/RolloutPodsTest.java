package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.json;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.ResourceKey;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;
import testsupport.Slow;

/** Rollouts whose counters mislead, beside the simulated controllers of workloads. */
@LargeOnly
class RolloutPodsTest {
    private static final String A = "/apis/plans.example.com/v1/namespaces/default/apps/a";
    private static final String SET = "/apis/apps/v1/namespaces/default/statefulsets/a-db";
    private static final String PODS = "/api/v1/namespaces/default/pods";

    private final Sim sim = Sim.seeded(1);
    private SimCluster cluster;

    @TempDir
    Path folder;

    @AfterEach
    void noRequestWasForbidden() {
        try (sim) {
            assertThat(cluster.roleUse().forbidden()).isEmpty();
        }
    }

    /** @param allowed whether the generated roles keep their rules for pods and claims */
    private void start(boolean allowed, Reconciler<Spec, Status> reconciler) throws IOException {
        var operator = Operator.named("apps")
                .crd(Crd.hub(APP))
                .controller(Controller.of(APP)
                        .owns(V1StatefulSet.class)
                        .owns(V1Deployment.class)
                        .owns(V1Job.class)
                        .reconcile(reconciler));
        String manifest = operator.installManifest("--image", "apps:1");
        String roles = allowed ? manifest : manifest.replaceAll("\\b(pods|persistentvolumeclaims)\\b", "others");
        sim.allowRepeatedEffects();
        cluster = InstallManifestRbac.read("apps", Files.writeString(folder.resolve("install.yaml"), roles))
                .cluster(sim);
        SimulatedWorkloads.addTo(
                cluster, pod -> "typo".equals(pod.getContainers().get(0).getImage()));
        cluster.operator(ports -> operator.start(ports.environment()));
        settle();
        declare("");
    }

    private void settle() {
        sim.pass(Duration.ofSeconds(45));
    }

    private void submit(String text) {
        cluster.apply(
                A,
                json("{'apiVersion':'plans.example.com/v1','kind':'App','metadata':{'name':'a'},'spec':{'text':'" + text
                                + "'}}")
                        .toString());
    }

    private void declare(String text) {
        submit(text);
        settle();
    }

    private void patch(String path, String patch) {
        cluster.patch(path, json(patch).toString());
    }

    private String said(String type) {
        JsonObject condition = Workshop.condition(cluster.get(A).orElseThrow(), type);
        return Json.text(condition, "status") + Json.text(condition, "message");
    }

    private static Plan<Status> apply(Rollout rollout) {
        return Plan.of(Status.of("")).apply(rollout).condition(rollout.readyCondition());
    }

    private static V1Deployment deployment(Observed<Spec, Status> seen) {
        var deployment = Workshop.deployment(
                seen,
                new V1Container()
                        .image(text(seen).equals("typo") ? "typo" : "i")
                        .workingDir(text(seen).equals("next") ? null : "/"));
        deployment.getSpec().replicas(text(seen).equals("off") ? 0 : 1);
        return deployment;
    }

    private static Plan<Status> web(Observed<Spec, Status> seen) {
        return apply(Rollout.of(seen, deployment(seen)));
    }

    private static Plan<Status> database(Observed<Spec, Status> seen) {
        String change = text(seen);
        var set = Resources.statefulSet(
                seen.childMeta("db"),
                Map.of("app", "a"),
                2,
                deployment(seen).getSpec().getTemplate());
        var claim = new V1ObjectMeta().name(change.equals("claim") ? "wal" : "data");
        set.getSpec()
                .serviceName(change.equals("service") ? "other" : "db")
                .addVolumeClaimTemplatesItem(
                        Resources.persistentVolumeClaim(claim, change.equals("size") ? "2Gi" : "1Gi", null));
        return apply(Rollout.of(seen, set).replaceable());
    }

    @ShortCase
    @Test
    void smallClaimsAreNamedUntilTheRevert() throws IOException {
        start(true, RolloutPodsTest::database);
        declare("size");
        assertThat(said("WorkloadsUpToDate")).startsWith("False").contains("2Gi", "data-a-db-0, data-a-db-1");
        declare("");
        assertThat(said("WorkloadsUpToDate")).isEmpty();
        assertThat(cluster.list(PODS)).hasSize(2).allSatisfy(pod -> {
            assertThat(Json.list(pod, "metadata", "ownerReferences")).hasSize(1);
            assertThat(Json.object(pod, "metadata", "annotations").keySet()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"claim", "service"})
    void podsThatAReplacementDoesNotReachAreNamed(String change) throws IOException {
        start(true, RolloutPodsTest::database);
        declare(change);
        for (String pod : List.of("a-db-0", "a-db-1")) {
            assertThat(said("Ready")).startsWith("False").contains("in this order: " + pod);
            cluster.delete(PODS + "/" + pod);
            settle();
        }
        assertThat(said("Ready")).startsWith("True");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPodThatBlocksACorrectedSpecIsNamed(boolean allowed) throws IOException {
        start(allowed, RolloutPodsTest::database);
        declare("typo");
        declare("");
        assertThat(said("Ready")).startsWith("False").contains("a-db-1");
        cluster.delete(PODS + "/a-db-1");
        settle();
        assertThat(said("Ready")).startsWith("True");
        assertThat(said("WorkloadsUpToDate")).matches(allowed ? "" : "Unknown.*may not get.*");
    }

    @Test
    @Slow
    void podsEndWithAResourceThatIsDeletedDuringAReplacement() throws IOException {
        start(true, RolloutPodsTest::database);
        patch(SET, "{'metadata':{'finalizers':['example.com/hold']}}");
        declare("size");
        cluster.delete(A);
        settle();
        assertThat(cluster.list(PODS)).isEmpty();
    }

    @ShortCase
    @Test
    void aStatefulSetWithoutAnOwnerIsReplaced() throws IOException {
        start(true, seen -> text(seen).equals("pause") ? Plan.withoutStatus() : database(seen));
        declare("pause");
        patch(SET, "{'metadata':{'ownerReferences':null}}");
        declare("size");
        assertThat(cluster.get(SET).orElseThrow().toString()).contains("2Gi");
    }

    @ParameterizedTest
    @CsvSource({"off,false", "next,false", "next,true"})
    void aDeploymentIsCompleteWhenItsFormerPodsAreGone(String change, boolean plain) throws IOException {
        start(
                true,
                seen -> !plain
                        ? web(seen)
                        : Plan.of(Status.of(""))
                                .apply(deployment(seen))
                                .condition(Rollout.of(seen, deployment(seen)).readyCondition()));
        String pod = Json.key(cluster.list(PODS).get(0)).name();
        patch(PODS + "/" + pod, "{'metadata':{'finalizers':['example.com/hold']}}");
        declare(change);
        assertThat(said("Ready")).startsWith("False").contains(pod);
        patch(PODS + "/" + pod, "{'metadata':{'finalizers':null}}");
        settle();
        assertThat(said("Ready")).startsWith("True");
    }

    /** The label of the completed revision is a later write of the workload, which begins a second period. */
    @Test
    void podsThatCannotBeReadGetTheirGracePeriod() throws IOException {

        start(false, RolloutPodsTest::web);
        submit("off");
        sim.pass(Duration.ofSeconds(29));
        assertThat(said("Ready")).startsWith("False");
        sim.pass(Duration.ofSeconds(105));
        assertThat(said("Ready")).startsWith("True").contains("may not list pods");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJobThatChangesItsOwnInputIsPacedAndReported(boolean bySuccess) throws IOException {
        String success = Remembered.keyOf("job", new ResourceKey("default", "a-job"));
        start(true, seen -> {
            var pods = deployment(seen).getSpec().getTemplate();
            pods.getSpec().restartPolicy("Never");
            var job = new V1Job().metadata(seen.childMeta("job")).spec(new V1JobSpec().template(pods));
            return apply(Rollout.of(seen, job)
                    .oncePer(bySuccess ? seen.remembered(success).orElse("") : Long.toString(seen.nonce())));
        });
        settle();
        assertThat(cluster.made().get("jobs.batch")).isBetween(5, 10);
        sim.eventually(
                Duration.ofSeconds(10), "the report", () -> said("Reconciled").contains("less and less often"));
    }
}
