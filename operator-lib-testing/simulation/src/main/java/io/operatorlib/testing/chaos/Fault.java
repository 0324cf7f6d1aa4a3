package io.operatorlib.testing.chaos;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A fault that {@link Chaos} injects at random times: a momentary one, for example the deletion of a pod, or a lasting one,
 * for example a network partition.
 *
 * <pre>{@code
 * Fault.once("the page is deleted", Fault.Kind.CONFIGURATION, (sim, cluster, choice) -> cluster.delete(PAGE))
 * }</pre>
 *
 * <p>It makes its random choices, for example which pod to kill, by the given random number generator, so that a replay
 * makes the same choices.
 *
 * @param name the name in schedules and reports; do not change it, or stored schedules cannot be replayed
 * @param kind what is affected
 * @param lasting whether it lasts for a while
 * @param destroys whether it destroys something for good; see {@link #destructive}
 * @param never the kinds of write that the operator cannot make during the fault, with the reason; see {@link #excludes}
 * @param harm injects the fault
 */
public record Fault<W>(
        String name, Kind kind, boolean lasting, boolean destroys, Map<String, String> never, Harm<W> harm) {
    /** A corrupt value; base64, so that it is valid in a Secret, too. */
    private static final String CORRUPT = "c3BvaWx0";

    /** All writes to the API server, for {@link #excludes}. */
    public static final String REQUESTS = "request";

    /** All writes and external actions, for {@link #excludes}. */
    public static final String EFFECTS = "effect";

    /** What a fault affects. */
    public enum Kind {
        PODS,
        CONFIGURATION,
        NETWORK,
        API_SERVER,
        OPERATOR
    }

    /** Injects a momentary fault. It can send requests and let simulated time pass. */
    @FunctionalInterface
    public interface Act<W> {
        void on(Sim sim, W world, RandomGenerator choice);
    }

    /** Injects a lasting fault, and returns the code that ends it. It can send requests and let simulated time pass. */
    @FunctionalInterface
    public interface Harm<W> {
        Runnable on(Sim sim, W world, RandomGenerator choice);
    }

    /**
     * The end of a fault that knows whether it found something to affect. Every other fault counts as injected.
     *
     * @param injected is asked after the end
     */
    record Ending(Runnable end, BooleanSupplier injected) implements Runnable {
        /** The end of a fault that found nothing to affect. */
        static final Ending MISSED = new Ending(() -> {}, () -> false);

        @Override
        public void run() {
            end.run();
        }
    }

    /** A momentary fault that affects a random one of some things, if there is one. */
    static <W, T> Fault<W> onAny(String name, Kind kind, BiFunction<Sim, W, List<T>> things, Hit<W, T> hit) {
        return new Fault<>(name, kind, false, false, Map.of(), (sim, world, choice) -> {
            boolean injected = any(things.apply(sim, world), choice)
                    .filter(thing -> hit.on(world, thing, choice))
                    .isPresent();
            return new Ending(() -> {}, () -> injected);
        });
    }

    /** Affects one thing, and tells whether that was possible. */
    interface Hit<W, T> {
        boolean on(W world, T thing, RandomGenerator choice);
    }

    /** Injects the fault, and returns the code that ends it. */
    Runnable inject(Sim sim, W world, RandomGenerator choice) {
        return harm.on(sim, world, choice);
    }

    /**
     * A momentary fault.
     *
     * @param name the name in schedules and reports
     */
    public static <W> Fault<W> once(String name, Kind kind, Act<W> act) {
        return new Fault<>(name, kind, false, false, Map.of(), (sim, world, choice) -> {
            act.on(sim, world, choice);
            return () -> {};
        });
    }

    /**
     * A fault that lasts for a while.
     *
     * @param name the name in schedules and reports
     */
    public static <W> Fault<W> lasting(String name, Kind kind, Harm<W> harm) {
        return new Fault<>(name, kind, true, false, Map.of(), harm);
    }

    /**
     * Evicts a pod, like a drain of its node, if its PodDisruptionBudget allows it.
     *
     * @param cluster gets the fixture's cluster
     * @param pods the API path of the collection
     */
    public static <W> Fault<W> eviction(Function<W, SimCluster> cluster, String pods) {
        return onAny(
                "a pod is evicted",
                Kind.PODS,
                (_, world) -> cluster.apply(world).list(pods),
                (world, pod, _) -> cluster.apply(world).evict(path(pods, pod)));
    }

    /**
     * Deletes an object that has an owner, as a user would by mistake.
     *
     * @param cluster gets the fixture's cluster
     * @param collection the API path of the collection, for example {@code /api/v1/namespaces/default/configmaps}
     */
    public static <W> Fault<W> deletion(Function<W, SimCluster> cluster, String collection) {
        return onAny(
                "one of the " + plural(collection) + " is deleted",
                Kind.CONFIGURATION,
                (_, world) -> owned(cluster.apply(world), collection),
                (world, object, _) -> {
                    cluster.apply(world).delete(path(collection, object));
                    return true;
                });
    }

    /**
     * Corrupts or removes one value in the data of a ConfigMap or Secret that has an owner.
     *
     * @param cluster gets the fixture's cluster
     * @param collection the API path of the collection
     */
    public static <W> Fault<W> corruption(Function<W, SimCluster> cluster, String collection) {
        return onAny(
                "one of the " + plural(collection) + " is spoilt",
                Kind.CONFIGURATION,
                (_, world) -> owned(cluster.apply(world), collection).stream()
                        .filter(object -> !data(object).isEmpty())
                        .toList(),
                (world, object, choice) -> {
                    var key = any(List.copyOf(data(object).keySet()), choice).orElseThrow();
                    var data = new JsonObject();
                    data.add(key, choice.nextBoolean() ? new JsonPrimitive(CORRUPT) : JsonNull.INSTANCE);
                    var patch = new JsonObject();
                    patch.add("data", data);
                    return cluster.apply(world).patchIfThere(path(collection, object), patch.toString());
                });
    }

    /**
     * Patches an object that has an owner, as a user would by mistake.
     *
     * @param name the name in schedules and reports
     * @param cluster gets the fixture's cluster
     * @param collection the API path of the collection
     * @param mergePatch a JSON merge patch
     */
    public static <W> Fault<W> edit(
            String name, Function<W, SimCluster> cluster, String collection, String mergePatch) {
        return onAny(
                name,
                Kind.CONFIGURATION,
                (_, world) -> owned(cluster.apply(world), collection),
                (world, object, _) -> cluster.apply(world).patchIfThere(path(collection, object), mergePatch));
    }

    /**
     * Restores the API server from a backup that is as old as the fault lasts, and restarts the operator, as Kubernetes
     * requires of all clients after a restore. For fixtures in which only users and the operator write: simulated kubelets
     * and pods are not restored.
     *
     * @param cluster gets the fixture's cluster
     */
    public static <W> Fault<W> restoration(Function<W, SimCluster> cluster) {
        return Fault.<W>lasting("an older backup is restored", Kind.API_SERVER, (sim, world, _) -> {
                    var backup = cluster.apply(world).server().backup();
                    return () -> {
                        backup.run();
                        sim.crash();
                    };
                })
                .destructive();
    }

    private static String plural(String collection) {
        return collection.substring(collection.lastIndexOf('/') + 1);
    }

    private static String path(String collection, JsonObject object) {
        return collection + "/" + object.getAsJsonObject("metadata").get("name").getAsString();
    }

    private static List<JsonObject> owned(SimCluster cluster, String collection) {
        var objects = new ArrayList<>(cluster.list(collection));
        objects.removeIf(object -> !object.getAsJsonObject("metadata").has("ownerReferences"));
        return objects;
    }

    private static JsonObject data(JsonObject object) {
        var data = object.getAsJsonObject("data");
        return data == null ? new JsonObject() : data;
    }

    /** A random item of a list; empty if the list is. */
    static <T> Optional<T> any(List<T> things, RandomGenerator choice) {
        return things.isEmpty() ? Optional.empty() : Optional.of(things.get(choice.nextInt(things.size())));
    }

    /**
     * This fault, marked as one that destroys something for good. The end of a run with such a fault is not compared with
     * the end of a run without faults.
     */
    public Fault<W> destructive() {
        return new Fault<>(name, kind, lasting, true, never, harm);
    }

    /**
     * This fault, with a kind of write that the operator cannot make while the fault lasts. {@link ChaosReport#missing}
     * then does not list the two as a combination that was never tested.
     *
     * @param writes {@code create}, {@code delete}, {@code patch}, {@code replace}, {@code status}, the first two words of
     *     an external action, {@link #REQUESTS} or {@link #EFFECTS}
     * @param why the reason, for reports
     */
    public Fault<W> excludes(String writes, String why) {
        var all = new TreeMap<>(never);
        all.put(writes, why);
        return new Fault<>(name, kind, lasting, destroys, all, harm);
    }

    /** Why the operator cannot make a write of this kind during the fault; empty if it can. */
    Optional<String> whyNot(String effect, boolean request) {
        return Stream.of(effect, request ? REQUESTS : effect, EFFECTS)
                .filter(never::containsKey)
                .map(never::get)
                .findFirst();
    }
}
