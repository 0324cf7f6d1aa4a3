package io.operatorlib.postgres;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.postgres.PodTemplate.Change;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;

/**
 * Plans the pods of instances that have none. A lost pod returns with a template that has run, and not with that of the spec:
 * otherwise an edit that Kubernetes refuses would turn each lost pod into an outage. Only the rollout tries a new template.
 */
final class NewPods {
    /** The annotation of a claim with the template for which the rollout has deleted the claim's pod. */
    private static final String NEXT_TEMPLATE = PostgresCluster.GROUP + "/next-template";

    private final Observed<ClusterSpec, PostgresStatus> seen;
    private final ClusterView cluster;
    private final PodTemplate desired;

    NewPods(Observed<ClusterSpec, PostgresStatus> seen, ClusterView cluster) {
        this.seen = seen;
        this.cluster = cluster;
        this.desired = PodTemplate.of(seen.spec());
    }

    /** Creates the pod of an instance, and its claim if the cluster has volumes. */
    Plan<PostgresStatus> create(Plan<PostgresStatus> plan, String instance) {
        var former = claim(instance);
        if (former.filter(NewPods::isDeleting).isPresent()) {
            return plan; // the new instance must not start with the data of a volume that is being deleted
        }
        // the API server may refuse another size or class for a claim, which would keep the pod from returning
        var storage = former.isPresent() ? null : Claims.chooseStorage(seen).orElse(null);
        return (storage == null ? plan : plan.apply(Claims.render(seen, instance, storage)))
                .create(InstancePod.pod(seen, instance, chooseTemplate(instance)));
    }

    /** Stops the plan if the API server would refuse a new member: with {@code synchronous}, commits may wait for it. */
    Plan<PostgresStatus> tryMember(Plan<PostgresStatus> plan, String instance, Designation next) {
        var storage =
                claim(instance).isPresent() ? null : Claims.chooseStorage(seen).orElse(null);
        var template =
                replacesAnother(instance, next) ? desired : findProven(instance).orElse(desired);
        return (storage == null ? plan : plan.dryRunWithinQuota(Claims.render(seen, instance, storage)))
                .dryRunWithinQuota(InstancePod.pod(seen, instance, template));
    }

    /** Deletes a pod, if the API server would accept its successor with the template of the spec. */
    Plan<PostgresStatus> replace(Plan<PostgresStatus> plan, String instance) {
        var tried = plan.dryRun(InstancePod.pod(seen, instance, desired));
        return claim(instance)
                .map(claim -> annotate(tried, claim, NEXT_TEMPLATE, desired))
                .orElse(tried)
                .delete(seen.owned(V1Pod.class, instance).orElseThrow());
    }

    /**
     * Deletes the claims that wait in vain for storage that the user has corrected since, and the pods whose claims were deleted
     * before they had a volume. Without a volume, they have no data.
     */
    Plan<PostgresStatus> replaceUnboundClaims(Plan<PostgresStatus> plan) {
        var storage = seen.spec().volumes().orElse(null);
        var outdated = new HashSet<String>();
        for (var claim : Claims.of(seen)) {
            if (storage != null && Claims.isUnboundFor(claim, storage)) {
                plan = isDeleting(claim) ? plan : plan.deleteUnchanged(claim);
                outdated.add(InstancePod.name(claim));
            }
        }
        for (var pod : seen.owned(V1Pod.class)) {
            if (!isDeleting(pod) && (outdated.contains(InstancePod.name(pod)) || waitsForDeletedClaim(pod))) {
                plan = plan.delete(pod);
            }
        }
        return plan;
    }

    private boolean waitsForDeletedClaim(V1Pod pod) {
        return PodState.hasVolume(pod)
                && PodState.container(pod).isEmpty()
                && claim(InstancePod.name(pod))
                        .map(claim -> isDeleting(claim) && !Claims.isBound(claim))
                        .orElse(true);
    }

    static boolean isDeleting(KubernetesObject object) {
        return object.getMetadata().getDeletionTimestamp() != null;
    }

    /** Copies the template of a ready pod to its claim, which outlives the pod. */
    Plan<PostgresStatus> recordTemplate(Plan<PostgresStatus> plan, String instance, PodState pod) {
        return claim(instance)
                .filter(_ -> pod.ready())
                .map(claim -> annotate(plan, claim, PodTemplate.ANNOTATION, pod.template()))
                .orElse(plan);
    }

    private static Plan<PostgresStatus> annotate(
            Plan<PostgresStatus> plan, V1PersistentVolumeClaim claim, String key, PodTemplate template) {
        return PodTemplate.read(claim, key).equals(Optional.of(template))
                ? plan
                : plan.patch(claim, Map.of("metadata", Map.of("annotations", Map.of(key, template.json()))));
    }

    private PodTemplate chooseTemplate(String instance) {
        boolean rolledOut = replacesAnother(instance, cluster.designation())
                || claim(instance)
                        .flatMap(claim -> PodTemplate.read(claim, NEXT_TEMPLATE))
                        .equals(Optional.of(desired));
        // a new policy may refuse the proven template, and the spec may be the user's answer: then both are tried in
        // turn
        boolean provenRefused = seen.lastOutcome() instanceof Outcome.Failed failed
                && failed.refused()
                && !failed.dryRun()
                && failed.concerns("Pod", instance)
                && failed.times() % 2 == 1;
        return rolledOut || provenRefused ? desired : findProven(instance).orElse(desired);
    }

    /** Tells whether an instance has joined in order to take the place of one without a volume. */
    private boolean replacesAnother(String instance, Designation designation) {
        return designation.members().indexOf(instance) >= seen.spec().instances()
                && cluster.pods().values().stream().anyMatch(pod -> pod.change() == Change.INSTANCE);
    }

    /** The template with which this instance last ran, or else one with which another instance runs. */
    private Optional<PodTemplate> findProven(String instance) {
        return claim(instance)
                .flatMap(claim -> PodTemplate.read(claim, PodTemplate.ANNOTATION))
                .or(() -> cluster.pods().values().stream()
                        .filter(PodState::ready)
                        .min(Comparator.comparing(PodState::change))
                        .map(PodState::template));
    }

    private Optional<V1PersistentVolumeClaim> claim(String instance) {
        return Claims.find(seen, instance);
    }
}
