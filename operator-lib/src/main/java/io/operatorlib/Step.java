package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.internal.kube.Remembered;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One step of a {@link Plan}. Later releases add no permitted subclass. */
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

    /** Like {@link Apply}, for a rollout that is {@link Rollout#autoscaled} or {@link Rollout#replaceable}. */
    record ApplyWorkload(KubernetesObject object, boolean autoscaled, boolean replaceable) implements Step {}

    /** Creates a Secret once: see {@link Plan#generate}. */
    record Generate(GeneratedSecret secret) implements Step {
        public Generate {
            if (secret.keys().isEmpty()) {
                throw new IllegalArgumentException(secret + " has nothing to generate: add .password(key)");
            }
        }
    }

    /** Stores a value on the resource, or removes it if it is null: see {@link Plan#remember}. */
    record Remember(String key, @Nullable String value) implements Step {
        public Remember {
            Remembered.check(key, value);
        }
    }

    /** Deletes the children of a kind that the plan does not contain; for null, see {@link Plan#prune()}. */
    record Prune(@Nullable ObjectKind<?> kind) implements Step {}

    /** Writes nothing, but protects an object from pruning. */
    record Keep(KubernetesObject object) implements Step {}

    /** Steps whose failure does not stop the steps after them. */
    record Independent(List<Step> steps) implements Step {
        public Independent {
            steps = List.copyOf(steps);
        }
    }

    /** Steps that are not carried out yet. Their objects are not pruned. */
    record Waiting(List<Step> steps) implements Step {
        public Waiting {
            steps = List.copyOf(steps);
        }
    }

    /** An observed object. */
    record Target(Class<? extends KubernetesObject> type, ResourceKey key, String uid) {}
}
