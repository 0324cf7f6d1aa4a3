package io.operatorlib.internal.steps;

import io.kubernetes.client.common.KubernetesObject;
import java.util.function.UnaryOperator;

/**
 * Says which step or which work of the library is meant, as text for people and as values for programs.
 *
 * @param kind that of the object which the step writes; empty if it writes none
 * @param subject the name of that object, the text of an action, or the name of other work
 */
public record StepName(Type type, String kind, String subject) {
    /** The call of the reconciler, and the check of its plan. */
    public static final StepName PLAN = new StepName(Type.PLAN, "", "Plan");

    /** What a step does. */
    public enum Type {
        CREATE("Create "),
        DRY_RUN("DryRun "),
        GENERATE("Generate "),
        APPLY("Apply "),
        PATCH("Patch "),
        DELETE("Delete "),
        ACTION("Perform "),
        PLAN(""),
        OTHER("");

        private final String prefix;

        Type(String prefix) {
            this.prefix = prefix;
        }
    }

    /** Names the kinds of objects. The class alone does not tell that of a custom resource, but its controller knows. */
    public interface Kinds {
        String nameKind(KubernetesObject built);

        String nameKind(Step.Target observed);
    }

    /** The name of work that writes no single object, and runs no action. */
    public static StepName of(String work) {
        return new StepName(Type.OTHER, "", work);
    }

    static StepName ofObject(Type type, Kinds kinds, KubernetesObject object) {
        return new StepName(
                type,
                kinds.nameKind(object),
                String.valueOf(object.getMetadata().getName()));
    }

    static StepName ofTarget(Type type, Kinds kinds, Step.Target target) {
        return new StepName(type, kinds.nameKind(target), target.key().name());
    }

    /** The name of a step that calls an external system. */
    public static StepName ofAction(Object action) {
        return new StepName(Type.ACTION, "", String.valueOf(action));
    }

    /** Tells whether the step writes one object, or tries that in a dry run. */
    public boolean writes() {
        return !kind.isEmpty();
    }

    /** Tells whether the step creates an object, or tries that in a dry run. */
    public boolean creates() {
        return type == Type.CREATE || type == Type.DRY_RUN || type == Type.GENERATE;
    }

    /** The same name with a changed text of its action or work. The name of an object is public, and programs compare it. */
    public StepName conceal(UnaryOperator<String> concealer) {
        return writes() ? this : new StepName(type, kind, concealer.apply(subject));
    }

    /** Such as {@code Apply Service hello}. */
    public String text() {
        return kind.isEmpty() ? type.prefix + subject : type.prefix + kind + " " + subject;
    }

    @Override
    public String toString() {
        return text();
    }
}
