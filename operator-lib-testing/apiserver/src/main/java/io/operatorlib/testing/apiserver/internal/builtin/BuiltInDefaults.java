package io.operatorlib.testing.apiserver.internal.builtin;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Locale;

/** Defaults of built-in kinds that depend on other fields, and the initial state of new objects. */
final class BuiltInDefaults {
    private static final String RBAC = "rbac.authorization.k8s.io";

    private BuiltInDefaults() {}

    /** Sets the defaults in place. */
    static void apply(String kind, JsonObject object) {
        JsonObject spec = Json.object(object, "spec");
        switch (kind) {
            case "Pod" -> {
                PodDefaults.spec(spec);
                PodDefaults.pod(spec);
            }
            case "PodTemplate" -> PodDefaults.spec(Json.object(object, "template", "spec"));
            case "Deployment" -> {
                template(spec);
                rolling(Json.object(spec, "strategy"), "{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}");
            }
            case "DaemonSet" -> {
                template(spec);
                rolling(Json.object(spec, "updateStrategy"), "{\"maxUnavailable\":1,\"maxSurge\":0}");
            }
            case "StatefulSet" -> statefulSet(spec);
            case "ReplicaSet" -> template(spec);
            case "ReplicationController" -> {
                template(spec);
                labelled(object, spec);
            }
            case "HorizontalPodAutoscaler" -> autoscaler(object, spec);
            case "ResourceClaim" -> devices(spec);
            case "ResourceClaimTemplate" -> devices(Json.object(spec, "spec"));
            case "Job" -> job(spec);
            case "CronJob" -> template(Json.object(spec, "jobTemplate", "spec"));
            case "Service" -> service(spec);
            case "Secret" -> secret(object);
            case "RoleBinding", "ClusterRoleBinding" -> binding(object);
            case "NetworkPolicy" -> networkPolicy(spec);
            case "Namespace" -> namespace(object, spec);
            case "CustomResourceDefinition" -> definition(spec);
            case "Role", "ClusterRole" -> {
                if (!object.has("rules")) {
                    object.add("rules", com.google.gson.JsonNull.INSTANCE);
                }
            }
            case "EndpointSlice" -> endpointSlice(object);
            default -> {}
        }
    }

    private static void addIfAbsent(JsonObject object, String name, String json) {
        if (!JsonValues.has(object, name)) {
            object.add(name, JsonParser.parseString(json));
        }
    }

    private static void endpointSlice(JsonObject slice) {
        Json.objects(slice, "endpoints").forEach(endpoint -> addIfAbsent(endpoint, "conditions", "{}"));
        for (JsonObject port : Json.objects(slice, "ports")) {
            addIfAbsent(port, "name", "\"\"");
            addIfAbsent(port, "protocol", "\"TCP\"");
        }
    }

    private static void template(JsonObject spec) {
        PodDefaults.spec(Json.object(spec, "template", "spec"));
    }

    /** A ReplicationController has the labels of its pods, and selects by them, unless it says otherwise. */
    private static void labelled(JsonObject controller, JsonObject spec) {
        JsonObject labels = Json.object(spec, "template", "metadata", "labels");
        if (labels.isEmpty()) {
            return;
        }
        if (Json.object(spec, "selector").isEmpty()) {
            spec.add("selector", labels.deepCopy());
        }
        JsonObject metadata = Json.object(controller, "metadata");
        if (Json.object(metadata, "labels").isEmpty()) {
            metadata.add("labels", labels.deepCopy());
        }
    }

    private static void autoscaler(JsonObject autoscaler, JsonObject spec) {
        if (!Json.text(autoscaler, "apiVersion").equals("autoscaling/v2")) {
            return;
        }
        if (JsonValues.array(spec, "metrics").isEmpty()) {
            spec.add("metrics", JsonParser.parseString("""
                    [{"type": "Resource", "resource":
                      {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 80}}}]"""));
        }
        if (spec.get("behavior") instanceof JsonObject behavior) {
            addIfAbsent(behavior, "scaleUp", "{}");
            JsonObject up = Json.object(behavior, "scaleUp");
            addIfAbsent(up, "stabilizationWindowSeconds", "0");
            addIfAbsent(up, "selectPolicy", "\"Max\"");
            addIfAbsent(up, "policies", """
                    [{"type": "Pods", "value": 4, "periodSeconds": 15},
                     {"type": "Percent", "value": 100, "periodSeconds": 15}]""");
            addIfAbsent(behavior, "scaleDown", "{}");
            JsonObject down = Json.object(behavior, "scaleDown");
            addIfAbsent(down, "selectPolicy", "\"Max\"");
            addIfAbsent(down, "policies", "[{\"type\": \"Percent\", \"value\": 100, \"periodSeconds\": 15}]");
        }
    }

