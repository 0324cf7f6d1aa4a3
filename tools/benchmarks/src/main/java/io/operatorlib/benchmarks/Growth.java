package io.operatorlib.benchmarks;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Measure;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Shard;
import io.operatorlib.benchmarks.Ours.PageSpec;
import io.operatorlib.benchmarks.Ours.PageStatus;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.engine.caches.SelectedNamespaces;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * Runs each path of the engine at one and at ten times its size, and prints how CPU time and requests have grown. Ten is linear.
 * The CPU time includes the simulated API server. Arguments select the paths whose names contain them.
 */
public final class Growth {
    private static final int GAUGES = 10;
    private static final int SCRAPES = 20;

    private record Path(String name, int size, ObjIntConsumer<Stage> run) {}

    private record Cost(long millis, long requests) {}

    private static final List<Path> PATHS = List.of(
            new Path("resources", 300, (stage, size) -> converge(stage, size, pages())),
            new Path("resources behind a lagging watch", 1_000, Growth::lagging),
            new Path("children of one resource", 500, Growth::children),
            new Path("named namespaces", 50, Growth::namedNamespaces),
            new Path("namespaces that get a label", 300, Growth::labelledNamespaces),
            new Path("resources with polls", 300, Growth::polls),
            new Path("resources with Events", 300, Growth::events),
            new Path("resources in a re-list", 300, Growth::relists),
            new Path("resources with gauges, created and deleted", 300, Growth::gauges),
            new Path("resources with gauges in /metrics", 300, Growth::scrapes),
            new Path("resources in a storage migration", 1_000, Growth::migration),
            new Path("resources in a hand-over", 300, Growth::handOver),
            new Path("resources that move to another shard", 300, Growth::move));

    private Growth() {}

    public static void main(String[] args) {
        System.out.println("| what grows | from | CPU ms | at ten times | growth | requests | at ten times |");
        System.out.println("|" + "---|".repeat(7));
        for (Path path : PATHS) {
            if (args.length == 0 || List.of(args).stream().anyMatch(path.name()::contains)) {
                measure(path, path.size()); // for the compiler
                Cost small = measure(path, path.size());
                Cost large = measure(path, 10 * path.size());
                System.out.printf(
                        Locale.ROOT,
                        "| %s | %d | %d | %d | %.1f | %d | %d |%n",
                        path.name(),
                        path.size(),
                        small.millis(),
                        large.millis(),
                        large.millis() / (double) small.millis(),
                        small.requests(),
                        large.requests());
            }
        }
    }

    private static Cost measure(Path path, int size) {
        try (var stage = new Stage()) {
            path.run().accept(stage, size);
            return new Cost(stage.cpu().toMillis(), stage.requests());
        }
    }

    private static Controller<PageSpec, PageStatus> pages() {
        return Controller.of(Ours.PAGE)
                .owns(V1ConfigMap.class)
                .reconcile(seen ->
                        Plan.of(new PageStatus("v1")).apply(new V1ConfigMap().metadata(seen.childMeta("page"))));
    }

    private static Controller<PageSpec, PageStatus> childless() {
        return Controller.of(Ours.PAGE).reconcile(_ -> Plan.of(new PageStatus("v1")));
    }

    private static Operator operator(Controller<?, ?> controller) {
        return Operator.named("ours").controller(controller);
    }

    private static void converge(Stage stage, int size, Controller<?, ?> controller) {
        stage.pages("default", size);
        stage.begin();
        stage.start(operator(controller));
        stage.awaitStatuses(size);
    }

    /** All resources wait for the events about their own writes. */
    private static void lagging(Stage stage, int size) {
        stage.pages("default", size);
        stage.begin();
        var process = stage.start(operator(
                childless().reconcile(_ -> Plan.of(new PageStatus("v1")).requeueAfter(Duration.ofSeconds(8)))));
        stage.sim.eventually(Duration.ofMinutes(1), "it has begun", () -> stage.requests() > 2);
        var frozen = new ApiFault.FreezeWatches();
        process.begin(frozen);
        stage.awaitStatuses(size);
        process.end(frozen);
        stage.sim.pass(Duration.ofSeconds(5));
    }

    private static void children(Stage stage, int size) {
        converge(stage, 1, pages().reconcile(seen -> {
            var plan = Plan.of(new PageStatus("v1"));
            for (int i = 0; i < size; i++) {
                plan = plan.apply(
                        new V1ConfigMap().metadata(seen.childMeta("c" + i)).data(Map.of("a", "b")));
            }
            return plan;
        }));
    }

