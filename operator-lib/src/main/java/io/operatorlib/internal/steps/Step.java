package io.operatorlib.internal.steps;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.ObjectKind;
import io.operatorlib.ResourceKey;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.external.ExternalWrite;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.steps.StepName.Kinds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One statement of a plan. Some steps have further steps as their {@link #parts}, so a plan is a tree.
 *
 * <p>To add a statement, add its record here, a method of {@code Plan} that appends the record, and a branch in the engine's {@code StepRunner}
 * that carries it out. A step that can wait also needs a branch in {@code StepRule}.
 */
public sealed interface Step {
    /** The name of the step in the log, the status and the metrics. It is the same in each attempt. */
    StepName name(Kinds kinds);

    /** The steps inside this one. */
    default List<Step> parts() {
        return List.of();
    }

    /** A step that names an object which the reconciler has built. */
    sealed interface OnBuilt extends Step {
        KubernetesObject object();

        @Override
        default StepName name(Kinds kinds) {
            return StepName.ofObject(StepName.Type.APPLY, kinds, object());
        }
    }

    /** A step that changes or deletes an object which the reconciler has observed. */
    sealed interface OnObserved extends Step {
        Target target();
    }

    /** An observed object. */
    record Target(Class<? extends KubernetesObject> type, ResourceKey key, String uid) {}

    /** A step that calls an external system through a handler. */
    sealed interface Action extends Step {
        ExternalAction action();

        /** The value that records the success, if the action is to run once. */
        Optional<Remember> record();

        @Override
        default StepName name(Kinds kinds) {
            return StepName.ofAction(action());
        }
    }

    // ---- objects of Kubernetes

    /** Creates an object that must not exist yet. */
    record Create(KubernetesObject object) implements OnBuilt {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofObject(StepName.Type.CREATE, kinds, object);
        }
    }

    /** Asks the API server whether it would create an object. That does not protect an object of this name from pruning. */
    record DryRun(KubernetesObject object, boolean withinQuota) implements Step {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofObject(StepName.Type.DRY_RUN, kinds, object);
        }
    }

    /** A server-side apply. */
    record Apply(KubernetesObject object) implements OnBuilt {}

    /**
     * The apply of a workload that needs more than one request.
     *
     * @param autoscaled whether the workload keeps the number of replicas that it has
     * @param replaceable whether it is deleted and created again if an immutable field has to change
     */
    record ApplyWorkload(KubernetesObject object, boolean autoscaled, boolean replaceable) implements OnBuilt {}

    /** Creates a Secret with random values once. */
    record Generate(GeneratedSecret secret) implements OnBuilt {
        public Generate {
            if (secret.keys().isEmpty()) {
                throw new IllegalArgumentException(secret + " has nothing to generate: add .password(key)");
            }
        }

        @Override
        public KubernetesObject object() {
            return secret.template();
        }

        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofObject(StepName.Type.GENERATE, kinds, object());
        }
    }

    /** Writes nothing, but protects an object from pruning. */
    record Keep(KubernetesObject object) implements OnBuilt {}

    /**
     * A merge patch, in which a null value removes its field.
     *
     * @param mergesItems whether lists of items with names are merged by their names
     */
    record Patch(Target target, Map<String, ?> patch, boolean mergesItems) implements OnObserved {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofTarget(StepName.Type.PATCH, kinds, target);
        }
    }

    /**
     * A deletion. An object that is gone already is a success.
     *
     * @param resourceVersion null if the object may have changed since it was observed
     * @param grace null for the object's own grace period
     */
    record Delete(
            Target target,
            @Nullable String resourceVersion,
            @Nullable Duration grace,
            DeletionPropagation propagation) implements OnObserved {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofTarget(StepName.Type.DELETE, kinds, target);
        }
    }

    /**
     * Deletes the children that the plan does not name.
     *
     * @param kind null for all kinds that hold no data
     */
    record Prune(@Nullable ObjectKind<?> kind) implements Step {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.of(kind == null ? "Prune" : "Prune " + kind.kind());
        }
    }

    /** Stores a value on the resource, or removes it if it is null. */
    record Remember(String key, @Nullable String value) implements Step {
        public Remember {
            Remembered.check(key, value);
        }

        @Override
        public StepName name(Kinds kinds) {
            return StepName.of((value == null ? "Forget " : "Remember ") + key);
        }
    }

    // ---- external systems

    /** Runs an action of the author. */
    record Perform(ExternalAction action, Optional<Remember> record) implements Action {}

    /** Wants an external object. Before the plan runs, the engine replaces this step by the writes and the wait that a listing calls for. */
    record ApplyExternal(ExternalKind<?> kind, String objectName, Object wanted, Optional<Password> password)
            implements Step {
        /** Where the password of an object is. */
        public record Password(String secret, String key) {}

        public ApplyExternal {
            Objects.requireNonNull(wanted, "wanted");
            if (objectName.isEmpty()) {
                throw new IllegalArgumentException("the " + kind + " needs a name");
            }
        }

        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofAction(this);
        }

        @Override
        public String toString() {
            return "the " + kind + " " + objectName;
        }
    }

    /** Deletes the external objects of a kind that the plan does not apply. It is replaced like an {@link ApplyExternal}. */
    record PruneExternal(ExternalKind<?> kind) implements Step {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofAction("the pruning of each " + kind);
        }
    }

    /** A step that takes the place of an {@link ApplyExternal} or a {@link PruneExternal}. */
    sealed interface Expanded extends Step {
        /** Tells whether it follows from what the plan has left out. It then waits for the same things as the pruning of a child. */
        boolean prunes();
    }

    /** Makes one write of an external object. */
    record WriteExternal(ExternalWrite action, Optional<Remember> record) implements Action, Expanded {
        @Override
        public boolean prunes() {
            return action.deletes();
        }
    }

    /**
     * Stores the library's records of external objects, all in one write.
     *
     * @param changes a null value removes its key
     */
    record RecordExternal(Map<String, @Nullable String> changes, boolean prunes) implements Expanded {
        /** How messages name this step. */
        public static final String WORK = "the recording of the external objects";

        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofAction(WORK);
        }
    }

    /**
     * Stands for an external write on which a user has to decide. It fails, with a Warning Event.
     *
     * @param write such as "the creation of the queue orders"
     * @param reason for the condition {@code Reconciled} and the Event
     */
    record RefuseExternal(String write, String reason, String message, boolean prunes) implements Expanded {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofAction(write);
        }
    }

    // ---- the order of steps

    /** Ends its sequence, unless it is ready. */
    record Wait(boolean ready, String what) implements Step {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.of("Wait");
        }
    }

    /**
     * Does nothing, but marks the place of a report that tells of success, because it counts only if the steps before it allow that.
     *
     * @param claim a true condition other than {@code Ready}, or a Normal Event
     */
    record Report(Object claim) implements Step {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.of("Report");
        }
    }

    /** A step whose parts the library has planned from the observation. They run as one, and have no order among the author's steps. */
    sealed interface Compound extends Step {
        Facts facts();
    }

    /**
     * A rollout, with the writes that it needs now.
     *
     * @param workload has the kind, the namespace, the name and the spec
     * @param parts none for a Job that has succeeded and is gone
     * @param complete whether the step is done
     * @param progress a message for people
     * @param awaited whether all later steps wait until the rollout is complete
     */
    record RollOut(
            KubernetesObject workload,
            List<Step> parts,
            boolean complete,
            String progress,
            boolean awaited,
            Facts facts)
            implements Compound {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofObject(StepName.Type.APPLY, kinds, workload);
        }
    }

    /**
     * An action that runs once for the data of claims.
     *
     * @param key that of the mark, and of the record on the resource
     * @param parts what is left to do now: the action, and the writes of its mark
     * @param obstacle why the action cannot run yet
     */
    record PerformOnClaims(ExternalAction action, String key, List<Step> parts, Optional<String> obstacle, Facts facts)
            implements Compound {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.ofAction(action);
        }
    }

    /** Applies that are sent at the same time. */
    record Together(List<Apply> applies) implements Step {
        @Override
        public List<Step> parts() {
            return List.copyOf(applies);
        }

        @Override
        public StepName name(Kinds kinds) {
            return StepName.of(
                    applies.stream().map(apply -> apply.name(kinds).text()).collect(Collectors.joining(", ")));
        }
    }

    /** A sequence of its own, which does not hold back the sequence around it. */
    record Independent(List<Step> parts) implements Step {
        @Override
        public StepName name(Kinds kinds) {
            return StepName.of("Independent part");
        }
    }
}
