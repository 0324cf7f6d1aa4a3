package io.operatorlib.enginetests.plans;

import static io.operatorlib.enginetests.plans.Workshop.APP;
import static io.operatorlib.enginetests.plans.Workshop.APPS;
import static io.operatorlib.enginetests.plans.Workshop.MAPS;
import static io.operatorlib.enginetests.plans.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Defaults;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.plans.Workshop.Spec;
import io.operatorlib.enginetests.plans.Workshop.Status;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a deleted resource loses its finalizer under the rules of 0.2, which infer the cleanup. */
@SuppressWarnings("deprecation") // plans with the rules of 0.2
interface CleanupCases {
    String FINALIZER = "example.com/cleanup";

    record DropUser() implements ExternalAction {}

    record Notify() implements ExternalAction {}

    Workshop shop();

    /** Deletes a resource whose reconciler adds the finalizer to these plans until then. Returns the count of cleanups. */
    private AtomicInteger deleteWith(ControllerOptions options, Function<Observed<Spec, Status>, Plan<Status>> plans) {
        var dropped = new AtomicInteger();
        shop().start(Operator.named("apps")
                .defaults(Defaults.V0_2)
                .crd(Crd.hub(APP))
                .options(options)
                .controller(Controller.of(APP)
                        .owns(V1Job.class)
                        .owns(V1Secret.class)
                        .owns(V1ConfigMap.class)
                        .finalizer(FINALIZER)
                        .handles(Notify.class, (action, seen, context) -> {})
                        .handles(DropUser.class, (action, seen, context) -> dropped.incrementAndGet())
                        .reconcile(seen -> seen.deleting()
                                ? plans.apply(seen)
                                : plans.apply(seen).finalizer(FINALIZER))));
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
        var dropped = deleteWith(
                ControllerOptions.of(APP),
                seen -> seen.deleting()
                        ? nothing().when(text(seen).equals("go"), nothing().run(new DropUser()))
                        : nothing());
        shop().awaitOutcome("False Waiting");

        shop().submit("a", "go");

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }

    @Test
    default void aPartThatHasAlwaysWaitedDoesNotBlockTheDeletion() {
        var dropped = deleteWith(
                ControllerOptions.of(APP),
                seen -> nothing()
                        .when(false, nothing().apply(backup(seen)))
                        .when(seen.deleting(), nothing().run(new DropUser())));

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }

    @Test
    default void aJobThatHasNeverRunDoesNotBlockTheDeletionAfterACleanup() {
        var dropped = deleteWith(
                ControllerOptions.of(APP),
                seen -> nothing()
                        .when(seen.deleting(), nothing().run(new DropUser()))
                        .when(false, nothing().apply(backup(seen))));

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }

    @Test
    default void aChildThatIsNotCreatedAgainIsReportedWhileTheFinalizerStays() {
        deleteWith(
                ControllerOptions.of(APP),
                seen -> nothing()
                        .apply(new V1ConfigMap().metadata(seen.childMeta("map")))
                        .finalizer(FINALIZER));

        shop().client.delete(MAPS, shop().key("a-map"), DeleteOptions.DEFAULT);

        shop().awaitOutcome("False Deleting");
        assertThat(shop().get(MAPS, "a-map").isEmpty()).isTrue();
    }

    @Test
    default void aJobWithAnotherInputForTheDeletionIsCleanup() {
        deleteWith(
                ControllerOptions.of(APP), seen -> nothing().apply(backup(seen).oncePer("" + seen.deleting())));

        shop().awaitOutcome("False");
        assertThat(shop().get(APPS, "a").toString()).contains(FINALIZER);
    }

