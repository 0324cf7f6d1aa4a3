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
 */
public final class SecretRotation {
    private static final String ROTATED_FOR = "operatorlib.io/rotated-for";

    /** Stands in place of the UID, so that the user's record also holds for a resource that is created again. */
    private static final String BY_HAND = "user";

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
    static Optional<StepRefusedException> findRefusal(ObjectRef target, JsonObject supplied, GeneratedSecret secret) {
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

    /** Tells whether a resource finds values that are not those of its request, and keeps them: they have no record, or that of an earlier resource. */
    static boolean isPassedOver(JsonObject live, GeneratedSecret secret, String uid) {
        String request = secret.rotationRequest().orElse("");
        return !request.isEmpty()
                && !read(live).startsWith(uid + "/")
                && !read(live).endsWith(format(request, ""));
    }

    /** Tells whether the resource has changed its request since the values were drawn. */
    static boolean isDue(JsonObject live, GeneratedSecret secret, String uid) {
        String request = secret.rotationRequest().orElse("");
        return !request.isEmpty()
                && read(live).startsWith(uid + "/")
                && !read(live).equals(format(request, uid));
    }

    /** Adds the request to a Secret that is about to be written. The last request stays when a user withdraws it. */
    static void record(JsonObject json, GeneratedSecret secret, String uid) {
        secret.rotationRequest()
                .filter(request -> !request.isEmpty() || !read(json).startsWith(uid + "/"))
                .ifPresent(request -> SecretDocument.put(json, "annotations", ROTATED_FOR, format(request, uid)));
    }

    private static String read(JsonObject secret) {
        return Json.text(secret, "metadata", "annotations", ROTATED_FOR);
    }

    private static String format(String request, String uid) {
        return uid + "/" + Remembered.hash(new JsonPrimitive(request));
    }
}
