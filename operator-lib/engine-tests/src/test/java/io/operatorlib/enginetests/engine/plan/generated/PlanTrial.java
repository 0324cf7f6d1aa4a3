package io.operatorlib.enginetests.engine.plan.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import testsupport.Samples;

/**
 * Carries out {@link Sequence}s as plans of an operator, and compares each result with two others on the same API server.
 *
 * <ul>
 *   <li>A twin gets the same objects by direct server-side apply. The child must equal it, and a plan must fail exactly where
 *       the direct apply is refused.
 *   <li>A direct apply can leave something of an earlier object behind, or be refused because of it. Then the child must equal
 *       a newly created object instead.
 * </ul>
 *
 * A plan that repeats the last one must send no request.
 */
final class PlanTrial {
    record Position(long seed, int step) {}

    record Progress(int step) {}

    private static final Kind<Position, Progress> POSITIONS =
            Kind.of("plans.example.com", "v1", "Position", Position.class, Progress.class);

    private static final String PLANNED = "planned";
    private static final String DIRECT = "direct";
    private static final String NEW = "new";

    /** Few enough for the node ports and addresses of a test server, and enough to keep it busy. */
    private static final int AT_ONCE = 30;

    private static final Pattern IMMUTABLE = Pattern.compile("immutable|can not be less");

    private final KubeClient client;
    private final KubeApi admin;
    private final Predicate<BooleanSupplier> await;
    private final Map<Long, Sequence> running = new ConcurrentHashMap<>();
    private final Map<Long, JsonObject> createdKeys = new HashMap<>();
    private final Map<String, Integer> writes = new ConcurrentHashMap<>();

    /** What is wrong, one text for each sequence that has failed. */
    final List<String> differences = new ArrayList<>();

    /** The child after each step, and the result of the direct apply, by seed and step. */
    final Map<Position, JsonObject> states = new LinkedHashMap<>();

    /** @param await lets the operator work until a condition holds, and tells whether it does in the end */
    PlanTrial(KubeApi admin, Predicate<BooleanSupplier> await) {
        this.admin = admin;
        this.client = new KubeClient(admin);
        this.await = await;
    }

    /** Starts the operator. */
    RunningOperator start(KubeApi api, Scheduler scheduler) {
        var controller = Controller.of(POSITIONS).owns(ChildKind.FIREWALLS);
        for (ChildKind kind : ChildKind.values()) {
            // one kind is not watched, so that its objects are read from the API server
            if (kind != ChildKind.FIREWALL && kind != ChildKind.BUDGET) {
                controller = controller.owns(kind.model.asSubclass(KubernetesObject.class));
            }
        }
        return Operator.named("planner")
                .namespaces(List.of(PLANNED))
                .crd(Crd.hub(POSITIONS))
                .crd(Crd.hub(ChildKind.FIREWALLS))
                .controller(controller.reconcile(this::reconcile))
                .start(OperatorEnvironment.of(counting(api), scheduler));
    }

    private Plan<Progress> reconcile(Observed<Position, Progress> seen) {
        int step = seen.spec().step();
        var plan = Plan.of(new Progress(step));
        Sequence sequence = running.get(seen.spec().seed());
        if (sequence == null) {
            return plan;
        }
        KubernetesObject child = sequence.planned(step, seen.ownerReference());
        if (step == 0 && sequence.created()) {
            return seen.lastOutcome() instanceof Outcome.None ? plan.create(child) : plan;
        }
        return plan.apply(child);
    }

