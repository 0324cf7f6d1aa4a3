package io.operatorlib.enginetests.plans;

import static io.operatorlib.enginetests.plans.ChildCases.SECRETS;
import static io.operatorlib.enginetests.plans.CleanupCases.FINALIZER;
import static io.operatorlib.enginetests.plans.Workshop.APP;
import static io.operatorlib.enginetests.plans.Workshop.APPS;
import static io.operatorlib.enginetests.plans.Workshop.DEPLOYMENTS;
import static io.operatorlib.enginetests.plans.Workshop.MAPS;
import static io.operatorlib.enginetests.plans.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Defaults;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.plans.Workshop.Spec;
import io.operatorlib.enginetests.plans.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.internal.Invariants;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The calls whose meanings differ between f42bc985 and 0.2.0. The program prints what each has done. */
@SuppressWarnings("deprecation") // plans with the rules of 0.2
final class AmbiguousPlans {
    private static final Plan<Status> EMPTY = Plan.of(Status.of(""));

    private AmbiguousPlans() {}

    static void printResults() {
        print("initialised beside a failure", AmbiguousPlans::initialiseBesideFailure);
        print("pruned beside a waiting part", AmbiguousPlans::pruneBesideWaitingPart);
        print("deleted beside a skipped namespace", AmbiguousPlans::deleteBesideSkippedNamespace);
        print("the copy starts", AmbiguousPlans::copyToOtherNamespace);
        print("shared", AmbiguousPlans::changeSharedObject);
        print("replicas", AmbiguousPlans::leaveOutReplicas);
        print("created Secret", shop -> applyCreatedSecret(shop, false));
        print("generated Secret", shop -> applyCreatedSecret(shop, true));
        System.out.println("a copied ID is accepted: " + acceptsCopiedId());
    }

    private static void print(String name, Function<Workshop, Object> program) {
        try (var shop = Workshop.simulated()) {
            shop.select(Defaults.V0_2);
            System.out.println(name + ": " + program.apply(shop));
        }
    }

    private static GeneratedSecret login(Observed<?, ?> seen) {
        return GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                .password("password");
    }

    private static boolean initialiseBesideFailure(Workshop shop) {
        shop.start(Controller.of(APP)
                .handles(MemoryCases.Backup.class, (action, seen, context) -> {})
                .reconcile(seen -> EMPTY.independently(EMPTY.run(new MemoryCases.Unhandled()))
                        .run(new MemoryCases.Backup())
                        .remember("initialised", "yes")));
        shop.declare("a", "");
        return shop.said("a", "Remembered").contains("initialised");
    }

    private static boolean pruneBesideWaitingPart(Workshop shop) {
        shop.start(Controller.of(APP)
                .owns(V1ConfigMap.class)
                .reconcile(seen -> EMPTY.when(
                                text(seen).equals("old"),
                                EMPTY.apply(new V1ConfigMap().metadata(seen.childMeta(text(seen)))))
                        .prune()));
        shop.declare("a", "old");
        shop.declare("a", "new");
        return shop.get(MAPS, "a-old").isEmpty();
    }

    private static boolean deleteBesideSkippedNamespace(Workshop shop) {
        shop.forbid("namespaces/" + shop.addNamespace());
        shop.start(Operator.named("apps")
                .defaults(Defaults.V0_2)
                .crd(Crd.hub(APP))
                .skipForbiddenNamespaces()
                .controller(Controller.of(APP)
                        .finalizer(FINALIZER)
                        .watches(V1Secret.class, secret -> Set.of(shop.key("a")))
                        .reconcile(seen -> seen.deleting() ? EMPTY : EMPTY.finalizer(FINALIZER))));
        shop.declare("a", "");
        shop.client.delete(APPS, shop.key("a"), DeleteOptions.DEFAULT);
        shop.pass(Duration.ofMinutes(1));
        return shop.get(APPS, "a").isEmpty();
    }

    private static boolean copyToOtherNamespace(Workshop shop) {
        String other = shop.addNamespace();
        shop.start(Controller.of(APP).owns(V1Secret.class).reconcile(seen -> EMPTY.generate(login(seen))));
        shop.declare("a", "");
        shop.restore(APPS, shop.get(APPS, "a"), other, false);
        shop.pass(Duration.ofMinutes(1));
        return shop.client.find(SECRETS, new ResourceKey(other, "a-login")).isPresent();
    }

    private static String changeSharedObject(Workshop shop) {
        shop.start(Controller.of(APP)
                .reconcile(seen -> EMPTY.apply(new V1ConfigMap()
                        .metadata(new V1ObjectMeta().name("trusted"))
                        .putDataItem("ca", text(seen)))));
        shop.declare("first", "old");
        shop.declare("second", "new");
        return Json.text(shop.get(MAPS, "trusted"), "data", "ca");
    }

    private static long leaveOutReplicas(Workshop shop) {
        shop.start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            var web = Workshop.deployment(seen, new V1Container().image("web"));
            web.getSpec().replicas(text(seen).isEmpty() ? null : Integer.valueOf(text(seen)));
            return EMPTY.apply(Rollout.of(seen, web));
        }));
        shop.declare("a", "5");
        shop.declare("a", "");
        return Json.number(0, shop.get(DEPLOYMENTS, "a"), "spec", "replicas");
    }

    /** The created Secret lacks the record of generated keys, like one that f42bc985 has generated. */
    private static Set<String> applyCreatedSecret(Workshop shop, boolean generated) {
        shop.start(Controller.of(APP).owns(V1Secret.class).reconcile(seen -> {
            var secret = new V1Secret().metadata(seen.childMeta("login")).putStringDataItem("user", text(seen));
            return seen.owned(V1Secret.class).isEmpty()
                    ? EMPTY.create(secret.putStringDataItem("password", "first"))
                    : (generated ? EMPTY.generate(login(seen)) : EMPTY).apply(secret);
        }));
        shop.declare("a", "ann");
        shop.declare("a", "bob");
        return new TreeSet<>(Json.object(shop.get(SECRETS, "a-login"), "data").keySet());
    }

    private static Plan<Status> copyId(Observed<Spec, Status> seen) {
        var plan = EMPTY.generate(login(seen));
        return seen.owned(V1Secret.class, "a-login")
                .map(secret -> new String(secret.getData().get("password"), StandardCharsets.UTF_8))
                .map(id -> plan.apply(
                        new V1ConfigMap().metadata(seen.ownedMeta("a")).putDataItem("id", id)))
                .orElse(plan);
    }

    private static boolean acceptsCopiedId() {
        var operator = Operator.named("apps")
                .defaults(Defaults.V0_2)
                .crd(Crd.hub(APP))
                .controller(Controller.of(APP)
                        .owns(V1Secret.class)
                        .owns(V1ConfigMap.class)
                        .reconcile(AmbiguousPlans::copyId));
        var scenario = ChaosScenario.of("apps", ports -> operator.start(ports.environment()))
                .given(Workshop.json("{'apiVersion':'plans.example.com/v1','kind':'App',"
                                + "'metadata':{'name':'a','namespace':'default'},'spec':{}}")
                        .toString())
                .eventually(
                        "the copy exists",
                        cluster -> cluster.get("/api/v1/namespaces/default/configmaps/a")
                                .isPresent());
        Throwable failure =
                catchThrowable(() -> Chaos.of(1).crashPoints(scenario).orThrow());
        if (failure != null) {
            assertThat(failure).hasMessageContaining(Invariants.NO_EXPOSED_VALUES);
        }
        return failure == null;
    }
}
