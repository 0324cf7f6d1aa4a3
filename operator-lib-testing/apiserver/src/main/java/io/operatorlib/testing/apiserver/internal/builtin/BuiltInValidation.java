package io.operatorlib.testing.apiserver.internal.builtin;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.custom.DefinitionRules;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.schema.Causes;
import io.operatorlib.testing.apiserver.internal.schema.Checks;
import io.operatorlib.testing.apiserver.internal.schema.GoStructs;
import io.operatorlib.testing.apiserver.internal.schema.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Validates objects of built-in kinds, except their metadata. Covers the rules that operators meet most. */
public final class BuiltInValidation {
    private static final Path SPEC = Path.of("spec");
    private static final Path TEMPLATE = Path.of("template").child("spec");

    /** Higher priorities are reserved for the system. */
    private static final int HIGHEST_PRIORITY = 1_000_000_000;

    private BuiltInValidation() {}

    /** Whether a kind has rules here, or has nothing to validate beside its metadata. */
    public static boolean covers(String kind) {
        return kind.equals("Namespace")
                || kind.equals("ServiceAccount")
                || findRules(kind, new JsonObject()).isPresent();
    }

    static List<Cause> create(String kind, JsonObject object) {
        var checks = new Checks();
        findRules(kind, object).ifPresent(rules -> rules.accept(checks));
        return checks.causes();
    }

    private static Optional<Consumer<Checks>> findRules(String kind, JsonObject object) {
        JsonObject spec = Json.object(object, "spec");
        Consumer<Checks> rules = switch (kind) {
            case "Pod" -> checks -> PodRules.check(checks, spec, SPEC);
            case "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet" ->
                checks -> WorkloadRules.check(checks, kind, spec);
            case "ReplicationController" -> checks -> replicationController(checks, spec);
            case "Job" -> checks -> WorkloadRules.job(checks, spec, SPEC);
            case "CronJob" -> checks -> WorkloadRules.cronJob(checks, Json.text(object, "metadata", "name"), spec);
            case "Service" -> checks -> ServiceRules.check(checks, spec);
            case "Endpoints" -> checks -> ServiceRules.endpoints(checks, object);
            case "EndpointSlice" -> checks -> ServiceRules.slice(checks, object);
            case "ConfigMap" -> checks -> ConfigRules.configMap(checks, object);
            case "Secret" -> checks -> ConfigRules.secret(checks, object);
            case "PersistentVolumeClaim" -> checks -> StorageRules.claim(checks, spec, SPEC);
            case "PersistentVolume" -> checks -> StorageRules.volume(checks, spec);
            case "StorageClass" -> checks -> StorageRules.storageClass(checks, object);
            case "Role", "ClusterRole" -> checks -> AccessRules.role(checks, object, kind.equals("Role"));
            case "RoleBinding", "ClusterRoleBinding" ->
                checks -> AccessRules.binding(checks, object, kind.equals("RoleBinding"));
            case "PodDisruptionBudget" -> checks -> disruptionBudget(checks, spec);
            case "Lease" -> checks -> lease(checks, spec);
            case "NetworkPolicy" -> checks -> networkPolicy(checks, spec);
            case "PriorityClass" -> checks -> priorityClass(checks, object);
            case "Event" -> checks -> EventRules.create(checks, object);
            case "CustomResourceDefinition" -> checks -> checks.addAll(DefinitionRules.create(object));
            case "PodTemplate" -> checks -> PodRules.check(checks, Json.object(object, "template", "spec"), TEMPLATE);
            case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" ->
                checks -> ExtensionRules.webhooks(checks, object);
            case "HorizontalPodAutoscaler" -> checks -> ExtensionRules.autoscaler(checks, spec);
            case "CertificateSigningRequest" -> checks -> ExtensionRules.signingRequest(checks, spec);
            case "IngressClass" -> checks -> ExtensionRules.ingressClass(checks, spec);
            case "RuntimeClass" -> checks -> ExtensionRules.runtimeClass(checks, object);
            default -> null;
        };
        return Optional.ofNullable(rules);
    }

