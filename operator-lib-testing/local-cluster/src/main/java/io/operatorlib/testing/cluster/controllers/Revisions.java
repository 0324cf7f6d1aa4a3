package io.operatorlib.testing.cluster.controllers;

import com.google.common.base.Ascii;
import com.google.common.hash.Hashing;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ControllerRevision;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.kubernetes.client.openapi.models.V1StatefulSetStatus;
import io.operatorlib.Observed;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The templates that a StatefulSet has had, each in a ControllerRevision, so that a partition can keep the one before. */
final class Revisions {
    /** Kubernetes cuts the owner's name here, which leaves room for the hash. */
    private static final int LONGEST_PREFIX = 223;

    /** The label that names a pod's revision. */
    static final String LABEL = "controller-revision-hash";

    private final Codec codec = Codec.SHARED;

    /**
     * The state of a set's revisions.
     *
     * @param current the revision that the pods had before the last change of the template
     * @param updated the revision of today's template
     * @param missing the ControllerRevisions that are to be created
     */
    record Known(
            String current,
            String updated,
            JsonElement currentTemplate,
            JsonElement updatedTemplate,
            List<V1ControllerRevision> missing) {}

    static String of(V1Pod pod) {
        Map<String, String> labels = Pods.meta(pod).getLabels();
        return labels == null ? "" : labels.getOrDefault(LABEL, "");
    }

    Known of(Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen, List<V1Pod> pods) {
        JsonElement template = codec.encode(seen.spec().getTemplate());
        String hash = Hashing.sha256()
                .hashString(template.toString(), StandardCharsets.UTF_8)
                .toString()
                .substring(0, 10);
        String updated = Ascii.truncate(seen.meta().name(), LONGEST_PREFIX, "") + "-" + hash;
        List<V1ControllerRevision> there = seen.owned(V1ControllerRevision.class);
        List<V1ControllerRevision> missing =
                find(there, updated).isPresent() ? List.of() : List.of(revision(seen, updated, hash, template, there));
        // as kube-controller-manager does it: nothing but the status knows which revision the pods began with
        Optional<V1ControllerRevision> before = complete(seen, pods, updated)
                ? Optional.empty()
                : seen.status()
                        .flatMap(status -> find(there, Objects.requireNonNullElse(status.getCurrentRevision(), "")));
        return new Known(
                before.map(revision -> revision.getMetadata().getName()).orElse(updated),
                updated,
                before.map(revision -> Json.object(object(revision), "spec").get("template"))
                        .orElse(template),
                template,
                missing);
    }

    private static boolean complete(
            Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen, List<V1Pod> pods, String updated) {
        int replicas = Optional.ofNullable(seen.spec().getReplicas()).orElse(1);
        return pods.size() == replicas
                && pods.stream().allMatch(pod -> updated.equals(of(pod)) && Pods.ready(pod) && !Pods.deleting(pod));
    }

    private JsonObject object(V1ControllerRevision revision) {
        return codec.encode(Objects.requireNonNull(revision.getData())).getAsJsonObject();
    }

    /** A new value at each call, which its caller may change. */
    V1PodTemplateSpec template(JsonElement json) {
        return codec.decode(V1PodTemplateSpec.class, json);
    }

    private static Optional<V1ControllerRevision> find(List<V1ControllerRevision> revisions, String name) {
        return revisions.stream()
                .filter(revision -> name.equals(revision.getMetadata().getName()))
                .findFirst();
    }

    private static V1ControllerRevision revision(
            Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen,
            String name,
            String hash,
            JsonElement template,
            List<V1ControllerRevision> there) {
        var data = new JsonObject();
        var spec = new JsonObject();
        spec.add("template", template);
        data.add("spec", spec);
        long newest = there.stream()
                .map(revision -> Objects.requireNonNullElse(revision.getRevision(), 0L))
                .max(Comparator.naturalOrder())
                .orElse(0L);
        return new V1ControllerRevision()
                .metadata(seen.ownedMeta(name)
                        .labels(seen.spec().getSelector().getMatchLabels())
                        .putLabelsItem("controller.kubernetes.io/hash", hash))
                .data(data)
                .revision(newest + 1);
    }
}
