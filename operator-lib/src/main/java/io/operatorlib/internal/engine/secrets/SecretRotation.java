package io.operatorlib.internal.engine.secrets;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The record of {@link GeneratedSecret#rotatedPer}: an annotation of the Secret with the UID of the resource and the hash of its last
 * request. The annotation is written together with the values, so the two always agree.
 *
 * <p><b>Guarantees.</b> A resource that is restored or created again keeps the values that it finds, because its UID is another one.
 * Values that were not drawn for the present request never pass for rotated.
 */
public final class SecretRotation {
    private static final String ROTATED_FOR = "operatorlib.io/rotated-for";

    /** Stands in place of the UID, so that the user's record also holds for a resource that is created again. */
    private static final String BY_HAND = "user";

    /** Precedes the UID while the values are not those of the request. A release that does not know it keeps the values too. */
    private static final String REFUSED = "refused-";

    private SecretRotation() {}

    /** Throws {@link IllegalArgumentException} for a plan that would change the values of a Secret again and again. */
    public static void checkPlan(List<Step> plan, Meta resource) {
        var deleted = new HashSet<ResourceKey>();
        var rotated = new HashSet<ResourceKey>();
        for (Step step : plan) {
            switch (step) {
                case Step.Delete delete
                when delete.target().type() == V1Secret.class ->
                    deleted.add(delete.target().key());
                case Step.Generate(var secret) -> {
                    ResourceKey key = StepTargets.key(secret.template(), BuiltInKinds.of(V1Secret.class), resource);
                    if (deleted.contains(key)) {
                        throw new IllegalArgumentException("the plan deletes and generates " + secret
                                + ": to rotate it, use GeneratedSecret.rotatedPer");
                    }
                    if (secret.rotationRequest().isPresent() && !rotated.add(key)) {
                        throw new IllegalArgumentException("two steps rotate " + secret
                                + ": generate all its keys in one step, or use two Secrets");
                    }
                }
                case Step.OnBuilt _,
                        Step.OnObserved _,
                        Step.Action _,
                        Step.DryRun _,
                        Step.Prune _,
                        Step.Remember _,
                        Step.ApplyExternal _,
                        Step.PruneExternal _,
                        Step.Expanded _,
                        Step.Wait _,
                        Step.Report _,
                        Step.Compound _,
                        Step.Together _,
                        Step.Independent _ -> {}
            }
        }
    }

    /** Refuses a request for a Secret that a user has supplied, until the user records on the Secret that it was carried out by hand. */
    static Optional<StepRefusedException> findRefusalOfSupplied(
            ObjectRef target, JsonObject supplied, GeneratedSecret secret) {
        return secret.rotationRequest()
                .filter(request -> !request.isEmpty())
                .map(request -> format(request, BY_HAND))
                .filter(record -> !read(supplied).equals(record))
                .map(record -> new StepRefusedException(
                        StepRefusedException.SECRET_PROTECTED,
                        target
                                + " is not rotated, because a user has supplied it: change its values by hand. Then withdraw"
                                + " the request, or annotate the Secret with " + ROTATED_FOR + "=" + record));
    }

    /**
     * Refuses the first request that a Secret gets from a resource, until a user changes or withdraws it. It may come from a new release of
     * the operator or from an old manifest, and data may need the present values.
     *
     * @param recorded the Secret after {@link #record}
     */
    static Optional<StepRefusedException> findRefusalOfFirst(
            ObjectRef target, JsonObject recorded, GeneratedSecret secret, String uid) {
        return secret.rotationRequest()
                .filter(request -> read(recorded).equals(format(request, REFUSED + uid)))
                .map(request -> new StepRefusedException(
                        StepRefusedException.SECRET_PROTECTED,
                        target
                                + " is not rotated, because this is its first request from this resource, and data may need its"
                                + " values. To rotate them, change the request once more. To keep them, withdraw the request, or"
                                + " annotate the Secret with " + ROTATED_FOR + "=" + format(request, BY_HAND)));
    }

    /** Tells whether the resource has changed its request since it last recorded one. */
    static boolean isDue(JsonObject live, GeneratedSecret secret, String uid) {
        String request = secret.rotationRequest().orElse("");
        return !request.isEmpty()
                && (read(live).startsWith(uid + "/") || read(live).startsWith(REFUSED + uid + "/"))
                && !read(live).endsWith(format(request, ""));
    }

    /**
     * Adds the request to a Secret that is about to be written. The last request that was carried out stays when a user withdraws it.
     *
     * @param keepsValues whether the Secret has values that only a rotation would replace
     */
    static void record(JsonObject json, GeneratedSecret secret, String uid, boolean keepsValues) {
        String request = secret.rotationRequest().orElse(null);
        if (request == null || (request.isEmpty() && read(json).startsWith(uid + "/"))) {
            return;
        }
        boolean refused = keepsValues
                && !request.isEmpty()
                && (read(json).startsWith(REFUSED) || !read(json).endsWith(format(request, "")))
                && !isDue(json, secret, uid);
        SecretDocument.put(json, "annotations", ROTATED_FOR, format(request, refused ? REFUSED + uid : uid));
    }

    private static String read(JsonObject secret) {
        return Json.text(secret, "metadata", "annotations", ROTATED_FOR);
    }

    private static String format(String request, String uid) {
        return uid + "/" + Remembered.hash(new JsonPrimitive(request));
    }
}
