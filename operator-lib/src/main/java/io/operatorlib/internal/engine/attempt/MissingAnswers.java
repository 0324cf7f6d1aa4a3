package io.operatorlib.internal.engine.attempt;

import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredPoll;
import io.operatorlib.internal.engine.observe.Polled;
import io.operatorlib.internal.steps.StepName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the polls whose answer an observation lacks. A plan that was made without them may have left work undone.
 *
 * @param listings those of the states that list external objects
 */
public record MissingAnswers(List<Class<?>> states, List<Class<?>> listings) {
    /** The reason of {@code Reconciled} after a poll has failed. */
    public static final String FAILED = "PollFailed";

    /** The reason of {@code Reconciled} until the first polls for a generation have ended. */
    public static final String PENDING = "PollPending";

    /** For a controller whose plans count without any answer. */
    public static final MissingAnswers IGNORED = new MissingAnswers(List.of(), List.of());

    public static MissingAnswers of(Declarations<?, ?> controller) {
        return new MissingAnswers(
                controller.polls().stream().<Class<?>>map(DeclaredPoll::type).toList(),
                controller.externalKinds().stream()
                        .<Class<?>>map(listing -> listing.kind().type())
                        .toList());
    }

    public Optional<Failure> findFailed(Observed<?, ?> seen) {
        return find(seen, Polled::isError, FAILED);
    }

    private Optional<Failure> findFailedOrNotDue(Observed<?, ?> seen) {
        return find(seen, polled -> polled.isError() || polled.isNotDue(), FAILED);
    }

    public Optional<Failure> findPending(Observed<?, ?> seen) {
        return find(seen, Polled::isPending, PENDING);
    }

    /**
     * Finds a poll without an answer among those that a function has read.
     *
     * <ol>
     *   <li>A listing counts if it has failed or is not due. So does any other poll, unless the controller expects that.
     *   <li>Otherwise a poll that is pending counts.
     *   <li>Otherwise a listing that is pending counts. Its server has fallen silent, or no plan would have been made, so it holds no more than a failure.
     * </ol>
     */
    public Optional<MissingInput> findAmong(Set<Class<?>> read, Observed<?, ?> seen, boolean expectsFailures) {
        if (read.isEmpty()) {
            return Optional.empty();
        }
        var lists = keepOnly(type -> read.contains(type) && listings.contains(type));
        var polls = keepOnly(type -> read.contains(type) && !listings.contains(type));
        Optional<Failure> failed = polls.findFailedOrNotDue(seen).filter(_ -> !expectsFailures);
        Optional<Failure> pending = polls.findPending(seen);
        boolean onlyListings = failed.isEmpty() && pending.isEmpty();
        return lists.findFailedOrNotDue(seen)
                .or(() -> failed)
                .map(poll -> describe(poll, /* holdsAllWrites= */ false, onlyListings))
                .or(() -> pending.map(poll -> describe(poll, !expectsFailures, onlyListings)))
                .or(() ->
                        lists.findPending(seen).map(poll -> describe(poll, /* holdsAllWrites= */ false, onlyListings)));
    }

    private MissingAnswers keepOnly(Predicate<Class<?>> test) {
        return new MissingAnswers(states.stream().filter(test).toList(), listings);
    }

    private static MissingInput describe(Failure poll, boolean holdsAllWrites, boolean onlyListings) {
        return new MissingInput(
                " until " + poll.step() + " has an answer: " + poll.message(), holdsAllWrites, onlyListings);
    }

    private Optional<Failure> find(Observed<?, ?> seen, Predicate<Polled> test, String reason) {
        for (Class<?> type : states) {
            if (seen.externalState(type) instanceof ExternalState.Unknown<?> unknown
                    && test.test(new Polled(unknown, seen.whyUnknown(type).orElse(null)))) {
                return Optional.of(Failure.of(
                        StepName.of("Poll " + type.getSimpleName()), Outcome.Cause.OTHER, reason, unknown.reason()));
            }
        }
        return Optional.empty();
    }
}
