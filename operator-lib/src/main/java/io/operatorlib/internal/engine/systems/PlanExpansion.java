package io.operatorlib.internal.engine.systems;

import com.google.common.collect.Iterables;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.external.Listing;
import io.operatorlib.internal.steps.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the statements about external objects in one plan by writes and waits, which are all that the executor gets to see.
 *
 * <p><b>Flow.</b> The records of the wanted objects, in one write. Then successive applies of one kind → their writes → one wait, until a listing shows them all. So the number of
 * listings does not grow with the number of objects.
 *
 * <p><b>Guarantees.</b> Nothing is pruned while any listing or poll is unknown, because the reconciler may have left objects out.
 */
final class PlanExpansion<S, T> {
    private final Function<ExternalKind<?>, ManagedKind<S, T, ?>> kinds;
    private final Snapshot<S, T> from;
    private final Supplier<List<V1Secret>> secrets;
    private final Map<Class<?>, Map<String, Step.ApplyExternal>> wanted = new LinkedHashMap<>();
    private final Map<Class<?>, KindSteps<S, T, ?>> listed = new LinkedHashMap<>();
    private final Optional<Failure> missingAnswer;

    /** @param secrets those in which passwords can be */
    PlanExpansion(
            Function<ExternalKind<?>, ManagedKind<S, T, ?>> kinds,
            Snapshot<S, T> from,
            Supplier<List<V1Secret>> secrets,
            Optional<Failure> missingAnswer) {
        this.missingAnswer = missingAnswer;
        this.kinds = kinds;
        this.from = from;
        this.secrets = secrets;
    }

    List<Step> expandAll(List<Step> steps) {
        collectWanted(steps);
        List<Step> expanded = recordWanted();
        expanded.addAll(expand(steps, new HashSet<>()));
        // a plan without steps would leave the last condition Reconciled as it is
        if (hasOnlyReports(expanded) && !hasOnlyReports(steps)) {
            expanded.add(new Step.Wait(true, "the external objects are as wanted"));
        }
        return expanded;
    }

    private static boolean hasOnlyReports(List<Step> steps) {
        return steps.stream().allMatch(Step.Report.class::isInstance);
    }

    /** The records come first, so that they are stored even if the plan stops before the step of their object. */
    private List<Step> recordWanted() {
        var changes = new HashMap<String, @Nullable String>();
        for (Map<String, Step.ApplyExternal> objects : wanted.values()) {
            objects.values()
                    .forEach(object -> findListed(object.kind()).ifPresent(kind -> kind.addRecords(object, changes)));
        }
        var steps = new ArrayList<Step>();
        if (!changes.isEmpty()) {
            Optional<Step.RefuseExternal> refusal =
                    DataGuard.refuseOverflow(changes.keySet(), from.meta().annotations());
            steps.add(refusal.isPresent() ? refusal.get() : new Step.RecordExternal(changes, /* prunes= */ false));
        }
        return steps;
    }

    private void collectWanted(List<Step> steps) {
        for (Step step : steps) {
            switch (step) {
                case Step.Independent(var parts) -> collectWanted(parts);
                case Step.ApplyExternal object -> {
                    Step.ApplyExternal other = wantedOf(object.kind()).put(object.objectName(), object);
                    if (other != null && !other.equals(object)) {
                        throw new IllegalArgumentException(
                                "the plan applies " + object + " twice, with different values: remove one");
                    }
                }
                case Step.OnBuilt _,
                        Step.OnObserved _,
                        Step.Action _,
                        Step.DryRun _,
                        Step.Prune _,
                        Step.Remember _,
                        Step.PruneExternal _,
                        Step.Expanded _,
                        Step.Wait _,
                        Step.Report _,
                        Step.Compound _,
                        Step.Together _ -> {}
            }
        }
    }

    private Map<String, Step.ApplyExternal> wantedOf(ExternalKind<?> kind) {
        return wanted.computeIfAbsent(kind.type(), _ -> new HashMap<>());
    }

