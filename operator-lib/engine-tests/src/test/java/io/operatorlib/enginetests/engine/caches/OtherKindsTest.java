package io.operatorlib.enginetests.engine.caches;

import static io.operatorlib.enginetests.engine.caches.OtherKinds.CARD;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.CARDS;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.CRDS;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.LETTER;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.MONITOR;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.MONITORS;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.crd;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.installMonitors;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.monitor;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.ModelKind;
import io.operatorlib.ObjectKind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.UntypedKind;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.enginetests.engine.caches.OtherKinds.CardSpec;
import io.operatorlib.enginetests.engine.caches.OtherKinds.Letter;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Children and watched objects of kinds that are not Kubernetes' own. */
class OtherKindsTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    /** A controller that keeps one object for each greeting, and counts those that it sees. */
    private static <O extends KubernetesObject> Controller<GreetingSpec, GreetingStatus> keeping(
            ObjectKind<O> kind, Function<Observed<GreetingSpec, GreetingStatus>, O> object) {
        return Controller.of(World.GREETING)
                .owns(kind)
                .reconcile(seen ->
                        Plan.of(new GreetingStatus(seen.owned(kind).size())).apply(object.apply(seen)));
    }

    private static void assertKept(World world, String path) {
        world.greet("hello", "one");
        world.settle("hello");
        world.sim.quiet(LONG);
        JsonObject child = world.find(path).orElseThrow();
        assertThat(Json.text(child, "spec", "text")).isEqualTo("one");
        assertThat(Json.number(0, world.greeting("hello").orElseThrow(), "status", "pages"))
                .isEqualTo(1);

        world.patchGreeting("hello", "{'spec':{'text':'two'}}");
        world.sim.eventually(
                World.SOON,
                "the child follows",
                () -> Json.text(world.find(path).orElseThrow(), "spec", "text").equals("two"));
        world.patch(path, "{'spec':{'text':'edited'}}");
        world.sim.eventually(
                World.SOON,
                "an edit is reverted",
                () -> Json.text(world.find(path).orElseThrow(), "spec", "text").equals("two"));
        world.delete(path);
        world.sim.eventually(
                World.SOON, "it is created again", () -> world.find(path).isPresent());
        world.sim.pass(World.SOON);
        world.sim.quiet(LONG);
    }

    @Test
    void objectsOfAnOwnSecondKindAreKept() {
        try (var world = new World()) {
            world.post(CRDS, Crd.hub(CARD).json());
            world.start(keeping(
                    CARD,
                    seen -> CARD.object(
                            seen.childMeta("card"),
                            new CardSpec(String.valueOf(seen.spec().text())))));
            assertKept(world, CARDS + "/hello-card");
        }
    }

    @Test
    void objectsWithAClassAreKept() {
        try (var world = new World()) {
            world.post(CRDS, Crd.hub(CARD).json());
            world.start(keeping(
                    LETTER,
                    seen -> Letter.of(
                            seen.childMeta("card"), String.valueOf(seen.spec().text()))));
            assertKept(world, CARDS + "/hello-card");
        }
    }

    @Test
    void objectsWithoutAClassAreKeptWhateverTheirPluralIs() {
        try (var world = new World()) {
            installMonitors(world);
            world.start(keeping(MONITOR, OtherKinds::monitor));
            assertKept(world, MONITORS + "/hello-monitor");
            assertThat(Json.number(0, world.find(MONITORS + "/hello-monitor").orElseThrow(), "spec", "port"))
                    .isEqualTo(8080);
        }
    }

    @Test
    void anObjectOfClientJavaIsAppliedByAControllerThatDoesNotDeclareItsKind() {
        try (var world = new World()) {
            installMonitors(world);
            world.start(Controller.of(World.GREETING).reconcile(seen -> {
                var monitor = new DynamicKubernetesObject();
                monitor.setApiVersion("monitoring.example.com/v1beta1");
                monitor.setKind("Redis");
                monitor.setMetadata(seen.childMeta("monitor"));
                return Plan.of(new GreetingStatus(1)).apply(monitor);
            }));
            world.greet("hello", "one");
            world.settle("hello");
            world.sim.quiet(LONG);
            assertThat(world.find(MONITORS + "/hello-monitor")).isPresent();
        }
    }

    @Test
    void observedObjectsOfTwoKindsWithOneClassArePatchedAndDeleted() {
        try (var world = new World()) {
            installMonitors(world);
            world.post(CRDS, Crd.hub(CARD).json());
            var card = UntypedKind.of("post.example.com/v1", "Card");
            world.start(Controller.of(World.GREETING).owns(MONITOR).owns(card).reconcile(seen -> {
                var plan = Plan.of(new GreetingStatus(0));
                if (!"bye".equals(seen.spec().text())) {
                    return plan.apply(monitor(seen))
                            .apply(card.object(seen.childMeta("card"), Map.of("spec", Map.of("text", "a"))));
                }
                for (var each : seen.owned(MONITOR)) {
                    plan = plan.delete(each);
                }
                for (var each : seen.owned(card)) {
                    plan = plan.patch(each, Map.of("spec", Map.of("text", "b")));
                }
                return plan;
            }));
            world.greet("hello", "one");
            world.settle("hello");
            world.patchGreeting("hello", "{'spec':{'text':'bye'}}");
            world.sim.eventually(
                    World.SOON,
                    "one is deleted and the other one patched",
                    () -> world.find(MONITORS + "/hello-monitor").isEmpty()
                            && Json.text(world.find(CARDS + "/hello-card").orElseThrow(), "spec", "text")
                                    .equals("b"));
            world.sim.pass(World.SOON);
            world.sim.quiet(LONG);
        }
    }

    @Test
    void watchedObjectsOfAnyKindWakeTheResourcesThatTheyConcern() {
        try (var world = new World()) {
            installMonitors(world);
            world.post(CRDS, Crd.hub(CARD).json());
            record Text(String text) {}
            world.start(Controller.of(World.GREETING)
                    .watches(
                            CARD,
                            (greeting, card) ->
                                    card.spec().text().equals(greeting.spec().text()))
                    .watches(
                            Selection.of(MONITOR)
                                    .withLabel("shown", "yes")
                                    .transform(
                                            Text.class,
                                            each -> new Text(
                                                    each.getRaw().get("for").getAsString())),
                            text -> Set.of(new ResourceKey("default", text.text())))
                    .reconcile(seen ->
                            Plan.of(new GreetingStatus(seen.watched(CARD).size()
                                    + 10 * seen.watched(Text.class).size()))));
            world.greet("hello", "one");
            world.settle("hello");
            world.post(
                    CARDS,
                    "{'apiVersion':'post.example.com/v1','kind':'Card','metadata':{'name':'a'},'spec':{'text':'one'}}");
            world.post(
                    CARDS,
                    "{'apiVersion':'post.example.com/v1','kind':'Card','metadata':{'name':'b'},'spec':{'text':'two'}}");
            world.post(
                    MONITORS,
                    "{'apiVersion':'monitoring.example.com/v1beta1','kind':'Redis','metadata':{'name':'a','labels':{'shown':'yes'}},'for':'hello'}");
            world.post(
                    MONITORS,
                    "{'apiVersion':'monitoring.example.com/v1beta1','kind':'Redis','metadata':{'name':'b'},'for':'hello'}");
            world.sim.eventually(
                    World.SOON,
                    "it sees one of each",
                    () -> Json.number(0, world.greeting("hello").orElseThrow(), "status", "pages") == 11);
        }
    }

    @Test
    void aClusterScopedKindIsRecognisedThoughItIsNotDeclaredSo() {
        try (var world = new World()) {
            world.post(CRDS, crd("monitoring.example.com", "v1beta1", "Redis", "redis", "Cluster"));
            world.start(Operator.named("greeter")
                    .namespaces(List.of("default", "kube-system"))
                    .controller(Controller.of(World.GREETING)
                            .watches(MONITOR, (_, _) -> true)
                            .reconcile(seen -> Plan.of(new GreetingStatus(
                                            seen.watched(MONITOR).size()))
                                    .apply(MONITOR.object(new V1ObjectMeta().name("all"), Map.of("spec", Map.of()))))));
            world.greet("hello", "one");
            world.settle("hello");
            world.sim.quiet(LONG);
            assertThat(world.find("/apis/monitoring.example.com/v1beta1/redis/all"))
                    .isPresent();
            assertThat(Json.number(0, world.greeting("hello").orElseThrow(), "status", "pages"))
                    .isEqualTo(1);
        }
    }

    @Test
    void theRbacManifestsCoverAllKinds() {
        String roles = Operator.named("greeter")
                .controller(Controller.of(World.GREETING)
                        .owns(CARD)
                        .owns(UntypedKind.of("monitoring.coreos.com/v1", "ServiceMonitor"))
                        .owns(MONITOR.plural("redis"))
                        .watches(
                                UntypedKind.of("cert-manager.io/v1", "ClusterIssuer")
                                        .clusterScoped(),
                                _ -> Set.of())
                        .reconcile(_ -> Plan.withoutStatus()))
                .rbacManifests();
        assertThat(roles)
                .contains("- apiGroups: [\"post.example.com\"]\n  resources: [cards]\n  verbs: [get, list, watch]")
                .contains("- apiGroups: [\"monitoring.coreos.com\"]\n  resources: [servicemonitors]\n"
                        + "  verbs: [create, patch, delete]")
                .contains("resources: [redis]")
                .contains("resources: [clusterissuers]");
    }

    @Test
    void theRolesContainThePluralsThatAreStated() {
        var controller = Controller.of(World.GREETING)
                .owns(UntypedKind.of("a.example.com/v1", "Redis", "redis"))
                .owns(ModelKind.of(OtherKinds.Letter.class, "b.example.com/v1", "Card", "mail"))
                .reconcile(_ -> Plan.withoutStatus());

        assertThat(Operator.named("greeter").controller(controller).rbacManifests())
                .contains("[redis]", "[mail]");
    }
}
