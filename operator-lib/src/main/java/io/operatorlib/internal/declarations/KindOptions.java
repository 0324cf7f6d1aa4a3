package io.operatorlib.internal.declarations;

import com.google.common.collect.Sets;
import io.operatorlib.EventSource;
import io.operatorlib.Outcome;
import io.operatorlib.internal.fields.Adoption;
import io.operatorlib.internal.queue.Backoff;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The settings that {@code ControllerOptions} make for the controllers of one kind. */
public record KindOptions(
        Backoff backoff,
        List<EventSource> sources,
        Adoption adoption,
        Predicate<Outcome.Failed> readyDespite,
        Set<String> keptKeys) {
    /** The options of a kind that cannot conflict with others. */
    public enum Flag {
        WITHIN_NAMESPACE,
        PLAIN_STATUS,
        EXPECTS_FAILED_POLLS,
        /** Each event causes a reconcile, and each apply a comparison. */
        NO_SHORTCUTS
    }

    public static final KindOptions DEFAULT =
            new KindOptions(Backoff.RECONCILE, List.of(), Adoption.NONE, _ -> false, Set.of());

    public KindOptions and(KindOptions other) {
        var delays = Stream.of(backoff, other.backoff)
                .filter(each -> !each.equals(DEFAULT.backoff))
                .distinct()
                .toList();
        if (delays.size() > 1) {
            throw new IllegalStateException(
                    "two ControllerOptions of one kind set different retryDelays: remove one of " + delays);
        }
        return new KindOptions(
                delays.isEmpty() ? backoff : delays.get(0),
                Stream.concat(sources.stream(), other.sources.stream())
                        .distinct()
                        .toList(),
                adoption.and(other.adoption),
                readyDespite.or(other.readyDespite),
                Set.copyOf(Sets.union(keptKeys, other.keptKeys)));
    }
}