    private List<Step> expand(List<Step> sequence, Set<Step.ApplyExternal> applied) {
        var steps = new ArrayList<Step>();
        Optional<String> awaited = Optional.empty();
        var reports = new ArrayList<Step>(); // those among successive applies follow their common wait
        boolean continues = false;
        for (int i = 0; i < sequence.size(); i++) {
            Step step = sequence.get(i);
            switch (step) {
                case Step.Report _ -> (continues ? reports : steps).add(step);
                case Step.ApplyExternal object -> {
                    Optional<String> own = apply(object, steps, applied.add(object));
                    awaited = awaited.or(() -> own);
                    continues = beginsWithKind(sequence.subList(i + 1, sequence.size()), object.kind());
                    if (!continues) {
                        awaited.ifPresent(what -> waitUntil(what, steps));
                        awaited = Optional.empty();
                        steps.addAll(reports);
                        reports.clear();
                    }
                }
                case Step.PruneExternal(var kind) ->
                    findListed(kind, steps).ifPresent(found -> prune(kind, found, steps));
                case Step.Independent(var parts) -> steps.add(new Step.Independent(expand(parts, applied)));
                case Step.OnBuilt _,
                        Step.OnObserved _,
                        Step.Action _,
                        Step.DryRun _,
                        Step.Prune _,
                        Step.Remember _,
                        Step.Expanded _,
                        Step.Wait _,
                        Step.Compound _,
                        Step.Together _ -> steps.add(step);
            }
        }
        return steps;
    }

    private static boolean beginsWithKind(List<Step> rest, ExternalKind<?> kind) {
        return Iterables.find(rest, step -> !(step instanceof Step.Report), null) instanceof Step.ApplyExternal next
                && next.kind().type().equals(kind.type());
    }

    /** @param writes false for the repetition of a statement, which only waits */
    private Optional<String> apply(Step.ApplyExternal object, List<Step> steps, boolean writes) {
        Optional<KindSteps<S, T, ?>> found = findListed(object.kind(), steps);
        Optional<V1Secret> secret = object.password().flatMap(this::findSecret);
        if (object.password().isPresent() && secret.isEmpty()) {
            Step.ApplyExternal.Password place = object.password().get();
            waitUntil("the Secret " + place.secret() + " has the key " + place.key() + " for " + object, steps);
            return Optional.empty();
        }
        return found.flatMap(kind -> kind.apply(object, secret, writes ? steps : new ArrayList<>()));
    }

    private Optional<V1Secret> findSecret(Step.ApplyExternal.Password place) {
        return secrets.get().stream()
                .filter(secret -> hasName(secret, place.secret())
                        && KindSteps.readPassword(secret, place).isPresent())
                .findFirst();
    }

    private boolean hasName(KubernetesObject secret, String name) {
        String namespace = from.key().namespace();
        return name.equals(secret.getMetadata().getName())
                && (namespace.isEmpty() || namespace.equals(secret.getMetadata().getNamespace()));
    }

    private void prune(ExternalKind<?> kind, KindSteps<S, T, ?> found, List<Step> steps) {
        Set<String> names = wantedOf(kind).keySet();
        List<String> unwanted = found.findUnwanted(names);
        Optional<String> obstacle = missingAnswer
                .filter(_ -> !from.meta().deleting())
                .map(poll -> poll.step() + " has an answer: " + poll.message());
        if (obstacle.isEmpty()) {
            found.prune(names, steps);
        }
        if (!unwanted.isEmpty()) {
            waitUntil(obstacle.orElse("the " + kind + " " + unwanted.get(0) + " is gone"), steps);
        } else if (!from.meta().deleting()) {
            found.forgetPasswords(names, steps);
        }
    }

    /** Adds a wait if the listing is unknown. */
    private Optional<KindSteps<S, T, ?>> findListed(ExternalKind<?> kind, List<Step> steps) {
        kinds.apply(kind).describeUnknown(from.seen()).ifPresent(what -> waitUntil(what, steps));
        return findListed(kind);
    }

    private Optional<KindSteps<S, T, ?>> findListed(ExternalKind<?> kind) {
        ManagedKind<S, T, ?> managed = kinds.apply(kind);
        return Listing.of(from.seen(), kind)
                .map(listing -> listed.computeIfAbsent(kind.type(), _ -> new KindSteps<>(managed, from, listing)));
    }

    private static void waitUntil(String what, List<Step> steps) {
        steps.add(new Step.Wait(false, what));
    }
}
