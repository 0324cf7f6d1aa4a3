package io.operatorlib.postgres;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.agent.AgentConfig;
import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.PodTemplate.Change;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Plans the shared objects of a PostgreSQL cluster, the change that the {@link Planner} decided on, and the status. */
final class PostgresReconciler implements Reconciler<ClusterSpec, PostgresStatus> {
    /** Services and replication slots are named after a cluster. */
    private static final String NAME = "[a-z]([-a-z0-9]*[a-z0-9])?";

    /** The status reports the possible loss in steps of this size, so that not every commit changes the status. */
    private static final long LOSS_STEP = 1L << 20;

    @Override
    public Plan<PostgresStatus> reconcile(Observed<ClusterSpec, PostgresStatus> seen) {
        if (seen.deleting()) {
            return Plan.withoutStatus(); // for a program that embeds the operator with Defaults.V0_2
        }
        if (!seen.meta().name().matches(NAME)) {
            // not a rule of the CRD: one that is added later would refuse objects that exist
            String problem =
                    "metadata.name must begin with a letter and have no dots: create the cluster with another name";
            return Plan.<PostgresStatus>withoutStatus()
                    .condition(Condition.ready(false, Decision.Reason.BOOTSTRAPPING.text(), problem))
                    .condition(Condition.of("SpecAccepted", false, "Refused", problem));
        }
        var designation = designation(seen);
        if (designation.isEmpty()) {
            var first = Designation.first(
                    seen.meta().name() + "-1",
                    ParameterCheck.allowed(seen.spec().settings()));
            return ClusterResources.all(seen, Plan.withoutStatus())
                    .apply(ClusterResources.lease(seen))
                    .create(AgentConfig.write(ClusterResources.designation(seen), first))
                    .condition(Condition.ready(
                            false, Decision.Reason.BOOTSTRAPPING.text(), "the cluster is being created"));
        }
        // region reconcile
        var answers = seen.externalState(Instances.class).known();
        var decision = decide(seen, designation.get());
        var plan = report(seen, designation.get(), decision, answers.orElse(new Instances(new TreeMap<>())));
        return seen.spec().isPaused() || answers.isEmpty()
                ? plan
                : change(seen, labelled(seen, ClusterResources.all(seen, plan), answers.get()), decision);
        // endregion
    }

    static Decision decide(Observed<ClusterSpec, PostgresStatus> seen, Designation designation) {
        var answers = seen.externalState(Instances.class).known();
        if (answers.isEmpty()) {
            return Decision.hold(Decision.Reason.ASKING, "waiting for the instances' states");
        }
        if (seen.spec().isPaused()) {
            return Decision.hold(Decision.Reason.PAUSED, "spec.paused is set: the operator changes nothing");
        }
        return new Planner(seen.meta().name(), seen.spec(), designation, pods(seen), answers.get()).decide();
    }

    private static Map<String, PodState> pods(Observed<ClusterSpec, PostgresStatus> seen) {
        var pods = new TreeMap<String, PodState>();
        var template = PodTemplate.of(seen.spec());
        seen.owned(V1Pod.class).forEach(pod -> pods.put(instance(pod), PodState.of(pod, template)));
        return pods;
    }

    static Optional<Designation> designation(Observed<ClusterSpec, PostgresStatus> seen) {
        String name = PostgresCluster.designation(seen.meta().name());
        return seen.owned(V1ConfigMap.class, name).map(map -> AgentConfig.read(map, Designation.class));
    }

    private static boolean deleting(KubernetesObject object) {
        return object.getMetadata().getDeletionTimestamp() != null;
    }

    static String instance(V1Pod pod) {
        return Objects.requireNonNull(Objects.requireNonNull(pod.getMetadata()).getName());
    }

    private static Plan<PostgresStatus> change(
            Observed<ClusterSpec, PostgresStatus> seen, Plan<PostgresStatus> plan, Decision decision) {
        // last, so that a failover does not depend on that write
        return InstanceImage.rememberDefault(seen, move(seen, plan, decision));
    }

