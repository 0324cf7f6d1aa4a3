package io.operatorlib.internal.formats;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.Optional;

/**
 * Keeps a claim or a Secret from the garbage collector until a cleanup has ended.
 *
 * <p><b>Format.</b> The child has a second owner reference, to itself. The garbage collector deletes no object that has a living owner, so a deletion in
 * the foreground only removes the reference to the resource. The {@link #ANNOTATION} then still tells whose child it is: {@code UID/finalizer}.
 *
 * @param uid that of the resource
 * @param finalizer the hold ends when the resource loses it
 */
public record CleanupHold(String uid, String finalizer) {
    public static final String ANNOTATION = "operatorlib.io/held-for";

    /** The key with which a resource remembers that it is deleted in the foreground. Its value is the resource's UID. */
    public static final String FOREGROUND = Remembered.hashed("child.deletion", "foreground");

    /** The hold of an object. A copy or a restored object has the annotation, but is not its own owner. */
    public static Optional<CleanupHold> of(JsonObject object) {
        String value = Json.text(object, "metadata", "annotations", ANNOTATION);
        int slash = value.indexOf('/');
        return slash > 0
                        && Json.objects(object, "metadata", "ownerReferences").stream()
                                .anyMatch(owner -> isItself(owner, object))
                ? Optional.of(new CleanupHold(value.substring(0, slash), value.substring(slash + 1)))
                : Optional.empty();
    }

    /** The UID of the resource in a formatted hold. A plain UID is returned as it is. */
    public static String readUid(String owner) {
        int slash = owner.indexOf('/');
        return slash < 0 ? owner : owner.substring(0, slash);
    }

    /** Tells whether an owner reference names the object that has it. */
    public static boolean isItself(JsonObject owner, JsonObject object) {
        return !Json.uid(object).isEmpty() && Json.text(owner, "uid").equals(Json.uid(object));
    }

    /** The value of the annotation. No UID has a slash, so the caches can index it beside those of owners. */
    public String format() {
        return uid + "/" + finalizer;
    }
}
