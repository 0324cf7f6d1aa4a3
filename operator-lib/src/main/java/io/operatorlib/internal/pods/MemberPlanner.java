package io.operatorlib.internal.pods;

import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.kubernetes.client.openapi.models.V1StatefulSetStatus;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.declarations.DeclaredMembers.FormerClaims;
import io.operatorlib.internal.kube.Texts;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the size of a StatefulSet whose members must leave in order, and the next writes for them. It is pure.
 *
 * <p>A member is <em>counted</em> if the last answer of the application names it. A claim is <em>marked</em> if its member has left, and
 * <em>current</em> if it is neither marked nor being deleted. The <em>present</em> size is that of the StatefulSet. Without one, it covers all pods and current claims.
 *
 * <p><b>Flow.</b> counted → drained by the author's action → its claims are marked → the size is lowered → its pod has gone → its claims are deleted or kept.
 *
 * <p><b>Guarantees.</b> Each step follows from the observation of the one before, so a crash or an edit can come between any two. Because the mark precedes the
 * lowering, the claims alone tell the size of a StatefulSet that was deleted.
 */
public final class MemberPlanner {
    private final FormerClaims policy;
    private final int wanted;
    private final Optional<V1StatefulSet> live;
    private final MemberClaims claims;
    private final List<Integer> pods;
    private final int present;

    /**
     * What to do now.
     *
     * @param work the writes of claims, and the drain
     * @param awaited completes "waiting until"; empty if the members are as wanted
     * @param needsUser whether only a user can end that wait
     */
    public record Decision(int size, Plan<Void> work, Optional<String> awaited, boolean needsUser) {}

    /** @param desired has the size that the spec asks for */
    public MemberPlanner(Observed<?, ?> seen, V1StatefulSet desired, FormerClaims policy) {
        String name = MemberClaims.name(desired);
        this.policy = policy;
        this.wanted = readSize(desired);
        this.live = seen.owned(V1StatefulSet.class, name);
        this.claims = MemberClaims.of(desired, seen.watched(V1PersistentVolumeClaim.class));
        List<V1Pod> all = seen.watched(V1Pod.class);
        this.pods = listOrdinals(name, all.stream());
        int running = sizeFor(listOrdinals(name, all.stream().filter(pod -> !MemberClaims.isDeleting(pod))).stream());
        this.present = live.map(MemberPlanner::readSize)
                .orElseGet(() -> Math.max(running, claims.sizeForCurrent(Integer.MAX_VALUE)));
    }

    private static int readSize(V1StatefulSet set) {
        return Optional.ofNullable(set.getSpec())
                .map(V1StatefulSetSpec::getReplicas)
                .orElse(1);
    }

    private static List<Integer> listOrdinals(String set, Stream<V1Pod> pods) {
        return pods.flatMap(pod -> MemberClaims.findOrdinal(set, pod).stream()).toList();
    }

    private static int sizeFor(Stream<Integer> ordinals) {
        return ordinals.mapToInt(ordinal -> ordinal + 1).max().orElse(0);
    }

    /**
     * Decides without an answer. The size stays, with two exceptions that the application may need in order to answer. A StatefulSet that is new or
     * has no pods gets the wanted size. One that somebody has scaled down by hand gets back the members whose claims are current.
     *
     * @param answer completes "waiting until"
     */
    public Decision decideWithout(String answer) {
        int size = grow(present, live.isEmpty() || present == 0 ? wanted : claims.sizeForCurrent(wanted));
        Optional<String> awaited = size == wanted
                ? Optional.empty()
                : Optional.of(answer + ". Until then the number of members stays " + size);
        return findObstacle(size, /* deletes= */ false)
                .map(obstacle ->
                        new Decision(size, Plan.<Void>withoutStatus(), Optional.of(obstacle), /* needsUser= */ true))
                .filter(any -> policy != FormerClaims.DELETED || size == 0)
                .orElse(new Decision(size, Plan.withoutStatus(), awaited, /* needsUser= */ false));
    }

