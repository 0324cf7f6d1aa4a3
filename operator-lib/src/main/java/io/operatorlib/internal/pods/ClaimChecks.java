package io.operatorlib.internal.pods;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.fields.SpecComparison;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.Texts;
import io.operatorlib.internal.pods.Findings.Finding;
import io.operatorlib.internal.pods.Findings.Issue;
import io.operatorlib.internal.steps.Step;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the claims of a StatefulSet with their templates, and plans the enlargement of those that request too little.
 *
 * <p><b>Guarantees.</b> An enlargement is planned only after a dry run. A StorageClass that allows none is a lasting state, in which the pods
 * serve, so it is reported and fails no step.
 */
record ClaimChecks(KubeClient client, PodAccess access) {
    private static final String[] REQUEST = {"spec", "resources", "requests", "storage"};

    /** The findings have no pods. */
    Findings inspect(JsonObject set) {
        ResourceKey key = Json.key(set);
        return access.ifAllowed("get", PodAccess.CLAIMS, key.namespace(), () -> compareAll(set))
                .orElseGet(() -> Findings.of(List.of(new Finding(
                        Issue.UNKNOWN_CLAIMS,
                        "the claims of " + key.name()
                                + " are not checked, because the operator may not get persistentvolumeclaims"))));
    }

    private Findings compareAll(JsonObject set) {
        var claimsByProblem = new LinkedHashMap<Finding, List<String>>();
        var enlargements = new ArrayList<Step>();
        for (JsonObject template : PodChecks.templates(set)) {
            // by name, because a claim that a user has supplied need not have the labels
            List<JsonObject> claims = PodChecks.podNames(set)
                    .map(pod -> new ResourceKey(
                            Json.key(set).namespace(), Json.text(template, "metadata", "name") + "-" + pod))
                    .flatMap(key -> client.find(PodAccess.CLAIMS, key).stream())
                    .toList();
            // a single one may have been enlarged by hand
            boolean lowered = claims.stream().allMatch(claim -> compareRequests(claim, template) > 0);
            for (JsonObject claim : claims) {
                compare(claim, template, enlargements)
                        .or(() -> Optional.of(describeLowering(claim, template)).filter(_ -> lowered))
                        .ifPresent(problem -> claimsByProblem
                                .computeIfAbsent(problem, _ -> new ArrayList<>())
                                .add(Json.key(claim).name()));
            }
        }
        var found = new ArrayList<Finding>();
        claimsByProblem.forEach((problem, names) ->
                found.add(new Finding(problem.type(), "claims " + problem.message() + ": " + Texts.abbreviate(names))));
        return new Findings(found, List.of(), enlargements);
    }

    private Optional<Finding> compare(JsonObject claim, JsonObject template, List<Step> enlargements) {
        for (String field : List.of("storageClassName", "accessModes", "volumeMode")) {
            if (lacks(claim, template, "spec", field)) {
                return Optional.of(outdated("lack the " + field
                        + " of their template. Move their data to new claims, or revert the change"));
            }
        }
        if (compareRequests(claim, template) < 0) {
            return Optional.of(enlarge(claim, Json.text(template, REQUEST), enlargements));
        }
        BigDecimal size = SpecComparison.amount(Json.at(template, REQUEST));
        JsonElement capacity = Json.at(claim, "status", "capacity", "storage");
        if (capacity != null && SpecComparison.amount(capacity).compareTo(size) < 0) {
            return Optional.of(outdated("have not been expanded yet. See their Events"));
        }
        return Stream.of("labels", "annotations")
                .filter(field -> Json.object(template, "metadata", field).keySet().stream()
                        .anyMatch(key -> lacks(claim, template, "metadata", field, key)))
                .findFirst()
                .or(() ->
                        Optional.of("volumeAttributesClassName").filter(field -> lacks(claim, template, "spec", field)))
                .map(field -> outdated("lack the " + field + " of their template. Patch them"));
    }

    private static int compareRequests(JsonObject claim, JsonObject template) {
        return SpecComparison.amount(Json.at(claim, REQUEST))
                .compareTo(SpecComparison.amount(Json.at(template, REQUEST)));
    }

    private static Finding describeLowering(JsonObject claim, JsonObject template) {
        return outdated("request " + Json.text(claim, REQUEST) + ", and cannot shrink to "
                + Json.text(template, REQUEST) + ". Ask for the size that they have, or move their data to new claims");
    }

    private Finding enlarge(JsonObject claim, String size, List<Step> enlargements) {
        String tooSmall = "request less than " + size;
        if (!Json.text(claim, "status", "phase").equals("Bound")) {
            return outdated(tooSmall + ", and can be enlarged only when they are bound");
        }
        ResourceKey key = Json.key(claim);
        Map<String, ?> patch = Map.of("spec", Map.of("resources", Map.of("requests", Map.of("storage", size))));
        Finding finding = access.ifAllowed(
                        "patch",
                        PodAccess.CLAIMS,
                        key.namespace(),
                        () -> findRefusal(key, patch)
                                .map(why -> outdated(
                                        tooSmall + ", and the API server refuses to enlarge them (" + why + ")"))
                                .orElse(new Finding(Issue.GROWING_CLAIM, "are being enlarged to " + size)))
                .orElse(outdated(tooSmall
                        + ", and the operator may not patch them. Install its roles again, or patch them by hand"));
        if (finding.type() == Issue.GROWING_CLAIM) {
            var target = new Step.Target(V1PersistentVolumeClaim.class, key, Json.uid(claim));
            enlargements.add(new Step.Patch(target, patch, /* mergesItems= */ false));
        }
        return finding;
    }

    /** The claim's name is left out, so that all claims with the same cause share one message. */
    private Optional<String> findRefusal(ResourceKey claim, Map<String, ?> patch) {
        try {
            client.dryRun().mergePatch(PodAccess.CLAIMS, claim, Codec.SHARED.encodePatch(patch), "operator-lib");
            return Optional.empty();
        } catch (ApiException e) {
            return Optional.of(e.status().replace(" \"" + claim.name() + "\"", ""));
        }
    }

    private static Finding outdated(String problem) {
        return new Finding(Issue.OUTDATED_CLAIM, problem);
    }

    private static boolean lacks(JsonObject claim, JsonObject template, String... path) {
        JsonElement wanted = Json.at(template, path);
        return wanted != null && !Json.equal(wanted, Json.at(claim, path));
    }
}
