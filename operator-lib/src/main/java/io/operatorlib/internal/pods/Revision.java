package io.operatorlib.internal.pods;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.internal.engine.fields.LiveOrder;
import io.operatorlib.internal.engine.fields.SpecComparison;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Remembered;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The hashes that identify the input of a workload. They are stored, so they must be the same in every release.
 *
 * @param written the hash for the annotation: of the spec in the order in which it is stored
 * @param planned of the spec in the order of the plan
 * @param normal the same for all orders with the same meaning
 * @param ofSpec false if the input is a text that the reconciler has chosen
 */
public record Revision(String written, String planned, String normal, boolean ofSpec) {
    public static final String ANNOTATION = "operatorlib.io/revision";

    /** The revision of a text. */
    public static Revision ofText(String input) {
        String hash = Remembered.hash(new JsonPrimitive(input));
        return new Revision(hash, hash, hash, false);
    }

    /** The revision of a desired workload. */
    public static Revision ofWorkload(KubernetesObject desired, Optional<? extends KubernetesObject> live) {
        JsonObject json = Codec.SHARED.encodeObject(desired);
        JsonObject spec = Json.object(json, "spec");
        String planned = Remembered.hash(spec);
        live.filter(stored -> !of(stored).equals(Optional.of(planned)))
                .ifPresent(stored -> LiveOrder.keep(json, Codec.SHARED.encodeObject(stored)));
        return new Revision(Remembered.hash(spec), planned, Remembered.hash(LiveOrder.normalize(spec)), true);
    }

    /** The annotation of a workload. */
    public static Optional<String> of(KubernetesObject workload) {
        return Optional.ofNullable(workload.getMetadata().getAnnotations()).map(all -> all.get(ANNOTATION));
    }

    /** Tells whether a stored hash is of this input. */
    public boolean is(String hash) {
        return hash.equals(written) || hash.equals(planned) || hash.equals(normal);
    }

    /** Tells whether a workload has this input. Without the annotation, its own spec decides. */
    public boolean isIn(KubernetesObject live, KubernetesObject desired) {
        return of(live).map(this::is).orElseGet(() -> hasSpec(live, desired));
    }

    static boolean hasSpec(KubernetesObject live, KubernetesObject desired) {
        return compare(desired, live, SpecComparison::matches);
    }

    /** Compares two workloads, apart from orders that have no meaning. */
    static <R> R compare(
            KubernetesObject desired, KubernetesObject live, BiFunction<JsonObject, JsonObject, R> comparison) {
        JsonObject wanted = Codec.SHARED.encodeObject(desired);
        JsonObject stored = Codec.SHARED.encodeObject(live);
        LiveOrder.keep(wanted, stored);
        return comparison.apply(wanted, stored);
    }
}
