package io.operatorlib.testing.apiserver.internal.builtin;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.selector.LabelSelector;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.schema.Causes;
import io.operatorlib.testing.apiserver.internal.schema.Checks;
import io.operatorlib.testing.apiserver.internal.schema.Go;
import io.operatorlib.testing.apiserver.internal.schema.GoStructs;
import io.operatorlib.testing.apiserver.internal.schema.MetadataRules;
import io.operatorlib.testing.apiserver.internal.schema.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Validates Deployments, ReplicaSets, StatefulSets, DaemonSets, Jobs and CronJobs. */
final class WorkloadRules {
    private static final Path SPEC = Path.of("spec");
    private static final Path TEMPLATE = SPEC.child("template");

    private static final List<String> STATEFUL_SET_IMMUTABLE =
            List.of("selector", "volumeClaimTemplates", "serviceName", "podManagementPolicy");

    /** The names of its Jobs have eleven more characters, and must fit into a label. */
    private static final int LONGEST_CRON_JOB_NAME = 52;

    private WorkloadRules() {}

    static void check(Checks checks, String kind, JsonObject spec) {
        checks.nonNegative(spec, "replicas", SPEC);
        checks.nonNegative(spec, "minReadySeconds", SPEC);
        checks.nonNegative(spec, "revisionHistoryLimit", SPEC);
        switch (kind) {
            case "Deployment" -> deploymentStrategy(checks, Json.object(spec, "strategy"));
            case "StatefulSet" -> statefulSet(checks, spec);
            default -> {}
        }
        selector(checks, kind, spec);
        JsonObject template = Json.object(spec, "template");
        template(checks, kind.equals("StatefulSet") ? ofStatefulSet(spec, template) : template, TEMPLATE);
        String policy = Json.text(spec, "template", "spec", "restartPolicy");
        if (!policy.equals("Always")) {
            checks.supported(policy, TEMPLATE.child("spec", "restartPolicy"), List.of("Always"));
        }
    }

    private static void template(Checks checks, JsonObject template, Path path) {
        JsonObject metadata = Json.object(template, "metadata");
        checks.addAll(MetadataRules.labels(Json.object(metadata, "labels"), path.child("labels")));
        PodRules.check(checks, Json.object(template, "spec"), path.child("spec"));
    }

    private static void selector(Checks checks, String kind, JsonObject spec) {
        Path at = SPEC.child("selector");
        boolean daemons = kind.equals("DaemonSet");
        if (!spec.has("selector")) {
            if (!daemons) {
                checks.required(at, "");
            }
        }
        JsonObject selector = Json.object(spec, "selector");
        var own = new Checks();
        own.selector(selector, at);
        checks.addAll(own.causes());
        if (spec.has("selector") && selector.isEmpty()) {
            String name = kind.equals("ReplicaSet") ? "deployment" : kind.toLowerCase(java.util.Locale.ROOT);
            checks.invalid(at, selector, "empty selector is invalid for " + name);
        }
        if (!own.clean()) {
            if (!daemons) {
                checks.invalid(at, selector, kind.equals("StatefulSet") ? "" : "invalid label selector");
            }
            return;
        }
        JsonElement labels = Json.object(spec, "template", "metadata").get("labels");
        var parsed = LabelSelector.of(selector);
        boolean selects = !parsed.requirements().isEmpty() && parsed.matches(Json.object(spec, "template"));
        if ((!selector.isEmpty() || !spec.has("selector")) && !selects) {
            checks.invalid(
                    TEMPLATE.child("metadata", "labels"),
                    labels == null ? JsonNull.INSTANCE : labels,
                    "`selector` does not match template `labels`");
        }
    }

    private static void deploymentStrategy(Checks checks, JsonObject strategy) {
        Path at = SPEC.child("strategy");
        String type = Json.text(strategy, "type");
        switch (type) {
            case "Recreate" -> {
                if (strategy.has("rollingUpdate")) {
                    checks.forbidden(
                            at.child("rollingUpdate"), "may not be specified when strategy `type` is 'Recreate'");
                }
            }
            case "RollingUpdate" ->
                rollingUpdate(checks, Json.object(strategy, "rollingUpdate"), at.child("rollingUpdate"));
            default ->
                checks.add(Causes.unsupportedAs(
                        at.toString(),
                        GoStructs.strategy(strategy),
                        "supported values: \"Recreate\", \"RollingUpdate\""));
        }
    }

