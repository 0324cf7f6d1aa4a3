package io.operatorlib.testing.internal.state;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Set;

/**
 * The cluster at the end of a step.
 *
 * @param before the objects at the start of the step
 * @param replaced the claims and Secrets that were deleted and created again during the step
 * @param changing the fields that had not stopped changing
 */
public record Snapshot(
        List<JsonObject> objects,
        List<JsonObject> before,
        Set<ObjectId> replaced,
        Set<Field> changing,
        Restarts.Pods pods) {
    /** The annotation that is set and removed to cause a conflict. Operators may copy it to other objects. */
    public static final String CONFLICT_ANNOTATION = "crash-test.operatorlib.io/conflict";

    /** A snapshot in which restarts are not followed. */
    public Snapshot(List<JsonObject> objects, List<JsonObject> before, Set<ObjectId> replaced, Set<Field> changing) {
        this(objects, before, replaced, changing, Restarts.Pods.NONE);
    }

    public static Snapshot of(List<JsonObject> objects) {
        return new Snapshot(objects, List.of(), Set.of(), Set.of());
    }
}
