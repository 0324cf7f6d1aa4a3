package io.operatorlib.internal.install;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.pods.TemplateMerge;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.webhook.AdmissionService;
import io.operatorlib.internal.webhook.UnreadyAddresses;
import io.operatorlib.internal.yaml.YamlReader;
import java.util.List;
import java.util.stream.Stream;

/** The objects that the manifest and the chart share, without a namespace. Each call returns new trees. */
@SuppressWarnings("InlineFormatString") // the long template would hide the code that uses it
final class InstallObjects {
    // the operator needs up to 25 seconds to stop
    private static final String POD = """
            metadata:
              labels: {app: "%1$s"}
            spec:
              serviceAccountName: "%1$s"
              terminationGracePeriodSeconds: 30
              affinity:
                podAntiAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    podAffinityTerm:
                      topologyKey: kubernetes.io/hostname
                      labelSelector: {matchLabels: {app: "%1$s"}}
              securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
              containers:
              - name: "%2$s"
                image: "%3$s"
                env:
                - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
                resources: {requests: {cpu: 100m, memory: 192Mi}, limits: {memory: 384Mi}}
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  capabilities: {drop: [ALL]}
            """;

    // the startup probe gives a JVM on a busy node five minutes
    private static final String PROBES = """
            startupProbe: {httpGet: {path: /healthz, port: http}, periodSeconds: 1, failureThreshold: 300}
            livenessProbe: {httpGet: {path: /healthz, port: http}, timeoutSeconds: 5, periodSeconds: 10, failureThreshold: 3}
            readinessProbe: {httpGet: {path: /readyz, port: http}, periodSeconds: 2}
            """;

    /** Kubernetes stops a pod and removes it from its Services at the same time. Each node and API server has heard of that by then. */
    private static final int PRE_STOP_SECONDS = 5;

    /** What Kubernetes assumes if a pod template removes the grace period. */
    private static final int DEFAULT_GRACE_SECONDS = 30;

    /** The label that the pods of all shards have, because they share the webhook's Service. */
    private static final String ALL_SHARDS = "app.kubernetes.io/name";

    private final OperatorDefinition operator;
    private final InstallOptions options;

    InstallObjects(OperatorDefinition operator, InstallOptions options) {
        operator.refuseAddedCrds();
        this.operator = operator;
        this.options = options;
    }

    JsonObject account() {
        return object("v1", "ServiceAccount", operator.instance());
    }

    /** The Deployment, without the variable for the watched namespaces. */
    JsonObject deployment() {
        JsonObject spec = tree("replicas: " + options.replicas());
        if (operator.elected()) {
            // Kubernetes' defaults. Unless the manifest owns them, they stay and forbid a later change to Recreate.
            spec.add("strategy", tree("type: RollingUpdate\nrollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}"));
        } else {
            // a rolling update would let the old and the new pod reconcile at once
            spec.add("strategy", tree("type: Recreate"));
        }
        spec.add("selector", selector());
        spec.add("template", pod());
        JsonObject deployment = object("apps/v1", "Deployment", operator.instance());
        Json.object(deployment, "metadata").add("labels", entry("app", operator.instance()));
        return Json.with(deployment, "spec", spec);
    }

    private JsonObject pod() {
        JsonObject pod = tree(POD.formatted(operator.instance(), operator.name(), options.image()));
        if (!operator.shard().isEmpty()) {
            Json.object(pod, "metadata", "labels").addProperty(ALL_SHARDS, operator.name());
        }
        addPorts(container(pod));
        for (JsonObject patch : operator.settings().podPatches()) {
            pod = TemplateMerge.merged(pod, patch.deepCopy());
        }
        JsonObject container = container(pod);
        container.addProperty("image", options.image());
        options.env().forEach((name, value) -> setVariable(container, name, value));
        if (operator.webhook() != null) {
            delayStop(Json.object(pod, "spec"), container);
        }
        check(pod);
        return pod;
    }

    /** The hook counts toward the grace period, which grows by as much. An author's own hook stays. */
    private static void delayStop(JsonObject spec, JsonObject container) {
        if (Json.at(container, "lifecycle", "preStop") instanceof JsonObject) {
            return;
        }
        JsonObject sleep = tree("sleep: {seconds: " + PRE_STOP_SECONDS + "}");
        container.add("lifecycle", Json.with(Json.object(container, "lifecycle"), "preStop", sleep));
        String grace = "terminationGracePeriodSeconds";
        spec.addProperty(grace, Json.number(DEFAULT_GRACE_SECONDS, spec, grace) + PRE_STOP_SECONDS);
    }

    private void addPorts(JsonObject container) {
        var ports = new JsonArray();
        if (operator.httpPort() > 0) {
            ports.add(
                    tree("name: http\ncontainerPort: " + InstallOptions.probePort(options.env(), operator.httpPort())));
            container.asMap().putAll(tree(PROBES).asMap());
        }
        ConversionServer webhook = operator.webhook();
        if (webhook != null) {
            ports.add(
                    tree("name: webhook\ncontainerPort: " + InstallOptions.webhookPort(options.env(), webhook.port())));
        }
        if (webhook != null
                && operator.managedElsewhere()
                && !webhook.conversions().isEmpty()) {
            // /readyz waits for the caches, whose lists need conversions, and OLM's Service leads only to ready pods
            container.add("readinessProbe", tree("tcpSocket: {port: webhook}\nperiodSeconds: 2"));
        }
        if (!ports.isEmpty()) {
            container.add("ports", ports);
        }
    }

