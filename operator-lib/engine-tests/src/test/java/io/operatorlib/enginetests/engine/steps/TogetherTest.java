package io.operatorlib.enginetests.engine.steps;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.DEPLOYMENTS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1Role;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.RunningOperator;
import io.operatorlib.ValueInternals;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Applies that are sent at the same time. */
class TogetherTest {
    private static final Plan<Status> PLAN = Plan.of(Status.of("Running"));
    private static final Duration TRIP = Duration.ofSeconds(1);
    private static final Controller<Spec, Status> OWNER =
            Controller.of(APP).owns(V1ConfigMap.class).owns(V1Deployment.class);

    private static V1ConfigMap map(Observed<Spec, Status> seen, String name) {
        return new V1ConfigMap().metadata(seen.ownedMeta(name)).putDataItem("text", Workshop.text(seen));
    }

    private static Plan<Status> planChildren(Observed<Spec, Status> seen, int maps) {
        Plan<Status> plan = PLAN.apply(Workshop.deployment(seen, new V1Container().image("app")));
        for (int i = 0; i < maps; i++) {
            plan = plan.apply(map(seen, "m" + i));
        }
        return plan;
    }

    /** An operator whose writes of namespaced objects take a round trip each. */
    private static final class Distant implements AutoCloseable {
        final Sim sim;
        final List<String> arrived = new ArrayList<>();
        final Map<Long, Integer> writesByTrip = new TreeMap<>();

        @Nullable
        RunningOperator operator;

        int inFlight;

        Distant(long seed, Controller<Spec, Status> controller) {
            sim = Sim.seeded(seed);
            KubeApi api = ApiServer.create(sim.scheduler()).as(Caller.ADMIN);
            sim.process(
                    "operator",
                    () -> api,
                    ports -> operator = Operator.named("apps")
                            .crd(Crd.hub(APP))
                            .controller(controller)
                            .start(OperatorEnvironment.of(
                                    delay(ports.kubeApi(), ports.scheduler()), ports.scheduler())));
            sim.pass(TRIP.multipliedBy(10));
            new KubeClient(api)
                    .create(Workshop.APPS, "default", Workshop.json("{metadata:{name:a},spec:{text:x}}"), "user");
            sim.changed();
        }

        private KubeApi delay(KubeApi api, Scheduler scheduler) {
            long start = scheduler.nanoTime() - TRIP.toNanos() / 4;
            return new KubeApi() {
                @Override
                public ApiResponse send(ApiRequest request) {
                    if (request.method() != ApiRequest.Method.PATCH
                            || !request.path().contains("/default/")) {
                        return api.send(request);
                    }
                    writesByTrip.merge((scheduler.nanoTime() - start) / TRIP.toNanos(), 1, Integer::sum);
                    inFlight++;
                    try {
                        scheduler.sleep(TRIP);
                        arrived.add(request.path().substring(request.path().lastIndexOf('/') + 1));
                        return api.send(request);
                    } catch (InterruptedException e) {
                        throw new NoReplyException("interrupted", e);
                    } finally {
                        inFlight--;
                    }
                }

                @Override
                public ApiWatch watch(ApiRequest request) {
                    return api.watch(request);
                }
            };
        }

        void finish() {
            sim.pass(TRIP.multipliedBy(20));
        }

        @Override
        public void close() {
            sim.close();
        }
    }

    @Test
    void fiveChildrenAndTheStatusTakeThreeRoundTrips() {
        try (var run =
                new Distant(1, OWNER.reconcile(seen -> planChildren(seen, 4).together()))) {
            run.finish();
            assertThat(run.writesByTrip.values()).containsExactly(4, 1, 1);
            assertThat(run.arrived).endsWith("a", "status");
        }
    }

    @Test
    void aPlanWithoutAGroupKeepsItsOrder() {
        try (var run = new Distant(1, OWNER.reconcile(seen -> planChildren(seen, 2)))) {
            run.finish();
            assertThat(run.writesByTrip.values()).containsOnly(1);
            assertThat(run.arrived).containsExactly("a", "m0", "m1", "status");
        }
    }

    @Test
    void atMostEightRequestsAreInFlight() {
        try (var run =
                new Distant(1, OWNER.reconcile(seen -> planChildren(seen, 20).together()))) {
            run.finish();
            assertThat(run.writesByTrip.values()).containsExactly(8, 8, 4, 1, 1);
        }
    }

    @Test
    void theSimulationTriesEveryOrderOfAGroup() {
        var orders = new HashSet<List<String>>();
        for (int seed = 1; seed <= 60 && orders.size() < 6; seed++) {
            try (var run = new Distant(
                    seed, OWNER.reconcile(seen -> planChildren(seen, 3).together()))) {
                run.finish();
                assertThat(run.arrived).hasSize(5).endsWith("a", "status");
                orders.add(run.arrived);
            }
        }
        assertThat(orders).hasSize(6);
    }

    @Test
    void theDeadlineOfAReconcileEndsAllRequestsOfItsGroup() {
        var hasty = OWNER.deadline(TRIP.dividedBy(2));
        try (var run =
                new Distant(1, hasty.reconcile(seen -> planChildren(seen, 3).together()))) {
            run.finish();
            assertThat(run.writesByTrip.values()).first().matches(writes -> writes >= 3);
            assertThat(run.arrived).doesNotContain("m0", "m1", "m2");
        }
    }

