package io.operatorlib.enginetests.engine.places;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A simulated cluster with many Apps. Those with a server are the crowd; the App "other" has none. All times are simulated. */
final class Crowd implements AutoCloseable {
    record Spec(int size, String server) {}

    record Status(int size) {}

    /** Stands between the operator and the API server. */
    @FunctionalInterface
    interface Network {
        ApiResponse send(ApiRequest request, SimPorts ports) throws InterruptedException;
    }

    static final Kind<Spec, Status> APP = Kind.of("load.example.com", "v1", "App", Spec.class, Status.class);
    static final String APPS = "/apis/load.example.com/v1/namespaces/default/apps";
    static final String OTHER = "other";

    final Sim sim = Sim.seeded(1);
    final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    final List<String> members = new ArrayList<>();
    UnaryOperator<Operator> extension = operator -> operator;
    Network network = (request, ports) -> ports.kubeApi().send(request);

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final List<RunningOperator> processes = new ArrayList<>();

    static Controller<Spec, Status> controller() {
        return Controller.of(APP).owns(V1ConfigMap.class);
    }

    /** A plan that keeps the size in a ConfigMap. */
    static Plan<Status> planSettings(Observed<Spec, Status> seen) {
        return Plan.of(new Status(0)).apply(settings(seen, "settings")).condition(Condition.ready(true, "Done", ""));
    }

    static V1ConfigMap settings(Observed<Spec, Status> seen, String suffix) {
        return new V1ConfigMap()
                .metadata(seen.childMeta(suffix))
                .data(Map.of("size", String.valueOf(seen.spec().size())));
    }

    void start(Function<Scheduler, Controller<Spec, Status>> controller) {
        sim.allowRepeatedEffects();
        cluster.operator(ports -> processes.add(extension
                .apply(Operator.named("apps"))
                .crd(Crd.hub(APP))
                .controller(controller.apply(ports.scheduler()))
                .start(OperatorEnvironment.of(connect(ports), ports.scheduler()).meterRegistry(meters))));
        pass(10);
    }

    private KubeApi connect(SimPorts ports) {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                try {
                    return network.send(request, ports);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                    throw new NoReplyException("interrupted");
                }
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return ports.kubeApi().watch(request);
            }
        };
    }

    /** Creates Apps on a server, with names such as "east-0". */
    void create(int count, String server) {
        IntStream.range(0, count).mapToObj(i -> server + "-" + i).forEach(name -> {
            cluster.create(APP, name, new Spec(1, server));
            members.add(name);
        });
    }

    /** Creates the crowd on the server "east" and the other App, and waits until all are ready. */
    void populate(int count) {
        create(count, "east");
        cluster.create(APP, OTHER, new Spec(1, ""));
        awaitAllReady(Duration.ofMinutes(2));
    }

    void awaitAllReady(Duration atMost) {
        Duration took = time(atMost, () -> countReady() == cluster.list(APPS).size());
        if (took.compareTo(atMost) > 0) {
            throw new AssertionError("only " + countReady() + " are ready after " + atMost);
        }
    }

    /** Creates a namespace with one App on a server. */
    void createInNamespace(String namespace, String server) {
        cluster.create("/api/v1/namespaces", """
                {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "%s"}}""".formatted(namespace));
        cluster.create(APPS.replace("default", namespace), """
                {"apiVersion": "load.example.com/v1", "kind": "App", "metadata": {"name": "app"}, "spec": {"size": 1, "server": "%s"}}""".formatted(server));
    }

    void awaitAllReconciled(Duration atMost) {
        if (time(atMost, () -> members.stream().allMatch(this::isReconciled)).compareTo(atMost) > 0) {
            throw new AssertionError(
                    "only " + members.stream().filter(this::isReconciled).count() + " are reconciled after " + atMost);
        }
    }

    /** Tells whether the plan for an App's present spec has been carried out. */
    boolean isReconciled(String name) {
        return SimCluster.holds(get(name), "Reconciled");
    }

    long countReady() {
        return cluster.list(APPS).stream()
                .filter(app -> SimCluster.holds(app, "Ready"))
                .count();
    }

    /** Raises the size of an App by one, and returns the new size. */
    int edit(String name) {
        cluster.edit(APP, name, spec -> new Spec(spec.size() + 1, spec.server()));
        return get(name).getAsJsonObject("spec").get("size").getAsInt();
    }

    void editAll() {
        members.forEach(this::edit);
    }

    /** Edits an App, and returns the time until its ConfigMap and its conditions are about the new spec. */
    Duration timeEdit(String name) {
        String size = String.valueOf(edit(name));
        return time(() -> cluster.get(V1ConfigMap.class, name + "-settings")
                        .filter(map -> size.equals(map.getData().get("size")))
                        .isPresent()
                && Json.number(0, findCondition(name, "Reconciled"), "observedGeneration")
                        == Json.number(0, get(name), "metadata", "generation"));
    }

    Duration time(BooleanSupplier holds) {
        return time(Duration.ofMinutes(10), holds);
    }

    /** The whole seconds until something holds; more than the limit if it does not. */
    private Duration time(Duration atMost, BooleanSupplier holds) {
        int seconds = 0;
        for (; seconds <= atMost.toSeconds() && !holds.getAsBoolean(); seconds++) {
            pass(1);
        }
        return Duration.ofSeconds(seconds);
    }

    void pass(int seconds) {
        sim.pass(Duration.ofSeconds(seconds));
    }

    boolean exists(String name) {
        return cluster.get(APPS + "/" + name).isPresent();
    }

    private JsonObject get(String name) {
        return cluster.get(APPS + "/" + name).orElseThrow();
    }

    private JsonObject findCondition(String name, String type) {
        return Json.objects(get(name), "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals(type))
                .findFirst()
                .orElseGet(JsonObject::new);
    }

    /** A condition as its status, reason and message. */
    String condition(String name, String type) {
        JsonObject found = findCondition(name, type);
        return Json.text(found, "status") + " " + Json.text(found, "reason") + ": " + Json.text(found, "message");
    }

    Scheduler scheduler() {
        return sim.scheduler();
    }

    RunningOperator operator() {
        return processes.get(processes.size() - 1);
    }

    double gauge(String name, String... tags) {
        return meters.get(name).tags(tags).gauge().value();
    }

    /** The seconds, of so many, in which the operator is unhealthy. */
    int countUnhealthySeconds(int seconds) {
        int unhealthy = 0;
        for (int i = 0; i < seconds; i++) {
            pass(1);
            unhealthy += operator().healthy() ? 0 : 1;
        }
        return unhealthy;
    }

    @Override
    public void close() {
        sim.close();
    }
}
