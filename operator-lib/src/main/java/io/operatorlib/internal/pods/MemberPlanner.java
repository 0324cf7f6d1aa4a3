package io.operatorlib.internal.pods;

import com.google.common.primitives.Ints;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.kubernetes.client.openapi.models.V1StatefulSetStatus;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.declarations.DeclaredMembers;
import io.operatorlib.internal.declarations.DeclaredMembers.FormerClaims;
import io.operatorlib.internal.declarations.InstanceLabel;
import io.operatorlib.internal.kube.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the size of a StatefulSet whose members must leave in order, and the next writes for them. It is pure.
 *
 * <p>A member is <em>counted</em> if the last answer of the application names it. A claim is <em>marked</em> if its member has left, and
 * <em>current</em> if it is neither marked nor being deleted. The <em>present</em> size is that of the StatefulSet, but no less than the library has last
 * chosen. Without a StatefulSet, it covers all pods and current claims.
 *
 * <p><b>Flow.</b> counted → drained by the author's action → its claims are marked → the size is lowered → its pod has gone → its claims are deleted or kept.
 *
 * <p><b>Guarantees.</b> Each step follows from the observation of the one before, so a crash or an edit can come between any two. Because the mark precedes the
 * lowering, the claims alone tell the size of a StatefulSet that was deleted.
 */
public final class MemberPlanner {
    /** The annotation of the StatefulSet with the chosen size. It undoes a scale-down by hand, after which the application may not answer. */
    private static final String SIZE = "operatorlib.io/members";

    /** The annotation of the StatefulSet with the size that covers each member which was counted, and has not been seen to leave. */
    private static final String COUNTED = "operatorlib.io/counted-members";

    private final FormerClaims policy;
    private final String label;
    private final int wanted;
    private final Optional<V1StatefulSet> live;
    private final List<String> prefixes;
    private final MemberClaims claims;
    private final Map<Integer, V1Pod> pods = new TreeMap<>();
    private final int present;
    private final int countedBefore;

    /**
     * What to do now.
     *
     * @param records the annotations of the StatefulSet
     * @param work the writes of claims, and the drain
     * @param awaited completes "waiting until"; empty if the members are as wanted
     * @param needsUser whether only a user can end that wait
     * @param unanswered why the members are not known, if they are not
     */
    public record Decision(
            int size,
            Map<String, String> records,
            Plan<Void> work,
            Optional<String> awaited,
            boolean needsUser,
            Optional<String> unanswered) {}

    /** @param desired has the size that the spec asks for */
    public MemberPlanner(Observed<?, ?> seen, V1StatefulSet desired, DeclaredMembers declared) {
        String name = MemberClaims.name(desired);
        this.policy = declared.formerClaims();
        this.label =
                declared.label().key() + "=" + InstanceLabel.toValue(seen.meta().name());
        this.wanted = readReplicas(desired);
        this.live = seen.owned(V1StatefulSet.class, name);
        this.prefixes = MemberClaims.listPrefixes(desired);
        this.claims = MemberClaims.of(desired, seen.watched(V1PersistentVolumeClaim.class));
        for (V1Pod pod : seen.watched(V1Pod.class)) {
            MemberClaims.findOrdinal(name, pod).ifPresent(ordinal -> pods.put(ordinal, pod));
        }
        int running = sizeFor(pods.entrySet().stream()
                .filter(pod -> !MemberClaims.isDeleting(pod.getValue()))
                .map(Map.Entry::getKey));
        this.present = live.isPresent()
                ? Math.max(readReplicas(live.get()), readRecord(SIZE))
                : Math.max(running, claims.sizeForCurrent(Integer.MAX_VALUE));
        this.countedBefore = readRecord(COUNTED);
    }

    private int readRecord(String annotation) {
        return live.flatMap(set -> MemberClaims.readAnnotation(set, annotation))
                .map(Ints::tryParse)
                .orElse(0);
    }

    private static Map<String, String> toRecords(int size, int counted) {
        return Map.of(SIZE, String.valueOf(size), COUNTED, String.valueOf(Math.min(size, counted)));
    }

    private static int readReplicas(V1StatefulSet set) {
        return Optional.ofNullable(set.getSpec())
                .map(V1StatefulSetSpec::getReplicas)
                .orElse(1);
    }

    private static int sizeFor(Stream<Integer> ordinals) {
        return ordinals.mapToInt(ordinal -> ordinal + 1).max().orElse(0);
    }

    /**
     * Decides without an answer. The size stays, except that a StatefulSet which is new or has no pods grows, because nobody could answer otherwise.
     *
     * @param problem says why there is no answer
     */
    public Decision decideWithout(String problem) {
        int size = live.isEmpty() || present == 0 ? grow(present) : present;
        Optional<String> obstacle = findKeptClaims(size, /* deletesSoon= */ policy == FormerClaims.DELETED && size > 0);
        Optional<String> awaited = obstacle.or(
                () -> Optional.of("the members are known, and their number stays " + size + " meanwhile: " + problem)
                        .filter(_ -> size != wanted));
        return new Decision(
                size,
                toRecords(size, countedBefore),
                Plan.withoutStatus(),
                awaited,
                obstacle.isPresent(),
                Optional.of(problem));
    }