    @Test
    default void aCleanupThatWaitsForTheDeletionAndMoreKeepsTheFinalizer() {
        var dropped = deleteWith(
                ControllerOptions.of(APP),
                seen -> nothing()
                        .when(
                                seen.deleting() && text(seen).equals("go"),
                                nothing().run(new DropUser())));
        shop().awaitOutcome("False Waiting");

        shop().submit("a", "go");

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    default void aCleanupThatWaitsForTheDeletionDoesNotStopPruning(boolean releases) {
        var cleanup = nothing().run(new DropUser());
        shop().select(Defaults.V0_2);
        shop().start(Controller.of(APP)
                .owns(V1ConfigMap.class)
                .finalizer(FINALIZER)
                .reconcile(seen -> nothing()
                        .apply(new V1ConfigMap().metadata(seen.childMeta(text(seen))))
                        .and(seen.deleting() ? nothing() : nothing().finalizer(FINALIZER))
                        .when(seen.deleting(), releases ? cleanup.release(FINALIZER) : cleanup.apply(job(seen)))
                        .prune()));
        shop().declare("a", "old");
        shop().declare("a", "new");

        assertThat(shop().said("a", "Reconciled")).startsWith("True");
        assertThat(shop().get(MAPS, "a-old").isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    default void aLastBackupRunsWithItsChildrenBeforeTheResourceGoes(boolean inWhen) {
        deleteWith(ControllerOptions.of(APP), seen -> {
            var cleanup = nothing()
                    .apply(new V1ConfigMap().metadata(seen.childMeta("script")))
                    .apply(backup(seen));
            return inWhen || seen.deleting() ? nothing().when(seen.deleting(), cleanup) : nothing();
        });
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
    default void withExplicitRemovalAnEarlyReturnKeepsTheFinalizer() {
        var dropped = deleteWith(
                ControllerOptions.of(APP).explicitRemoval(),
                seen -> text(seen).isEmpty()
                        ? nothing()
                        : nothing().run(new DropUser()).release(text(seen)));
        shop().awaitOutcome("False Waiting");
        shop().declare("a", "example.com/typo");
        assertThat(shop().said("a", "Reconciled")).contains("does not declare the finalizer");

        shop().submit("a", FINALIZER);

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }

    @Test
    default void aRetainedSecretThatTheCleanupDeletesIsNotGeneratedAgain() {
        deleteWith(ControllerOptions.of(APP).explicitRemoval(), seen -> {
            var login = new V1Secret().metadata(seen.childMeta("login"));
            var plan = nothing()
                    .generate(GeneratedSecret.of(login).password("password").retained());
            return seen.deleting()
                    ? seen.owned(V1Secret.class, "a-login")
                            .map(plan::delete)
                            .orElse(plan)
                            .release(FINALIZER)
                    : plan;
        });

        awaitDeletion();
        assertThat(shop().get(ChildCases.SECRETS, "a-login").keySet()).isEmpty();
    }

    @Test
    default void aCleanupThatForgetsAValueEnds() {
        var dropped = deleteWith(
                ControllerOptions.of(APP),
                seen -> nothing()
                        .remember("user", "a")
                        .when(seen.deleting(), nothing().run(new DropUser()).forget("user")));

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"job", "delete", "beside an action", "after a cleanup", "before a release", "remembered"})
    default void aStepThatMayWaitForTheDeletionKeepsTheFinalizer(String form) {
        deleteWith(ControllerOptions.of(APP), seen -> {
            boolean due = seen.deleting() && text(seen).equals("go");
            var drop = nothing().when(due, nothing().run(new DropUser()));
            var notify = nothing().when(seen.deleting(), nothing().run(new Notify()));
            return switch (form) {
                case "job" -> nothing().when(due, nothing().apply(backup(seen)));
                case "delete" ->
                    nothing()
                            .apply(new V1ConfigMap().metadata(seen.childMeta("map")))
                            .when(
                                    due,
                                    seen.owned(V1ConfigMap.class, "a-map")
                                            .map(nothing()::delete)
                                            .orElse(nothing()));
                case "beside an action" -> drop.run(new Notify());
                case "remembered" ->
                    nothing()
                            .when(due, nothing().run(new DropUser()).remember("dropped", "yes"))
                            .release(FINALIZER);
                case "after a cleanup" -> notify.and(drop).release(FINALIZER);
                default -> drop.and(notify).release(FINALIZER);
            };
        });
        shop().awaitOutcome("False Waiting");

        shop().submit("a", "go");
        if (form.equals("job")) {
            shop().await("the Job", () -> shop().said("a", "Reconciled").contains("has not succeeded"));
            completeJob();
        }

        awaitDeletion();
    }

    @Test
    default void aJobThatWaitsWithItsServerDoesNotBlockTheRelease() {
        deleteWith(
                ControllerOptions.of(APP),
                seen -> nothing()
                        .when(
                                false,
                                nothing()
                                        .apply(backup(seen))
                                        .apply(Workshop.deployment(seen, new V1Container().image("web"))))
                        .release(FINALIZER));

        awaitDeletion();
    }

    @Test
    default void aJobThatWaitsToRunAgainDoesNotBlockTheRelease() {
        deleteWith(ControllerOptions.of(APP), seen -> {
            boolean first = seen.owned(V1Job.class).isEmpty();
            return nothing()
                    .when(first, nothing().apply(backup(seen).oncePer("" + first)))
                    .release(FINALIZER);
        });

        awaitDeletion();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    default void aJobThatTheCleanupCreatesIsAwaited(boolean onlyIfMissing) {
        deleteWith(
                ControllerOptions.of(APP),
                seen -> !seen.deleting()
                                || (onlyIfMissing && !seen.owned(V1Job.class).isEmpty())
                        ? nothing()
                        : nothing()
                                .create(new V1ConfigMap().metadata(seen.childMeta("script")))
                                .create(job(seen)));
        shop().awaitOutcome("False Waiting");
        shop().declare("a", "again");
        assertThat(shop().said("a", "Reconciled")).startsWith("False Waiting");

        completeJob();

        awaitDeletion();
    }

    @ParameterizedTest
    @ValueSource(strings = {"action", "rollout", "create", "apply"})
    default void aCleanupThatDoesEachThingOnceEndsWithItsJob(String form) {
        deleteWith(ControllerOptions.of(APP), seen -> {
            boolean missing = seen.owned(V1Job.class).isEmpty();
            Plan<Status> cleanup = switch (form) {
                case "action" ->
                    nothing()
                            .when(
                                    seen.remembered("told").isEmpty(),
                                    nothing().run(new Notify()).remember("told", "yes"))
                            .apply(backup(seen));
                case "rollout" ->
                    nothing().when(!backup(seen).complete(), nothing().apply(backup(seen)));
                case "create" -> nothing().when(missing, nothing().create(job(seen)));
                default -> missing ? nothing().apply(job(seen)) : nothing();
            };
            return seen.deleting() ? cleanup : nothing();
        });
        shop().awaitOutcome("False Waiting");
        shop().declare("a", "again");
        assertThat(shop().said("a", "Reconciled")).startsWith("False Waiting");

        completeJob();

        awaitDeletion();
    }

    @Test
    default void aValueThatWaitsDoesNotStopTheCleanup() {
        var dropped = deleteWith(
                ControllerOptions.of(APP),
                seen -> nothing()
                        .when(
                                false,
                                nothing()
                                        .delete(new V1ConfigMap()
                                                .metadata(
                                                        seen.childMeta("former").uid("1"))))
                        .remember("migrated", "yes")
                        .when(seen.deleting(), nothing().run(new DropUser()).release(FINALIZER)));

        shop().await("the cleanup", () -> dropped.get() > 0);

        assertThat(shop().said("a", "Remembered")).doesNotContain("migrated");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void anActionWaitsForALastBackupThatHasNotStarted(boolean returnsEarly) {
        var dropped = deleteWith(
                ControllerOptions.of(APP),
                seen -> returnsEarly && !seen.deleting()
                        ? nothing()
                        : nothing()
                                .when(false, nothing().apply(backup(seen)))
                                .when(
                                        seen.deleting(),
                                        nothing().run(new DropUser()).release(FINALIZER)));

        shop().awaitOutcome("False Waiting");

        assertThat(dropped).hasValue(0);
    }

    @Test
    default void anActionAfterALastBackupWaitsForIt() {
        var dropped = deleteWith(
                ControllerOptions.of(APP),
                seen -> seen.deleting()
                        ? nothing().apply(backup(seen)).run(new DropUser()).release(FINALIZER)
                        : nothing());
        shop().awaitOutcome("False Waiting");
        assertThat(dropped).hasValue(0);

        completeJob();

        awaitDeletion();
        assertThat(dropped).hasPositiveValue();
    }
}
