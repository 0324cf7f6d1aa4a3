package io.operatorlib.etcd.internal.maintenance;

import io.operatorlib.Condition;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Accepts the requests of the spec, and reports on them.
 *
 * <p><b>Flow.</b> The time of a request comes → it is stored with its subjects in the {@link RequestRecord} → the rollout, the
 * {@link DefragmentationSteps} or this class work on them → none is left, which is stored, too.
 *
 * <p><b>Guarantees.</b> A request acts once. It needs a time after that of the last one, so a manifest that is applied again or
 * reverted has no effect. That time must also be after the creation of the EtcdCluster, so neither has one that is created again.
 */
final class RequestSteps {
    static final String CONDITION = "RequestsCompleted";

    /** A timer does not notice that the clock has been corrected. */
    private static final Duration CLOCK_CHECK = Duration.ofMinutes(5);

    /** The states of a request, by the reasons of the condition. The last one that any request has is reported. */
    private enum State {
        Completed,
        Scheduled,
        InProgress,
        Refused
    }

    private final ClusterView view;
    private final Optional<MaintainedCluster> cluster;
    private final RequestRecord stored;
    private final DefragmentationRecord defragmentations;
    private final List<String> reports = new ArrayList<>();
    private final Map<String, String> refused = new TreeMap<>();
    private final Set<State> states = EnumSet.of(State.Completed);
    private RequestRecord record;
    private Plan<ClusterStatus> plan = Plan.withoutStatus();
    private Contribution proposed = Contribution.NONE;

    /** @param cluster empty while nothing may be done */
    RequestSteps(ClusterView view, Optional<MaintainedCluster> cluster) {
        this.view = view;
        this.cluster = cluster;
        this.stored = RequestRecord.of(view.seen());
        this.record = stored;
        this.defragmentations = DefragmentationRecord.of(view.seen());
    }

    /** The members that a request still has to defragment. */
    static List<Space> toDefragment(
            MaintainedCluster cluster, RequestRecord.Accepted request, DefragmentationRecord record) {
        return cluster.spaces().stream()
                .filter(space -> request.subjects().contains(space.name())
                        && !record.served(space.name()).equals(request.value()))
                .toList();
    }

    /** The steps and the condition; none if there has never been a request. */
    Contribution propose() {
        for (Request request : Request.values()) {
            cancelIfRemoved(request);
            request.problem(view.spec()).ifPresent(why -> refuse(request, State.Refused, why));
            request.value(view.spec()).ifPresent(value -> follow(request, value));
        }
        if (cluster.isPresent()) {
            record = record.withRefused(refused);
        }
        if (!record.equals(stored)) {
            plan = plan.patch(view.map(), record.stored());
        }
        return proposed.with(reports.isEmpty() ? plan : plan.condition(condition("")));
    }

    /** The condition while the arbiter does not grant what a request needs. */
    Plan<ClusterStatus> reportWait(String cause) {
        return Plan.<ClusterStatus>withoutStatus().condition(condition(". It waits: " + cause));
    }

    private Condition condition(String more) {
        var state = Collections.max(states);
        return Condition.of(CONDITION, state == State.Completed, state.name(), String.join("; ", reports) + more);
    }

    private void cancelIfRemoved(Request request) {
        var last = stored.last(request).filter(accepted -> !accepted.subjects().isEmpty());
        if (cluster.isPresent()
                && last.isPresent()
                && stored.open(request, view.spec()).isEmpty()) {
            record = record.with(request, last.get().value(), List.of());
            plan = plan.event("RequestCancelled", name(request, last.get().value()) + " is no longer in the spec");
        }
    }

    private void follow(Request request, String value) {
        String name = name(request, value);
        var last = stored.last(request).map(RequestRecord.Accepted::value);
        var time = request.time(view.spec());
        var created = Objects.requireNonNullElse(view.meta().creationTimestamp(), Instant.EPOCH);
        if (stored.open(request, view.spec()).isPresent()) {
            goOn(request, stored.open(request, view.spec()).orElseThrow());
        } else if (last.equals(Optional.of(value)) && request != Request.REPLACE) {
            report(State.Completed, name + " has ended");
        } else if (time.filter(at -> !at.isAfter(created)).isPresent()) {
            refuse(request, State.Completed, name + " has no effect, because the EtcdCluster was created later");
        } else if (time.isPresent()
                && last.filter(at -> Instant.parse(at).isAfter(time.get())).isPresent()) {
            refuse(
                    request,
                    State.Completed,
                    name + " has no effect, because the last request was for " + last.orElseThrow());
        } else if (time.filter(view.now()::isBefore).isPresent()) {
            plan = plan.and(view.requeueAt(
                    Collections.min(List.of(time.get(), view.now().plus(CLOCK_CHECK)))));
            report(State.Scheduled, name + " waits for its time");
        } else if (request == Request.REPLACE && !isMember(value)) {
            withoutMember(value, last);
        } else if (cluster.isEmpty() || (request == Request.MOVE_LEADER && !mayMoveLeader())) {
            report(State.InProgress, name + " waits for the cluster");
        } else {
            accept(request, value, cluster.get());
        }
    }

    private boolean isMember(String name) {
        return cluster.map(known -> known.names().contains(name))
                .orElseGet(() -> view.inventory().names().contains(name)
                        || (view.hasFormed() && view.record().formed().contains(name)));
    }

