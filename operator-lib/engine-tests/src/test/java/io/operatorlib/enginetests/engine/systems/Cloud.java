package io.operatorlib.enginetests.engine.systems;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.Comparison;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InMemoryObjects;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimulatedKind;
import io.operatorlib.testing.chaos.ChaosScenario;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A simulated cluster whose operator keeps databases in a cloud that is slow, lists late, and chooses a window and a token. */
record Cloud(Sim sim, SimCluster cluster, InMemoryObjects<Database> databases) {
    record Spec(List<String> names, int size, @Nullable String window) {}

    record Status() {}

    record Database(int size, @Nullable String window, String state, String token) {}

    static final Kind<Spec, Status> APP = Kind.of("cloud.example.com", "v1", "App", Spec.class, Status.class);
    static final ExternalKind<Database> DATABASE =
            ExternalKind.of("database", Database.class).holdsNoData();
    static final Duration BUSY = Duration.ofSeconds(25);
    static final String TOKEN = "t0ken-of-the-cloud";

    private static final Duration LAG = Duration.ofSeconds(5);

    // region compared-by
    static Comparison compare(Database found, Database wanted) {
        return Comparison.asWanted()
                .waitIf(found.state().equals("busy"), found.state())
                .updateIf(found.size() != wanted.size(), "size")
                .updateIf(wanted.window() != null && !wanted.window().equals(found.window()), "window")
                .waitIf(!found.state().equals("available"), found.state());
    }
    // endregion

    static Cloud in(Sim sim, ExternalKind<Database> kind, boolean withPassword) {
        return in(sim, kind, withPassword, BUSY);
    }

    static Cloud in(Sim sim, ExternalKind<Database> kind, boolean withPassword, Duration busy) {
        var databases = new InMemoryObjects<Database>();
        // region slow-cloud
        var simulated = SimulatedKind.of(sim, kind, databases)
                .listingDelay(LAG)
                .busyFor(busy, each -> new Database(each.size(), each.window(), "busy", each.token()))
                .fillsIn(each -> new Database(
                        each.size(), Objects.requireNonNullElse(each.window(), "sunday"), "available", TOKEN));
        // endregion
        var cluster = SimCluster.running(sim, ports -> {
            var system = ExternalSystem.withUniqueKeys(APP, "example.com/cloud", meta -> "east/" + meta.key())
                    .kind(kind, simulated.client(ports))
                    .keptIf(_ -> false)
                    .listingDelay(LAG)
                    .interval(Duration.ofSeconds(20));
            return Operator.named("apps")
                    .crd(Crd.hub(APP))
                    .controller(Controller.of(APP)
                            .owns(V1Secret.class)
                            .manages(system)
                            .reconcile(seen -> reconcile(seen, withPassword)));
        });
        return new Cloud(sim, cluster, databases);
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen, boolean withPassword) {
        var plan = Plan.of(new Status());
        if (withPassword) {
            plan = plan.generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                    .password("password"));
        }
        var wanted = new Database(seen.spec().size(), seen.spec().window(), "", "");
        for (String each : seen.spec().names()) {
            String name = seen.meta().namespace() + "_" + seen.meta().name() + "_" + each;
            plan = withPassword
                    ? plan.applyWithPassword(DATABASE, name, wanted, seen.meta().name() + "-login", "password")
                    : plan.apply(DATABASE, name, wanted);
        }
        return plan.prune(DATABASE).condition(Condition.ready(true, "Provisioned", ""));
    }

    /** An App with one database, which gets a larger size. */
    static ChaosScenario<Cloud> scenario(ExternalKind<Database> kind) {
        return ChaosScenario.ofFixture("cloud", sim -> in(sim, kind, /* withPassword= */ false), Cloud::cluster)
                .given(APP, "a", new Spec(List.of("orders"), 1, null))
                .edit("a larger size", APP, "a", spec -> new Spec(spec.names(), 2, spec.window()))
                .eventually(
                        "an App that exists is ready",
                        cloud -> cloud.cluster.get(APP, "a").isEmpty() || cloud.cluster.isReady(APP, "a"));
    }

    String status() {
        return cluster.get("/apis/cloud.example.com/v1/namespaces/default/apps/a")
                .map(app -> Json.object(app, "status").toString())
                .orElse("");
    }

    /** The writes that have reached the cloud. */
    List<String> writes() {
        return sim.effects().stream()
                .filter(effect -> effect.contains(" database "))
                .map(effect -> effect.replaceFirst(" database .*", ""))
                .toList();
    }
}
