package io.operatorlib;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/** The components of a {@link Controller} that is being changed. A record has no copy methods of its own. */
@Value.Immutable(builder = false)
@Value.Style(allParameters = true)
abstract class ControllerDraft<S, T> {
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

    Controller<S, T> build() {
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
