package io.operatorlib.internal.declarations;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.external.ExternalWrite;
import io.operatorlib.internal.external.Listing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Set;

/** Declares an external system on a controller, as polls, a handler and a cleanup. */
public final class DeclaredSystems {
    /** So many calls can be ahead of a write: the polls and the workers of a few controllers. Its deadline includes their turns. */
    private static final int QUEUED_CALLS = 64;

    private DeclaredSystems() {}

    public static <S, T> ImmutableDeclarations<S, T> add(
            ImmutableDeclarations<S, T> controller, SystemSettings<S, T> system) {
        if (system.kinds().isEmpty() || !system.resources().equals(controller.kind())) {
            throw new IllegalArgumentException("the system " + system.name() + " must be for " + controller.kind()
                    + ", and needs at least one .kind(...)");
        }
        var polls = new ArrayList<>(controller.polls());
        system.kinds().forEach(kind -> polls.add(toListing(system, kind)));
        ImmutableDeclarations<S, T> watching =
                system.host().map(host -> host.addWatches(controller)).orElse(controller);
        ImmutableDeclarations<S, T> complete = addHandlerAndCleanup(watching.withPolls(polls), system);
        return system.credentials()
                .map(secret -> new SecretNeed<S, T>(
                        system.name(),
                        secret.andThen(name -> name == null ? Set.of() : Set.of(name)),
                        system.kept().negate()))
                .map(complete::addSecretNeed)
                .orElse(complete);
    }

    private static <S, T, D> DeclaredPoll<S, T> toListing(
            SystemSettings<S, T> system, SystemSettings.KindWithClient<D> kind) {
        var listing = new DeclaredPoll.ExternalObjects<>(system, kind.kind(), kind.client());
        var poll = new DeclaredPoll<S, T>(kind.kind().type(), _ -> system.interval(), system.deadline(), listing);
        return system.host().map(poll::with).orElse(poll);
    }

    private static Duration deadlineOf(SystemSettings<?, ?> system) {
        return system.deadline().plus(system.gap().multipliedBy(QUEUED_CALLS));
    }

    /** All systems share one handler. An action may list before it writes, so it gets the time of two calls. */
    private static <S, T> ImmutableDeclarations<S, T> addHandlerAndCleanup(
            Declarations<S, T> controller, SystemSettings<S, T> system) {
        Duration longest = controller.externalKinds().stream()
                .map(listing -> deadlineOf(listing.system()))
                .reduce(Duration.ZERO, Comparators::max);
        var cleanup = new DeclaredCleanup<S, T>(
                system.name(),
                seen -> needsFinalizer(system, seen),
                seen -> cleanUp(system, seen),
                /* conditional= */ false,
                /* last= */ true);
        var handlers = new ArrayList<>(controller.handlers());
        // it comes first, because a later handler may accept every action
        handlers.add(
                0,
                DeclaredHandler.of(
                        ExternalWrite.class, longest.multipliedBy(2), (write, _, context) -> write.run(context)));
        return controller.addCleanup(cleanup).withHandlers(handlers);
    }

    /** Nothing is created before a listing has succeeded. So a resource that has never reached its system can be deleted without it. */
    private static <S, T> boolean needsFinalizer(SystemSettings<S, T> system, Observed<S, T> seen) {
        return !system.kept().test(seen.resource())
                && (seen.meta().finalizers().contains(system.name())
                        || system.kinds().stream()
                                .anyMatch(each -> Listing.of(seen, each.kind()).isPresent()));
    }

    private static <S, T> Plan<T> cleanUp(SystemSettings<S, T> system, Observed<S, T> seen) {
        Plan<T> plan = Plan.withoutStatus();
        if (!system.kept().test(seen.resource())) {
            for (SystemSettings.KindWithClient<?> each : Lists.reverse(system.kinds())) {
                plan = plan.prune(each.kind());
            }
        }
        return plan;
    }
}