    private static void rollingUpdate(Checks checks, JsonObject rolling, Path at) {
        checks.amount(rolling, "maxUnavailable", at);
        checks.amount(rolling, "maxSurge", at);
        if (isZero(rolling.get("maxUnavailable")) && isZero(rolling.get("maxSurge"))) {
            checks.invalid(
                    at.child("maxUnavailable"), rolling.get("maxUnavailable"), "may not be 0 when `maxSurge` is 0");
        }
        JsonElement unavailable = rolling.get("maxUnavailable");
        if (JsonValues.isString(unavailable) && unavailable.getAsString().matches("[0-9]+%")) {
            String text = unavailable.getAsString();
            if (new java.math.BigInteger(text.substring(0, text.length() - 1)).intValue() > 100) {
                checks.invalid(at.child("maxUnavailable"), unavailable, "must not be greater than 100%");
            }
        }
    }

    private static boolean isZero(com.google.gson.@org.jspecify.annotations.Nullable JsonElement amount) {
        return amount instanceof JsonPrimitive primitive
                && (primitive.isString() ? primitive.getAsString().matches("0+%") : primitive.getAsLong() == 0);
    }

    private static void statefulSet(Checks checks, JsonObject spec) {
        String management = Json.text(spec, "podManagementPolicy");
        if (!Set.of("OrderedReady", "Parallel").contains(management)) {
            checks.invalid(SPEC.child("podManagementPolicy"), management, "must be 'OrderedReady' or 'Parallel'");
        }
        JsonObject strategy = Json.object(spec, "updateStrategy");
        if (!Set.of("RollingUpdate", "OnDelete").contains(Json.text(strategy, "type"))) {
            checks.add(Causes.invalidAs(
                    "spec.updateStrategy", GoStructs.strategy(strategy), "must be 'RollingUpdate' or 'OnDelete'"));
        }
        if (Json.text(strategy, "type").equals("OnDelete") && strategy.has("rollingUpdate")) {
            checks.invalid(
                    SPEC.child("updateStrategy", "rollingUpdate"),
                    strategy.get("rollingUpdate"),
                    "only allowed for updateStrategy 'RollingUpdate'");
        }
        List<JsonObject> claims = Json.objects(spec, "volumeClaimTemplates");
        for (int i = 0; i < claims.size(); i++) {
            StorageRules.claim(
                    checks,
                    Json.object(claims.get(i), "spec"),
                    SPEC.child("volumeClaimTemplates").index(i).child("spec"));
        }
    }

    /**
     * The template with a volume for each claim template, and without the names that the controller sets.
     */
    private static JsonObject ofStatefulSet(JsonObject spec, JsonObject template) {
        var volumes = new JsonArray();
        Set<String> claimed = new HashSet<>();
        for (JsonObject claim : Json.objects(spec, "volumeClaimTemplates")) {
            String name = Json.text(claim, "metadata", "name");
            claimed.add(name);
            var source = new JsonObject();
            source.addProperty("claimName", name);
            var volume = new JsonObject();
            volume.addProperty("name", name);
            volume.add("persistentVolumeClaim", source);
            volumes.add(volume);
        }
        JsonObject pod = Json.object(template, "spec").deepCopy();
        for (JsonObject volume : Json.objects(pod, "volumes")) {
            if (!claimed.contains(Json.text(volume, "name"))) {
                volumes.add(volume);
            }
        }
        pod.add("volumes", volumes);
        pod.remove("subdomain");
        pod.remove("hostname");
        JsonObject whole = template.deepCopy();
        whole.add("spec", pod);
        return whole;
    }

