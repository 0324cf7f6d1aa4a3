package io.operatorlib.internal.engine.secrets;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Remembered;

/**
 * The record of {@link GeneratedSecret#rotatedPer}: an annotation of the Secret with the UID of the resource and the hash of its last
 * request. The annotation is written together with the values, so the two always agree.
 *
 * <p><b>Guarantees.</b> A resource that is restored or created again keeps the values that it finds, because its UID is another one.
 */
final class SecretRotation {
    private static final String ROTATED_FOR = "operatorlib.io/rotated-for";

    private SecretRotation() {}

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