    /**
     * Decides with an answer.
     *
     * <ol>
     *   <li>The size stays while a ready pod has a claim without the label, because that claim could neither be marked nor found again.
     *   <li>The size covers each counted member, unless that has neither a place in the StatefulSet nor a claim to start from.
     *   <li>The size covers each member that {@linkplain #findUnheard may only be missing from the answer}.
     *   <li>The size covers each current claim that it covers now. Claims beyond the wanted and the counted members are marked, and all others lose their mark.
     *   <li>The size grows to the wanted one, but not over a claim that is being deleted, or that is marked and must not be reused.
     *   <li>The claim of a member that has left is deleted if the author has said so, once the StatefulSet has removed its pod.
     *   <li>The highest counted member beyond the wanted size is drained, and its claims note the success.
     * </ol>
     *
     * @param outdated whether the pods have changed since the poll began. Nothing is then marked, lowered or deleted, because a member can get data for as
     *     long as its pod runs
     */
    public Decision decide(Set<Integer> counted, boolean outdated, IntFunction<ExternalAction> drain) {
        List<String> unlabelled = findUnlabelled();
        if (!unlabelled.isEmpty()) {
            String awaited = "these claims have the label " + label + ". Add it with kubectl label: "
                    + Texts.abbreviate(unlabelled);
            return new Decision(
                    present,
                    toRecords(present, countedBefore),
                    Plan.withoutStatus(),
                    Optional.of(awaited),
                    /* needsUser= */ true,
                    Optional.empty());
        }
        int needed = sizeFor(counted.stream()
                .filter(member -> member < present || claims.has(member, claim -> !MemberClaims.isDeleting(claim))));
        List<Integer> unheard = findUnheard(counted);
        int target = Math.max(wanted, Math.max(needed, sizeFor(unheard.stream())));
        int size = target < present && !outdated
                ? Math.max(target, claims.sizeForCurrent(present))
                : grow(Math.max(present, needed));
        Plan<Void> work =
                outdated ? Plan.withoutStatus() : planMarks(size, target).and(planDeletions(size));
        Optional<Integer> leaving =
                counted.stream().filter(member -> member >= wanted).max(Integer::compare);
        if (leaving.isPresent()) {
            work = work.run(Objects.requireNonNull(drain.apply(leaving.get()), "the drain has returned null"));
            for (V1PersistentVolumeClaim claim : claims.find(leaving.get()::equals, MemberClaims::isCurrent)) {
                work = MemberClaims.isDraining(claim)
                        ? work
                        : work.patch(claim, MemberClaims.toPatch(MemberClaims.DRAINING));
            }
        }
        Optional<String> obstacle = describeUnheard(unheard)
                .or(() -> findKeptClaims(size, /* deletesSoon= */ policy == FormerClaims.DELETED));
        Optional<String> awaited = describeUnheard(unheard)
                .or(() -> leaving.or(() -> Optional.of(size - 1).filter(last -> last >= wanted))
                        .map(member -> "member " + member + " has left"
                                + (member < size ? "" : ". It has no pod, and no claim with the label " + label)))
                .or(() -> obstacle)
                .or(() -> describeDeletions(size));
        int stillCounted = Math.max(
                needed,
                sizeFor(IntStream.range(0, Math.min(size, countedBefore))
                        .filter(member -> outdated || !isReady(member))
                        .boxed()));
        return new Decision(
                size,
                toRecords(size, stillCounted),
                work,
                awaited,
                !outdated && obstacle.isPresent() && obstacle.equals(awaited),
                Optional.empty());
    }

    private boolean isReady(int member) {
        return Optional.ofNullable(pods.get(member))
                .filter(InstanceLabel::serves)
                .isPresent();
    }

    /**
     * The members beyond the wanted size that the answer does not name, although they could not be asked, were never drained, and may hold data. An answer can
     * come from a member that has lost its volume, and so knows of no others.
     */
    private List<Integer> findUnheard(Set<Integer> counted) {
        return claims.byOrdinal().keySet().stream()
                .filter(member -> member >= wanted && member < present && !counted.contains(member) && !isReady(member))
                .filter(member -> claims.has(
                        member,
                        claim -> MemberClaims.isCurrent(claim)
                                && !MemberClaims.isDraining(claim)
                                && (member < countedBefore || isOlderThanRecords(claim))))
                .toList();
    }

