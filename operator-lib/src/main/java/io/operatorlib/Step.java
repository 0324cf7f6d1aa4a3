package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One step of a {@link Plan}. */
public sealed interface Step {

    /** Creates an object that must not exist yet; where it does, the step fails with {@code AlreadyExists}. */
    record Create(KubernetesObject object) implements Step {}

    /** Server-side apply; skipped where the live object already is what our field manager would make of it. */
    record Apply(KubernetesObject object) implements Step {}

    /**
     * Merge-patches the object with that UID; skipped where it would change nothing. A {@code null} value removes.
     */
    record Patch(Target target, Map<String, ?> patch) implements Step {}

    /** Like {@link Patch}, but lists of items with names are merged by their names. */
    record PatchItems(Target target, Map<String, ?> patch) implements Step {}

    /**
     * Deletes the object with that UID and, where given, that resource version. An object that is gone is a success. The
     * objects that it owns are deleted in the background.
     *
     * @param grace the grace period; null for the object's own
     */
    record Delete(
            Target target,
            @Nullable String resourceVersion,
            @Nullable Duration grace) implements Step {}

    /** Like {@link Delete}, with another fate for the objects that it owns. */
    record DeleteWithPropagation(Target target, DeletionPropagation propagation) implements Step {}

    /** Runs an {@link ExternalAction}. */
    @SuppressWarnings("deprecation") // the component keeps its type for programs that use the former name
    record Perform(Act act) implements Step {}

    /** An observed object. */
    record Target(Class<? extends KubernetesObject> type, ResourceKey key, String uid) {}
}