    @Test
    void noRequestIsInFlightWhenTheOperatorHasStopped() {
        try (var run =
                new Distant(1, OWNER.reconcile(seen -> planChildren(seen, 3).together()))) {
            run.sim.pass(TRIP.dividedBy(2));
            assertThat(run.inFlight).isEqualTo(3);
            var atStop = new AtomicInteger(-1);
            run.sim.scheduler().fork("stop", () -> {
                try {
                    atStop.set(Objects.requireNonNull(run.operator).stop(TRIP.multipliedBy(10)) ? run.inFlight : -1);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            });
            run.finish();
            assertThat(atStop).hasValue(0);
        }
    }

    @Test
    void aFailedApplyIsNamedAndStopsItsWorkloadButNoOtherPart() {
        try (var shop = Workshop.simulated()) {
            shop.refuse("/m1", "{reason:Forbidden,message:no}");
            shop.start(OWNER.reconcile(
                    seen -> PLAN.independently(planChildren(seen, 3).together()).apply(map(seen, "other"))));
            shop.declare("a", "x");

            assertThat(shop.said("a", "Reconciled")).startsWith("False Forbidden: Apply ConfigMap m1");
            assertThat(shop.get(DEPLOYMENTS, "a").keySet()).isEmpty();
            assertThat(List.of("m0", "m2", "other"))
                    .noneMatch(name -> shop.get(MAPS, name).isEmpty());
        }
    }

    @Test
    void aMissingCrdDoesNotHoldBackAReplaceableWorkloadThatIsPlannedBeforeIt() {
        var monitor = Kind.of("example.com", "v1", "Monitor", Spec.class, Status.class);
        try (var shop = Workshop.simulated()) {
            shop.start(OWNER.owns(V1StatefulSet.class).reconcile(seen -> {
                var pods = Workshop.deployment(seen, new V1Container().image("app"))
                        .getSpec();
                var set = Resources.statefulSet(
                        seen.ownedMeta("a"),
                        Map.of("app", "a"),
                        1,
                        Objects.requireNonNull(pods).getTemplate());
                return PLAN.apply(Rollout.of(seen, set).replaceable())
                        .apply(monitor.object(seen.ownedMeta("a"), seen.spec()))
                        .together();
            }));

            shop.declare("a", "x");

            assertThat(shop.said("a", "Reconciled")).startsWith("False KindNotServed");
            assertThat(shop.get(KindRef.assumed("apps/v1", "StatefulSet"), "a").keySet())
                    .isNotEmpty();
        }
    }

    @Test
    void objectsFollowWhatTheyNeedAndOtherStepsKeepTheirPlaces() {
        var seen = Observed.of(APP, "default", "a", new Spec("x")).build();
        Plan<Status> plan = planChildren(seen, 1)
                .apply(new V1RoleBinding().metadata(seen.ownedMeta("binding")))
                .apply(new V1Role().metadata(seen.ownedMeta("role")))
                .apply(new V1Namespace().metadata(seen.ownedMeta("namespace")))
                .apply(new V1Job().metadata(seen.ownedMeta("job")))
                .apply(map(seen, "twice"))
                .apply(map(seen, "twice"))
                .together();

        assertThat(describeSteps(plan))
                .containsExactly("namespace", "m0+role", "binding", "a", "job", "twice", "twice");
        assertThat(plan.together()).isEqualTo(plan);
    }

    @Test
    void aWebhookIsNotRegisteredBeforeTheWorkloadThatServesIt() {
        var webhook = new DynamicKubernetesObject(Workshop.json("""
                {apiVersion: 'admissionregistration.k8s.io/v1', kind: ValidatingWebhookConfiguration, metadata: {name: policy},
                 webhooks: [{name: policy.example.com, sideEffects: None, admissionReviewVersions: [v1], failurePolicy: Fail,
                  clientConfig: {service: {namespace: shop, name: a}},
                  rules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments]}]}]}
                """));
        try (var shop = Workshop.simulated()) {
            shop.start(
                    OWNER.reconcile(seen -> planChildren(seen, 2).apply(webhook).together()));
            shop.declare("a", "x");

            assertThat(shop.said("a", "Reconciled")).startsWith("True");
        }
    }

    @Test
    void objectsOfOneNameInSeveralNamespacesAreAGroupBeforeTheirWorkload() {
        var seen = Observed.of(APP, "default", "a", new Spec("x")).build();
        Plan<Status> plan = planChildren(seen, 0);
        for (String namespace : List.of("east", "west")) {
            plan = plan.apply(
                    new V1ConfigMap().metadata(seen.ownedMeta("settings").namespace(namespace)));
        }
        assertThat(describeSteps(plan.together())).containsExactly("settings+settings", "a");

        // without a namespace, it may be one of the others
        plan = plan.apply(new V1ConfigMap().metadata(seen.ownedMeta("settings").namespace(null)));
        assertThat(describeSteps(plan.together())).endsWith("settings", "a");
    }

    @Test
    void customKindsThatShareTheResourcesNameStillFollowTheOtherObjects() {
        var seen = Observed.of(APP, "default", "a", new Spec("x")).build();
        Plan<Status> plan = planChildren(seen, 0);
        for (String kind : List.of("Monitor", "Route")) {
            plan = plan.apply(Kind.of("example.com", "v1", kind, Spec.class, Status.class)
                    .object(seen.ownedMeta("a"), seen.spec()));
        }
        plan = plan.apply(map(seen, "settings"));

        assertThat(describeSteps(plan.together())).containsExactly("settings", "a+a+a");
    }

    /** The names of the applied objects, with a plus between those that are sent at the same time. */
    private static List<String> describeSteps(Plan<?> plan) {
        return ValueInternals.stepsOf(plan).stream()
                .map(TogetherTest::describeStep)
                .toList();
    }

    private static String describeStep(Step step) {
        return step instanceof Step.Apply apply
                ? apply.object().getMetadata().getName()
                : step.parts().stream().map(TogetherTest::describeStep).collect(Collectors.joining("+"));
    }
}
