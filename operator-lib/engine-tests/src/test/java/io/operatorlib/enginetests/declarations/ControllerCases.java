package io.operatorlib.enginetests.declarations;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Measure;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.UntypedKind;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.InMemoryObjects;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** A small controller for each method of {@link Controller}, by its signature. Its functions report what they are called with. */
@SuppressWarnings("deprecation") // deprecated methods keep their meaning too
final class ControllerCases {
    record Spec(String source) {}

    record Status(boolean ready) {}

    record Announce() implements ExternalAction {}

    record Queue(int size) {}

    record User(boolean active) {}

    static final Kind<Spec, Status> SHOP = Kind.of("example.com", "v1", "Shop", Spec.class, Status.class);
    static final String BARE = "reconcile(Reconciler)";
    static final String COMBINED = "several methods together";
    static final String FORMER_FINALIZER = "finalizer(String)";

    private static final Controller<Spec, Status> SHOPS = Controller.of(SHOP);
    private static final UntypedKind UNTYPED = UntypedKind.of("v1", "ConfigMap");
    private static final Selection<V1ConfigMap, V1ConfigMap> LABELLED =
            Selection.of(V1ConfigMap.class).withLabel("app", "shop");
    private static final ExternalKind<Queue> QUEUE =
            ExternalKind.of("queue", Queue.class).holdsNoData();
    private static final ExternalKind<User> USER =
            ExternalKind.of("user", User.class).holdsNoData();
    private static final Duration INTERVAL = Duration.ofSeconds(7);
    private static final Duration DEADLINE = Duration.ofSeconds(3);
    private static final Set<String> SOURCE = Set.of("source");
    private static final Plan<Status> READY = Plan.of(new Status(true));

    private final Map<String, Controller<Spec, Status>> cases = new LinkedHashMap<>();
    private final Consumer<String> calls;

    private ControllerCases(Consumer<String> calls) {
        this.calls = calls;
    }

    static Map<String, Controller<Spec, Status>> create(Consumer<String> calls) {
        var all = new ControllerCases(calls);
        all.addSettings();
        all.addChildren();
        all.addWatches();
        all.addPolls();
        all.addHandlers();
        all.addCleanups();
        all.addCombinations();
        return all.cases;
    }

    private void addSettings() {
        add(BARE, SHOPS, seen -> READY);
        add("workers(int)", SHOPS.workers(1), seen -> READY);
        add("concurrentPolls(int)", SHOPS.concurrentPolls(1), seen -> READY);
        add("deadline(Duration)", SHOPS.deadline(DEADLINE), seen -> READY);
        add("gauges(Function)", SHOPS.gauges(this::measure), seen -> READY);
        add("measure(Function)", SHOPS.measure(this::measure), seen -> READY);
    }

    private void addChildren() {
        add("owns(Class)", SHOPS.owns(V1ConfigMap.class), ControllerCases::applyChild);
        add(
                "owns(ObjectKind)",
                SHOPS.owns(UNTYPED),
                seen -> READY.apply(UNTYPED.object(seen.childMeta("page"), Map.of())));
        add("owns(Selection)", SHOPS.owns(LABELLED), ControllerCases::applyChild);
        cases.put("reconcile(String, Reconciler)", SHOPS.owns(V1ConfigMap.class).reconcile("front", seen -> {
            seen.owned(V1ConfigMap.class)
                    .forEach(page -> calls.accept("sees " + page.getMetadata().getAnnotations()));
            return applyChild(seen);
        }));
    }

