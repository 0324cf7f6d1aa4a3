package io.operatorlib.enginetests.engine.caches;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.DEPLOYMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Rollout;
import io.operatorlib.Selection;
import io.operatorlib.enginetests.engine.plan.Workshop;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which changes of a child cause a reconcile, and which a comparison. */
class UnreadChangesTest {
    private static final Plan<Status> PLAN = Plan.of(Status.of("Running"));
    private static final String AVAILABLE =
            "{observedGeneration:1,replicas:1,updatedReplicas:1,readyReplicas:1,availableReplicas:1}";
    private static final String UNREAD = "{collisionCount:7}";

    private final Workshop shop = Workshop.simulated();
    private final Controller<Spec, Status> owner = Controller.of(APP).owns(V1Deployment.class);
    private final AtomicInteger reconciles = new AtomicInteger();

    record Available(@Nullable Integer replicas) {}

    @AfterEach
    void close() {
        shop.close();
    }

    private static V1Deployment desired(Observed<Spec, Status> seen) {
        return Workshop.deployment(seen, new V1Container().image(Workshop.text(seen)));
    }

    private void start(Controller<Spec, Status> controller, Reconciler<Spec, Status> reconciler) {
        shop.start(controller.reconcile(seen -> {
            reconciles.incrementAndGet();
            return reconciler.reconcile(seen);
        }));
        shop.declare("a", "app:1");
        settle();
    }

    private void settle() {
        shop.pass(Duration.ofSeconds(10));
    }

    private int countReconcilesAfter(String status) {
        reconciles.set(0);
        shop.patchStatus(DEPLOYMENTS, "a", status);
        settle();
        return reconciles.get();
    }

    @Test
    void theStatusOfAChildThatIsOnlyAppliedCausesNoReconcile() {
        start(owner, seen -> PLAN.apply(desired(seen)));

        assertThat(countReconcilesAfter(AVAILABLE)).isZero();
    }

    @Test
    void aRawChildCountsAsReadWhole() {
        start(
                owner,
                seen -> Plan.of(Status.of(
                                "" + seen.owned(V1Deployment.class, "a").isPresent()))
                        .apply(desired(seen)));

        assertThat(countReconcilesAfter(UNREAD)).isOne();
    }

    @Test
    void askingForAnotherNameDoesNotReadAChild() {
        start(
                owner,
                seen -> Plan.of(Status.of(
                                "" + seen.owned(V1Deployment.class, "b").isPresent()))
                        .apply(desired(seen)));

        assertThat(countReconcilesAfter(UNREAD)).isZero();
    }

    @Test
    void aChildCountsFromTheReconcileThatBeginsToReadIt() {
        start(owner, seen -> {
            boolean reads = Workshop.text(seen).equals("app:2")
                    && seen.owned(V1Deployment.class).get(0).getStatus() != null;
            return Plan.of(Status.of("" + reads)).apply(desired(seen));
        });
        assertThat(countReconcilesAfter(UNREAD)).isZero();
        shop.declare("a", "app:2");
        settle();

        assertThat(countReconcilesAfter("{collisionCount:8}")).isOne();
    }

    @Test
    void aRolloutReadsOnlyTheProgress() {
        start(owner, seen -> {
            var rollout = Rollout.of(seen, desired(seen));
            return PLAN.apply(rollout).condition(rollout.readyCondition());
        });

        assertThat(countReconcilesAfter(AVAILABLE)).isPositive();
        assertThat(shop.said("a", "Ready")).startsWith("True");
        assertThat(countReconcilesAfter(UNREAD)).isZero();
        assertThat(countReconcilesAfter("{availableReplicas:0}")).isPositive();
        assertThat(shop.said("a", "Ready")).startsWith("False");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readyFollowsTheEndOfARolloutThatTheReconcilerDoesNotRead(boolean projected) {
        start(
                projected ? ownView() : owner,
                seen -> PLAN.apply(desired(seen)).condition(Condition.ready(true, "Serving", "")));
        shop.patchStatus(DEPLOYMENTS, "a", AVAILABLE);
        shop.declare("a", "app:2");
        settle();
        assertThat(shop.said("a", "Ready")).doesNotStartWith("True");

        assertThat(countReconcilesAfter("{observedGeneration:2}")).isPositive();
        assertThat(shop.said("a", "Ready")).startsWith("True");
    }

    @Test
    void aControllerThatLooksUpObjectsSeesEveryChange() {
        start(owner.looksUp(V1Pod.class, _ -> Set.of("a")), seen -> PLAN.apply(desired(seen)));

        assertThat(countReconcilesAfter(UNREAD)).isOne();
    }

    @Test
    void aViewCountsOnlyWhenItChanges() {
        startWithView();

        assertThat(countReconcilesAfter(UNREAD)).isZero();
        assertThat(countReconcilesAfter(AVAILABLE)).isOne();
    }

    @Test
    void aVerifiedApplyReadsNoObject() {
        startWithView();
        shop.forbid("deployments/a");

        assertThat(countReconcilesAfter(AVAILABLE)).isOne();
        assertThat(shop.said("a", "Reconciled")).startsWith("True");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{spec:{template:{spec:{containers:[{name:app,image:other}]}}}}",
                "{metadata:{managedFields:[{}]}}"
            })
    void driftOutsideAViewIsRepaired(String patch) {
        startWithView();
        long before = shop.writes("deployments/a");
        shop.patch(DEPLOYMENTS, "a", patch);
        settle();

        assertThat(shop.writes("deployments/a")).isGreaterThan(before);
        assertThat(shop.get(DEPLOYMENTS, "a").toString()).contains("app:1", "\"Apply\"");
    }

    private void startWithView() {
        start(ownView(), seen -> PLAN.apply(desired(seen)));
    }

    private static Controller<Spec, Status> ownView() {
        var view = Selection.of(V1Deployment.class)
                .transform(
                        Available.class,
                        deployment -> new Available(
                                deployment.getStatus() == null
                                        ? null
                                        : deployment.getStatus().getAvailableReplicas()));
        return Controller.of(APP).owns(view);
    }
}
