package io.operatorlib.postgres;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.agent.AgentConfig;
import io.operatorlib.postgres.Decision.Reason;
import io.operatorlib.postgres.PodTemplate.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans the shared objects of a PostgreSQL cluster, the change that the {@link Planner} decided on, and the status.
 *
 * <p>A failed step stops the steps after it. So every step before the planner's change is in an independent part, and no refused
 * write can prevent a failover.
 */
final class PostgresReconciler implements Reconciler<ClusterSpec, PostgresStatus> {
    /** Services and replication slots are named after a cluster. */
    private static final String NAME = "[a-z]([-a-z0-9]*[a-z0-9])?";

    @Override
    public Plan<PostgresStatus> reconcile(Observed<ClusterSpec, PostgresStatus> seen) {
        if (!seen.meta().name().matches(NAME)) {
            // not a rule of the CRD: one that is added later would refuse objects that exist
            return refuse(
                    "metadata.name must begin with a letter and have no dots: create the cluster with another name");
        }
        var cluster = view(seen);
        if (!seen.spec().choosesStorage()
                && cluster.designation().system().isEmpty()
                && cluster.pods().isEmpty()
                && Claims.of(seen).isEmpty()) {
            return refuse("choose where the data is kept: in the version v1beta1, set spec.storage.size for volumes, or"
                    + " spec.storage.emptyDir: {} for data that is lost with the pods");
        }
        if (designation(seen).isEmpty() && cluster.designation().members().isEmpty()) {
            return bootstrap(seen);
        }
        // region reconcile
        var decision = decide(seen, cluster);
        var report = new ClusterReport(cluster, decision);
        var plan = Plan.of(report.status())
                .condition(report.ready())
                .condition(ParameterCheck.condition(seen, cluster.designation(), report.refusal()));
        plan = SuperuserPassword.report(seen, warnOfTerminatingClaims(seen, warnOfUnstatedRisks(seen, cluster, plan)));
        if (seen.spec().isPaused() || !isPolled(seen)) {
            return ClusterResources.retainData(seen, plan);
        }
        plan = ClusterResources.applyIndependently(seen, labelPods(seen, cluster, Claims.retain(seen, plan)));
        if (designation(seen).isEmpty() && cluster.pods().isEmpty()) {
            // the cluster takes back the volumes of a deleted one, whose Lease went with it
            plan = plan.independently(part -> part.apply(ClusterResources.lease(seen)));
        }
        // the move and its Event do not depend on the parts before it
        plan = plan.independently(part -> move(seen, cluster, part, decision));
        return SuperuserPassword.remember(seen, InstanceImage.rememberDefault(seen, plan));
        // endregion
    }

    private static Plan<PostgresStatus> refuse(String problem) {
        return Plan.<PostgresStatus>withoutStatus()
                .condition(Condition.ready(false, Reason.BOOTSTRAPPING.text(), problem))
                .condition(Condition.of("SpecAccepted", false, "Refused", problem));
    }

    /** The plan of a cluster that has no designation, no pod and no claim. */
    private Plan<PostgresStatus> bootstrap(Observed<ClusterSpec, PostgresStatus> seen) {
        return ClusterResources.applyAll(seen)
                .create(AgentConfig.write(ClusterResources.designation(seen), designateFirst(seen)))
                .condition(Condition.ready(false, Reason.BOOTSTRAPPING.text(), "the cluster is being created"));
    }

    private static Designation designateFirst(Observed<ClusterSpec, PostgresStatus> seen) {
        return Designation.first(
                seen.meta().name() + "-1", ParameterCheck.allowed(seen.spec().settings()));
    }

    static Decision decide(Observed<ClusterSpec, PostgresStatus> seen, ClusterView cluster) {
        if (!isPolled(seen)) {
            return Decision.hold(Reason.ASKING, "waiting for the instances' states");
        }
        if (seen.spec().isPaused()) {
            return Decision.hold(Reason.PAUSED, "spec.paused is set: the operator changes nothing");
        }
        return designation(seen).isEmpty() ? recover(seen, cluster) : new Planner(cluster).decide();
    }