    /** The records are on the StatefulSet, so nothing is known of the life of such a claim. */
    private boolean isOlderThanRecords(V1PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getMetadata().getCreationTimestamp())
                .flatMap(created -> live.map(set -> set.getMetadata().getCreationTimestamp())
                        .map(created::isBefore))
                .orElse(true);
    }

    private Optional<String> describeUnheard(List<Integer> members) {
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of("the members " + members
                        + " are ready. The application does not name them, but they may still hold data."
                        + " If they have left for good, annotate their claims with " + MemberClaims.MARK + "="
                        + MemberClaims.LEFT + ": "
                        + listNames(claims.find(members::contains, MemberClaims::isCurrent)));
    }

    /** Only the pod's own volumes count, because the plan may have a template that the pod still lacks. */
    private List<String> findUnlabelled() {
        var names = new ArrayList<String>();
        pods.forEach((ordinal, pod) -> {
            if (ordinal < present && InstanceLabel.serves(pod)) {
                prefixes.stream()
                        .map(prefix -> prefix + "-" + ordinal)
                        .filter(InstanceLabel.listClaims(pod)::contains)
                        .filter(name -> !claims.has(
                                ordinal, claim -> MemberClaims.name(claim).equals(name)))
                        .forEach(names::add);
            }
        });
        return names;
    }

    private int grow(int from) {
        Predicate<V1PersistentVolumeClaim> blocks = claim ->
                MemberClaims.isDeleting(claim) || (MemberClaims.isKept(claim) && policy != FormerClaims.REUSED);
        int firstBlocked = claims.byOrdinal().keySet().stream()
                .filter(ordinal -> ordinal >= from && claims.has(ordinal, blocks))
                .findFirst()
                .orElse(wanted);
        return Math.max(from, Math.min(wanted, firstBlocked));
    }

    private Plan<Void> planMarks(int size, int target) {
        Plan<Void> plan = Plan.withoutStatus();
        for (var entry : claims.byOrdinal().entries()) {
            int ordinal = entry.getKey();
            V1PersistentVolumeClaim claim = entry.getValue();
            if (MemberClaims.isDraining(claim)
                    ? ordinal < wanted
                    : ordinal < Math.min(size, target) && MemberClaims.isKept(claim)) {
                plan = plan.patch(claim, MemberClaims.toPatch(null));
            } else if (ordinal >= target && MemberClaims.isCurrent(claim)) {
                plan = plan.and(chooseMark(ordinal, claim)
                        .map(mark -> Plan.<Void>withoutStatus().patch(claim, MemberClaims.toPatch(mark)))
                        .orElse(Plan.withoutStatus()));
            }
        }
        return plan;
    }

    /**
     * Chooses the mark for a claim that the application does not need.
     *
     * <ol>
     *   <li>It was a member's if that member was counted or drained, or if this StatefulSet has made it for a pod.
     *   <li>Otherwise a user may have made it.
     *   <li>Beyond the size, that is decided only when the StatefulSet's controller has caught up, because it may be about to create the pod.
     * </ol>
     */
    private Optional<String> chooseMark(int ordinal, V1PersistentVolumeClaim claim) {
        boolean hasPlace = ordinal < present || pods.containsKey(ordinal);
        if (ordinal < countedBefore || MemberClaims.isDraining(claim) || (hasPlace && !isOlderThanRecords(claim))) {
            return Optional.of(MemberClaims.LEFT);
        }
        return Optional.of(MemberClaims.FOUND)
                .filter(_ ->
                        hasPlace || live.filter(MemberPlanner::hasSeenItsSpec).isPresent());
    }

    private Plan<Void> planDeletions(int size) {
        Plan<Void> plan = Plan.withoutStatus();
        if (policy == FormerClaims.DELETED
                && live.filter(MemberPlanner::hasSeenItsSpec).isPresent()) {
            for (V1PersistentVolumeClaim claim : claims.find(
                    ordinal -> ordinal >= Math.max(size, present) && !pods.containsKey(ordinal),
                    claim -> MemberClaims.hasLeft(claim) && !MemberClaims.isDeleting(claim))) {
                plan = plan.deleteUnchanged(claim);
            }
        }
        return plan;
    }

    /** Before that, its controller could create the pod and the claim again. */
    private static boolean hasSeenItsSpec(V1StatefulSet set) {
        return Optional.ofNullable(set.getStatus())
                .map(V1StatefulSetStatus::getObservedGeneration)
                .equals(Optional.ofNullable(set.getMetadata().getGeneration()));
    }

    /** Describes the claims that stop a scale-up until a user acts. */
    private Optional<String> findKeptClaims(int size, boolean deletesSoon) {
        List<V1PersistentVolumeClaim> kept = claims.find(
                ordinal -> ordinal >= size && ordinal < wanted,
                claim -> MemberClaims.isKept(claim) && !(deletesSoon && MemberClaims.hasLeft(claim)));
        return kept.isEmpty() || policy == FormerClaims.REUSED
                ? Optional.empty()
                : Optional.of("no new member would start on old data. Delete these claims, or remove their annotation "
                        + MemberClaims.MARK + " to use their data: " + listNames(kept));
    }

    private Optional<String> describeDeletions(int size) {
        var going = new ArrayList<>(claims.find(
                ordinal -> ordinal >= size, claim -> policy == FormerClaims.DELETED && MemberClaims.hasLeft(claim)));
        going.addAll(claims.find(ordinal -> ordinal >= size && ordinal < wanted, MemberClaims::isDeleting));
        return going.isEmpty()
                ? Optional.empty()
                : Optional.of("the claims of former members are gone: " + listNames(going));
    }

    private static String listNames(List<V1PersistentVolumeClaim> claims) {
        return Texts.abbreviate(
                claims.stream().map(MemberClaims::name).distinct().toList());
    }
}
