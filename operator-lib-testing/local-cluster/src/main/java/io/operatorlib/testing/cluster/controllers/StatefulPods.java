package io.operatorlib.testing.cluster.controllers;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.kubernetes.client.openapi.models.V1StatefulSetStatus;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Observed;
import io.operatorlib.internal.declarations.InstanceLabel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The pods and claims of a StatefulSet, and their numbers: pure functions. */
final class StatefulPods {
    private StatefulPods() {}

    /** The number of the first pod. */
    static int first(V1StatefulSetSpec spec) {
        return Optional.ofNullable(spec.getOrdinals())
                .map(ordinals -> ordinals.getStart())
                .orElse(0);
    }

    /** The number of a pod; -1 for a pod whose name has none. */
    static int ordinal(String set, V1Pod pod) {
        return ordinal(set + "-", Objects.requireNonNullElse(Pods.meta(pod).getName(), ""));
    }

    private static int ordinal(String prefix, String name) {
        String rest = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
        return rest.matches("0|[1-9][0-9]{0,8}") ? Integer.parseInt(rest) : -1;
    }

    static Optional<V1Pod> find(List<V1Pod> pods, String set, int ordinal) {
        return pods.stream().filter(pod -> ordinal(set, pod) == ordinal).findFirst();
    }

    static boolean isClaimOf(String set, V1StatefulSetSpec spec, V1PersistentVolumeClaim claim) {
        String name = Objects.requireNonNullElse(claim.getMetadata().getName(), "");
        return templates(spec).stream()
                .anyMatch(template -> ordinal(template.getMetadata().getName() + "-" + set + "-", name) >= 0);
    }

    /** Tells whether a pod has a volume for each claim template. */
    static boolean hasClaims(V1StatefulSetSpec spec, V1Pod pod) {
        List<V1Volume> volumes =
                Optional.ofNullable(pod.getSpec()).map(V1PodSpec::getVolumes).orElse(List.of());
        return templates(spec).stream()
                .allMatch(template -> volumes.stream()
                        .anyMatch(volume -> volume.getPersistentVolumeClaim() != null
                                && volume.getName()
                                        .equals(template.getMetadata().getName())));
    }

    private static List<V1PersistentVolumeClaim> templates(V1StatefulSetSpec spec) {
        return Optional.ofNullable(spec.getVolumeClaimTemplates()).orElse(List.of());
    }

    /** The claims of the pod with that number. They have no owner, so that they outlive the pod and the set. */
    static List<V1PersistentVolumeClaim> claims(Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen, int ordinal) {
        return templates(seen.spec()).stream()
                .map(template -> {
                    V1ObjectMeta meta = template.getMetadata();
                    var labels = new LinkedHashMap<>(
                            Optional.ofNullable(meta.getLabels()).orElse(Map.of()));
                    labels.putAll(Optional.ofNullable(seen.spec().getSelector().getMatchLabels())
                            .orElse(Map.of()));
                    return new V1PersistentVolumeClaim()
                            .metadata(new V1ObjectMeta()
                                    .namespace(seen.meta().namespace())
                                    .name(claimName(template, seen.meta().name(), ordinal))
                                    .labels(labels)
                                    .annotations(meta.getAnnotations()))
                            .spec(template.getSpec());
                })
                .toList();
    }

    private static String claimName(V1PersistentVolumeClaim template, String set, int ordinal) {
        return template.getMetadata().getName() + "-" + set + "-" + ordinal;
    }

    /** The pod with that number, from a template of that revision, which becomes a part of the pod. */
    static V1Pod pod(
            Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen,
            int ordinal,
            V1PodTemplateSpec template,
            String revision) {
        String set = seen.meta().name();
        String name = set + "-" + ordinal;
        V1ObjectMeta meta = template.getMetadata() == null ? new V1ObjectMeta() : template.getMetadata();
        var labels = new LinkedHashMap<>(Optional.ofNullable(meta.getLabels()).orElse(Map.of()));
        labels.put(InstanceLabel.POD_NAME, name);
        labels.put("apps.kubernetes.io/pod-index", String.valueOf(ordinal));
        labels.put(Revisions.LABEL, revision);
        V1PodSpec spec = Objects.requireNonNull(template.getSpec());
        Set<String> claimed = templates(seen.spec()).stream()
                .map(claim -> claim.getMetadata().getName())
                .collect(Collectors.toSet());
        var volumes = new ArrayList<V1Volume>();
        for (V1PersistentVolumeClaim claim : templates(seen.spec())) {
            volumes.add(new V1Volume()
                    .name(claim.getMetadata().getName())
                    .persistentVolumeClaim(
                            new V1PersistentVolumeClaimVolumeSource().claimName(claimName(claim, set, ordinal))));
        }
        Optional.ofNullable(spec.getVolumes()).orElse(List.of()).stream()
                .filter(volume -> !claimed.contains(volume.getName()))
                .forEach(volumes::add);
        return new V1Pod()
                .metadata(seen.ownedMeta(name).labels(labels).annotations(meta.getAnnotations()))
                .spec(spec.hostname(name)
                        .subdomain(seen.spec().getServiceName())
                        .volumes(volumes.isEmpty() ? null : volumes));
    }
}