    private void addWatches() {
        var typed = reportSeen(seen -> listNames(seen.watched(V1ConfigMap.class)));
        var untyped = reportSeen(seen -> listNames(seen.watched(UNTYPED)));
        var source = Set.of(new ResourceKey("default", "source"));
        var shops = Set.of(new ResourceKey("default", "a"));
        add("referencesLocal(Class, Function)", SHOPS.referencesLocal(V1ConfigMap.class, any -> SOURCE), typed);
        add("referencesLocal(ObjectKind, Function)", SHOPS.referencesLocal(UNTYPED, any -> SOURCE), untyped);
        add("referencesLocal(Selection, Function)", SHOPS.referencesLocal(LABELLED, any -> SOURCE), typed);
        add("references(Class, Function)", SHOPS.references(V1ConfigMap.class, any -> source), typed);
        add("references(ObjectKind, Function)", SHOPS.references(UNTYPED, any -> source), untyped);
        add("references(Selection, Function)", SHOPS.references(LABELLED, any -> source), typed);
        add("watches(Class, Function)", SHOPS.watches(V1ConfigMap.class, any -> shops), typed);
        add("watches(ObjectKind, Function)", SHOPS.watches(UNTYPED, any -> shops), untyped);
        add("watches(Selection, Function)", SHOPS.watches(LABELLED, any -> shops), typed);
        add("watches(Class, BiPredicate)", SHOPS.watches(V1ConfigMap.class, ControllerCases::isSource), typed);
        add("watches(ObjectKind, BiPredicate)", SHOPS.watches(UNTYPED, ControllerCases::isSource), untyped);
        add("watches(Selection, BiPredicate)", SHOPS.watches(LABELLED, ControllerCases::isSource), typed);
    }

    private void addPolls() {
        var state = reportSeen(seen -> seen.externalState(String.class));
        add("polls(Class, Duration, ExternalStateSource)", SHOPS.polls(String.class, INTERVAL, this::poll), state);
        add(
                "polls(Class, Duration, Duration, ExternalStateSource)",
                SHOPS.polls(String.class, INTERVAL, DEADLINE, this::poll),
                state);
        add(
                "polls(Class, Function, ExternalStateSource)",
                SHOPS.polls(String.class, any -> INTERVAL, this::poll),
                state);
        add(
                "polls(Class, Function, Duration, ExternalStateSource)",
                SHOPS.polls(String.class, any -> INTERVAL, DEADLINE, this::poll),
                state);
        add("observe(Class, Duration, FactSource)", SHOPS.observe(String.class, INTERVAL, this::poll), state);
        add(
                "observe(Class, Duration, Duration, FactSource)",
                SHOPS.observe(String.class, INTERVAL, DEADLINE, this::poll),
                state);
        add("observe(Class, Function, FactSource)", SHOPS.observe(String.class, any -> INTERVAL, this::poll), state);
        add(
                "pollsPods(Class, Duration, Duration, PodStateSource)",
                SHOPS.pollsPods(
                        String.class,
                        INTERVAL,
                        DEADLINE,
                        (seen, pods) -> pods.log(seen.meta().key(), "web", 1)),
                state);
        add("reads(Class, Class, ReferenceSource)", readSecret(SHOPS), state);
        add(
                "reads(Class, Class, Function, ReferenceSource)",
                SHOPS.reads(
                        V1Secret.class,
                        String.class,
                        any -> INTERVAL,
                        (seen, secrets) ->
                                secrets.apply("missing").orElseThrow().getType()),
                reportSeen(seen -> seen.whyUnknown(String.class).map(cause -> cause.type())));
        add(
                "looksUp(Class, Function)",
                SHOPS.looksUp(V1ConfigMap.class, any -> SOURCE),
                reportSeen(seen -> listNames(seen.lookedUp(V1ConfigMap.class))));
    }

    private void addHandlers() {
        Reconciler<Spec, Status> announce = seen -> READY.run(new Announce());
        add(
                "handles(Class, ActionHandler)",
                SHOPS.handles(Announce.class, (action, seen, context) -> handle(context.remainingTime())),
                announce);
        add(
                "handles(Class, Duration, ActionHandler)",
                SHOPS.handles(Announce.class, DEADLINE, (action, seen, context) -> handle(context.remainingTime())),
                announce);
        add(
                "performs(Class, Performer)",
                SHOPS.performs(Announce.class, (action, seen, permission) -> handle(permission.ask())),
                announce);
        add(
                "performs(Class, Duration, Performer)",
                SHOPS.performs(Announce.class, DEADLINE, (action, seen, permission) -> handle(permission.ask())),
                announce);
    }

