package io.operatorlib.enginetests.engine.systems;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InMemoryObjects;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.SimulatedKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A simulated cluster with an operator that keeps a user and some queues in a message broker for each Tenant. */
final class Broker implements AutoCloseable {
    record Spec(String secret, List<String> queues, int size) {}

    record Status(int size) {}

    record User(boolean active) {}

    record Queue(int size) {}

    /** A call that has reached the broker. */
    record Call(Duration at, String what) {}

    static final Kind<Spec, Status> TENANT = Kind.of("broker.example.com", "v1", "Tenant", Spec.class, Status.class);
    static final ExternalKind<User> USER = ExternalKind.of("user", User.class).holdsNoData();
    static final ExternalKind<Queue> QUEUE =
            ExternalKind.of("queue", Queue.class).holdsNoData();
    static final String TENANTS = "/apis/broker.example.com/v1/namespaces/default/tenants/";
    static final String SECRETS = "/api/v1/namespaces/default/secrets";

    final Sim sim = Sim.seeded(1);
    final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    final InMemoryObjects<User> users = new InMemoryObjects<>();
    final InMemoryObjects<Queue> queues = new InMemoryObjects<>();
    final List<Call> calls = new ArrayList<>();

    /** Gets the method and the name of each call first, and may throw. */
    BiConsumer<String, ExternalCall> fault = (_, _) -> {};

    UnaryOperator<Operator> extension = operator -> operator;
    UnaryOperator<Controller<Spec, Status>> declarations = controller -> controller;
    ExternalKind<Queue> queueKind = QUEUE;
    Predicate<Spec> hangs = _ -> false;

    /** How long a call takes, by its method and name. */
    BiFunction<String, Spec, Duration> latency = (_, _) -> Duration.ZERO;

    /** Like a blocking read from a socket. */
    boolean ignoresInterrupts;

    /** The part of its timeout after which each deletion fails; zero for none. */
    double deletionsFailAt;

    boolean usersAnswer = true;
    int requestsPerListing;
    Duration lag = Duration.ZERO;
    Reconciler<Spec, Status> reconciler = Broker::planAll;

    void start() {
        start(system -> system);
    }

    void start(UnaryOperator<ExternalSystem<Spec, Status>> settings) {
        sim.allowRepeatedEffects();
        cluster.collectGarbage();
        createSecret("admin");
        var simulatedUsers = SimulatedKind.of(sim, USER, users).listingDelay(lag);
        var simulatedQueues = SimulatedKind.of(sim, QUEUE, queues).listingDelay(lag);
        cluster.operator(ports -> {
            var system = ExternalSystem.withUniqueKeys(TENANT, "example.com/broker", meta -> "east/" + meta.key())
                    .credentials(tenant -> tenant.spec().secret())
                    .keptIf(_ -> false)
                    .kind(USER, observe(ports, simulatedUsers.client(ports), () -> usersAnswer))
                    .kind(queueKind, observe(ports, simulatedQueues.client(ports), () -> true));
            extension
                    .apply(Operator.named("tenants"))
                    .crd(Crd.hub(TENANT))
                    .controller(declarations
                            .apply(Controller.of(TENANT))
                            .owns(V1Secret.class)
                            .manages(settings.apply(system))
                            .reconcile(seen -> reconciler.reconcile(seen)))
                    .start(ports.environment());
        });
        settle();
    }