    private KubeApi counting(KubeApi api) {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                if (request.method().mutating()) {
                    writes.merge(request.path().substring(request.path().lastIndexOf('/') + 1), 1, Integer::sum);
                }
                return api.send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        };
    }

    /** Runs the sequences with these seeds. The operator must be ready. */
    void run(List<Long> seeds) {
        for (String namespace : List.of(PLANNED, DIRECT, NEW)) {
            var metadata = Json.parse("{\"metadata\":{\"name\":\"" + namespace + "\"}}");
            client.create(KindRef.assumed("v1", "Namespace"), "", metadata, "test");
        }
        for (int first = 0; first < seeds.size(); first += AT_ONCE) {
            List<Sequence> batch = seeds.subList(first, Math.min(seeds.size(), first + AT_ONCE)).stream()
                    .map(Sequence::of)
                    .toList();
            batch.forEach(sequence -> running.put(sequence.seed(), sequence));
            for (int step = 0; step < Sequence.STEPS; step++) {
                step(
                        batch.stream()
                                .filter(sequence -> running.containsKey(sequence.seed()))
                                .toList(),
                        step);
            }
            running.clear();
            for (Sequence sequence : batch) {
                delete(KindRef.of(POSITIONS), PLANNED, sequence);
                delete(sequence.kind().ref(), PLANNED, sequence);
                delete(sequence.kind().ref(), DIRECT, sequence);
            }
        }
    }

    /** What a step should lead to. */
    private record Expected(JsonObject child, boolean carriedOut, int writesBefore) {}

    private void step(List<Sequence> batch, int step) {
        var expected = new HashMap<Long, Expected>();
        for (Sequence sequence : batch) {
            expected.put(sequence.seed(), expected(sequence, step));
            var position = Json.parse("{\"metadata\":{\"name\":\"%s\"},\"spec\":{\"seed\":%d,\"step\":%d}}"
                    .formatted(sequence.name(), sequence.seed(), step));
            client.apply(KindRef.of(POSITIONS), key(PLANNED, sequence), position, "test", true);
        }
        for (Sequence sequence : batch) {
            assertThat(await.test(() -> Json.number(-1, position(sequence), "status", "step") == step))
                    .as("%s is reconciled", sequence)
                    .isTrue();
            Expected right = expected.get(sequence.seed());
            if (sequence.steps().get(step).foreign()) {
                // the event about the other client's write may still be on its way
                var _ = await.test(() -> difference(sequence, step, right).isEmpty());
            }
            difference(sequence, step, right).ifPresent(what -> {
                running.remove(sequence.seed());
                differences.add(sequence + ", step " + step + ": " + what + "\n  the plan changed "
                        + Json.diff(
                                sequence.steps().get(Math.max(0, step - 1)).desired(),
                                sequence.steps().get(step).desired()));
            });
        }
    }

    private Expected expected(Sequence sequence, int step) {
        int before = writes.getOrDefault(sequence.name(), 0);
        KindRef kind = sequence.kind().ref();
        if (sequence.steps().get(step).foreign()) {
            client.apply(kind, key(DIRECT, sequence), sequence.foreign(), "theirs", true);
            client.apply(kind, key(PLANNED, sequence), sequence.foreign(), "theirs", true);
        }
        JsonObject desired = sequence.steps().get(step).desired();
        if (sequence.kind() == ChildKind.SECRET && sequence.created() && step > 0) {
            desired = withCreatedValues(sequence, desired);
        }
        JsonObject twin = sequence.kind() == ChildKind.FIREWALL
                ? client.find(kind, key(DIRECT, sequence)).orElse(desired)
                : desired;
        JsonObject direct = apply(DIRECT, sequence, desired);
        JsonObject first =
                refused(direct) ? Json.with(new JsonObject(), "refused", direct.get("code")) : comparable(direct);
        states.put(new Position(sequence.seed(), step), Json.with(new JsonObject(), DIRECT, first));
        if (refused(direct) && IMMUTABLE.matcher(Json.text(direct, "message")).find()) {
            return new Expected(comparable(client.get(kind, key(DIRECT, sequence))), false, before);
        }
        if (sequence.shared()) {
            assertThat(refused(direct))
                    .as("%s has a valid object: %s", sequence, direct)
                    .isFalse();
            return new Expected(comparable(direct), true, before);
        }
        desired = withEmptyListsOf(twin, desired);
        JsonObject created = apply(NEW, sequence, desired);
        assertThat(refused(created))
                .as("%s has a valid object: %s", sequence, created)
                .isFalse();
        if (refused(direct) || !comparable(direct).equals(comparable(created))) {
            delete(kind, DIRECT, sequence);
            direct = apply(DIRECT, sequence, desired);
        }
        return new Expected(comparable(direct), true, before);
    }

    /** A Secret keeps the type with which it was created, and each key until it is overwritten. */
    private JsonObject withCreatedValues(Sequence sequence, JsonObject desired) {
        JsonObject twin = client.get(sequence.kind().ref(), key(DIRECT, sequence));
        JsonObject data = Json.object(twin, "data");
        JsonObject kept = createdKeys.computeIfAbsent(
                sequence.seed(),
                seed -> Json.object(states.get(new Position(seed, 0)), DIRECT, "data")
                        .deepCopy());
        kept.entrySet().removeIf(entry -> !entry.getValue().equals(data.get(entry.getKey())));
        JsonObject created = Json.with(Json.with(new JsonObject(), "data", kept), "type", twin.get("type"));
        return Json.merged(created, desired).getAsJsonObject();
    }

    /** Nobody owns an empty list that is merged by items, so neither a plan nor a direct apply can remove it. */
    private static JsonObject withEmptyListsOf(JsonObject child, JsonObject desired) {
        JsonObject object = desired.deepCopy();
        for (String list : List.of("rules", "zones")) {
            if (Json.at(desired, "spec", list) == null && new JsonArray().equals(Json.at(child, "spec", list))) {
                Json.object(object, "spec").add(list, new JsonArray());
            }
        }
        return object;
    }

    private Optional<String> difference(Sequence sequence, int step, Expected expected) {
        JsonObject reconciled =
                Json.objects(position(sequence), "status", "conditions").get(0);
        if (Json.text(reconciled, "status").equals("True") != expected.carriedOut()) {
            return Optional.of(
                    "Reconciled is " + Json.text(reconciled, "status") + ": " + Json.text(reconciled, "message"));
        }
        JsonObject child = comparable(client.get(sequence.kind().ref(), key(PLANNED, sequence)));
        states.get(new Position(sequence.seed(), step)).add(PLANNED, child);
        if (!child.equals(expected.child())) {
            return Optional.of("the child has " + Json.diff(expected.child(), child) + " instead of "
                    + Json.diff(child, expected.child()));
        }
        Sequence.Step now = sequence.steps().get(step);
        boolean repeated = step > 1
                && expected.carriedOut()
                && !sequence.shared()
                && now.desired().equals(sequence.steps().get(step - 1).desired());
        return repeated && writes.getOrDefault(sequence.name(), 0) > expected.writesBefore()
                ? Optional.of("an unchanged object was sent again")
                : Optional.empty();
    }

    /** The reply to a direct apply. In the namespace for new objects it is a dry run. */
    private JsonObject apply(String namespace, Sequence sequence, JsonObject object) {
        var request = ApiRequest.of(
                        ApiRequest.Method.PATCH, sequence.kind().ref().path(key(namespace, sequence)))
                .with("fieldManager", "direct")
                .with("force", "true")
                .withBody("application/apply-patch+yaml", object.toString());
        try (ApiResponse response = admin.send(namespace.equals(NEW) ? request.with("dryRun", "All") : request)) {
            return Json.parse(response.text());
        }
    }

    private static boolean refused(JsonObject reply) {
        return Json.text(reply, "kind").equals("Status");
    }

    private JsonObject position(Sequence sequence) {
        return client.get(KindRef.of(POSITIONS), key(PLANNED, sequence));
    }

    private void delete(KindRef kind, String namespace, Sequence sequence) {
        var request = ApiRequest.of(ApiRequest.Method.DELETE, kind.path(key(namespace, sequence)));
        admin.send(request.with("propagationPolicy", "Background")).close();
    }

    private static ResourceKey key(String namespace, Sequence sequence) {
        return new ResourceKey(namespace, sequence.name());
    }

    /** An object without its identity, what the server allocates for it, and orders that have no meaning. */
    private static JsonObject comparable(JsonObject object) {
        JsonObject copy = object.deepCopy();
        copy.remove("status");
        JsonObject metadata = Json.object(copy, "metadata");
        Json.object(metadata, "annotations").remove("deprecated.daemonset.template.generation");
        Json.object(metadata, "annotations").remove("child.operatorlib.io/positions.plans.example.com");
        Json.object(metadata, "annotations").remove("operatorlib.io/pending-record"); // no Job ends here
        if (Json.text(copy, "kind").equals("Job")) {
            Json.object(copy, "spec").remove("selector");
            for (JsonObject labels : List.of(
                    Json.object(metadata, "labels"), Json.object(copy, "spec", "template", "metadata", "labels"))) {
                labels.keySet().removeIf(name -> name.endsWith("controller-uid") || name.endsWith("job-name"));
            }
        }
        metadata.entrySet()
                .removeIf(member -> !Set.of("labels", "annotations").contains(member.getKey())
                        || member.getValue().getAsJsonObject().isEmpty());
        if (Json.text(copy, "kind").equals("Service")) {
            Json.object(copy, "spec").keySet().removeAll(Set.of("clusterIP", "clusterIPs"));
            Json.objects(copy, "spec", "ports").forEach(port -> port.addProperty("nodePort", port.has("nodePort")));
        }
        sort(Json.object(copy, "spec"), "ports");
        for (JsonObject workload : List.of(copy, Json.object(copy, "spec", "jobTemplate"))) {
            JsonObject pod = Json.object(workload, "spec", "template", "spec");
            sort(pod, "volumes");
            for (JsonObject container : Json.objects(pod, "containers")) {
                boolean defined = false;
                for (JsonObject variable : Json.objects(container, "env")) {
                    variable.addProperty(
                            "expanded", defined && Json.text(variable, "value").equals("$(A)"));
                    defined |= Json.text(variable, "name").equals("A");
                }
                sort(container, "env");
                sort(container, "ports");
                // unlike a direct apply, a plan keeps the stored spelling of an equal amount
                Json.object(container, "resources", "limits")
                        .asMap()
                        .replace("memory", new JsonPrimitive("1073741824"), new JsonPrimitive("1Gi"));
            }
        }
        return copy;
    }

    private static void sort(JsonObject parent, String list) {
        if (parent.get(list) instanceof JsonArray items) {
            items.asList()
                    .sort(Comparator.comparing(item ->
                            Json.text(item, "name") + Json.at(item, "containerPort") + Json.text(item, "protocol")));
        }
    }

    /** Runs sequences on the API server for tests, in virtual time. */
    static PlanTrial simulated(List<Long> seeds) {
        try (var sim = Sim.seeded(1)) {
            var server = ApiServer.create(sim.scheduler());
            var trial = new PlanTrial(server.as(Caller.ADMIN), holds -> {
                sim.changed();
                for (int i = 0; i < 100 && !holds.getAsBoolean(); i++) {
                    sim.pass(Duration.ofMillis(200));
                }
                return holds.getAsBoolean();
            });
            var operator = new AtomicReference<RunningOperator>();
            sim.operator(
                    () -> server.as(Caller.user("planner", Caller.MASTERS)),
                    ports -> operator.set(trial.start(ports.environment().kubeApi(), ports.scheduler())));
            sim.eventually(
                    Duration.ofMinutes(1),
                    "the operator is ready",
                    () -> operator.get() != null && operator.get().ready());
            trial.run(seeds);
            return trial;
        }
    }

    /** The first seeds and some further ones, or only those of the property {@code operatorlib.plans.seeds}, separated by commas. */
    static List<Long> seeds(int count, long... further) {
        String only = System.getProperty("operatorlib.plans.seeds", "");
        return only.isEmpty()
                ? LongStream.concat(Samples.seeds(0, count), LongStream.of(further))
                        .distinct()
                        .boxed()
                        .toList()
                : Stream.of(only.split(",")).map(Long::valueOf).toList();
    }

    /** Fails with all differences. */
    void assertNoDifference() {
        assertThat(String.join("\n", differences))
                .as("%d sequences differ; replay some with -Doperatorlib.plans.seeds=1,2", differences.size())
                .isEmpty();
    }
}