    static List<Cause> update(String kind, JsonObject object, JsonObject old) {
        var checks = new Checks();
        JsonObject spec = Json.object(object, "spec");
        JsonObject oldSpec = Json.object(old, "spec");
        switch (kind) {
            case "PersistentVolumeClaim" -> {
                StorageRules.claimUpdate(checks, object, old);
                return checks.causes();
            }
            case "CustomResourceDefinition" -> {
                return DefinitionRules.update(object, old);
            }
            case "StorageClass" -> StorageRules.storageClassUpdate(checks, object, old);
            case "Event" -> EventRules.update(checks, object, old);
            default -> checks.addAll(create(kind, object));
        }
        switch (kind) {
            case "Pod" -> PodUpdateRules.check(checks, spec, oldSpec);
            case "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet" ->
                WorkloadRules.update(checks, kind, spec, oldSpec);
            case "Job" -> WorkloadRules.jobUpdate(checks, spec, old);
            case "Service" -> ServiceRules.update(checks, spec, oldSpec);
            case "EndpointSlice" -> ServiceRules.sliceUpdate(checks, object, old);
            case "ConfigMap", "Secret" -> ConfigRules.update(checks, kind, object, old);
            case "RoleBinding", "ClusterRoleBinding" -> AccessRules.bindingUpdate(checks, object, old);
            default -> {}
        }
        return checks.causes();
    }

    static List<Cause> status(String kind, JsonObject object) {
        var checks = new Checks();
        WorkloadRules.status(checks, kind, Json.object(object, "status"));
        return checks.causes();
    }

    private static void replicationController(Checks checks, JsonObject spec) {
        checks.nonNegative(spec, "minReadySeconds", SPEC);
        checks.nonNegative(spec, "replicas", SPEC);
        if (Json.object(spec, "selector").isEmpty()) {
            checks.required(SPEC.child("selector"), "");
        }
        if (spec.has("template")) {
            PodRules.check(checks, Json.object(spec, "template", "spec"), SPEC.child("template", "spec"));
        } else {
            checks.required(SPEC.child("template"), "");
        }
    }

    private static void disruptionBudget(Checks checks, JsonObject spec) {
        if (spec.has("minAvailable") && spec.has("maxUnavailable")) {
            checks.add(Causes.invalidAs(
                    "spec", GoStructs.disruptionBudget(spec), "minAvailable and maxUnavailable cannot be both set"));
        }
        checks.amount(spec, "minAvailable", SPEC);
        checks.amount(spec, "maxUnavailable", SPEC);
        checks.selector(Json.object(spec, "selector"), SPEC.child("selector"));
    }

    private static void lease(Checks checks, JsonObject spec) {
        Long duration = JsonValues.integer(spec, "leaseDurationSeconds");
        if (duration != null && duration <= 0) {
            checks.invalid(
                    SPEC.child("leaseDurationSeconds"), spec.get("leaseDurationSeconds"), "must be greater than 0");
        }
        checks.nonNegative(spec, "leaseTransitions", SPEC);
    }

    private static void networkPolicy(Checks checks, JsonObject spec) {
        checks.selector(Json.object(spec, "podSelector"), SPEC.child("podSelector"));
        for (String direction : List.of("ingress", "egress")) {
            List<JsonObject> rules = Json.objects(spec, direction);
            for (int i = 0; i < rules.size(); i++) {
                networkRule(checks, rules.get(i), SPEC.child(direction).index(i));
            }
        }
        List<String> types = JsonValues.strings(spec, "policyTypes");
        for (int i = 0; i < types.size(); i++) {
            checks.supported(types.get(i), SPEC.child("policyTypes").index(i), List.of("Ingress", "Egress"));
        }
    }

    private static void networkRule(Checks checks, JsonObject rule, Path path) {
        List<JsonObject> ports = Json.objects(rule, "ports");
        for (int i = 0; i < ports.size(); i++) {
            Path at = path.child("ports").index(i);
            checks.supported(ports.get(i), "protocol", at, List.of("TCP", "UDP", "SCTP"));
            JsonElement port = ports.get(i).get("port");
            if (port != null) {
                checks.portOrName(port, at.child("port"));
            }
        }
        for (String side : List.of("from", "to")) {
            List<JsonObject> peers = Json.objects(rule, side);
            for (int i = 0; i < peers.size(); i++) {
                if (peers.get(i).isEmpty()) {
                    checks.required(path.child(side).index(i), "must specify a peer");
                }
            }
        }
    }

    private static void priorityClass(Checks checks, JsonObject object) {
        if (Json.number(0, object, "value") > HIGHEST_PRIORITY) {
            checks.forbidden(
                    Path.of("value"), "maximum allowed value of a user defined priority is " + HIGHEST_PRIORITY);
        }
        checks.supported(object, "preemptionPolicy", Path.ROOT, List.of("Never", "PreemptLowerPriority"));
    }
}