    /** A cluster that was deleted before it had data, as after a typo in its image, has left an empty volume and nothing to recover. */
    private static Decision recover(Observed<ClusterSpec, PostgresStatus> seen, ClusterView cluster) {
        var first = designateFirst(seen);
        boolean neverHadData = cluster.designation().members().equals(first.members())
                && cluster.state(first.primary()).role() == InstanceState.Role.EMPTY
                && Claims.hasNeverServed(seen, first.primary());
        return neverHadData
                ? Decision.update(first, Reason.BOOTSTRAPPING, "the volume of an earlier cluster has never had data")
                : new Recovery(cluster).decide();
    }

    private static boolean isPolled(Observed<ClusterSpec, PostgresStatus> seen) {
        return seen.externalState(Instances.class).known().isPresent();
    }

    static ClusterView view(Observed<ClusterSpec, PostgresStatus> seen) {
        var pods = new TreeMap<String, PodState>();
        var template = PodTemplate.of(seen.spec());
        var terminating = findTerminatingClaims(seen);
        for (var pod : seen.owned(V1Pod.class)) {
            String name = InstancePod.name(pod);
            pods.put(name, PodState.of(pod, template, Optional.ofNullable(terminating.get(name))));
        }
        var instances = new TreeSet<>(pods.keySet());
        Claims.of(seen).forEach(claim -> instances.add(InstancePod.name(claim)));
        return new ClusterView(
                seen.meta().name(),
                seen.spec(),
                designation(seen).orElseGet(() -> Designation.lost(instances)),
                pods,
                seen.externalState(Instances.class)
                        .known()
                        .map(Instances::answers)
                        .orElseGet(TreeMap::new),
                seen.meta().annotations().getOrDefault(Consent.ANNOTATION, ""));
    }

    /** The members whose volume claims somebody has deleted, with the time since. Such a claim lasts only as long as its pod. */
    private static Map<String, Duration> findTerminatingClaims(Observed<ClusterSpec, PostgresStatus> seen) {
        var found = new TreeMap<String, Duration>();
        for (var claim : Claims.of(seen)) {
            String name = InstancePod.name(claim);
            var deleted = Objects.requireNonNull(claim.getMetadata()).getDeletionTimestamp();
            if (deleted != null
                    && Claims.isBound(claim)
                    && seen.owned(V1Pod.class, name)
                            .filter(pod -> !NewPods.isDeleting(pod))
                            .isPresent()
                    && designation(seen)
                            .map(known -> known.members().contains(name))
                            .orElse(true)) {
                found.put(name, Duration.between(deleted.toInstant(), seen.now()));
            }
        }
        return found;
    }

    /** A running cluster keeps what it has, also where that can lose data and its spec does not say so. */
    private static Plan<PostgresStatus> warnOfUnstatedRisks(
            Observed<ClusterSpec, PostgresStatus> seen, ClusterView cluster, Plan<PostgresStatus> plan) {
        var risks = new ArrayList<String>();
        if (!seen.spec().choosesStorage() && Claims.of(seen).isEmpty()) {
            risks.add("the data is lost with the pods: move it to a cluster with volumes, or set storage.emptyDir: {}");
        }
        if (seen.spec().synchronous() == null
                && !cluster.isSynchronous()
                && seen.spec().instances() > 1) {
            risks.add("a failover can lose acknowledged commits: set synchronous to true, or to false to accept that");
        }
        return risks.isEmpty()
                ? plan
                : plan.condition(Condition.of("SettingsSafe", false, "RiskNotStated", String.join("; ", risks)));
    }

