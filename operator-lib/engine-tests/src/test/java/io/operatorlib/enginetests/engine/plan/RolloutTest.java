package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Rollout;
import io.operatorlib.ValueInternals;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.steps.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a rollout reads from a workload, and what its users may pass to it. */
class RolloutTest {
    private final Observed<Spec, Status> empty = app().build();

    private static Observed.Builder<Spec, Status> app() {
        return Observed.of(APP, "default", "a", new Spec(""));
    }

    private static List<Step> stepsOf(Rollout rollout) {
        return Iterables.getOnlyElement(
                        ValueInternals.stepsOf(Plan.withoutStatus().apply(rollout)))
                .parts();
    }

    private <O extends KubernetesObject> O workload(Class<O> type, String spec) {
        JsonObject object = json("{'spec':{" + spec + "}}");
        object.add("metadata", Codec.SHARED.encode(empty.ownedMeta("a")));
        return Codec.SHARED.decode(type, object);
    }

    private <O extends KubernetesObject> Observed<Spec, Status> observed(
            Class<O> type, KubernetesObject applied, String status) {
        JsonObject live =
                json("{'metadata':{'uid':'u','generation':2},'status':{'observedGeneration':2," + status + "}}");
        return app().owned(type, List.of(Codec.SHARED.decode(type, Json.merged(Codec.SHARED.encode(applied), live))))
                .build();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment  | replicas:2 | replicas:2,updatedReplicas:2,availableReplicas:2 | RolledOut
            Deployment  | replicas:0 | replicas:0 | RolledOut
            Deployment  | replicas:0 | observedGeneration:1 | RollingOut
            Deployment  | replicas:2 | replicas:3,updatedReplicas:2,availableReplicas:2 | RollingOut
            Deployment  | replicas:2 | replicas:2,updatedReplicas:2,readyReplicas:2,availableReplicas:1 | RollingOut
            Deployment  | replicas:2 | conditions:[{type:Progressing,status:'False',reason:ProgressDeadlineExceeded}] | RolloutFailed
            StatefulSet | replicas:2 | replicas:2,updatedReplicas:1,availableReplicas:2 | RollingOut
            StatefulSet | updateStrategy:{rollingUpdate:{partition:1}} | replicas:1,availableReplicas:1 | RolledOut
            DaemonSet   | minReadySeconds:1 | desiredNumberScheduled:2,updatedNumberScheduled:1,numberAvailable:2 | RollingOut
            DaemonSet   | minReadySeconds:1 | desiredNumberScheduled:2,updatedNumberScheduled:2,numberAvailable:2 | RolledOut
            Job         | parallelism:1 | failed:1 | RollingOut
            Job         | parallelism:1 | conditions:[{type:Failed,status:'True'}] | RolloutFailed
            Job         | parallelism:1 | conditions:[{type:Complete,status:'True'}] | RolledOut
            """)
    void theStatusCountsOnlyForTheSpecThatWasApplied(String kind, String spec, String status, String reason)
            throws Exception {
        var type = Class.forName(V1Job.class.getPackageName() + ".V1" + kind).asSubclass(KubernetesObject.class);
        var seen = observed(type, Rollout.of(empty, workload(type, spec)).desired(), status);

        var rollout = Rollout.of(seen, workload(type, spec));
        assertThat(rollout.readyCondition().reason()).isEqualTo(reason);
        assertThat(rollout.complete()).isEqualTo(reason.equals("RolledOut"));
        assertThat(rollout.failed()).isEqualTo(reason.equals("RolloutFailed"));
        var changed = Rollout.of(seen, workload(type, spec + ",template:{spec:{hostname:h}}"));
        assertThat(changed.readyCondition().reason()).isEqualTo("RollingOut");
    }

    @Test
    void aJobOfAnEarlierReleaseIsNotRunAgain() {
        var job = workload(V1Job.class, "parallelism:1");
        var rollout = Rollout.of(observed(V1Job.class, job, "active:1"), job);
        assertThat(stepsOf(rollout)).singleElement().isInstanceOf(Step.Patch.class);
    }

    /** If this fails, an upgrade of the library would run users' Jobs again. */
    @Test
    void whatIsStoredOfAJobIsTheSameInEveryRelease() {
        var job = workload(V1Job.class, "template:{spec:{containers:[{name:c,resources:{limits:{cpu:'500m'}}}]}}");
        var rollout = Rollout.of(empty, job);
        var succeeded = observed(V1Job.class, rollout.desired(), "conditions:[{type:Complete,status:'True'}]");
        assertThat(stepsOf(Rollout.of(succeeded, job)))
                .contains(new Step.Remember("job.a-0cbde75c", "45d56ca93150a3aa"));
        assertThat(List.of(
                        rollout.desired().getMetadata().getAnnotations().get("operatorlib.io/revision"),
                        rollout.oncePer("x")
                                .desired()
                                .getMetadata()
                                .getAnnotations()
                                .get("operatorlib.io/revision")))
                .containsExactly("45d56ca93150a3aa", "018521c1d42e1715");
        assertThat(Rollout.of(
                                app().remembered("job.a-0cbde75c", "45d56ca93150a3aa")
                                        .build(),
                                job)
                        .complete())
                .isTrue();
    }

    @Test
    void argumentsThatOnlyChangeTheirOrderAreReported() {
        var before = Rollout.of(empty, workload(V1Job.class, "template:{spec:{containers:[{name:c,args:[a,b]}]}}"));
        var after = Rollout.of(
                observed(V1Job.class, before.desired(), "active:1"),
                workload(V1Job.class, "template:{spec:{containers:[{name:c,args:[b,a]}]}}"));
        assertThat(Plan.withoutStatus().apply(after).events().toString())
                .contains("containers[0].args has the same items");
    }

    /** The hash for all orders is stored, too. It is that of the sorted spec. */
    @Test
    void aSuccessWithSortedVariablesCountsForEveryOrder() {
        String spec = "template:{spec:{containers:[{name:c,env:[VARIABLES]}]}}";
        var sorted = Rollout.of(empty, workload(V1Job.class, spec.replace("VARIABLES", "{name:A},{name:B}")));
        String hash = sorted.desired().getMetadata().getAnnotations().get("operatorlib.io/revision");
        String key = Remembered.keyOf("job", new ResourceKey("default", "a"));
        var other = workload(V1Job.class, spec.replace("VARIABLES", "{name:B},{name:A}"));
        assertThat(Rollout.of(app().remembered(key, hash).build(), other).complete())
                .isTrue();
    }

    @Test
    void theCountOfTerminatingPodsDecidesIfPodsCannotBeRead() {
        try (var shop = Workshop.simulated()) {
            shop.forbid("pods");
            shop.start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
                var web = Rollout.of(seen, Workshop.deployment(seen, new V1Container().image("i")));
                return Plan.of(Status.of("")).apply(web).condition(web.readyCondition());
            }));
            shop.declare("a", "");
            shop.patchStatus(Workshop.DEPLOYMENTS, "a", """
                    {'observedGeneration':1,'replicas':1,'updatedReplicas':1,'readyReplicas':1,'availableReplicas':1,
                     'terminatingReplicas':1}""");
            shop.await("the wait", () -> shop.said("a", "Ready").matches("False.*former pods.*"));
            shop.patchStatus(Workshop.DEPLOYMENTS, "a", "{'terminatingReplicas':0}");
            shop.await("the end", () -> shop.said("a", "Ready").startsWith("True"));
        }
    }

    @Test
    void aNewPodThatDoesNotStartIsCountedBesideTheFormerOne() {
        try (var shop = Workshop.simulated()) {
            shop.start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
                var web = Rollout.of(seen, Workshop.deployment(seen, new V1Container().image("typo")));
                return Plan.of(Status.of("")).apply(web).condition(web.readyCondition());
            }));
            shop.declare("a", "");
            shop.patchStatus(Workshop.DEPLOYMENTS, "a", """
                    {'observedGeneration':1,'replicas':2,'updatedReplicas':1,'readyReplicas':1,'availableReplicas':1}""");
            shop.await("the count", () -> shop.said("a", "Ready").contains("pods that are not available: 1"));
        }
    }

    @Test
    void longNamesOfJobsAreShortenedAndStayDistinct() {
        assertThat(Stream.of("x", "y")
                        .map(end -> new V1Job().metadata(empty.ownedMeta("a.".repeat(126) + end)))
                        .map(job ->
                                Rollout.of(empty, job).desired().getMetadata().getName()))
                .doesNotHaveDuplicates()
                .allMatch(name -> name.length() <= 63 && !name.contains(".-"));
    }

    @Test
    void mistakesAreRefusedWithTheirRemedy() {
        var plan = Plan.withoutStatus();
        var secret = new V1Secret().metadata(empty.ownedMeta("s")).putStringDataItem("user", "hidden");
        assertThatThrownBy(() -> Rollout.of(empty, secret)).hasMessageContaining("apply that directly");
        assertThatThrownBy(() -> Rollout.of(empty, new V1Job().metadata(new V1ObjectMeta().name("j"))))
                .hasMessageContaining("ownedMeta");
        assertThatThrownBy(() -> Rollout.of(empty, workload(V1Job.class, "")).autoscaled())
                .hasMessageContaining("not for Job a");
        assertThatThrownBy(() -> plan.remember("a/b", "")).hasMessageContaining("use letters");
        assertThatThrownBy(() -> plan.remember("a", "x".repeat(4097))).hasMessageContaining("ConfigMap");
        assertThatThrownBy(() -> plan.generate(GeneratedSecret.of(secret))).hasMessageContaining("add .password");
        assertThatThrownBy(() -> GeneratedSecret.of(secret).password("user")).hasMessageContaining("each key once");
        assertThatThrownBy(() -> GeneratedSecret.of(secret).bytes("key", 7)).hasMessageContaining("8 to 4096");
        assertThat(plan.generate(GeneratedSecret.of(secret).bytes("key", 8)).toString())
                .doesNotContain("hidden");
    }
}