    private static void devices(JsonObject claim) {
        for (JsonObject request : Json.objects(claim, "devices", "requests")) {
            var wanted = new ArrayList<>(Json.objects(request, "firstAvailable"));
            if (request.get("exactly") instanceof JsonObject exactly) {
                wanted.add(exactly);
            }
            wanted.stream()
                    .filter(each -> Json.text(each, "allocationMode").equals("ExactCount"))
                    .forEach(each -> addIfAbsent(each, "count", "1"));
        }
    }

    private static void rolling(JsonObject strategy, String rollingUpdate) {
        if (Json.text(strategy, "type").equals("RollingUpdate")) {
            addIfAbsent(strategy, "rollingUpdate", "{}");
            JsonObject given = Json.object(strategy, "rollingUpdate");
            JsonParser.parseString(rollingUpdate).getAsJsonObject().asMap().forEach((name, value) -> {
                if (!JsonValues.has(given, name)) {
                    given.add(name, value);
                }
            });
        }
    }

    private static void statefulSet(JsonObject spec) {
        template(spec);
        rolling(Json.object(spec, "updateStrategy"), "{\"partition\":0,\"maxUnavailable\":1}");
        for (JsonObject claim : Json.objects(spec, "volumeClaimTemplates")) {
            addIfAbsent(claim, "kind", "\"PersistentVolumeClaim\"");
            addIfAbsent(claim, "apiVersion", "\"v1\"");
            addIfAbsent(claim, "status", "{\"phase\":\"Pending\"}");
        }
    }

    private static void job(JsonObject spec) {
        template(spec);
        if (!JsonValues.has(spec, "completions") && !JsonValues.has(spec, "parallelism")) {
            spec.addProperty("completions", 1);
        }
        addIfAbsent(spec, "parallelism", "1");
        addIfAbsent(spec, "backoffLimit", spec.has("backoffLimitPerIndex") ? "2147483647" : "6");
        addIfAbsent(spec, "completionMode", "\"NonIndexed\"");
        addIfAbsent(spec, "suspend", "false");
        addIfAbsent(
                spec, "podReplacementPolicy", spec.has("podFailurePolicy") ? "\"Failed\"" : "\"TerminatingOrFailed\"");
        addIfAbsent(spec, "manualSelector", "false");
    }

    private static void service(JsonObject spec) {
        String type = Json.text(spec, "type");
        if (Json.text(spec, "sessionAffinity").equals("ClientIP")) {
            addIfAbsent(spec, "sessionAffinityConfig", "{\"clientIP\":{\"timeoutSeconds\":10800}}");
        }
        if (Json.text(spec, "sessionAffinity").equals("None")) {
            spec.remove("sessionAffinityConfig");
        }
        for (JsonObject port : Json.objects(spec, "ports")) {
            JsonElement target = port.get("targetPort");
            if (JsonValues.isNull(target) || (!JsonValues.isString(target) && target.getAsInt() == 0)) {
                port.add("targetPort", port.get("port"));
            }
        }
        if (type.equals("ExternalName")) {
            spec.remove("internalTrafficPolicy");
            return;
        }
        addIfAbsent(spec, "internalTrafficPolicy", "\"Cluster\"");
        if (type.equals("NodePort") || type.equals("LoadBalancer")) {
            addIfAbsent(spec, "externalTrafficPolicy", "\"Cluster\"");
        }
        if (type.equals("LoadBalancer")) {
            addIfAbsent(spec, "allocateLoadBalancerNodePorts", "true");
        }
    }

    /** Encodes {@code stringData} into {@code data}. */
    private static void secret(JsonObject secret) {
        if (secret.get("stringData") instanceof JsonObject texts) {
            JsonObject data = Json.object(secret, "data");
            for (String key : texts.keySet()) {
                byte[] bytes = Json.text(texts, key).getBytes(StandardCharsets.UTF_8);
                data.addProperty(key, Base64.getEncoder().encodeToString(bytes));
            }
            secret.remove("stringData");
            if (!data.isEmpty()) {
                secret.add("data", data);
            }
        }
    }

    private static void binding(JsonObject binding) {
        JsonObject role = Json.object(binding, "roleRef");
        if (!role.isEmpty()) {
            addIfAbsent(role, "apiGroup", "\"" + RBAC + "\"");
        }
        for (JsonObject subject : Json.objects(binding, "subjects")) {
            String kind = Json.text(subject, "kind");
            if (kind.equals("User") || kind.equals("Group")) {
                addIfAbsent(subject, "apiGroup", "\"" + RBAC + "\"");
            }
        }
    }