    private static List<String> namespaces(Stage stage, int size, int pagesInEach) {
        var names = IntStream.range(0, size).mapToObj(i -> "n" + i).toList();
        for (String name : names) {
            stage.namespace(name);
            stage.pages(name, pagesInEach);
        }
        return names;
    }

    /** A restart, because the simulated API server wakes the watch of each namespace at each write. */
    private static void namedNamespaces(Stage stage, int size) {
        var names = namespaces(stage, size, 5);
        var first = stage.start(operator(pages()));
        stage.awaitStatuses(5 * size);
        first.crash();
        stage.begin();
        var reconciles = new AtomicInteger();
        stage.start(operator(counting(reconciles)).namespaces(names));
        stage.await(() -> reconciles.get() >= 5 * size);
    }

    private static void labelledNamespaces(Stage stage, int size) {
        var names = namespaces(stage, size, 1);
        stage.start(operator(childless()).namespacesWithLabel("ours", "yes"));
        stage.await(() -> true);
        stage.begin();
        names.forEach(name -> label(stage, SelectedNamespaces.KIND, new ResourceKey("", name)));
        stage.awaitStatuses(size);
    }

    private static void label(Stage stage, KindRef kind, ResourceKey key) {
        stage.user.mergePatch(kind, key, Json.parse("{\"metadata\":{\"labels\":{\"ours\":\"yes\"}}}"), "user");
    }

    private static void polls(Stage stage, int size) {
        converge(stage, size, childless().polls(Boolean.class, Duration.ofSeconds(2), _ -> true));
    }

    private static void events(Stage stage, int size) {
        converge(
                stage,
                size,
                childless().reconcile(_ -> Plan.of(new PageStatus("v1")).event("Seen", "it was seen")));
    }

    private static void relists(Stage stage, int size) {
        stage.pages("default", size);
        var process = stage.start(operator(pages()));
        stage.awaitStatuses(size);
        stage.begin();
        for (int i = 0; i < 5; i++) {
            var gap = new ApiFault.SkipEvents();
            process.begin(gap);
            String edit = "{\"metadata\":{\"labels\":{\"gap\":\"g" + i + "\"}}}";
            stage.user.mergePatch(Stage.PAGES, new ResourceKey("default", "p0"), Json.parse(edit), "user");
            stage.await(() -> true);
            process.end(gap);
            stage.await(() -> true);
        }
    }

    private static Controller<PageSpec, PageStatus> measured() {
        return childless()
                .gauges(_ -> IntStream.range(0, GAUGES)
                        .mapToObj(i -> Measure.of("page.part", i).tag("part", "p" + i))
                        .toList());
    }

    private static void gauges(Stage stage, int size) {
        converge(stage, size, measured());
        for (int i = 0; i < size; i++) {
            stage.user.delete(Stage.PAGES, new ResourceKey("default", "p" + i), DeleteOptions.DEFAULT);
        }
        stage.await(() -> true);
    }

    private static void scrapes(Stage stage, int size) {
        converge(stage, size, measured());
        stage.begin();
        for (int i = 0; i < SCRAPES; i++) {
            String _ = stage.meters.scrape();
        }
    }

    private static void migration(Stage stage, int size) {
        stage.pages("default", size);
        var next = Kind.of(Work.GROUP, "v2", "Page", PageSpec.class, PageStatus.class);
        stage.begin();
        stage.start(Operator.named("ours")
                .crd(Crd.hub(next).spoke(CrdVersion.of(Ours.PAGE)).adoptExisting()));
        stage.await(() -> stage.requests() > size);
    }

    private static Controller<PageSpec, PageStatus> counting(AtomicInteger reconciles) {
        return pages().gauges(_ -> {
            reconciles.incrementAndGet();
            return List.of();
        });
    }

    private static void handOver(Stage stage, int size) {
        stage.pages("default", size);
        var election = LeaderElection.lease("ours");
        var leader = stage.start(operator(pages()).leaderElection(election));
        stage.awaitStatuses(size);
        stage.begin();
        var reconciles = new AtomicInteger();
        stage.start(operator(counting(reconciles)).leaderElection(election));
        leader.crash();
        stage.await(() -> reconciles.get() >= size);
    }

    private static void move(Stage stage, int size) {
        stage.pages("default", size);
        var reconciles = new AtomicInteger();
        stage.start(operator(pages()).shard(Shard.named("a").withLabels("!ours")));
        stage.start(operator(counting(reconciles)).shard(Shard.named("b").withLabels("ours")));
        stage.awaitStatuses(size);
        stage.begin();
        for (int i = 0; i < size; i++) {
            label(stage, Stage.PAGES, new ResourceKey("default", "p" + i));
        }
        stage.await(() -> reconciles.get() >= size);
    }
}