    private void check(JsonObject pod) {
        if (!Json.text(pod, "metadata", "labels", "app").equals(operator.instance())
                || !Json.text(pod, "spec", "serviceAccountName").equals(operator.instance())) {
            throw new IllegalStateException(
                    "the pod template must keep the label app and the serviceAccountName: other objects refer to them");
        }
        for (JsonObject container : Json.objects(pod, "spec", "containers")) {
            if (Json.text(container, "image").isEmpty()) {
                throw new IllegalStateException("the pod template adds the container " + Json.text(container, "name")
                        + " without an image. To change the operator's container, name it " + operator.name());
            }
        }
    }

    /** The operator's container in a pod template. */
    JsonObject container(JsonObject pod) {
        return Json.objects(pod, "spec", "containers").stream()
                .filter(container -> Json.text(container, "name").equals(operator.name()))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("the pod template must keep the container " + operator.name()));
    }

    /** Puts the variable last, so that its value can refer to the others. */
    static void setVariable(JsonObject container, String name, String value) {
        var env = new JsonArray();
        Json.objects(container, "env").stream()
                .filter(variable -> !Json.text(variable, "name").equals(name))
                .forEach(env::add);
        env.add(Json.with(entry("name", name), "value", new JsonPrimitive(value)));
        container.add("env", env);
    }

    /** For several replicas. One that is not ready does not hold up the drain of its node. */
    JsonObject budget() {
        JsonObject spec = tree("maxUnavailable: 1\nunhealthyPodEvictionPolicy: AlwaysAllow");
        spec.add("selector", selector());
        return Json.with(object("policy/v1", "PodDisruptionBudget", operator.instance()), "spec", spec);
    }

    /** The other objects of the operator's namespace. */
    List<JsonObject> others() {
        return Stream.concat(
                        Stream.ofNullable(operator.webhook()).flatMap(this::services),
                        operator.settings().namespacedObjects().stream().map(JsonObject::deepCopy))
                .toList();
    }

    /**
     * The webhook configurations, without a CA bundle. With open admission they are empty: the operator adds its webhooks, and they are installed only so that
     * they are uninstalled.
     */
    List<JsonObject> webhookConfigurations() {
        if (operator.webhook() == null || !operator.admits()) {
            return List.of();
        }
        ConversionServer server = operator.webhook().namespace(options.namespace());
        if (operator
                .managedElsewhere()) { // by a program that adds only the CA bundle, or that copies the webhooks into an
            // OLM bundle
            return Stream.of(AdmissionPhase.values())
                    .map(phase -> Json.merged(
                                    emptyConfiguration(phase), declareWebhooks(phase, server, server.service()))
                            .getAsJsonObject())
                    .filter(configuration ->
                            !Json.list(configuration, "webhooks").isEmpty())
                    .toList();
        }
        return Stream.of(AdmissionPhase.values())
                .map(phase -> ownConfiguration(phase, server))
                .toList();
    }

    private JsonObject ownConfiguration(AdmissionPhase phase, ConversionServer server) {
        String service = AdmissionService.nameFor(server);
        JsonObject configuration = emptyConfiguration(phase);
        JsonObject annotations = entry(AdmissionService.ANNOTATION, service);
        Json.object(configuration, "metadata").add("annotations", annotations);
        if (!operator.settings().openAdmission()) {
            annotations.addProperty(AdmissionRules.DECLARED, "true");
            JsonArray webhooks = declareWebhooks(phase, server, service).getAsJsonArray("webhooks");
            if (!webhooks
                    .isEmpty()) { // the API server drops an empty list, which a GitOps tool would see as a difference
                configuration.add("webhooks", webhooks);
            }
        }
        return configuration;
    }

    private JsonObject emptyConfiguration(AdmissionPhase phase) {
        return object(phase.kind().apiVersion(), phase.kind().kind(), operator.name());
    }

    /** The chart's {@code objects.yaml} replaces the namespaces in the result. */
    private JsonObject declareWebhooks(AdmissionPhase phase, ConversionServer server, String service) {
        AdmissionRules own = operator.admission();
        return new AdmissionRules(own.name(), own.webhooks(), options.watched(), own.namespaceLabels())
                .runningIn(server.namespace())
                .configuration(phase, phase.locate(server, service));
    }

    private Stream<JsonObject> services(ConversionServer webhook) {
        JsonObject first = service(webhook.service(), !webhook.conversions().isEmpty());
        String second = AdmissionService.nameFor(webhook);
        return operator.admits() && !operator.managedElsewhere() && !second.equals(webhook.service())
                ? Stream.of(first, service(second, false))
                : Stream.of(first);
    }

    private JsonObject service(String name, boolean converts) {
        JsonObject spec = tree("ports: [{name: webhook, port: 443, targetPort: webhook}]");
        spec.add("selector", entry(operator.shard().isEmpty() ? "app" : ALL_SHARDS, operator.name()));
        JsonObject service = object("v1", "Service", name);
        // a replica is ready only after the API server has had an object converted
        if (converts) {
            Json.object(service, "metadata")
                    .add("annotations", entry(UnreadyAddresses.ANNOTATION, UnreadyAddresses.ON_DEMAND));
        }
        return Json.with(service, "spec", spec);
    }

    private JsonObject selector() {
        return Json.with(new JsonObject(), "matchLabels", entry("app", operator.instance()));
    }

    static JsonObject entry(String key, String value) {
        return Json.with(new JsonObject(), key, new JsonPrimitive(value));
    }

    static JsonObject object(String apiVersion, String kind, String name) {
        return tree("apiVersion: %s\nkind: %s\nmetadata: {name: \"%s\"}".formatted(apiVersion, kind, name));
    }

    /** Only checked names and numbers may be part of the text. */
    static JsonObject tree(String yaml) {
        return YamlReader.STRICT.documents(yaml).get(0).getAsJsonObject();
    }
}
