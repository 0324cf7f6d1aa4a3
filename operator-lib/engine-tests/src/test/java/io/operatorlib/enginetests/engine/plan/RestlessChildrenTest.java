package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.DEPLOYMENTS;
import static io.operatorlib.enginetests.engine.plan.Workshop.deployment;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Children that never come to rest, beside another controller that answers each write. In virtual time. */
class RestlessChildrenTest {
    private static final Duration STEP = Duration.ofMillis(100);

    private final Workshop shop = Workshop.simulated();

    @AfterEach
    void close() {
        shop.close();
    }

    /** Lets the other controller look at the Deployment ten times a second. */
    private void answer(Duration time, LongConsumer toGeneration) {
        long answered = 0;
        for (long i = 0; i < time.dividedBy(STEP); i++) {
            long generation = generation();
            if (generation > answered) {
                toGeneration.accept(generation);
                answered = generation();
            }
            shop.pass(STEP);
        }
    }

    private long generation() {
        return Json.number(0, shop.get(DEPLOYMENTS, "a"), "metadata", "generation");
    }

    private void observe(long generation) {
        shop.patchStatus(DEPLOYMENTS, "a", "{'observedGeneration':" + generation + "}");
    }

    private void startWith(Function<V1Secret, Object> hash) {
        shop.create(KindRef.assumed("v1", "Secret"), "{'metadata':{'name':'tls'},'stringData':{'a':'b'}}");
        shop.start(Controller.of(APP)
                .owns(V1Deployment.class)
                .watches(V1Secret.class, (_, _) -> true)
                .reconcile(seen -> Plan.of(Status.of(""))
                        .apply(deployment(
                                seen,
                                new V1Container()
                                        .image(text(seen))
                                        .addArgsItem(hash.apply(seen.watched(V1Secret.class)
                                                        .get(0))
                                                .toString())))));
        shop.declare("a", "app:1");
    }

    @Test
    void aChildThatDiffersInEachPlanIsPacedAndTheFieldIsNamed() {
        var plans = new AtomicInteger();
        startWith(_ -> plans.incrementAndGet());
        answer(Duration.ofSeconds(50), this::observe);

        assertThat(generation()).isBetween(3L, 8L);
        assertThat(shop.said("a", "Reconciled"))
                .startsWith("False PlanNotStable")
                .contains(".containers[0].args[0]");

        shop.submit("a", "app:2");
        shop.pass(STEP);
        assertThat(shop.get(DEPLOYMENTS, "a").toString()).contains("app:2");
    }

    @Test
    void theHashOfASecretChangesOnlyWithItsContent() {
        startWith(Resources::contentHash);
        answer(Duration.ofSeconds(5), this::observe);
        shop.patch(KindRef.assumed("v1", "Secret"), "tls", "{'metadata':{'labels':{'a':'b'}}}");
        answer(Duration.ofSeconds(5), this::observe);
        assertThat(generation()).isEqualTo(1);

        shop.patch(KindRef.assumed("v1", "Secret"), "tls", "{'stringData':{'a':'c'}}");
        answer(Duration.ofSeconds(5), this::observe);
        assertThat(generation()).isEqualTo(2);
    }

    /** The other controller answers before the operator has seen its own write, so no plan repeats the one before. */
    @Test
    void aRolloutInManyQuickStepsIsNotSlowedDown() {
        shop.start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            long done = seen.owned(V1Deployment.class).stream()
                    .mapToLong(child ->
                            Objects.requireNonNullElse(child.getStatus().getObservedGeneration(), 0L))
                    .sum();
            return Plan.of(Status.of("")).apply(deployment(seen, new V1Container().image("app:" + Math.min(done, 30))));
        }));
        shop.declare("a", "");
        for (int step = 1; step <= 30; step++) {
            long next = step + 1L;
            shop.beforeWrite("deployments/a", () -> observe(next));
            observe(step);
            shop.pass(STEP.multipliedBy(2));
            assertThat(shop.said("a", "Reconciled")).startsWith("True");
        }
        assertThat(shop.get(DEPLOYMENTS, "a").toString()).contains("app:30");
    }

    @Test
    void aChildThatFollowsQuickChangesOfWatchedPodsIsNotHeldBack() {
        var pods = KindRef.assumed("v1", "Pod");
        shop.create(pods, "{'metadata':{'name':'p'},'spec':{'containers':[{'name':'c','image':'i'}]}}");
        var plans = new AtomicInteger();
        var failures = new ArrayList<Outcome>();
        shop.start(Controller.of(APP)
                .owns(V1ConfigMap.class)
                .watches(V1Pod.class, (_, _) -> true)
                .reconcile(seen -> {
                    if (plans.incrementAndGet() <= 20) { // so that no two plans see the same pod
                        shop.patchStatus(pods, "p", "{'message':'" + plans + "'}");
                    }
                    if (seen.lastOutcome() instanceof Outcome.Failed failed) {
                        failures.add(failed);
                    }
                    String message = String.valueOf(
                            seen.watched(V1Pod.class).get(0).getStatus().getMessage());
                    return Plan.of(Status.of(""))
                            .apply(new V1ConfigMap()
                                    .metadata(seen.childMeta("peers"))
                                    .putDataItem("p", message));
                }));
        shop.declare("a", "");
        shop.pass(Duration.ofSeconds(5));

        assertThat(failures).isEmpty();
        assertThat(Json.text(shop.get(Workshop.MAPS, "a-peers"), "data", "p")).isEqualTo("20");
    }

    @Test
    void aFieldThatAnotherControllerChangesBackIsPacedAndNamed() {
        startWith(_ -> "");
        answer(
                Duration.ofSeconds(50),
                _ -> shop.patch(
                        DEPLOYMENTS,
                        "a",
                        "{'spec':{'template':{'spec':{'containers':[{'name':'app','image':'mirror/app:1','args':['']}]}}}}"));

        assertThat(shop.writes("deployments/a")).isBetween(11L, 16L);
        assertThat(shop.said("a", "Reconciled"))
                .startsWith("False FieldConflict")
                .contains(".containers[0].image");
    }

    @Test
    void driftIsRepairedAtOnceHoweverOftenItHappensWithPauses() {
        startWith(_ -> "");
        for (int i = 0; i < 20; i++) {
            shop.patch(
                    DEPLOYMENTS,
                    "a",
                    "{'spec':{'template':{'spec':{'containers':[{'name':'app','image':'other:1'}]}}}}");
            shop.pass(STEP);
            assertThat(shop.get(DEPLOYMENTS, "a").toString()).contains("app:1");
            shop.pass(Duration.ofMinutes(1));
        }
    }
}