    @SuppressWarnings("unchecked") // a proxy of the same interface
    private <D> ExternalClient<D> observe(SimPorts ports, ExternalClient<D> client, BooleanSupplier answers) {
        return Reflection.newProxy(ExternalClient.class, (_, method, arguments) -> {
            var call = (ExternalCall) arguments[0];
            String what = method.getName() + " " + (arguments.length > 1 ? arguments[1] : call.owner());
            assertThat(call.credential("token")).isEqualTo("t0ken");
            calls.add(new Call(sim.elapsed(), what));
            fault.accept(what, call);
            if (!answers.getAsBoolean()) {
                throw new IOException("503");
            }
            for (int i = 0; what.startsWith("list") && i < requestsPerListing; i++) {
                call.beginRequest();
            }
            Duration takes = latency.apply(what, call.spec(Spec.class));
            if (!takes.isZero()) {
                sleep(ports, takes);
            }
            if (deletionsFailAt > 0 && what.startsWith("delete")) {
                ports.scheduler().sleep(Duration.ofMillis((long)
                        (deletionsFailAt * call.beginRequest().toMillis())));
                throw new IOException("failed");
            }
            if (hangs.test(call.spec(Spec.class))) {
                ports.scheduler().sleep(Duration.ofSeconds(20));
                throw new IOException("timeout");
            }
            try {
                return method.invoke(client, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private void sleep(SimPorts ports, Duration time) throws InterruptedException {
        try {
            ports.scheduler().sleep(time);
        } catch (InterruptedException e) {
            if (!ignoresInterrupts) {
                throw e;
            }
            ports.scheduler().sleep(time);
        }
    }

    static Plan<Status> planAll(Observed<Spec, Status> seen) {
        String name = seen.meta().name();
        var login = GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                .password("password")
                .rotatedPer(seen.meta().annotations().getOrDefault("rotate", ""));
        return Plan.<Status>withoutStatus()
                .generate(login)
                .applyWithPassword(USER, name, new User(true), name + "-login", "password")
                .and(planQueues(seen))
                .prune(QUEUE);
    }

    static Plan<Status> planQueues(Observed<Spec, Status> seen) {
        var plan = Plan.of(new Status(seen.spec().queues().stream()
                .flatMap(name -> QUEUE.find(seen, name).stream())
                .mapToInt(Queue::size)
                .sum()));
        for (String queue : seen.spec().queues()) {
            plan = plan.apply(QUEUE, queue, new Queue(seen.spec().size()));
        }
        return plan.condition(Condition.ready(true, "InSync", ""));
    }

    /** The token is as an editor on Windows saves it. */
    void createSecret(String name) {
        cluster.create(
                SECRETS, "{\"metadata\":{\"name\":\"" + name + "\"},\"stringData\":{\"token\":\"\uFEFFt0ken\\r\\n\"}}");
    }

    void declare(String name, int size, String... names) {
        var spec = new Spec("admin", List.of(names), size);
        if (exists(name)) {
            cluster.edit(TENANT, name, _ -> spec);
        } else {
            cluster.create(TENANT, name, spec);
        }
        settle();
    }

    void patch(String name, String json) {
        cluster.patch(TENANTS + name, json.replace('\'', '"'));
        settle();
    }

    void delete(String name) {
        cluster.delete(TENANT, name);
        settle();
    }

    void failCalls(String start) {
        fault = (what, _) -> {
            if (what.startsWith(start)) {
                throw new UncheckedIOException("503", new IOException());
            }
        };
    }

    void recover() {
        fault = (_, _) -> {};
        settle();
    }

    void settle() {
        sim.pass(Duration.ofMinutes(3));
    }

    boolean exists(String name) {
        return cluster.get(TENANTS + name).isPresent();
    }

    boolean isReady(String name) {
        return SimCluster.holds(cluster.get(TENANTS + name).orElseThrow(), "Ready");
    }

    String status(String name) {
        return Json.object(cluster.get(TENANTS + name).orElseThrow(), "status").toString();
    }

    /** The reasons of all Warning Events. */
    List<String> warnings() {
        return cluster.list("/api/v1/namespaces/default/events").stream()
                .filter(event -> Json.text(event, "type").equals("Warning"))
                .map(event -> Json.text(event, "reason"))
                .toList();
    }

    List<String> writes() {
        return calls.stream()
                .map(Call::what)
                .filter(what -> !what.startsWith("list"))
                .toList();
    }

    @Override
    public void close() {
        sim.close();
    }
}