    private static Plan<PostgresStatus> warnOfTerminatingClaims(
            Observed<ClusterSpec, PostgresStatus> seen, Plan<PostgresStatus> plan) {
        var claims = findTerminatingClaims(seen).keySet();
        String message = "these volume claims were deleted, and go with their pods: " + String.join(", ", claims)
                + ". To keep their data, do not delete or evict the pods. Unless spec.paused is set, new instances replace them";
        return claims.isEmpty()
                ? plan
                : plan.condition(Condition.of("ClaimsIntact", false, "ClaimTerminating", message))
                        .warningEvent("ClaimTerminating", message)
                        .requeueAfter(PodState.CLAIM_GRACE);
    }

    static Optional<Designation> designation(Observed<ClusterSpec, PostgresStatus> seen) {
        String name = PostgresCluster.designation(seen.meta().name());
        return seen.owned(V1ConfigMap.class, name).map(map -> AgentConfig.read(map, Designation.class));
    }

    private static Plan<PostgresStatus> move(
            Observed<ClusterSpec, PostgresStatus> seen,
            ClusterView cluster,
            Plan<PostgresStatus> plan,
            Decision decision) {
        var newPods = new NewPods(seen, cluster);
        return switch (decision.move()) {
            case Decision.Update(var designation) -> {
                for (String member : designation.members()) {
                    if (cluster.surplus(member) && !cluster.pods().containsKey(member)) {
                        plan = newPods.tryMember(plan, member, designation);
                    }
                }
                plan = plan.apply(AgentConfig.write(ClusterResources.designation(seen), designation));
                yield decision.serving() ? plan : plan.event(decision.reason().text(), decision.message());
            }
            case Decision.Create(var instances) -> {
                for (String instance : instances) {
                    plan = plan.independently(part -> newPods.create(part, instance));
                }
                yield plan;
            }
            case Decision.ChangeImage(var instance) -> {
                var pod = seen.owned(V1Pod.class, instance).orElseThrow();
                yield plan.patchItems(pod, InstancePod.image(seen, pod, PodTemplate.of(seen.spec())))
                        .event("InstanceChanged", decision.message());
            }
            case Decision.Recreate(var instance) ->
                newPods.replace(plan, instance).event("InstanceChanged", decision.message());
            case Decision.Delete(var instance) -> {
                var deleted = Claims.find(seen, instance).map(plan::delete).orElse(plan);
                yield seen.owned(V1Pod.class, instance).map(deleted::delete).orElse(deleted);
            }
            case Decision.Nothing _ -> newPods.replaceUnboundClaims(plan);
        };
    }

    /** Labels each pod with its instance's role, by which the Services select it, and as the spec says. */
    private static Plan<PostgresStatus> labelPods(
            Observed<ClusterSpec, PostgresStatus> seen, ClusterView cluster, Plan<PostgresStatus> plan) {
        if (designation(seen).isEmpty()) {
            return plan; // the roles are unknown, so each pod stays in its Service
        }
        var desired = PodTemplate.of(seen.spec());
        var newPods = new NewPods(seen, cluster);
        for (var each : cluster.pods().entrySet()) {
            String name = each.getKey();
            V1Pod pod = seen.owned(V1Pod.class, name).orElseThrow();
            // a primary that does not answer the operator may still serve its clients
            boolean primary = name.equals(cluster.designation().primary())
                    && !cluster.state(name).replica();
            plan = plan.independently(
                            part -> part.label(pod, PostgresCluster.ROLE_LABEL, primary ? "primary" : "replica"))
                    .independently(part -> newPods.recordTemplate(part, name, each.getValue()));
            // an earlier release of the operator has written no template
            var has = PodTemplate.read(pod);
            if (has.filter(template -> template.equals(desired) || template.changeTo(desired) != Change.NONE)
                    .isEmpty()) {
                var patch = Map.of("metadata", has.orElse(desired).metadata(desired));
                plan = plan.independently(part -> part.patch(pod, patch));
            }
        }
        return plan;
    }
}