    /** The name is mistyped, unless its request has ended or was in the manifest from which the EtcdCluster was created again. */
    private void withoutMember(String member, Optional<String> last) {
        String name = name(Request.REPLACE, member);
        boolean wasRefused = stored.refuses(Request.REPLACE, member);
        if (last.equals(Optional.of(member)) || (view.meta().generation() == 1 && !wasRefused)) {
            report(State.Completed, name + " names no voting member, or one that has been replaced");
            if (cluster.isPresent()) {
                record = record.with(Request.REPLACE, member, List.of());
            }
            return;
        }
        String text = name + " names no voting member. Correct or remove it"
                + cluster.map(known -> ": the members are " + String.join(", ", known.names()))
                        .orElse("");
        refuse(Request.REPLACE, State.Refused, text);
        if (cluster.isPresent() && !wasRefused) {
            plan = plan.warningEvent("RequestIgnored", text);
        }
    }

    private boolean mayMoveLeader() {
        return !states.contains(State.InProgress)
                && !defragmentations.isBusy()
                && view.isAtRest()
                && cluster.flatMap(MaintainedCluster::leader).isPresent();
    }

    private void accept(Request request, String value, MaintainedCluster known) {
        String name = name(request, value);
        var refusal = request == Request.MOVE_LEADER ? noSuccessor(known) : Optional.<String>empty();
        if (refusal.isPresent()) {
            refuse(request, State.Refused, name + refusal.get());
            plan = plan.warningEvent("RequestRefused", name + refusal.get());
            return;
        }
        var subjects = switch (request) {
            case REPLACE -> List.of(value);
            case DEFRAGMENT -> known.names();
            case MOVE_LEADER -> List.of(known.leader().orElseThrow().name());
            case RESTART ->
                view.inventory().pods().values().stream()
                        .filter(pod -> !pod.madeAt().isAfter(Instant.parse(value)))
                        .map(PodView::uid)
                        .toList();
        };
        record = record.with(request, value, subjects);
        plan = plan.event("RequestAccepted", name + (subjects.isEmpty() ? ": all pods are newer" : " is carried out"));
        report(State.InProgress, name + " is carried out");
    }

    private Optional<String> noSuccessor(MaintainedCluster known) {
        String to = Request.of(view.spec()).moveLeaderTo();
        if (to != null && !known.names().contains(to)) {
            return Optional.of(" is refused, because moveLeaderTo names no voting member: choose one of "
                    + String.join(", ", known.names()));
        }
        return to == null && known.names().size() == 1
                ? Optional.of(" is refused, because there is no other member: remove it")
                : Optional.empty();
    }

    private void goOn(Request request, RequestRecord.Accepted accepted) {
        String name = name(request, accepted.value());
        if (cluster.isEmpty()) {
            report(State.InProgress, name + " waits for the cluster");
            return;
        }
        var known = cluster.get();
        if (view.isAtRest() && isDone(request, accepted, known)) {
            record = record.with(request, accepted.value(), List.of());
            plan = plan.event("RequestCompleted", name + " has been carried out");
            report(State.InProgress, name + " is carried out");
            return;
        }
        var obstacle = switch (request) {
            case DEFRAGMENT ->
                new DefragmentationSteps(known, defragmentations)
                        .whyNot(toDefragment(known, accepted, defragmentations))
                        .map(why -> " waits: " + why);
            case MOVE_LEADER -> noSuccessor(known);
            case REPLACE, RESTART -> obstacle(view.target());
        };
        if (request == Request.MOVE_LEADER && obstacle.isEmpty() && mayMoveLeader()) {
            String to = Request.of(view.spec()).moveLeaderTo();
            proposed = Contribution.of(Proposal.of(Priority.REQUEST, Impact.RECONFIGURATION, Plan.withoutStatus())
                    .withSuccessor(known.voters().stream()
                            .filter(voter ->
                                    to == null ? !voter.leader() : voter.name().equals(to))
                            .findFirst()
                            .orElseThrow())
                    .withFallback(this::reportWait));
        }
        report(State.InProgress, name + obstacle.orElse(" is carried out"));
    }

    private Optional<String> obstacle(RolloutTarget target) {
        if (target.state() == RolloutTarget.State.REFUSED) {
            return Optional.of(" waits, because another edit is refused: see the condition SpecAccepted");
        }
        return target.allowsNewMembers(view.seen())
                ? Optional.empty()
                : Optional.of(" may have to wait, because no new member can get a certificate: see the condition"
                        + " SecretsValid");
    }

    private boolean isDone(Request request, RequestRecord.Accepted accepted, MaintainedCluster known) {
        var subjects = accepted.subjects();
        String to = Request.of(view.spec()).moveLeaderTo();
        return switch (request) {
            case REPLACE -> !known.names().contains(accepted.value());
            case RESTART ->
                view.inventory().pods().values().stream()
                        .noneMatch(pod ->
                                subjects.contains(pod.uid()) && known.names().contains(pod.name()));
            case DEFRAGMENT ->
                known.names().stream()
                        .filter(subjects::contains)
                        .allMatch(member -> defragmentations.served(member).equals(accepted.value()));
            case MOVE_LEADER ->
                known.leader()
                        .filter(leader -> to == null
                                ? !subjects.contains(leader.name())
                                : leader.name().equals(to))
                        .isPresent();
        };
    }

    private static String name(Request request, String value) {
        return request.field() + " " + value;
    }

    private void refuse(Request request, State of, String text) {
        refused.put(request.field(), request.text(view.spec()).orElseThrow());
        report(of, text);
    }

    private void report(State of, String text) {
        reports.add(text);
        states.add(of);
    }
}
