package io.operatorlib;

import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetOrdinals;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.operatorlib.internal.declarations.DeclaredMembers;
import io.operatorlib.internal.declarations.DeclaredMembers.FormerClaims;
import io.operatorlib.internal.declarations.InstanceLabel;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.pods.MemberPlanner;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The members of a clustered application, which must hand over their data before their pods go. A member is a pod of a StatefulSet with its claims, and
 * is known by its ordinal: the pod {@code shop-2} is member 2. An immutable value: each method returns a new one.
 *
 * <pre>{@code
 * static final Members<Ring> MEMBERS = Members.of("example.com/cluster", Ring.class, Ring::members).deletingClaims();
 *
 * Controller.of(CLUSTER).polls(Ring.class, Duration.ofMinutes(1), client::readRing).manages(MEMBERS).reconcile(seen -> {
 *     var members = MEMBERS.rollout(seen, statefulSet(seen), (ring, member) -> new Drain(member));
 *     return Plan.of(status).apply(members).condition(members.readyCondition());
 * });
 * }</pre>
 *
 * <p>You say on which members the application still counts, and which action drains one. The library does the rest:
 *
 * <ul>
 *   <li>It never lowers the StatefulSet below such a member. It drains the highest one first, until your answer no longer names it.
 *   <li>It believes that a member has left if the member's pod is ready, or a drain of it has succeeded. Otherwise it waits for that pod, or for a user to
 *       annotate the claim. That also happens if a member stops when it is removed, and the operator crashes right after the member's only drain.
 *   <li>It holds the size while the answer is unknown. If the StatefulSet is deleted, the claims tell the size.
 *   <li>It starts no new member on the claim of a former one, unless you call {@link #reusingClaims}.
 *   <li>It polls once a pod runs, and again when a pod changes. After each change it polls every second, and slows down to your interval.
 *   <li>It does not call your reconciler while the poll is {@linkplain ExternalState.Unknown#pending pending}, as after an action.
 * </ul>
 *
 * <p>A member that vanishes from your answer without a drain, while its pod is down, may only have been unreachable. That is why the library
 * waits for its pod. A claim that a user makes by hand, for example from a snapshot, needs the members' {@linkplain #labels label}. Until it
 * has the label, the rollout waits and names the claim.
 *
 * @param <E> the polled state of the application
 */
public final class Members<E> {
    private final DeclaredMembers declared;
    private final Class<E> state;
    private final Function<E, Set<Integer>> countedOn;

    private Members(InstanceLabel label, Class<E> state, Function<E, Set<Integer>> countedOn, FormerClaims policy) {
        this.declared = new DeclaredMembers(label, state, policy);
        this.state = state;
        this.countedOn = countedOn;
    }

    /**
     * Members whose claims stay after they have left. A later scale-up waits until a user has deleted those claims, or has removed their annotation
     * {@code operatorlib.io/former-member}.
     *
     * @param label the key of the label by which the library finds the pods and claims of a resource, such as {@code example.com/cluster}. Keep it in later
     *     releases. A selector cannot change, so for StatefulSets that run already, pass a key that their selector has, with the resource's name as its value
     * @param state the class with which the controller {@linkplain Controller#polls polls} the application
     * @param countedOn a pure function that gives the ordinals of all members that hold data or a vote, or that the application may still give some. Take them from the application's own list, and
     *     not from the pods that have answered: a member that is down still has its data. If the list may be incomplete, let the poll throw
     */
    public static <E> Members<E> of(String label, Class<E> state, Function<E, Set<Integer>> countedOn) {
        return new Members<>(new InstanceLabel(label), state, Objects.requireNonNull(countedOn), FormerClaims.KEPT);
    }

    /**
     * Deletes the claims of a member once it has left and its pod is gone. The claims of the remaining members outlive the resource all the same.
     * A claim that the library finds beyond the size, such as one that a user has prepared, is kept, and stops a scale-up like that of a former member.
     * It replaces an earlier {@link #reusingClaims}.
     */
    public Members<E> deletingClaims() {
        return new Members<>(declared.label(), state, countedOn, FormerClaims.DELETED);
    }

    /**
     * Keeps the claims of a member that has left, and gives them to the next member with its ordinal. Use it if the application discards or updates
     * old data by itself. It replaces an earlier {@link #deletingClaims}.
     */
    public Members<E> reusingClaims() {
        return new Members<>(declared.label(), state, countedOn, FormerClaims.REUSED);
    }

    /** The label for the selectors of the StatefulSet and its Services. Its value is the resource's name, which is shortened if it exceeds 63 characters. */
    public Map<String, String> labels(Observed<?, ?> seen) {
        return Map.of(declared.label().key(), InstanceLabel.toValue(seen.meta().name()));
    }

    /**
     * The rollout of the members' StatefulSet, which is {@linkplain Rollout#replaceable replaceable}. It is {@linkplain Rollout#complete complete} when it has
     * the wanted size, and all former members have left. While the poll has no answer, its {@link Rollout#readyCondition} is not true.
     * It can be complete all the same, because the answer may need the later steps of your plan.
     *
     * <p>The drain and the writes of claims run as an {@linkplain Plan#independently independent part} before the StatefulSet is applied. So a drain that
     * fails holds up no repair of the pods, and your later actions do not wait for the drain. It may run while pods restart for an upgrade.
     *
     * <p>In a unit test, supply the pods and claims with {@link Observed.Builder#watched(Class, java.util.List)}.
     *
     * @param set has the number of replicas that the spec asks for, and {@link #labels} in its selector
     * @param drain a pure function that gives the next action for a member that has to leave. It is asked again after each poll, so a long drain can be
     *     a series of short actions
     * @throws IllegalArgumentException if the selector lacks the label, or the ordinals do not start at 0
     */
    public Rollout rollout(Observed<?, ?> seen, V1StatefulSet set, BiFunction<E, Integer, ExternalAction> drain) {
        check(seen, set);
        var planner = new MemberPlanner(seen, set, declared);
        MemberPlanner.Decision decision = switch (seen.externalState(state)) {
            case ExternalState.Known<E>(var value) ->
                planner.decide(countedOn.apply(value), seen.hasOutdatedAnswer(), member -> drain.apply(value, member));
            case ExternalState.Unknown<E> unknown ->
                planner.decideWithout("the poll of " + state.getSimpleName() + " has no answer: " + unknown.reason());
        };
        var spec = Codec.SHARED.copyModel(V1StatefulSetSpec.class, Objects.requireNonNull(set.getSpec()));
        var meta = Codec.SHARED.copyModel(V1ObjectMeta.class, set.getMetadata());
        decision.records().forEach(meta::putAnnotationsItem);
        var sized = new V1StatefulSet().metadata(meta).spec(spec.replicas(decision.size()));
        return Rollout.of(seen, sized).replaceable().withMembers(decision);
    }

    private void check(Observed<?, ?> seen, V1StatefulSet set) {
        String name = "the StatefulSet " + Plan.built(set).getMetadata().getName();
        Optional<V1StatefulSetSpec> spec = Optional.ofNullable(set.getSpec());
        Map<String, String> selector = spec.map(V1StatefulSetSpec::getSelector)
                .map(V1LabelSelector::getMatchLabels)
                .orElse(Map.of());
        if (!selector.entrySet().containsAll(labels(seen).entrySet())) {
            throw new IllegalArgumentException("the selector of " + name + " lacks the label " + labels(seen)
                    + ", so its claims cannot be found: take the selector from Members.labels");
        }
        if (spec.map(V1StatefulSetSpec::getOrdinals)
                        .map(V1StatefulSetOrdinals::getStart)
                        .orElse(0)
                != 0) {
            throw new IllegalArgumentException("members are numbered from 0: remove spec.ordinals from " + name);
        }
        if (!seen.watches(V1PersistentVolumeClaim.class)) {
            throw new IllegalArgumentException("the controller of " + seen.kind() + " does not see the members of "
                    + name + ": add .manages(members)");
        }
    }

    DeclaredMembers declared() {
        return declared;
    }
}