    private static Plan<PostgresStatus> move(
            Observed<ClusterSpec, PostgresStatus> seen, Plan<PostgresStatus> plan, Decision decision) {
        if (decision.move() instanceof Decision.Update update) {
            var updated = plan.apply(AgentConfig.write(ClusterResources.designation(seen), update.designation()));
            return decision.serving()
                    ? updated
                    : updated.event(decision.reason().text(), decision.message());
        }
        if (decision.move() instanceof Decision.Create create) {
            var former = seen.owned(V1PersistentVolumeClaim.class, create.instance());
            if (former.filter(PostgresReconciler::deleting).isPresent()) {
                return plan; // the new instance must not start with the data of a volume that is being deleted
            }
            // the API server may refuse another size or class for a claim, which would keep the pod from returning
            var storage = former.isPresent() ? null : seen.spec().storage();
            return (storage == null ? plan : plan.apply(InstancePod.claim(seen, create.instance(), storage)))
                    .create(InstancePod.pod(
                            seen,
                            create.instance(),
                            PodState.ofNewPod(pods(seen).values(), PodTemplate.of(seen.spec()))));
        }
        if (decision.move() instanceof Decision.ChangeImage change) {
            var pod = seen.owned(V1Pod.class, change.instance()).orElseThrow();
            return plan.patchItems(pod, InstancePod.image(seen, pod, PodTemplate.of(seen.spec())))
                    .event("InstanceChanged", decision.message());
        }
        if (decision.move() instanceof Decision.Recreate recreate) {
            return plan.delete(seen.owned(V1Pod.class, recreate.instance()).orElseThrow())
                    .event("InstanceChanged", decision.message());
        }
        if (decision.move() instanceof Decision.Delete delete) {
            var claim = seen.owned(V1PersistentVolumeClaim.class, delete.instance());
            var deleted = claim.map(plan::delete).orElse(plan);
            return seen.owned(V1Pod.class, delete.instance())
                    .map(deleted::delete)
                    .orElse(deleted);
        }
        return plan;
    }

    /** Labels each pod with its instance's role, by which the Services select it, and as the spec says. */
    private static Plan<PostgresStatus> labelled(
            Observed<ClusterSpec, PostgresStatus> seen, Plan<PostgresStatus> plan, Instances instances) {
        var labelled = plan;
        var desired = PodTemplate.of(seen.spec());
        for (V1Pod pod : seen.owned(V1Pod.class)) {
            var state = instances.answers().getOrDefault(instance(pod), InstanceState.SILENT);
            labelled = labelled.label(pod, PostgresCluster.ROLE_LABEL, state.primary() ? "primary" : "replica");
            // an earlier release of the operator has written no template
            var has = PodTemplate.read(pod);
            if (has.filter(template -> template.equals(desired) || template.changeTo(desired) != Change.NONE)
                    .isEmpty()) {
                labelled = labelled.patch(
                        pod, Map.of("metadata", has.orElse(desired).metadata(desired)));
            }
        }
        return labelled;
    }

    private static Plan<PostgresStatus> report(
            Observed<ClusterSpec, PostgresStatus> seen,
            Designation designation,
            Decision decision,
            Instances instances) {
        var answers = instances.answers().values();
        var primary = Optional.ofNullable(instances.answers().get(designation.primary()))
                .filter(InstanceState::primary);
        var reported = answers.stream().map(PostgresStatus.Instance::of).toList();
        var status = new PostgresStatus(
                designation.primary(),
                (int) answers.stream().filter(InstanceState::serves).count(),
                reported.stream()
                        .mapToInt(PostgresStatus.Instance::timeline)
                        .max()
                        .orElse(0),
                decision.reason().text(),
                designation.synchronous().isEmpty() ? loss(primary, answers) : Long.valueOf(0),
                reported);
        boolean serving = primary.isPresent() && decision.serving();
        return Plan.of(status)
                .condition(Condition.ready(serving, decision.reason().text(), decision.message()))
                .condition(ParameterCheck.condition(seen, refusal(designation, instances)));
    }

    /** Why the instance that should take over the parameters keeps the former ones. */
    private static Optional<String> refusal(Designation designation, Instances instances) {
        return Optional.ofNullable(instances.answers().get(designation.restart()))
                .filter(state -> state.serves() && state.data().pendingRestart())
                .map(InstanceState::problem)
                .filter(problem -> !problem.isEmpty());
    }

    private static @Nullable Long loss(Optional<InstanceState> primary, Collection<InstanceState> answers) {
        var received = answers.stream()
                .map(InstanceState::data)
                .filter(Data::streaming)
                .mapToLong(Data::received);
        var best = received.max();
        return primary.isEmpty() || best.isEmpty()
                ? null
                : (Math.max(0, primary.get().data().received() - best.getAsLong()) / LOSS_STEP + 1) * LOSS_STEP;
    }
}
