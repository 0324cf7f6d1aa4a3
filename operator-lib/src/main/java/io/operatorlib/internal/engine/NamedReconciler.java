package io.operatorlib.internal.engine;

import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.internal.kube.ChildRecord;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;

/** Carries the name of a controller, because the components of {@link Controller} cannot become more. */
public record NamedReconciler<S, T>(String name, Reconciler<S, T> reconciler) implements Reconciler<S, T> {
    public NamedReconciler {
        Names.requirePrintable("a controller", name);
        Names.requireLabelOrEmpty("a controller", name);
        Objects.requireNonNull(reconciler);
    }

    /** The name of a controller; empty if it has none. */
    public static String nameOf(Controller<?, ?> controller) {
        return controller.reconciler() instanceof NamedReconciler<?, ?> named ? named.name : "";
    }

    /** Throws {@link IllegalStateException} if two controllers of one kind have the same name. */
    public static void requireDistinct(List<Controller<?, ?>> controllers) {
        var taken = new HashSet<String>();
        for (Controller<?, ?> controller : controllers) {
            String name = nameOf(controller);
            if (!name.isEmpty() && !taken.add(ChildRecord.identify(KindRef.of(controller.kind()), name))) {
                throw new IllegalStateException(
                        "two controllers of " + controller.kind() + " are named " + name + ": rename the new one");
            }
        }
    }

    @Override
    public Plan<T> reconcile(Observed<S, T> seen) {
        return reconciler.reconcile(seen);
    }
}
