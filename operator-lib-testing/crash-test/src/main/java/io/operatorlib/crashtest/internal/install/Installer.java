package io.operatorlib.crashtest.internal.install;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Installation;
import io.operatorlib.crashtest.internal.scenario.Manifest;
import io.operatorlib.crashtest.internal.scenario.OperatorContainer;
import io.operatorlib.crashtest.internal.scenario.Webhook;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the objects that exist before the operator starts.
 *
 * <p><b>Flow.</b> Namespaces, CRDs, other objects, workloads, and the admission webhooks last, because nothing serves
 * them yet. The operator's workload gets one simulated pod, so that the operator finds its own pod and that pod's owners.
 */
public final class Installer {
    private static final Duration POD_PAUSE = Duration.ofMillis(50);

    /** A pod takes milliseconds on an idle machine. */
    private static final int POD_ATTEMPTS = 600;

    enum Phase {
        NAMESPACES,
        DEFINITIONS,
        OBJECTS,
        WORKLOADS,
        WEBHOOKS;

        static Phase of(Manifest manifest) {
            return switch (manifest.kind()) {
                case "Namespace" -> NAMESPACES;
                case "CustomResourceDefinition" -> DEFINITIONS;
                case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" -> WEBHOOKS;
                default -> manifest.isWorkload() ? WORKLOADS : OBJECTS;
            };
        }
    }

    private final ClusterClient cluster;
    private final Installation installation;

    public Installer(ClusterClient cluster, Installation installation) {
        this.cluster = cluster;
        this.installation = installation;
    }

    /** Returns the operator's pod, which is empty without an install manifest. */
    public JsonObject install() throws IOException, InterruptedException {
        if (!installation.leadsWebhooks()) {
            for (Manifest manifest : installation.setup()) {
                cluster.applyWithStatus(manifest);
            }
            return new JsonObject();
        }
        create(Phase.NAMESPACES);
        Stream.concat(
                        installation.shipped().stream().map(each -> each.key(installation.namespace())),
                        installation.webhooks().stream().map(Webhook::service))
                .map(key -> new ResourceKey("", key.namespace()))
                .distinct()
                .forEach(key -> cluster.ensure(Manifest.object("v1", "Namespace", key)));
        create(Phase.DEFINITIONS);
        create(Phase.OBJECTS);
        new DefaultRoles(cluster).complete(installation);
        create(Phase.WORKLOADS);
        OperatorContainer operator = installation.operator();
        JsonObject pod = operator == null ? new JsonObject() : awaitPod(operator);
        if (operator == null) {
            installation.webhooks().forEach(this::ensureService);
        }
        create(Phase.WEBHOOKS);
        return pod;
    }

    private void create(Phase phase) throws InterruptedException {
        for (Manifest manifest : installation.shipped()) {
            if (Phase.of(manifest) == phase) {
                cluster.install(withOneReplica(manifest), installation.namespace());
            }
        }
        for (Manifest manifest : installation.setup()) {
            if (Phase.of(manifest) == phase) {
                cluster.applyWithStatus(manifest);
            }
        }
    }

    private Manifest withOneReplica(Manifest manifest) {
        OperatorContainer operator = installation.operator();
        if (operator == null || !manifest.equals(operator.workload())) {
            return manifest;
        }
        JsonObject workload = manifest.object().deepCopy();
        if (!manifest.kind().equals("DaemonSet")) {
            Json.object(workload, "spec").addProperty("replicas", 1);
        }
        Json.object(workload, "spec", "template", "spec").remove("nodeSelector");
        return new Manifest(manifest.file(), workload);
    }

    /** A real API server calls only Services that exist. */
    private void ensureService(Webhook webhook) {
        JsonObject service = Manifest.object("v1", "Service", webhook.service());
        int target = installation.operatorPort(service, webhook.servicePort()).orElseThrow();
        service.add(
                "spec",
                Json.parse(
                        "{\"ports\": [{\"port\": %s, \"targetPort\": %s}]}".formatted(webhook.servicePort(), target)));
        cluster.ensure(service);
    }

    /** Ends the operator's pod, which the next release would otherwise take for its own. */
    void removePod() throws InterruptedException {
        OperatorContainer operator = installation.operator();
        if (operator == null) {
            return;
        }
        if (operator.workload().kind().equals("DaemonSet")) {
            cluster.delete(operator.workload(), installation.namespace());
        } else {
            Manifest stopped = withOneReplica(operator.workload());
            Json.object(stopped.object(), "spec").addProperty("replicas", 0);
            cluster.install(stopped, installation.namespace());
        }
        for (int attempt = 0; findPod(operator).isPresent(); attempt++) {
            if (attempt == POD_ATTEMPTS) {
                throw new CannotTestException(
                        "the pod of " + operator.workload() + " does not end; remove its finalizers.");
            }
            Thread.sleep(POD_PAUSE.toMillis());
        }
    }

    private Optional<JsonObject> findPod(OperatorContainer operator) {
        for (JsonObject pod :
                Json.objects(cluster.get("/api/v1/namespaces/" + installation.namespace() + "/pods"), "items")) {
            String hash = Json.text(pod, "metadata", "labels", "pod-template-hash");
            String owner = operator.workload().name() + (hash.isEmpty() ? "" : "-" + hash);
            if (Json.objects(pod, "metadata", "ownerReferences").stream()
                    .anyMatch(reference -> Json.text(reference, "name").equals(owner))) {
                return Optional.of(pod);
            }
        }
        return Optional.empty();
    }

    private JsonObject awaitPod(OperatorContainer operator) throws InterruptedException {
        for (int attempt = 0; attempt < POD_ATTEMPTS; attempt++) {
            Optional<JsonObject> pod = findPod(operator);
            if (pod.isPresent()) {
                return pod.get();
            }
            Thread.sleep(POD_PAUSE.toMillis());
        }
        throw new CannotTestException(
                operator.workload() + " got no pod. Give what its pods need, such as a PriorityClass, with --setup.");
    }
}
