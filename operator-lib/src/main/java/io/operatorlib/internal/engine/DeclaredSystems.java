package io.operatorlib.internal.engine;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import io.operatorlib.Controller;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.compat.Rules;
import io.operatorlib.internal.engine.observe.SecretNeeds;
import io.operatorlib.internal.engine.plan.DeclaredCleanup;
import io.operatorlib.internal.engine.systems.DeclaredListing;
import io.operatorlib.internal.engine.systems.ExternalWrite;
import io.operatorlib.internal.engine.systems.Listing;
import io.operatorlib.internal.engine.systems.SystemSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
                .map(secret -> new SecretNeeds.Need<S, T>(
                        system.name(),
                        secret.andThen(name -> name == null ? Set.of() : Set.of(name)),
                        system.kept().negate()))
                .map(need -> SecretNeeds.add(complete, need))
                .orElse(complete);
    }

    private static <S, T, D> Controller<S, T> addListing(
            Controller<S, T> controller, SystemSettings<S, T> system, SystemSettings.KindWithClient<D> kind) {
        return controller.polls(
                kind.kind().type(), system.interval(), system.deadline(), new DeclaredListing<>(system, kind));
    }

    private static Duration deadlineOf(SystemSettings<?, ?> system) {
        return system.deadline().plus(system.gap().multipliedBy(QUEUED_CALLS));
    }

    /** All systems share one handler. An action may list before it writes, so it gets the time of two calls. */
    private static <S, T> Controller<S, T> addHandlerAndCleanup(
            Controller<S, T> controller, SystemSettings<S, T> system) {
        Duration longest = DeclaredListing.findAll(controller).stream()
                .map(listing -> deadlineOf(listing.system()))
                .reduce(Duration.ZERO, Comparators::max);
        var cleanup = new DeclaredCleanup<S, T>(
                system.name(), seen -> needsFinalizer(system, seen), seen -> cleanUp(system, seen), /* last= */ true);
        // a later handler may accept every action
        return DeprecatedTypes.withFirstHandler(
                controller,
                ExternalWrite.class,
                longest.multipliedBy(2),
                (write, seen, context) -> write.run(context),
                system.name(),
                DeclaredFunctions.of(controller).withCleanup(cleanup));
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

    /** Throws {@link IllegalArgumentException} if the systems or the needed Secrets of a controller cannot work. */
    static void check(Controller<?, ?> controller, Rules rules) {
        for (DeclaredListing<?, ?, ?> listing : DeclaredListing.findAll(controller)) {
            Class<?> type = listing.declared().kind().type();
            if (controller.observations().stream()
                            .filter(poll -> poll.type().equals(type))
                            .count()
                    > 1) {
                throw new IllegalArgumentException(
                        "the controller of " + controller.kind() + " has two kinds or polls with the class "
                                + type.getSimpleName() + ": give each a record of its own");
            }
            if (rules.infersFromPlans()) {
                throw new IllegalArgumentException(
                        "external objects need newer rules: call .defaults(Defaults.V0_4) before .controller(...)");
            }
        }
        for (SecretNeeds.Need<?, ?> need : SecretNeeds.of(controller).all()) {
            if (!controller.finalizers().contains(need.cleanup())) {
                throw new IllegalArgumentException("cleanupNeedsSecrets names " + need.cleanup()
                        + ", but the controller's finalizers are " + controller.finalizers());
            }
        }
    }

    /** Throws {@link IllegalArgumentException} if two controllers would take each other's objects for their own, and prune them. */
    static void checkOwnerKeys(List<Controller<?, ?>> controllers) {
        if (controllers.stream()
                        .filter(each -> !DeclaredListing.findAll(each).isEmpty())
                        .count()
                < 2) {
            return;
        }
        var keys = new HashSet<List<Object>>();
        for (Controller<?, ?> controller : controllers) {
            for (DeclaredListing<?, ?, ?> listing : DeclaredListing.findAll(controller)) {
                String kind = controller.kind().kind();
                var sample = new Meta(
                        "default",
                        "example",
                        "uid-of-" + kind,
                        "1",
                        1,
                        Map.of(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        Instant.EPOCH,
                        null);
                if (!keys.add(List.of(
                        listing.declared().kind().type(),
                        String.valueOf(listing.system().owner().apply(sample))))) {
                    throw new IllegalArgumentException(
                            "the controller of " + kind + " has the same owner keys for each "
                                    + listing.declared().kind()
                                    + " as another one, so they would delete each other's objects: put the kind into the key");
                }
            }
        }
    }
}
