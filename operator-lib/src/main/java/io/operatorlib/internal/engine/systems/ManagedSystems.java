package io.operatorlib.internal.engine.systems;

import com.google.common.base.Suppliers;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.ValueInternals;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredPoll;
import io.operatorlib.internal.engine.attempt.MissingAnswers;
import io.operatorlib.internal.engine.observe.Observer;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.external.Listing;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.spi.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of external objects of one running controller. */
public final class ManagedSystems<S, T> {
    private final Declarations<S, T> controller;
    private final List<String> cleanups;
    private final WriteTurns turns;
    private final Map<Class<?>, ManagedKind<S, T, ?>> kinds = new LinkedHashMap<>();

    /**
     * @param pacers gives the operator's pacer for the name of a system
     * @param cleanups the finalizers of the ordinary cleanups that the operator has for the controller's kind
     */
    public ManagedSystems(
            Declarations<S, T> controller,
            String clusterName,
            Function<String, CallPacer> pacers,
            WriteTurns turns,
            Scheduler scheduler,
            Observer<S, T> observer,
            List<String> cleanups) {
        this.cleanups = cleanups;
        this.controller = controller;
        this.turns = turns;
        for (DeclaredPoll.ExternalObjects<S, T, ?> listing : controller.externalKinds()) {
            kinds.put(
                    listing.kind().type(),
                    new ManagedKind<>(
                            listing, clusterName, pacers.apply(listing.system().name()), turns, scheduler, observer));
        }
    }

    /** The kind that is polled under a class; empty for any other poll. */
    public Optional<ManagedKind<S, T, ?>> find(Class<?> type) {
        return Optional.ofNullable(kinds.get(type));
    }

    /** Tells whether a listing is about to arrive. No plan is made before, or each write and each restart would change the conditions. */
    public boolean awaitListing(Observed<S, T> seen) {
        return !kinds.isEmpty()
                && findRead(seen).anyMatch(kind -> kind.isAboutToBeListed(seen) && !goesOnWithout(kind, seen));
    }

    /**
     * A plan stops at the step of a silent server, and says so. But nothing would stop a cleanup that only reads objects that are kept, and
     * it could skip its last backup.
     */
    private boolean goesOnWithout(ManagedKind<S, T, ?> kind, Observed<S, T> seen) {
        return kind.isSilent(seen.meta().key()) && findNeeded(seen).anyMatch(kind::equals);
    }

    /** Tells whether a listing is from before a change of the credentials or the host, or from before the deletion of the resource. */
    public boolean haveOutdatedListing(Observed<S, T> seen) {
        return !kinds.isEmpty() && findRead(seen).anyMatch(kind -> kind.hasOutdatedListing(seen));
    }

    /** Tells whether the listing that a deleted resource needs must wait for so long that its conditions should say so. */
    public boolean isCleanupPaused(Observed<S, T> seen) {
        return seen.deleting()
                && findNeeded(seen).anyMatch(kind -> kind.hasOutdatedListing(seen) && kind.isInLongPause(seen));
    }

    /** The kinds whose listings the next plan may read. An author's cleanup can read those of objects that are kept. */
    private Stream<ManagedKind<S, T, ?>> findRead(Observed<S, T> seen) {
        return Collections.disjoint(cleanups, seen.meta().finalizers()) ? findNeeded(seen) : kinds.values().stream();
    }

    /** The plan that the executor gets. Call {@link WriteTurns#leave} when that has run. */
    public Plan<T> expand(Plan<T> plan, Snapshot<S, T> from) {
        if (kinds.isEmpty()) {
            return plan;
        }
        Observed<S, T> seen = from.seen();
        Optional<String> unknown = findNeeded(seen)
                .flatMap(kind -> kind.describeUnknown(seen).stream())
                .findFirst();
        if (unknown.isPresent() && seen.deleting()) {
            // a cleanup that has found no database would skip its last backup
            return Plan.<T>withoutStatus().waitUntil(false, unknown.get());
        }
        List<String> earlier =
                cleanups.stream().filter(seen.meta().finalizers()::contains).toList();
        if (seen.deleting() && !earlier.isEmpty() && Collections.disjoint(earlier, controller.finalizers())) {
            return Plan.<T>withoutStatus()
                    .waitUntil(false, "the cleanup " + earlier.get(0) + " of another controller has ended");
        }
        var answers = MissingAnswers.of(controller);
        var expansion = new PlanExpansion<>(
                this::require,
                from,
                Suppliers.memoize(() -> findSecrets(seen)),
                answers.findFailed(seen).or(() -> answers.findPending(seen)));
        var steps = new ArrayList<>(expansion.expandAll(ValueInternals.stepsOf(plan)));
        if (seen.deleting() && !earlier.isEmpty()) {
            recordMissed(from).ifPresent(steps::add);
        }
        return ValueInternals.replace(plan, unknown.isPresent() ? null : plan.status(), steps);
    }

    /** The last step of an author's cleanup. That cleanup never runs again, so it cannot back up an object that returns afterwards. */
    private Optional<Step> recordMissed(Snapshot<S, T> from) {
        var changes = new HashMap<String, @Nullable String>();
        findNeeded(from.seen())
                .forEach(kind -> new KindSteps<>(
                                kind, from, Listing.of(from.seen(), kind.kind()).orElseThrow())
                        .addMissed(changes));
        return changes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Step.RecordExternal(changes, /* prunes= */ false));
    }

    /** All kinds; for a deleted resource, those whose objects are still to be deleted. */
    private Stream<ManagedKind<S, T, ?>> findNeeded(Observed<S, T> seen) {
        return kinds.values().stream()
                .filter(each -> !seen.deleting()
                        || (seen.meta().finalizers().contains(each.system().name())
                                && !each.system().kept().test(seen.resource())));
    }

    private ManagedKind<S, T, ?> require(ExternalKind<?> kind) {
        return find(kind.type())
                .filter(declared -> declared.kind().toString().equals(kind.toString()))
                .orElseThrow(() -> new IllegalArgumentException(
                        "no system of the controller has the kind " + kind + ": add ExternalSystem.kind(...)"));
    }

    private List<V1Secret> findSecrets(Observed<S, T> seen) {
        boolean watches = controller.watches().stream()
                .anyMatch(each -> each.selection().seenAs().equals(V1Secret.class));
        boolean owns =
                controller.owned().stream().anyMatch(each -> each.seenAs().equals(V1Secret.class));
        if (!owns && !watches) {
            throw new IllegalArgumentException(
                    "applyWithPassword needs its Secret, but the controller of " + controller.kind()
                            + " sees none: add .referencesLocal(V1Secret.class, ...) for a Secret of the user, or"
                            + " .owns(V1Secret.class) for one that the plan generates");
        }
        var secrets = new ArrayList<V1Secret>();
        if (owns) {
            secrets.addAll(seen.owned(V1Secret.class));
        }
        if (watches) {
            secrets.addAll(seen.watched(V1Secret.class));
        }
        return secrets;
    }

    public void forget(ResourceKey resource) {
        turns.forget(resource);
        kinds.values().forEach(kind -> kind.forget(resource));
    }
}
