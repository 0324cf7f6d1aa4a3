package io.operatorlib.internal.engine.systems;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.engine.declarations.Carriers;
import io.operatorlib.internal.engine.declarations.DeclaredCleanup;
import io.operatorlib.internal.engine.declarations.DeclaredPoll;
import io.operatorlib.internal.engine.declarations.SecretNeed;
import io.operatorlib.internal.engine.declarations.SystemSettings;
import java.time.Duration;
import java.util.Set;

/** Declares an external system on a controller, as polls, a handler and a cleanup. */
public final class DeclaredSystems {
    /** So many calls can be ahead of a write: the polls and the workers of a few controllers. Its deadline includes their turns. */
    private static final int QUEUED_CALLS = 64;

    private DeclaredSystems() {}

    public static <S, T> Controller<S, T> add(Controller<S, T> controller, SystemSettings<S, T> system) {
        if (system.kinds().isEmpty() || !system.resources().equals(controller.kind())) {
            throw new IllegalArgumentException("the system " + system.name() + " must be for " + controller.kind()
                    + ", and needs at least one .kind(...)");
        }
        Controller<S, T> polling = controller;
        for (SystemSettings.KindWithClient<?> kind : system.kinds()) {
            polling = addListing(polling, system, kind);
        }
        Controller<S, T> complete = addHandlerAndCleanup(polling, system);
        return system.credentials()
                .map(secret -> new SecretNeed<S, T>(
                        system.name(),
                        secret.andThen(name -> name == null ? Set.of() : Set.of(name)),
                        system.kept().negate()))
                .map(need -> Carriers.addSecretNeed(complete, need))
                .orElse(complete);
    }

    private static <S, T, D> Controller<S, T> addListing(
            Controller<S, T> controller, SystemSettings<S, T> system, SystemSettings.KindWithClient<D> kind) {
        var listing = new DeclaredPoll.ExternalObjects<>(system, kind.kind(), kind.client());
        return controller.polls(kind.kind().type(), system.interval(), system.deadline(), Carriers.packSource(listing));
    }

    private static Duration deadlineOf(SystemSettings<?, ?> system) {
        return system.deadline().plus(system.gap().multipliedBy(QUEUED_CALLS));
    }

    /** All systems share one handler. An action may list before it writes, so it gets the time of two calls. */
    private static <S, T> Controller<S, T> addHandlerAndCleanup(
            Controller<S, T> controller, SystemSettings<S, T> system) {
        Duration longest = DeclaredPoll.findExternalKinds(Carriers.findPolls(controller)).stream()
                .map(listing -> deadlineOf(listing.system()))
                .reduce(Duration.ZERO, Comparators::max);
        var cleanup = new DeclaredCleanup<S, T>(
                system.name(), seen -> needsFinalizer(system, seen), seen -> cleanUp(system, seen), /* last= */ true);
        // a later handler may accept every action
        return Carriers.addFirstHandler(
                Carriers.addCleanup(controller, cleanup),
                ExternalWrite.class,
                longest.multipliedBy(2),
                (write, seen, context) -> write.run(context));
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
