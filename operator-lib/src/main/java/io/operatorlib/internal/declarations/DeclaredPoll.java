package io.operatorlib.internal.declarations;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.PodStateSource;
import io.operatorlib.ReferenceSource;
import io.operatorlib.Selection;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.kube.KindRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Something that is polled for each resource.
 *
 * @param type the class under which an observation has the result
 * @param interval from the end of one poll to the beginning of the next
 * @param deadline how long one poll may take
 * @param inputs what the poll waits for, and follows
 */
public record DeclaredPoll<S, T>(
        Class<?> type,
        Function<Observed<S, T>, Duration> interval,
        Duration deadline,
        Source<S, T> source,
        List<PollInput<S, T>> inputs) {
    public DeclaredPoll(
            Class<?> type, Function<Observed<S, T>, Duration> interval, Duration deadline, Source<S, T> source) {
        this(type, interval, deadline, source, List.of());
    }

    /** Where the result comes from. */
    public sealed interface Source<S, T> {}

    /** The source of {@code Controller.polls}. */
    public record State<S, T>(ExternalStateSource<S, T, ?> function) implements Source<S, T> {}

    /** The source of {@code Controller.pollsPods}. */
    public record PodState<S, T>(PodStateSource<S, T, ?> function) implements Source<S, T> {}

    /** The source of {@code Controller.reads}. */
    public record Reads<S, T, O extends KubernetesObject>(
            Selection<O, O> selection, ReferenceSource<S, T, O, ?> function) implements Source<S, T> {
        /** Until a changed object is noticed without a watch: short for a person who waits, and one small request for each object. */
        public static final Duration INTERVAL = Duration.ofSeconds(15);

        public KindRef kind() {
            return KindRef.of(selection);
        }
    }

    /** The listing of one kind of a system that the controller manages. */
    public record ExternalObjects<S, T, D>(SystemSettings<S, T> system, ExternalKind<D> kind, ExternalClient<D> client)
            implements Source<S, T> {}

    /** A copy with one more input. */
    public DeclaredPoll<S, T> with(PollInput<S, T> input) {
        return new DeclaredPoll<>(type, interval, deadline, source, Declarations.plus(inputs, input));
    }

    /** Completes "waiting until"; empty if the poll is due. */
    public Optional<String> findAwaited(Observed<S, T> seen) {
        return inputs.stream()
                .flatMap(input -> input.findAwaited(seen).stream())
                .findFirst();
    }

    /** Tells whether the poll reads objects of Kubernetes, which no external action changes. */
    public boolean readsObjects() {
        return source instanceof Reads;
    }

    /** The listings among some polls. */
    public static <S, T> List<ExternalObjects<S, T, ?>> findExternalKinds(List<DeclaredPoll<S, T>> polls) {
        var kinds = new ArrayList<ExternalObjects<S, T, ?>>();
        for (DeclaredPoll<S, T> poll : polls) {
            if (poll.source instanceof ExternalObjects<S, T, ?> objects) {
                kinds.add(objects);
            }
        }
        return kinds;
    }
}
