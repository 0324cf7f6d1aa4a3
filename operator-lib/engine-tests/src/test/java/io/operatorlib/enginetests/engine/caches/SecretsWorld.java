package io.operatorlib.enginetests.engine.caches;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.RoleUse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/** Greetings that name a Secret in their text and show the length of its password, with the operator's requests and caches. */
final class SecretsWorld implements AutoCloseable {
    final World world;
    private final List<ApiRequest> requests = new ArrayList<>();
    private SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private Caller caller = Caller.user("greeter", Caller.MASTERS);
    private boolean frozen;

    /** The ways to let a reconciler see the Secret. */
    enum Way {
        DECLARED,
        PREDICATE;

        Controller<GreetingSpec, GreetingStatus> wiring() {
            var controller = Controller.of(World.GREETING);
            return this == DECLARED
                    ? controller.references(V1Secret.class, greeting -> Set.of(named(greeting)))
                    : controller.watches(V1Secret.class, SecretsWorld::names);
        }

        Controller<GreetingSpec, GreetingStatus> controller() {
            return wiring().reconcile(SecretsWorld::plan);
        }
    }

    SecretsWorld(long seed) {
        world = new World(seed);
    }

    static ResourceKey named(Resource<GreetingSpec, GreetingStatus> greeting) {
        return key(Objects.requireNonNull(greeting.spec().text()));
    }

    static ResourceKey key(String text) {
        String[] parts = text.split("/", -1);
        return parts.length == 1 ? new ResourceKey("default", text) : new ResourceKey(parts[0], parts[1]);
    }

    static boolean names(Resource<GreetingSpec, GreetingStatus> greeting, V1Secret secret) {
        ResourceKey key = named(greeting);
        return key.name().equals(secret.getMetadata().getName())
                && key.namespace().equals(secret.getMetadata().getNamespace());
    }

    static Plan<GreetingStatus> plan(Observed<GreetingSpec, GreetingStatus> seen) {
        return Plan.of(new GreetingStatus(seen.watched(V1Secret.class).stream()
                .mapToInt(secret -> password(secret).length())
                .sum()));
    }

    static String password(V1Secret secret) {
        return new String(Objects.requireNonNull(secret.getData()).get("password"), StandardCharsets.UTF_8);
    }

    private static String path(String secret) {
        return "/api/v1/namespaces/" + key(secret).namespace() + "/secrets";
    }

    Optional<JsonObject> findSecret(String secret) {
        return world.find(path(secret) + "/" + key(secret).name());
    }

    /** Creates or changes a Secret, which is given as a name or as {@code namespace/name}. */
    void secret(String secret, String password) {
        String body = "{'metadata':{'name':'" + key(secret).name() + "'},'stringData':{'password':'" + password + "'}}";
        if (findSecret(secret).isPresent()) {
            world.patch(path(secret) + "/" + key(secret).name(), body);
        } else {
            world.post(path(secret), body);
        }
    }

    void deleteSecret(String secret) {
        world.delete(path(secret) + "/" + key(secret).name());
    }

    /** Gives the operator these cluster roles only. */
    RoleUse restrictTo(String roles) {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/cluster";
        for (Object role : new Yaml().loadAll(roles)) {
            JsonObject json = new Gson().toJsonTree(role).getAsJsonObject();
            String name = Json.key(json).name();
            world.post(rbac + "roles", json.toString());
            world.post(
                    rbac + "rolebindings",
                    "{'metadata':{'name':'" + name + "'},'roleRef':{'apiGroup':'rbac.authorization.k8s.io',"
                            + "'kind':'ClusterRole','name':'" + name + "'},'subjects':[{'kind':'User',"
                            + "'name':'greeter','apiGroup':'rbac.authorization.k8s.io'}]}");
        }
        caller = Caller.user("greeter");
        return world.server.roleUse(caller);
    }

    void start(Controller<?, ?> controller) {
        start(Operator.named("greeter").controller(controller));
    }

    void start(Operator operator) {
        world.sim.operator(() -> world.server.as(caller), ports -> {
            meters = new SimpleMeterRegistry();
            world.running.add(operator.start(OperatorEnvironment.of(new Recorder(ports), ports.scheduler())
                    .meterRegistry(meters)));
        });
        pass();
    }

    /** Records the requests, and can hold back the events about Secrets. */
    private final class Recorder implements KubeApi {
        private final SimPorts ports;

        Recorder(SimPorts ports) {
            this.ports = ports;
        }

        @Override
        public ApiResponse send(ApiRequest request) {
            requests.add(request);
            return ports.kubeApi().send(request);
        }

        @Override
        public ApiWatch watch(ApiRequest request) {
            requests.add(request);
            ApiWatch watch = ports.kubeApi().watch(request);
            return !request.path().endsWith("/secrets")
                    ? watch
                    : new ApiWatch() {
                        @Override
                        public int status() {
                            return watch.status();
                        }

                        @Override
                        public String refusal() {
                            return watch.refusal();
                        }

                        @Override
                        public Next next(Duration atMost) throws InterruptedException {
                            Next next = watch.next(atMost);
                            while (frozen) {
                                ports.scheduler().sleep(Duration.ofSeconds(1));
                            }
                            return next;
                        }

                        @Override
                        public void close() {
                            watch.close();
                        }
                    };
        }
    }

    void freezeSecrets(boolean now) {
        frozen = now;
    }

    void cutWatches() {
        var cut = new ApiFault.CutWatches();
        world.sim.begin(cut);
        pass(Duration.ofMillis(100));
        world.sim.end(cut);
    }

    void pass() {
        pass(Duration.ofSeconds(10));
    }

    void pass(Duration time) {
        world.sim.pass(time);
    }

    /** The lengths that greetings show; -1 without a status. */
    List<Long> shown(String... greetings) {
        return Stream.of(greetings)
                .map(name -> Json.number(-1, world.greeting(name).orElseThrow(), "status", "pages"))
                .toList();
    }

    /** The status, reason and message of the condition {@code Reconciled}. */
    String reconciled(String greeting) {
        return world.conditionObject(greeting, "Reconciled")
                .map(condition -> Json.text(condition, "status") + " " + Json.text(condition, "reason") + " "
                        + Json.text(condition, "message"))
                .orElse("");
    }

    /** The requests for single Secrets. */
    long gets() {
        return gets("secrets");
    }

    long gets(String plural) {
        return requests.stream()
                .filter(request ->
                        !request.method().mutating() && request.path().contains("/" + plural + "/"))
                .count();
    }

    /** The watches of Secrets. */
    List<ApiRequest> watches() {
        return requests.stream()
                .filter(request ->
                        request.path().endsWith("/secrets") && request.query().containsKey("watch"))
                .toList();
    }

    static boolean asksForMetadata(ApiRequest request) {
        return request.contentType().contains("as=PartialObjectMetadata;");
    }

    /** The content that the caches keep of a kind, in bytes. */
    long retained(String plural) {
        return (long) meters.get("operatorlib.cache.size").gauges().stream()
                .filter(gauge -> String.valueOf(gauge.getId().getTag("kind")).contains(plural))
                .mapToDouble(gauge -> gauge.value())
                .sum();
    }

    @Override
    public void close() {
        world.close();
    }
}
