package io.operatorlib.internal.engine;

import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.internal.compat.Rules;
import io.operatorlib.internal.engine.plan.DeclaredCleanup;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Names;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The name, the reconciler and the cleanups of a controller. They share one component of {@link Controller}, because a released
 * record cannot get more components.
 *
 * @param name empty if the controller has none
 * @param reconciler null until it is set
 */
public record DeclaredFunctions<S, T>(
        String name, @Nullable Reconciler<S, T> reconciler, List<DeclaredCleanup<S, T>> cleanups)
        implements Reconciler<S, T> {

    public static <S, T> DeclaredFunctions<S, T> of(Controller<S, T> controller) {
        return unpack(controller.reconciler());
    }

    private static <S, T> DeclaredFunctions<S, T> unpack(@Nullable Reconciler<S, T> component) {
        return component instanceof DeclaredFunctions<S, T> functions
                ? functions
                : new DeclaredFunctions<>("", component, List.of());
    }

    /** A reconciler with the name of its controller. */
    public static <S, T> Reconciler<S, T> named(String name, Reconciler<S, T> reconciler) {
        Names.requirePrintable("a controller", name);
        Names.requireLabelOrEmpty("a controller", name);
        return new DeclaredFunctions<>(name, Objects.requireNonNull(reconciler), List.of());
    }

    /** The component with another reconciler, which brings its own name. The cleanups stay. */
    public Reconciler<S, T> withReconciler(Reconciler<S, T> other) {
        DeclaredFunctions<S, T> given = unpack(other);
        return given.cleanups.equals(cleanups)
                ? other
                : new DeclaredFunctions<>(given.name, given.reconciler, cleanups);
    }

    /** The component with one more cleanup. */
    public Reconciler<S, T> withCleanup(DeclaredCleanup<S, T> cleanup) {
        if (hasCleanup(cleanup.finalizer())) {
            throw new IllegalArgumentException("the finalizer " + cleanup.finalizer()
                    + " has a cleanup already: join the two plans with Plan.and");
        }
        // ordinary cleanups run in the order of their declaration, and then those of external systems in the opposite
        // order
        var all = new ArrayList<>(cleanups);
        all.add((int) cleanups.stream().filter(each -> !each.last()).count(), cleanup);
        return new DeclaredFunctions<>(name, reconciler, List.copyOf(all));
    }

    private boolean hasCleanup(String finalizer) {
        return cleanups.stream().anyMatch(cleanup -> cleanup.finalizer().equals(finalizer));
    }

    /** Throws {@link IllegalArgumentException} if a controller lacks something for which there can be no default. */
    public static void check(List<Controller<?, ?>> controllers, Rules rules) {
        var unnamed = new HashSet<String>();
        var finalizers = new HashSet<String>();
        for (Controller<?, ?> controller : controllers) {
            DeclaredFunctions<?, ?> functions = of(controller);
            functions.checkComplete(controller, rules);
            DeclaredSystems.check(controller, rules);
            String kind = ChildRecord.identify(KindRef.of(controller.kind()), "");
            if (rules.requiresControllerNames()
                    && functions.name.isEmpty()
                    && !(functions.reconciler instanceof ImperativeReconciler)
                    && !unnamed.add(kind)) {
                throw new IllegalArgumentException("two controllers of " + controller.kind()
                        + " have no name, so their children cannot be told apart: use .reconcile(name, reconciler)");
            }
            for (DeclaredCleanup<?, ?> cleanup : functions.cleanups) {
                if (!finalizers.add(kind + " " + cleanup.finalizer())) {
                    throw new IllegalArgumentException(
                            "two controllers of " + controller.kind() + " have the finalizer " + cleanup.finalizer()
                                    + ", so one cleanup could be skipped: rename one of them");
                }
            }
        }
        DeclaredSystems.checkOwnerKeys(controllers);
    }

    private void checkComplete(Controller<?, ?> controller, Rules rules) {
        String subject = "the controller of " + controller.kind();
        if (reconciler == null) {
            throw new IllegalArgumentException(subject + " has no reconciler: add .reconcile(...)");
        }
        if (reconciler instanceof ImperativeReconciler) {
            if (!cleanups.isEmpty()) {
                throw new IllegalArgumentException(
                        subject + " makes no plans, so it must manage its finalizers itself: remove .cleanup(...)");
            }
            return;
        }
        for (String finalizer : controller.finalizers()) {
            if (!hasCleanup(finalizer) && (!rules.infersFromPlans() || !cleanups.isEmpty())) {
                throw new IllegalArgumentException(
                        subject + " has a finalizer without a cleanup: replace .finalizer(...) with .cleanup(\""
                                + finalizer + "\", function)");
            }
        }
    }

    /** Throws {@link IllegalStateException} if two controllers of one kind have the same name. */
    public static void requireDistinctNames(List<Controller<?, ?>> controllers) {
        var taken = new HashSet<String>();
        for (Controller<?, ?> controller : controllers) {
            String name = of(controller).name;
            if (!name.isEmpty() && !taken.add(ChildRecord.identify(KindRef.of(controller.kind()), name))) {
                throw new IllegalStateException(
                        "two controllers of " + controller.kind() + " are named " + name + ": rename the new one");
            }
        }
    }

    @Override
    public Plan<T> reconcile(Observed<S, T> seen) {
        return Objects.requireNonNull(reconciler, "the controller has no reconciler")
                .reconcile(seen);
    }
}