    /**
     * Decides with an answer.
     *
     * <ol>
     *   <li>The size covers each counted member, unless that has neither a place in the StatefulSet nor a claim to start from.
     *   <li>The size covers each current claim that it covers now. Claims beyond the wanted and the counted members are marked, and all others lose their mark.
     *   <li>The size grows to the wanted one, but not over a claim that is being deleted, or that is marked and must not be reused.
     *   <li>A marked claim is deleted if the author has said so, once the StatefulSet has removed its pod.
     *   <li>The highest counted member beyond the wanted size is drained.
     * </ol>
     */
    public Decision decide(Set<Integer> counted, IntFunction<ExternalAction> drain) {
        int needed = sizeFor(counted.stream()
                .filter(member -> member < present || claims.has(member, claim -> !MemberClaims.isDeleting(claim))));
        int target = Math.max(wanted, needed);
        int size = target < present
                ? Math.max(target, claims.sizeForCurrent(present))
                : grow(Math.max(present, needed), wanted);
        Plan<Void> work = planClaims(size, target);
        Optional<Integer> leaving =
                counted.stream().filter(member -> member >= wanted).max(Integer::compare);
        if (leaving.isPresent()) {
            work = work.run(Objects.requireNonNull(drain.apply(leaving.get()), "the drain has returned null"));
        }
        Optional<String> obstacle = findObstacle(size, policy == FormerClaims.DELETED);
        Optional<String> awaited = leaving.or(() -> Optional.of(size - 1).filter(last -> last >= wanted))
                .map(member -> "member " + member + " has left")
                .or(() -> obstacle)
                .or(() -> describeDeletions(size));
        return new Decision(size, work, awaited, obstacle.isPresent() && obstacle.equals(awaited));
    }

    private int grow(int from, int to) {
        Predicate<V1PersistentVolumeClaim> blocks = claim ->
                MemberClaims.isDeleting(claim) || (MemberClaims.isMarked(claim) && policy != FormerClaims.REUSED);
        int firstBlocked = claims.byOrdinal().keySet().stream()
                .filter(ordinal -> ordinal >= from && claims.has(ordinal, blocks))
                .findFirst()
                .orElse(to);
        return Math.max(from, Math.min(to, firstBlocked));
    }

    private Plan<Void> planClaims(int size, int target) {
        Plan<Void> plan = Plan.withoutStatus();
        Predicate<V1PersistentVolumeClaim> kept =
                claim -> MemberClaims.isMarked(claim) && !MemberClaims.isDeleting(claim);
        for (V1PersistentVolumeClaim claim : claims.find(ordinal -> ordinal < Math.min(size, target), kept)) {
            plan = plan.patch(claim, MemberClaims.toPatch(/* marked= */ false));
        }
        for (V1PersistentVolumeClaim claim : claims.find(ordinal -> ordinal >= target, MemberClaims::isCurrent)) {
            plan = plan.patch(claim, MemberClaims.toPatch(/* marked= */ true));
        }
        if (policy == FormerClaims.DELETED
                && live.filter(MemberPlanner::hasSeenItsSpec).isPresent()) {
            int unused = Math.max(size, present);
            for (V1PersistentVolumeClaim claim :
                    claims.find(ordinal -> ordinal >= unused && !pods.contains(ordinal), kept)) {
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

    /** The kept claims that stop a scale-up. */
    private Optional<String> findObstacle(int size, boolean deletes) {
        List<V1PersistentVolumeClaim> kept = claims.find(
                ordinal -> ordinal >= size && ordinal < wanted,
                claim -> MemberClaims.isMarked(claim) && !MemberClaims.isDeleting(claim));
        return kept.isEmpty() || deletes || policy == FormerClaims.REUSED
                ? Optional.empty()
                : Optional.of(
                        "no new member would start on the data of a former one. Delete these claims, or remove their annotation "
                                + MemberClaims.MARK + " to use their data: " + listNames(kept));
    }

    private Optional<String> describeDeletions(int size) {
        List<V1PersistentVolumeClaim> going = claims.find(
                ordinal -> ordinal >= size && (ordinal < wanted || policy == FormerClaims.DELETED),
                claim -> policy == FormerClaims.DELETED || MemberClaims.isDeleting(claim));
        return going.isEmpty()
                ? Optional.empty()
                : Optional.of("the claims of former members are gone: " + listNames(going));
    }

    private static String listNames(List<V1PersistentVolumeClaim> claims) {
        return Texts.abbreviate(claims.stream().map(MemberClaims::name).toList());
    }
}
