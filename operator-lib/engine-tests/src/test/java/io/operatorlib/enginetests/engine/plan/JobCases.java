package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.RolloutCases.JOBS;
import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.kube.DeleteOptions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For which input a Job counts. The tests play Kubernetes' controllers. */
interface JobCases {
    Workshop shop();

    /** The spec has words: how the Job is applied, its image, and its variables. */
    private static Plan<Status> planJob(Observed<Spec, Status> seen) {
        List<String> words = List.of(text(seen).split(" ", -1));
        var container = new V1Container()
                .name("c")
                .image(words.get(1))
                .resources(new V1ResourceRequirements().putLimitsItem("cpu", Quantity.fromString("1000m")));
        words.stream()
                .skip(2)
                .forEach(name -> container.addEnvItem(new V1EnvVar().name(name).value(name.equals("R") ? "$(A)" : "")));
        var job = new V1Job()
                .metadata(seen.ownedMeta("a"))
                .spec(new V1JobSpec()
                        .template(new V1PodTemplateSpec()
                                .spec(new V1PodSpec().restartPolicy("Never").addContainersItem(container))));
        if (words.get(0).equals("plain")) {
            return Plan.of(Status.of("")).apply(job);
        }
        var rollout = words.get(0).equals("once") ? Rollout.of(seen, job).oncePer(words.get(1)) : Rollout.of(seen, job);
        return Plan.of(Status.of("")).apply(rollout).condition(rollout.readyCondition());
    }

    private void startJob(String spec) {
        shop().start(Controller.of(APP).owns(V1Job.class).reconcile(JobCases::planJob));
        shop().declare("a", spec);
    }

    private void completeJob() {
        shop().patchStatus(JOBS, "a", """
                {'startTime':'2030-01-01T00:00:00Z','completionTime':'2030-01-01T00:00:00Z','succeeded':1,
                 'conditions':[{'type':'SuccessCriteriaMet','status':'True'},{'type':'Complete','status':'True'}]}""");
    }

    private void runJob(String spec) {
        startJob(spec);
        completeJob();
        if (!spec.startsWith("plain")) {
            awaitSuccess();
        }
    }

    private void awaitSuccess() {
        shop().await("the success", () -> shop().said("a", "Ready").startsWith("True"));
    }

    private void collectJob() {
        shop().await("the deletion", () -> shop().get(JOBS, "a").toString().contains("foregroundDeletion"));
        shop().patch(JOBS, "a", "{'metadata':{'finalizers':null}}");
    }

    private void awaitJob() {
        shop().await("a new Job", () -> !shop().get(JOBS, "a").isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"each two A", "each one"})
    default void aJobWithoutARevisionDoesNotCountForAnotherSpec(String next) {
        runJob("plain one A");
        shop().declare("a", next);
        collectJob();
        awaitJob();
        assertThat(shop().said("a", "Ready")).startsWith("False");
    }

    @Test
    default void aJobThatAWebhookHasChangedIsNotTakenForAnEarlierOne() {
        shop().rewriteApplies("importer", "mirror.example.com/importer");
        startJob("once importer A B");

        shop().declare("a", "once importer B A");
        assertThat(shop().get(JOBS, "a").toString()).contains("mirror.example.com");
        assertThat(shop().said("a", "Ready")).startsWith("False").doesNotContain("earlier spec");

        shop().declare("a", "once importer C");
        assertThat(shop().said("a", "Ready")).contains("earlier spec");
    }

    @Test
    default void aJobWithAnUnknownInputIsNeitherCountedNorRepeated() {
        runJob("plain one B A");
        shop().declare("a", "once two B A");
        assertThat(shop().said("a", "Ready")).startsWith("False").contains("Delete it", "operatorlib.io/revision=");
        shop().declare("a", "once one A B");
        awaitSuccess();
        assertThat(shop().get(JOBS, "a").toString()).doesNotContain("deletionTimestamp");
    }

    @Test
    default void aJobThatHasLostItsOwnerKeepsItsInput() {
        runJob("each one");
        shop().stop();
        shop().patch(JOBS, "a", "{'metadata':{'ownerReferences':null}}");
        shop().submit("a", "each two");
        startJob("each two");
        collectJob();
        awaitJob();
    }

    @Test
    default void aJobRunsAgainOnlyForAnOrderWithAnotherMeaning() {
        runJob("each one B A R");
        shop().declare("a", "each one A R B");
        assertThat(shop().said("a", "Ready")).startsWith("True");
        shop().stop();
        shop().client.delete(JOBS, shop().key("a"), DeleteOptions.DEFAULT.propagation(DeletionPropagation.BACKGROUND));
        startJob("each one A B R");
        assertThat(shop().get(JOBS, "a").keySet()).isEmpty();
        shop().declare("a", "each one R A B");
        awaitJob();
    }

    @Test
    default void aJobIsNotRepeatedAfterTheRevertOfAnInputThatNeverSucceeded() {
        runJob("once one");
        shop().declare("a", "once typo");
        collectJob();
        awaitJob();
        shop().declare("a", "once one");
        assertThat(shop().said("a", "Ready")).startsWith("False");
        collectJob();
        awaitSuccess();
        assertThat(shop().get(JOBS, "a").keySet()).isEmpty();
    }

    @Test
    default void aJobIsNotRepeatedAfterTheRevertOfARefusedSpec() {
        runJob("each one");
        shop().declare("a", "each ");
        collectJob();
        shop().await("the refusal", () -> shop().said("a", "Reconciled").startsWith("False Invalid"));
        shop().declare("a", "each one");
        awaitSuccess();
    }

    @Test
    default void aJobOfAnotherInputDoesNotEndACleanup() {
        runJob("once one");
        shop().stop();
        shop().patch(Workshop.APPS, "a", "{'metadata':{'finalizers':['example.com/f']},'spec':{'text':'once last'}}");
        shop().client.delete(Workshop.APPS, shop().key("a"), DeleteOptions.DEFAULT);
        shop().start(Controller.of(APP)
                .owns(V1Job.class)
                .reconcile(_ -> Plan.withoutStatus())
                .cleanup("example.com/f", JobCases::planJob));
        collectJob();
        awaitJob();
        assertThat(shop().get(Workshop.APPS, "a").keySet()).isNotEmpty();
    }

    @Test
    default void aJobThatCannotGetACorrectedSpecIsNamed() {
        startJob("once one TYPO");
        shop().declare("a", "once one A");
        assertThat(shop().said("a", "WorkloadsUpToDate")).contains("Job a", "Delete it");
    }

    @Test
    default void aJobIsNotRememberedWhileTheFormerOneHasItsName() {
        shop().start(Controller.of(APP)
                .owns(V1Job.class)
                .reconcile(seen -> seen.remembered("started").orElse("").equals(text(seen))
                        ? Plan.withoutStatus()
                        : planJob(seen).remember("started", text(seen))));
        shop().declare("a", "once one");
        shop().declare("a", "once two");
        collectJob();
        awaitJob();
        assertThat(shop().said("a", "Remembered")).doesNotContain("started");

        completeJob();
        shop().await("the value", () -> shop().said("a", "Remembered").contains("once two"));
    }
}