    private static void networkPolicy(JsonObject spec) {
        addIfAbsent(spec, "podSelector", "{}");
        if (!JsonValues.has(spec, "policyTypes")) {
            var types = new JsonArray();
            types.add("Ingress");
            if (JsonValues.has(spec, "egress")) {
                types.add("Egress");
            }
            spec.add("policyTypes", types);
        }
    }

    private static void namespace(JsonObject namespace, JsonObject spec) {
        JsonObject metadata = Json.object(namespace, "metadata");
        JsonObject labels = Json.object(metadata, "labels");
        String name = Json.text(metadata, "name");
        if (!name.isEmpty()) {
            labels.addProperty("kubernetes.io/metadata.name", name);
            metadata.add("labels", labels);
        }
        namespace.add("spec", spec);
    }

    private static void definition(JsonObject spec) {
        JsonObject names = Json.object(spec, "names");
        String kind = Json.text(names, "kind");
        if (!kind.isEmpty()) {
            addIfAbsent(names, "singular", "\"" + kind.toLowerCase(Locale.ROOT) + "\"");
            addIfAbsent(names, "listKind", "\"" + kind + "List\"");
        }
    }

    /** Sets fields that the server owns in a new object, for example its status. */
    static void begin(String kind, JsonObject object) {
        JsonObject spec = Json.object(object, "spec");
        switch (kind) {
            case "Pod" -> {
                PodDefaults.admit(spec);
                object.add("spec", spec);
                var status = new JsonObject();
                status.addProperty("phase", "Pending");
                status.add("qosClass", PodDefaults.qosClass(spec));
                object.add("status", status);
            }
            case "Namespace" -> {
                var finalizers = new JsonArray();
                finalizers.add("kubernetes");
                spec.add("finalizers", finalizers);
                object.add("spec", spec);
                status(object, "{\"phase\":\"Active\"}");
            }
            case "PersistentVolumeClaim", "PersistentVolume" -> status(object, "{\"phase\":\"Pending\"}");
            case "Service", "Ingress" -> status(object, "{\"loadBalancer\":{}}");
            case "Deployment",
                    "Job",
                    "CronJob",
                    "ResourceQuota",
                    "CertificateSigningRequest",
                    "APIService",
                    "FlowSchema",
                    "PriorityLevelConfiguration",
                    "ServiceCIDR",
                    "StorageVersionMigration",
                    "PodCertificateRequest",
                    "DeviceTaintRule",
                    "ValidatingAdmissionPolicy",
                    "ResourceClaim" -> status(object, "{}");
            case "ReplicaSet", "ReplicationController" -> status(object, "{\"replicas\":0}");
            case "VolumeAttachment" -> status(object, "{\"attached\":false}");
            case "HorizontalPodAutoscaler" ->
                status(
                        object,
                        Json.text(object, "apiVersion").equals("autoscaling/v2")
                                ? "{\"desiredReplicas\":0,\"currentMetrics\":null}"
                                : "{\"currentReplicas\":0,\"desiredReplicas\":0}");
            case "StatefulSet" -> status(object, "{\"replicas\":0,\"availableReplicas\":0}");
            case "DaemonSet" ->
                status(
                        object,
                        "{\"currentNumberScheduled\":0,\"numberMisscheduled\":0,\"desiredNumberScheduled\":0,"
                                + "\"numberReady\":0}");
            case "PodDisruptionBudget" ->
                status(
                        object,
                        "{\"disruptionsAllowed\":0,\"currentHealthy\":0,\"desiredHealthy\":0,\"expectedPods\":0}");
            case "CustomResourceDefinition" -> object.remove("status");
            default -> {}
        }
        switch (kind) {
            case "PersistentVolume" -> protect(object, "pv");
            case "PersistentVolumeClaim" -> protect(object, "pvc");
            case "VolumeAttributesClass" -> protect(object, "vac");
            default -> {}
        }
        if (kind.equals("Service") && !Json.text(spec, "type").equals("ExternalName")) {
            addIfAbsent(spec, "ipFamilies", "[\"IPv4\"]");
            addIfAbsent(spec, "ipFamilyPolicy", "\"SingleStack\"");
        }
    }

    private static void status(JsonObject object, String json) {
        object.add("status", JsonParser.parseString(json));
    }

    /** Adds the finalizer that keeps a volume while it is in use. */
    private static void protect(JsonObject object, String what) {
        JsonObject metadata = Json.object(object, "metadata");
        JsonArray finalizers = JsonValues.array(metadata, "finalizers");
        String finalizer = "kubernetes.io/" + what + "-protection";
        if (!JsonValues.strings(metadata, "finalizers").contains(finalizer)) {
            finalizers.add(finalizer);
            metadata.add("finalizers", finalizers);
        }
    }
}