    static void update(Checks checks, String kind, JsonObject spec, JsonObject old) {
        if (kind.equals("StatefulSet")) {
            for (String field : STATEFUL_SET_IMMUTABLE) {
                if (!Objects.equals(spec.get(field), old.get(field))) {
                    String shown = field.equals("volumeClaimTemplates")
                            ? GoStructs.claims(Json.objects(spec, field))
                            : Go.value(spec.get(field));
                    checks.add(Causes.invalidAs("spec." + field, shown, "field is immutable"));
                }
            }
        } else if (!Json.object(spec, "selector").equals(Json.object(old, "selector"))) {
            checks.invalid(SPEC.child("selector"), spec.get("selector"), "field is immutable");
        }
    }

    static void job(Checks checks, JsonObject spec, Path path) {
        for (String field : List.of("parallelism", "completions", "backoffLimit", "activeDeadlineSeconds")) {
            checks.nonNegative(spec, field, path);
        }
        JsonObject template = Json.object(spec, "template");
        template(checks, template, path.child("template"));
        String policy = Json.text(template, "spec", "restartPolicy");
        if (policy.equals("Always")) {
            checks.required(path.child("template", "spec", "restartPolicy"), "valid values: \"OnFailure\", \"Never\"");
        }
    }

    /** While a Job is suspended and has never started, the places of its pods may still change. */
    static void jobUpdate(Checks checks, JsonObject spec, JsonObject oldJob) {
        JsonObject old = Json.object(oldJob, "spec");
        JsonObject after = Json.object(spec, "template").deepCopy();
        JsonObject before = Json.object(old, "template").deepCopy();
        if (new JsonPrimitive(true).equals(old.get("suspend"))
                && !JsonValues.has(Json.object(oldJob, "status"), "startTime")) {
            for (JsonObject template : List.of(after, before)) {
                template.remove("metadata");
                Json.object(template, "spec")
                        .keySet()
                        .removeAll(Set.of("affinity", "nodeSelector", "tolerations", "schedulingGates"));
            }
        }
        if (!after.equals(before)) {
            checks.invalid(TEMPLATE, spec.get("template"), "field is immutable");
        }
    }

    static void cronJob(Checks checks, String name, JsonObject spec) {
        String schedule = Json.text(spec, "schedule");
        if (checks.present(spec, "schedule", SPEC) && !schedule.startsWith("@")) {
            String[] fields = schedule.strip().split("\\s+");
            if (fields.length != 5) {
                checks.invalid(
                        SPEC.child("schedule"),
                        schedule,
                        "expected exactly 5 fields, found " + fields.length + ": [" + String.join(" ", fields) + "]");
            }
        }
        checks.supported(spec, "concurrencyPolicy", SPEC, List.of("Allow", "Forbid", "Replace"));
        job(checks, Json.object(spec, "jobTemplate", "spec"), SPEC.child("jobTemplate", "spec"));
        if (name.length() > LONGEST_CRON_JOB_NAME) {
            checks.invalid(
                    Path.of("metadata").child("name"),
                    name,
                    "must be no more than " + LONGEST_CRON_JOB_NAME + " characters");
        }
    }

    /** Validates the numbers in a status: none is negative, and no part exceeds the total. */
    static void status(Checks checks, String kind, JsonObject status) {
        if (!Map.of("Deployment", 1, "ReplicaSet", 1, "StatefulSet", 1).containsKey(kind)) {
            return;
        }
        Path path = Path.of("status");
        checks.nonNegative(status, "replicas", path);
        long replicas = Json.number(0, status, "replicas");
        List<String> parts = switch (kind) {
            case "Deployment" -> List.of("updatedReplicas", "readyReplicas", "availableReplicas");
            case "ReplicaSet" -> List.of("fullyLabeledReplicas", "readyReplicas", "availableReplicas");
            default -> List.of("readyReplicas", "currentReplicas", "updatedReplicas");
        };
        for (String part : parts) {
            checks.nonNegative(status, part, path);
            long number = Json.number(0, status, part);
            if (number > replicas) {
                checks.invalid(path.child(part), new JsonPrimitive(number), "cannot be greater than status.replicas");
            }
        }
    }
}