    private void addCleanups() {
        var cleaning = SHOPS.cleanup("example.com/first", this::cleanUp);
        add("cleanup(String, Reconciler)", cleaning, seen -> READY);
        add(
                "cleanup(String, Predicate, Reconciler)",
                SHOPS.cleanup("example.com/first", any -> false, this::cleanUp),
                seen -> READY);
        add(
                "cleanupNeedsSecrets(String, Function)",
                cleaning.cleanupNeedsSecrets("example.com/first", any -> SOURCE),
                seen -> READY);
        add("manages(ExternalSystem)", SHOPS.manages(createSystem(QUEUE)), this::applyQueue);
        add(
                FORMER_FINALIZER,
                SHOPS.finalizer("example.com/first"),
                seen -> seen.deleting() ? cleanUp(seen) : READY.finalizer("example.com/first"));
    }

    /** Each kind of declaration stands before and after others, because the roles and the cleanups follow the order. */
    private void addCombinations() {
        add(
                "a read between two lookups",
                readSecret(SHOPS.looksUp(V1Service.class, any -> SOURCE)).looksUp(V1ConfigMap.class, any -> SOURCE),
                seen -> READY);
        cases.put(
                COMBINED,
                readSecret(SHOPS.looksUp(V1Service.class, any -> SOURCE))
                        .handles(ExternalAction.class, (action, seen, context) -> handle(context.remainingTime()))
                        .manages(createSystem(USER))
                        .cleanup("example.com/first", this::cleanUp)
                        .reconcile("front", seen -> applyQueue(seen).and(applyChild(seen)))
                        .referencesLocal(LABELLED, any -> SOURCE)
                        .cleanupNeedsSecrets("example.com/first", any -> SOURCE)
                        .manages(createSystem(QUEUE))
                        .cleanup("example.com/second", this::cleanUp)
                        .polls(Integer.class, INTERVAL, seen -> poll(seen).length())
                        .owns(V1ConfigMap.class));
    }

    private void add(String signature, Controller<Spec, Status> controller, Reconciler<Spec, Status> reconciler) {
        cases.put(signature, controller.reconcile(reconciler));
    }

    private Reconciler<Spec, Status> reportSeen(Function<Observed<Spec, Status>, Object> part) {
        return seen -> {
            calls.accept("sees " + part.apply(seen));
            return READY;
        };
    }

    private String poll(Observed<Spec, Status> seen) {
        calls.accept("polls for " + seen.meta().name());
        return "open";
    }

    private void handle(Duration remaining) {
        calls.accept("handles an action within " + remaining);
    }

    private List<Measure> measure(Resource<Spec, Status> shop) {
        calls.accept("measures " + shop.key());
        return List.of(Measure.of("shop.open", true));
    }

    private Plan<Status> cleanUp(Observed<Spec, Status> seen) {
        calls.accept("cleans up with " + seen.meta().finalizers());
        return Plan.withoutStatus();
    }

    private Plan<Status> applyQueue(Observed<Spec, Status> seen) {
        calls.accept("sees " + QUEUE.find(seen, "orders"));
        return Plan.<Status>withoutStatus().apply(QUEUE, "orders", new Queue(1));
    }

    private static Plan<Status> applyChild(Observed<Spec, Status> seen) {
        return READY.apply(new V1ConfigMap().metadata(seen.childMeta("page").labels(Map.of("app", "shop"))));
    }

    private static Controller<Spec, Status> readSecret(Controller<Spec, Status> controller) {
        return controller.reads(
                V1Secret.class,
                String.class,
                (seen, secrets) -> secrets.apply("source").orElseThrow().getType());
    }

    private static <D> ExternalSystem<Spec, Status> createSystem(ExternalKind<D> kind) {
        return ExternalSystem.of(SHOP, "example.com/" + kind, Meta::name)
                .credentials(shop -> shop.spec().source())
                .kind(kind, new InMemoryObjects<>());
    }

    private static boolean isSource(Resource<Spec, Status> shop, KubernetesObject object) {
        return shop.spec().source().equals(object.getMetadata().getName());
    }

    private static List<String> listNames(List<? extends KubernetesObject> objects) {
        return objects.stream().map(object -> object.getMetadata().getName()).toList();
    }
}
