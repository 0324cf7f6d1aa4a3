package io.operatorlib.etcd.internal.restore;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Meta;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.cluster.steps.Disruption;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What restores need to know about the cluster that they replace. */
record RestoreTarget(ClusterView view) {

    MemberInventory inventory() {
        return view.inventory();
    }

    V1ConfigMap map() {
        return view.map();
    }

    BootstrapRecord record() {
        return view.record();
    }

    /** The requests for this cluster, the oldest first. */
    List<RestoreRequest> requests() {
        return view.seen().watched(RestoreRequest.class).stream()
                .filter(request -> request.clusterUid().equals(view.meta().uid()) && !request.deleting())
                .sorted(Comparator.comparing(RestoreRequest::declaredAt).thenComparing(RestoreRequest::name))
                .toList();
    }

    /** The request of a restore; empty if the EtcdRestore was deleted or changed. */
    Optional<RestoreRequest> request(Restoration restoration) {
        return requests().stream()
                .filter(any -> any.uid().equals(restoration.request()))
                .findFirst();
    }

    /** The valid requests that have not ended, including those that are overdue. */
    Stream<RestoreRequest> openRequests() {
        return unansweredRequests()
                .filter(request ->
                        Safeguards.findRefusal(request, record().clusterId()).isEmpty());
    }

    /** Ends the requests that fail their {@link Safeguards}. Not for a cluster with a restore under way, which changes the ID. */
    Plan<ClusterStatus> refuseUnsafeRequests() {
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var request : unansweredRequests().toList()) {
            var refusal = Safeguards.findRefusal(request, record().clusterId());
            plan = refusal.isPresent() ? request.refuse(plan, refusal.get()) : plan;
        }
        return plan;
    }

    private Stream<RestoreRequest> unansweredRequests() {
        return requests().stream()
                .filter(any -> any.done().isEmpty() && any.refusal().isEmpty() && !Restoration.isFinished(map(), any))
                .filter(any -> any.spec().problem().isEmpty());
    }

    /** A pod of the cluster, which need not be a member. */
    Optional<PodView> pod(String name) {
        return view.allPods().stream().filter(any -> any.name().equals(name)).findFirst();
    }

    private Optional<Membership> membership() {
        return view.findMembership().filter(known -> known.clusterId() == record().clusterId());
    }

    /** The voting members that serve and are not corrupt, the leader first. */
    List<String> serving() {
        return membership().stream()
                .flatMap(_ -> view.members().stream())
                .filter(member -> member.state() == MemberState.VOTER_SERVING)
                .filter(member -> !view.corrupt().isOutvoted(member.name()))
                .sorted(Comparator.comparing(member -> !member.leader()))
                .map(Member::name)
                .toList();
    }

    /** Tells whether the cluster has its size and admits clients, and each member is ready and serves without an alarm. */
    boolean isComplete() {
        var serving = serving();
        return Objects.equals(view.spec().size(), serving.size())
                && view.voterRole().equals(Labels.VOTER)
                && inventory().pods().values().stream().allMatch(pod -> !serving.contains(pod.name()) || pod.ready())
                && membership()
                        .map(Membership::members)
                        .filter(all -> all.size() == serving.size())
                        .filter(all -> all.stream()
                                .allMatch(any -> any.reportedErrors().isEmpty()))
                        .isPresent();
    }

    /** When a member's pod was last created, or changed its readiness. Without pods, since when none can be created. */
    Instant changedAt() {
        return inventory().pods().values().stream()
                .map(pod -> Objects.requireNonNullElse(pod.health().readyChangedAt(), pod.madeAt()))
                .max(Comparator.naturalOrder())
                .orElseGet(() -> view.lastOutcome() instanceof Outcome.Failed failed ? failed.since() : view.now());
    }

    /** The settings of the restored member: those of the spec, or those of the present members if the spec's are invalid. */
    MemberTemplate template() {
        if (SpecCheck.settingsProblem(view.spec()).isEmpty() && !view.isSpecTooSmall()) {
            return inventory().names().stream()
                    .map(view::template)
                    .reduce(view.declared(), MemberTemplate::keepQuotaOf);
        }
        return Stream.concat(serving().stream().sorted(), inventory().names().stream())
                .findFirst()
                .map(name -> inventory().template(name, record()))
                .orElseGet(record()::template);
    }

    /** Why no other member could join a restored one; empty if they can. */
    Optional<String> specProblem() {
        return Objects.equals(view.spec().size(), 0)
                ? Optional.of("the cluster is hibernated: set its spec.size")
                : SpecCheck.problem(view.meta(), view.spec(), record().hasFormed());
    }

    /** Why no restored member can be created; empty if one can. */
    Optional<String> seedProblem() {
        var tls = view.tls();
        if (view.spec().tls() != null && tls.trust().isEmpty()) {
            return Optional.of(
                    tls.problems().isEmpty() ? "certificates are being issued" : String.join("; ", tls.problems()));
        }
        // invalid settings must not bring back an encryption that the spec no longer has
        return SpecCheck.settingsProblem(view.spec())
                .or(() -> Optional.of(view.target().message()).filter(_ -> view.isSpecTooSmall()))
                .filter(_ -> !Objects.equals(template().tls(), view.declared().tls()))
                .or(() -> RestoreSource.versionProblem(template().version()));
    }

    /** The message of the last plan's failure, if it could not write the pod or the claim with this name. */
    Optional<String> writeFailure(String name) {
        return view.lastOutcome() instanceof Outcome.Failed failed
                        && failed.refused()
                        && (failed.concerns("Pod", name) || failed.concerns("PersistentVolumeClaim", name))
                ? Optional.of(failed.message())
                : Optional.empty();
    }

    /** The claims of former members that are kept. */
    List<V1PersistentVolumeClaim> retiredClaims() {
        return view.seen().watched(V1PersistentVolumeClaim.class).stream()
                .filter(claim -> {
                    var meta = meta(claim);
                    return meta.labels().containsKey(Labels.RETIRED)
                            && view.meta().uid().equals(meta.labels().get(Labels.CLUSTER_UID))
                            && !meta.deleting();
                })
                .toList();
    }

    /** Deletes the pods and claims of restores that are no members and are not needed any more. */
    Plan<ClusterStatus> deleteLeftovers(Collection<String> needed) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var pod : view.allPods()) {
            boolean left = pod.annotations().containsKey(Annotations.RESTORE) && !pod.terminating();
            plan = left && !needed.contains(pod.name()) ? Disruption.deleteIdlePod(plan, view, pod) : plan;
        }
        for (var claim : view.allClaims()) {
            var meta = meta(claim);
            boolean left = meta.annotations().containsKey(Annotations.RESTORE) && !meta.deleting();
            plan = left && !needed.contains(meta.name()) ? plan.delete(claim) : plan;
        }
        return plan;
    }

    /** No steps, and another reconcile at a time, if that lies ahead. */
    Plan<ClusterStatus> lookAgainAt(Instant time) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        return time.isAfter(view.now()) ? plan.requeueAfter(Duration.between(view.now(), time)) : plan;
    }

    static Meta meta(V1PersistentVolumeClaim claim) {
        return Ownership.meta(claim.getMetadata());
    }
}
