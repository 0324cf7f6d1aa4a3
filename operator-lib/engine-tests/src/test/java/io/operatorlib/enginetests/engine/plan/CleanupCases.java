package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Rollout;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** When a deleted resource loses its finalizer. */
interface CleanupCases {
    String FINALIZER = "example.com/cleanup";

    record DropUser() implements ExternalAction {}

    record Notify() implements ExternalAction {}

    Workshop shop();

    private AtomicInteger deleteWith(Reconciler<Spec, Status> cleanup) {
        return deleteWith(_ -> nothing(), cleanup);
    }

    /** Creates a resource and deletes it. Returns how often {@link DropUser} has run. */
    private AtomicInteger deleteWith(Reconciler<Spec, Status> reconciler, Reconciler<Spec, Status> cleanup) {
        var dropped = new AtomicInteger();
        shop().start(Controller.of(APP)
                .owns(V1Job.class)
                .owns(V1Secret.class)
                .owns(V1ConfigMap.class)
                .handles(Notify.class, (_, _, _) -> {})
                .handles(DropUser.class, (_, _, _) -> dropped.incrementAndGet())
                .cleanup(FINALIZER, cleanup)
                .reconcile(reconciler));
        shop().declare("a", "");
        shop().client.delete(APPS, shop().key("a"), DeleteOptions.DEFAULT);
        return dropped;
    }

    private static Plan<Status> nothing() {
        return Plan.of(Status.of(""));
    }

    private static Rollout backup(Observed<Spec, Status> seen) {
        return Rollout.of(seen, job(seen));
    }

    private static V1Job job(Observed<Spec, Status> seen) {
        var pod = new V1PodSpec()
                .restartPolicy("Never")
                .addContainersItem(new V1Container().name("job").image("job"));
        return new V1Job()
                .metadata(seen.childMeta("job"))
                .spec(new V1JobSpec().template(new V1PodTemplateSpec().spec(pod)));
    }

    private void awaitDeletion() {
        shop().await("the deletion", () -> shop().get(APPS, "a").isEmpty());
    }

    @Test
    default void theFinalizerStaysWhileTheCleanupWaits() {
        var dropped = deleteWith(seen ->
                nothing().waitUntil(text(seen).equals("go"), "the test goes on").run(new DropUser()));
        shop().awaitOutcome("False Waiting");

        shop().submit("a", "go");

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }

    @Test
    default void aPartThatHasAlwaysWaitedDoesNotBlockTheDeletion() {
        var dropped = deleteWith(
                seen -> nothing().waitUntil(false, "it is time").apply(backup(seen)),
                _ -> nothing().run(new DropUser()));

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }

    @Test
    default void aJobWithAnotherInputForTheDeletionKeepsTheFinalizer() {
        Reconciler<Spec, Status> backUp = seen -> nothing().apply(backup(seen).oncePer("" + seen.deleting()));
        deleteWith(backUp, backUp);

        shop().awaitOutcome("False");
        assertThat(shop().get(APPS, "a").toString()).contains(FINALIZER);
    }

    @Test
    default void aLastBackupRunsWithItsChildrenBeforeTheResourceGoes() {
        deleteWith(seen -> nothing()
                .apply(new V1ConfigMap().metadata(seen.childMeta("script")))
                .apply(backup(seen)));
        shop().awaitOutcome("False Waiting");
        assertThat(shop().get(MAPS, "a-script").isEmpty()).isFalse();

        completeJob();
        awaitDeletion();
    }

    private void completeJob() {
        shop().patchStatus(
                        KindRef.assumed("batch/v1", "Job"),
                        "a-job",
                        "{'startTime':'2020-01-01T00:00:00Z','completionTime':'2020-01-01T00:00:00Z','succeeded':1,'conditions':"
                                + "[{'type':'SuccessCriteriaMet','status':'True'},{'type':'Complete','status':'True'}]}");
    }

    @Test
    default void aRetainedSecretThatTheCleanupDeletesIsNotGeneratedAgain() {
        Reconciler<Spec, Status> generate = seen ->
                nothing().generate(RecoveryCases.credentials(seen, "login").retained());
        deleteWith(generate, seen -> {
            var plan = generate.reconcile(seen);
            return seen.owned(V1Secret.class, "a-login").map(plan::delete).orElse(plan);
        });

        awaitDeletion();
        assertThat(shop().get(ChildCases.SECRETS, "a-login").keySet()).isEmpty();
    }

    @Test
    default void aRetainedSecretThatTheCleanupDeletesIsNotGeneratedByItsNextPlan() {
        Reconciler<Spec, Status> generate = seen ->
                nothing().generate(RecoveryCases.credentials(seen, "login").retained());
        deleteWith(generate, seen -> {
            var plan = generate.reconcile(seen);
            return seen.owned(V1Secret.class, "a-login")
                    .map(secret -> plan.delete(secret).waitUntil(false, "the Secret is gone"))
                    .orElse(plan);
        });

        awaitDeletion();
        assertThat(shop().get(ChildCases.SECRETS, "a-login").keySet()).isEmpty();
    }

    @Test
    default void aCleanupThatForgetsAValueEnds() {
        var dropped = deleteWith(
                _ -> nothing().remember("user", "a"),
                _ -> nothing().run(new DropUser()).forget("user"));

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }

    @Test
    default void aJobThatTheCleanupCreatesIsAwaited() {
        deleteWith(seen -> nothing()
                .create(new V1ConfigMap().metadata(seen.childMeta("script")))
                .create(job(seen)));
        shop().awaitOutcome("False Waiting");
        shop().declare("a", "again");
        assertThat(shop().said("a", "Reconciled")).startsWith("False Waiting");

        completeJob();

        awaitDeletion();
    }

    @Test
    default void aCleanupThatDoesEachThingOnceEndsWithItsJob() {
        deleteWith(seen -> nothing().runOnce("told", "yes", new Notify()).apply(backup(seen)));
        shop().awaitOutcome("False Waiting");
        shop().declare("a", "again");
        assertThat(shop().said("a", "Reconciled")).startsWith("False Waiting");

        completeJob();

        awaitDeletion();
    }

    @Test
    default void anActionWaitsForALastBackupThatHasNotStarted() {
        var dropped = deleteWith(seen ->
                nothing().waitUntil(false, "it is time").apply(backup(seen)).run(new DropUser()));

        shop().awaitOutcome("False Waiting");

        assertThat(dropped).hasValue(0);
    }

    @Test
    default void anActionAfterALastBackupWaitsForIt() {
        var dropped = deleteWith(seen -> nothing().apply(backup(seen)).run(new DropUser()));
        shop().awaitOutcome("False Waiting");
        assertThat(dropped).hasValue(0);

        completeJob();

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }
}
