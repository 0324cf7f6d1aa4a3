package io.operatorlib.internal.engine.declarations;

import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Measure;
import io.operatorlib.Reconciler;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/** The components of a {@link Controller} that is being changed. A record has no copy methods of its own. */
@Value.Immutable(builder = false)
@Value.Style(allParameters = true, jdkOnly = true)
public abstract class ControllerDraft<S, T> {
    abstract Kind<S, T> kind();

    abstract List<Selection<?, ?>> owned();

    abstract List<Controller.Watched<S, T, ?, ?>> watched();

    abstract List<Controller.Observation<S, T, ?>> observations();

    abstract List<Controller.Performance<?, S, T>> handlers();

    abstract List<String> finalizers();

    abstract Function<Resource<S, T>, List<Measure>> gauges();

    abstract int workers();

    abstract Duration deadline();

    abstract @Nullable Reconciler<S, T> reconciler();

    public static <S, T> ImmutableControllerDraft<S, T> from(Controller<S, T> controller) {
        return ImmutableControllerDraft.of(
                controller.kind(),
                controller.owned(),
                controller.watched(),
                controller.observations(),
                controller.performers(),
                controller.finalizers(),
                controller.gauges(),
                controller.workers(),
                controller.deadline(),
                controller.reconciler());
    }

    /** A copy of a list with one more element. */
    public static <E> List<E> plus(List<E> list, E more) {
        var all = new ArrayList<>(list);
        all.add(more);
        return List.copyOf(all);
    }

    public Controller<S, T> build() {
        return new Controller<>(
                kind(),
                owned(),
                watched(),
                observations(),
                handlers(),
                finalizers(),
                gauges(),
                workers(),
                deadline(),
                reconciler());
    }
}
