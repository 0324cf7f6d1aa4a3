package io.operatorlib.etcd.internal.cluster.steps;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.Containers;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The writes that give a member other settings. */
final class MemberPatches {
    private final ClusterView view;
    private final String member;

    MemberPatches(ClusterView view, String member) {
        this.view = view;
        this.member = member;
    }

    /** The pod that the member gets on its volume. */
    V1Pod renderPod(MemberTemplate template) {
        return new MemberPod(view.seen(), view.record(), template, view.initialData()).restored(member);
    }

    /** Restarts the member: in a new pod on its volume, or else with another image in the pod that has its data. */
    Proposal restart(Priority priority, Impact impact, MemberTemplate template) {
        var differences = view.template(member).differences(template);
        String what = "changing " + member + ": "
                + (differences.isEmpty() ? "it needs a new pod" : String.join("; ", differences));
        boolean onVolume = view.inventory().usesVolume(member);
        var steps = onVolume
                ? store(template, /* proven= */ differences.isEmpty())
                : changeImage(template, impact == Impact.RESTART);
        return Proposal.of(priority, impact, steps.event("MemberChanged", what))
                .withMember(member)
                .withDeletedPods(onVolume ? List.of(view.pod(member)) : List.of())
                .withNextPod(onVolume ? Optional.of(renderPod(template)) : Optional.empty())
                .withReport(Report.waiting(Reason.ROLLING_OUT, what));
    }

    /** Writes the settings of the next pod to the volume claim. */
    Plan<ClusterStatus> store(MemberTemplate template, boolean proven) {
        var annotations = new TreeMap<String, Object>(Map.of(Annotations.TEMPLATE, template.json()));
        annotations.put(Annotations.UNPROVEN, proven ? null : "true");
        // if the record is lost before the member serves, nothing else tells to which version a correction may go
        Optional.ofNullable(
                        Ownership.meta(view.map().getMetadata()).annotations().get(BootstrapRecord.CLUSTER_VERSION))
                .filter(_ -> !proven)
                .ifPresent(version -> annotations.put(BootstrapRecord.CLUSTER_VERSION, version));
        return Plan.<ClusterStatus>withoutStatus()
                .patch(
                        Objects.requireNonNull(view.inventory().claims().get(member)),
                        Map.of("metadata", Map.of("annotations", annotations)));
    }

    private Plan<ClusterStatus> changeImage(MemberTemplate template, boolean serves) {
        var pod = view.pod(member);
        // the count of a container that does not run, or keeps its image, may stay as it is
        boolean restarts = serves
                && pod.template()
                        .filter(had -> had.imageName().equals(template.imageName()))
                        .isEmpty();
        var count = Collections.singletonMap(
                Annotations.RESTARTS_BEFORE_IMAGE, restarts ? String.valueOf(pod.restarts()) : null);
        var patch = new TreeMap<String, Object>(metadata(template, count));
        patch.put(
                "spec", Map.of("containers", List.of(Map.of("name", Containers.ETCD, "image", template.imageName()))));
        return Plan.<ClusterStatus>withoutStatus().patchItems(pod.named(), patch);
    }

    /** Changes labels and annotations of a pod that matches the template otherwise; that needs no restart. */
    Optional<Plan<ClusterStatus>> changeMetadata(MemberTemplate template) {
        var has = view.template(member);
        boolean differs =
                !has.podSettings().labels().equals(template.podSettings().labels())
                        || !has.podSettings()
                                .annotations()
                                .equals(template.podSettings().annotations());
        return differs && MemberChange.between(has, template) == MemberChange.NONE
                ? Optional.of(Plan.<ClusterStatus>withoutStatus()
                        .patch(view.pod(member).named(), metadata(template, Map.of())))
                : Optional.empty();
    }

    /** A merge patch to the labels and annotations of the template, and to further annotations. */
    private Map<String, Object> metadata(MemberTemplate template, Map<String, ?> further) {
        var cluster = view.meta();
        var had = view.pod(member).template().orElse(template).podSettings();
        var wants = template.podSettings();
        var labels =
                changes(had.labels(), wants.labels(), Labels.of(cluster, member).keySet());
        Labels.recommended(cluster.name(), "member").forEach((key, value) -> {
            if (labels.containsKey(key)) {
                labels.putIfAbsent(key, value); // the user's value is removed
            }
        });
        var annotations = changes(had.annotations(), wants.annotations(), Set.of());
        annotations.put(Annotations.TEMPLATE, template.json());
        annotations.putAll(further);
        return Map.of("metadata", Map.of("labels", labels, "annotations", annotations));
    }

    private static Map<String, Object> changes(Map<String, String> had, Map<String, String> wants, Set<String> ours) {
        var changes = new TreeMap<String, Object>();
        had.keySet().forEach(key -> changes.put(key, null));
        changes.putAll(wants);
        changes.keySet().removeAll(ours);
        return changes;
    }
}
