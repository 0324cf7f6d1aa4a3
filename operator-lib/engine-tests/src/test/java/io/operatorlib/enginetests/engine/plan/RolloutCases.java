package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.DEPLOYMENTS;
import static io.operatorlib.enginetests.engine.plan.Workshop.json;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Workloads with an autoscaler or with immutable fields. The tests play Kubernetes' controllers. */
interface RolloutCases {
    KindRef SETS = KindRef.assumed("apps/v1", "StatefulSet");
    KindRef JOBS = KindRef.assumed("batch/v1", "Job");

    Workshop shop();

    private void scale(KindRef kind, int replicas) {
        shop().client
                .mergePatch(
                        kind, shop().key("a"), "scale", json("{'spec':{'replicas':" + replicas + "}}"), "autoscaler");
    }

    private long replicas(KindRef kind) {
        return Json.number(-1, shop().get(kind, "a"), "spec", "replicas");
    }

    private void collect(KindRef kind, String finalizer) {
        assertThat(Json.list(shop().get(kind, "a"), "metadata", "finalizers").toString())
                .contains(finalizer);
        shop().patch(kind, "a", "{'metadata':{'finalizers':null}}");
        shop().await("the successor", () -> !shop().get(kind, "a").isEmpty());
    }

    @Test
    default void replicasAreHandedToAnAutoscalerAndBackWithoutADrop() {
        shop().start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            var deployment = Workshop.deployment(seen, new V1Container().image(text(seen)));
            boolean fixed = text(seen).equals("fixed");
            deployment.getSpec().replicas(fixed ? 3 : null);
            var rollout = Rollout.of(seen, deployment);
            return Plan.of(Status.of("")).apply(fixed ? rollout : rollout.autoscaled());
        }));
        shop().declare("a", "fixed");
        shop().declare("a", "one");
        assertThat(replicas(DEPLOYMENTS)).isEqualTo(3);

        shop().beforeWrite("/deployments/a", () -> scale(DEPLOYMENTS, 7));
        shop().declare("a", "two");
        assertThat(replicas(DEPLOYMENTS)).isEqualTo(7);

        long writes = shop().writes("/deployments/a");
        scale(DEPLOYMENTS, 0);
        shop().declare("a", "three");
        assertThat(replicas(DEPLOYMENTS)).isZero();
        assertThat(shop().writes("/deployments/a")).isEqualTo(writes + 1);

        shop().declare("a", "fixed");
        assertThat(replicas(DEPLOYMENTS)).isEqualTo(3);
    }

    @Test
    default void onlyTheOperatorsOwnZeroGivesWayToTheDesiredReplicas() {
        shop().start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            var deployment = Workshop.deployment(seen, new V1Container().image("i"));
            deployment.getSpec().replicas(Map.of("off", 0, "on", 2, "more", 3).get(text(seen)));
            var rollout = Rollout.of(seen, deployment);
            return Plan.of(Status.of(""))
                    .apply(List.of("on", "more").contains(text(seen)) ? rollout.autoscaled() : rollout);
        }));
        shop().declare("a", "off");
        for (String next : List.of("on", "omitted")) {
            shop().declare("a", next);
            assertThat(replicas(DEPLOYMENTS)).as(next).isEqualTo(2);
        }
        shop().declare("a", "more");
        shop().patch(DEPLOYMENTS, "a", "{'metadata':{'managedFields':[{}]},'spec':{'replicas':0}}");
        for (String next : List.of("on", "more")) {
            shop().declare("a", next);
            assertThat(replicas(DEPLOYMENTS)).as(next).isZero();
        }
    }

    @Test
    default void aStatefulSetIsReplacedOnlyByAValidOneThatAdoptsItsPods() {
        shop().start(Controller.of(APP).owns(V1StatefulSet.class).reconcile(seen -> {
            var pods = Workshop.deployment(seen, new V1Container().image("i")).getSpec();
            var labels = Map.of("app", text(seen).equals("selector") ? "b" : "a");
            pods.getTemplate().getMetadata().labels(labels);
            var set = new V1StatefulSet()
                    .metadata(seen.ownedMeta("a").putLabelsItem("l", text(seen).equals("invalid") ? "?" : "v"))
                    .spec(new V1StatefulSetSpec()
                            .serviceName(text(seen))
                            .selector(new V1LabelSelector().matchLabels(labels))
                            .template(pods.getTemplate()));
            return Plan.of(Status.of(""))
                    .apply(Rollout.of(seen, set).autoscaled().replaceable());
        }));
        shop().declare("a", "one");
        scale(SETS, 5);
        for (String wrong : List.of("selector", "invalid")) {
            shop().declare("a", wrong);
            assertThat(shop().said("a", "Reconciled")).startsWith("False Invalid");
            assertThat(Json.text(shop().get(SETS, "a"), "metadata", "deletionTimestamp"))
                    .isEmpty();
        }
        for (String service : List.of("two", "one")) {
            shop().declare("a", service);
            assertThat(shop().said("a", "Reconciled")).startsWith("False Replacing");
            collect(SETS, "orphan");
            assertThat(Json.text(shop().get(SETS, "a"), "spec", "serviceName")).isEqualTo(service);
            assertThat(replicas(SETS)).isEqualTo(5);
        }
    }

    @Test
    default void aStatefulSetIsNotReplacedByOneThatLacksAClaimTemplate() {
        shop().start(Controller.of(APP).owns(V1StatefulSet.class).reconcile(seen -> {
            var pods = Workshop.deployment(seen, new V1Container().image("i")).getSpec();
            var claim = Resources.persistentVolumeClaim(new V1ObjectMeta().name(text(seen)), "1Gi", null);
            var set = new V1StatefulSet()
                    .metadata(seen.ownedMeta("a"))
                    .spec(new V1StatefulSetSpec()
                            .serviceName("a")
                            .selector(pods.getSelector())
                            .template(pods.getTemplate())
                            .addVolumeClaimTemplatesItem(claim));
            return Plan.of(Status.of("")).apply(Rollout.of(seen, set).replaceable());
        }));
        shop().declare("a", "data");
        shop().create(
                        CascadeCases.CLAIMS,
                        "{'metadata':{'name':'data-a-0'},'spec':{'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1Gi'}}}}");
        shop().patchStatus(CascadeCases.CLAIMS, "data-a-0", "{'phase':'Bound'}");

        shop().declare("a", "renamed");

        assertThat(shop().said("a", "Reconciled"))
                .startsWith("False Invalid")
                .contains("the claim template data", "--cascade=orphan");
        assertThat(Json.deleting(shop().get(SETS, "a"))).isFalse();
    }

    @Test
    default void aJobRunsOnceForEachChangeAndGetsItsTtlAfterItsSuccessIsStored() {
        shop().start(Controller.of(APP).owns(V1Job.class).reconcile(seen -> {
            var container = new V1Container().name("c").image(text(seen).strip());
            var pods = new V1PodTemplateSpec()
                    .spec(new V1PodSpec().restartPolicy("Never").addContainersItem(container));
            var job = Rollout.of(
                    seen,
                    new V1Job()
                            .metadata(seen.ownedMeta("a"))
                            .spec(new V1JobSpec().ttlSecondsAfterFinished(0).template(pods)));
            return Plan.of(Status.of(""))
                    .apply(job)
                    .condition(job.readyCondition())
                    .prune();
        }));
        shop().declare("a", "one");
        assertThat(Json.at(shop().get(JOBS, "a"), "spec", "ttlSecondsAfterFinished"))
                .isNull();
        shop().patchStatus(JOBS, "a", """
                {'startTime':'2030-01-01T00:00:00Z','completionTime':'2030-01-01T00:00:00Z','succeeded':1,
                 'conditions':[{'type':'SuccessCriteriaMet','status':'True'},{'type':'Complete','status':'True'}]}""");
        shop().await("the TTL", () -> Json.at(shop().get(JOBS, "a"), "spec", "ttlSecondsAfterFinished") != null);
        shop().client.delete(JOBS, shop().key("a"), DeleteOptions.DEFAULT.propagation(DeletionPropagation.BACKGROUND));
        shop().declare("a", "one ");
        assertThat(shop().said("a", "Ready")).startsWith("True RolledOut");
        assertThat(shop().get(JOBS, "a").keySet()).isEmpty();

        shop().declare("a", "two");
        shop().await("the second Job", () -> !shop().get(JOBS, "a").isEmpty());
        shop().declare("a", "one");
        collect(JOBS, "foregroundDeletion");
        assertThat(shop().get(JOBS, "a").toString()).contains("\"image\":\"one\"");
        assertThat(shop().said("a", "Ready")).startsWith("False RollingOut");
    }
}
