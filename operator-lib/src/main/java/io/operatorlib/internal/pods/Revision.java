package io.operatorlib.internal.pods;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.internal.fields.LiveOrder;
import io.operatorlib.internal.fields.OwnAnnotations;
import io.operatorlib.internal.fields.SpecComparison;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The hashes that identify the input of a workload. They are stored, so they must be the same in every release.
 *
 * @param written the hash for the annotation: of the spec in the order in which it is stored
 * @param planned of the spec in the order of the plan
 * @param normal the same for all orders with the same meaning, and for a Job in all shards
 * @param ofSpec false if the input is a text that the reconciler has chosen
 */
public record Revision(String written, String planned, String normal, boolean ofSpec) {
    public static final String ANNOTATION = "operatorlib.io/revision";

    /** A label with the revision that has been complete. An annotation would raise the generation of a Deployment. */
    public static final String COMPLETED = "operatorlib.io/completed-revision";

    /** On a Job: the hash of the spec that the operator has sent. An admission webhook may have changed the spec since. */
    public static final String SUBMITTED = "operatorlib.io/submitted-spec";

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
        boolean isJob = desired instanceof V1Job;
        Optional<JsonObject> other =
                live.filter(stored -> !of(stored).equals(Optional.of(planned))).map(Codec.SHARED::encodeObject);
        if (other.isEmpty() && !isJob) {
            return new Revision(planned, planned, planned, true); // there is no stored order to compare with
        }
        other.ifPresent(stored -> LiveOrder.keep(json, stored));
        String written = other.isEmpty() ? planned : Remembered.hash(spec);
        if (isJob && other.isPresent()) {
            // a Job that differs only in the claim of a shard has the same input
            String claimed = Remembered.hash(withClaimOf(Json.object(other.get(), "spec"), spec.deepCopy()));
            written = live.flatMap(Revision::of).filter(claimed::equals).orElse(written);
        }
        JsonObject normal = LiveOrder.normalize(spec);
        return new Revision(
                written, planned, Remembered.hash(isJob ? withClaimOf(new JsonObject(), normal) : normal), true);
    }

    /** The revision of a desired Job, apart from any stored one. */
    public static Revision ofJob(JsonObject job) {
        JsonObject spec = Json.object(job, "spec");
        String planned = Remembered.hash(spec);
        String normal = Remembered.hash(withClaimOf(new JsonObject(), LiveOrder.normalize(spec.deepCopy())));
        return new Revision(planned, planned, normal, true);
    }

    /** Replaces a shard's label and annotations in the pod template of a spec. A reconciler may pass them on from its resource. */
    private static JsonObject withClaimOf(JsonObject source, JsonObject spec) {
        JsonObject meta = Json.object(spec, "template", "metadata");
        for (String map : List.of("labels", "annotations")) {
            JsonObject entries = Json.object(meta, map);
            if (entries.keySet().removeIf(OwnAnnotations::isClaimOfShard) && entries.isEmpty()) {
                meta.remove(map); // as the codec leaves out an empty map
            }
            Json.object(source, "template", "metadata", map).asMap().forEach((key, value) -> {
                if (OwnAnnotations.isClaimOfShard(key)) {
                    entries.add(key, value);
                    meta.add(map, entries);
                }
            });
        }
        return spec;
    }

    /** The hash for {@link #SUBMITTED}. A rollout sets the TTL later, so that is left out. */
    public static String hashSubmitted(KubernetesObject job) {
        JsonObject spec = LiveOrder.normalize(Json.object(Codec.SHARED.encodeObject(job), "spec"));
        spec.remove("ttlSecondsAfterFinished");
        return Remembered.hash(spec);
    }

    /** Tells whether a Job was created with the desired spec, whatever an admission webhook has made of it. */
    static boolean wasCreatedFrom(KubernetesObject live, KubernetesObject desired) {
        return readAnnotation(live, SUBMITTED)
                .map(hash -> hash.equals(hashSubmitted(desired)))
                .orElseGet(() -> hasSpec(live, desired));
    }

    /** The annotation of a workload. */
    public static Optional<String> of(KubernetesObject workload) {
        return readAnnotation(workload, ANNOTATION);
    }

    static Optional<String> readAnnotation(KubernetesObject object, String name) {
        return Optional.ofNullable(object.getMetadata().getAnnotations()).map(all -> all.get(name));
    }

    /** Tells whether a workload has been complete with this input, whatever has become of its pods since. */
    public boolean wasCompleteIn(KubernetesObject live) {
        V1ObjectMeta meta = live.getMetadata();
        return meta.getDeletionTimestamp() == null
                && of(live).filter(this::is).isPresent()
                && Optional.ofNullable(meta.getLabels())
                        .map(all -> all.get(COMPLETED))
                        .filter(label -> label.equals(formatCompleted(of(live).orElseThrow(), live)))
                        .isPresent();
    }

    /** The value of {@link #COMPLETED}. With the UID, it does not count for a workload that was restored from a backup. */
    public static String formatCompleted(String hash, KubernetesObject live) {
        return hash + "." + live.getMetadata().getUid();
    }

    /** Tells whether a stored hash is of this input. */
    public boolean is(String hash) {
        return hash.equals(written) || hash.equals(planned) || hash.equals(normal);
    }

    /** Tells whether a workload has this input. Without the annotation, its own spec decides. */
    public boolean isIn(KubernetesObject live, KubernetesObject desired) {
        return of(live).map(this::is).orElseGet(() -> hasSpec(live, desired));
    }

    private static boolean hasSpec(KubernetesObject live, KubernetesObject desired) {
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
