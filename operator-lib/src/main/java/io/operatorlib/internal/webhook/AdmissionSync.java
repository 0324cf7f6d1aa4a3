package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;

/**
 * Keeps the two webhook configurations of an operator up to date.
 *
 * <p><b>Guarantees.</b> A configuration that is up to date is not written. Neither is one that leads to a Service in another
 * namespace: it belongs to another installation. A phase without webhooks has an empty configuration, which removes the
 * webhooks of an earlier release. Expressions, match conditions and fields that others add to a webhook stay. If a manifest lists the webhooks,
 * only their address and CA bundle are written: an old replica then undoes no upgrade, and the next server-side apply meets no conflict.
 *
 * <p><b>Limits.</b> Two releases with different webhooks overwrite each other's entries until one of them has ended.
 */
final class AdmissionSync {
    /** The port of the Service in front of the replicas. */
    static final int SERVICE_PORT = 443;

    private static final Logger LOG = Loggers.get(AdmissionSync.class);

    private final KubeClient client;
    private final AdmissionRules rules;
    private final ConversionServer server;
    private final AdmissionService services;
    private final Set<AdmissionPhase> fromManifest = EnumSet.noneOf(AdmissionPhase.class);
    private volatile boolean registered;
    private volatile String problem = "";

    AdmissionSync(KubeApi kube, AdmissionRules rules, ConversionServer server, AdmissionService services) {
        this.client = new KubeClient(kube);
        this.rules = rules;
        this.server = server;
        this.services = services;
    }

    boolean hasWebhooks() {
        return !rules.webhooks().isEmpty();
    }

    /** Tells whether the configurations were up to date once. A later outage must not take replicas out of the Service. */
    boolean registered() {
        return registered || !hasWebhooks();
    }

    /** Why the last check failed; empty if it did not. */
    String problem() {
        return problem;
    }

    /**
     * Writes the configurations that are out of date.
     *
     * @return whether all webhooks trusted this CA bundle already. Other differences must not delay a renewal
     */
    boolean ensure(String bundle) {
        if (!hasWebhooks()) {
            return true;
        }
        var writes = new ArrayList<Runnable>(); // none is sent unless both configurations are ours
        boolean trusted = true;
        var key = new ResourceKey("", rules.name());
        try {
            for (AdmissionPhase phase : AdmissionPhase.values()) {
                Optional<JsonObject> live = client.find(phase.kind(), key);
                Optional<String> other = live.flatMap(this::otherNamespace);
                if (other.isPresent()) {
                    report("the " + phase.kind().kind() + " " + key + " belongs to an operator in the namespace "
                            + other.get() + ": delete it, or give this operator another name");
                    return false;
                }
                if (fromManifest.remove(phase) && live.isEmpty()) {
                    trusted = false;
                    continue; // if this is an uninstallation, the permissions are gone at the next check
                }
                JsonObject found = live.orElseGet(JsonObject::new);
                if (Json.object(found, "metadata", "annotations").has(AdmissionService.ANNOTATION)) {
                    fromManifest.add(phase);
                }
                JsonObject config = clientConfig(phase, services.choose(found), bundle);
                trusted &= live.filter(present -> trusts(present, Json.text(config, "caBundle")))
                        .isPresent();
                JsonObject wanted = Json.text(found, "metadata", "annotations", AdmissionRules.DECLARED)
                                .equals("true")
                        ? withClientConfig(found, config)
                        : AdmissionRules.withAdditions(rules.configuration(phase, config), found);
                if (live.isEmpty() || !same(live.get(), wanted)) {
                    writes.add(() -> write(phase.kind(), key, live, wanted));
                }
            }
            writes.forEach(Runnable::run);
        } catch (ApiException | KubeApi.NoReplyException e) {
            if (!(e instanceof ApiException refused && refused.conflict())) { // another replica was faster
                report(String.valueOf(e.getMessage()));
            }
            return false;
        }
        problem = "";
        registered = true;
        return trusted;
    }

    private static JsonObject withClientConfig(JsonObject live, JsonObject config) {
        var entries = new JsonArray();
        Json.objects(live, "webhooks").forEach(entry -> entries.add(Json.with(entry, "clientConfig", config)));
        var configuration = new JsonObject();
        configuration.add("metadata", new JsonObject());
        configuration.add("webhooks", entries);
        return configuration;
    }

    private static boolean trusts(JsonObject live, String caBundle) {
        return Json.objects(live, "webhooks").stream()
                .allMatch(entry -> Json.text(entry, "clientConfig", "caBundle").equals(caBundle));
    }

    private void write(KindRef kind, ResourceKey key, Optional<JsonObject> live, JsonObject wanted) {
        if (live.isPresent()) {
            // an addition since the read must not get lost
            wanted.getAsJsonObject("metadata").addProperty("resourceVersion", Json.resourceVersion(live.get()));
            client.mergePatch(kind, key, wanted, rules.name()); // replaces the whole list of webhooks
        } else {
            client.apply(kind, key, wanted, rules.name(), true); // unlike a POST, RBAC can limit this to one name
        }
        LOG.info("a webhook configuration was written kind={} name={}", kind.kind(), key);
    }

    private void report(String why) {
        String text = "the admission webhooks cannot be registered: " + why;
        if (!text.equals(problem)) {
            LOG.warn("the admission webhooks cannot be registered problem=\"{}\"", why);
            problem = text;
        }
    }

    private Optional<String> otherNamespace(JsonObject live) {
        return Json.objects(live, "webhooks").stream()
                .map(entry -> Json.text(entry, "clientConfig", "service", "namespace"))
                .filter(namespace -> !namespace.isEmpty() && !namespace.equals(server.namespace()))
                .findFirst();
    }

    /** Compares only our fields: a newer API server may add others. */
    private static boolean same(JsonObject live, JsonObject wanted) {
        List<JsonObject> present = Json.objects(live, "webhooks");
        List<JsonObject> ours = Json.objects(wanted, "webhooks");
        return present.size() == ours.size()
                && IntStream.range(0, ours.size())
                        .allMatch(i -> ours.get(i).entrySet().stream()
                                .allMatch(field -> Json.equal(
                                        field.getValue(), present.get(i).get(field.getKey()))));
    }

    private JsonObject clientConfig(AdmissionPhase phase, String serviceName, String bundle) {
        JsonObject config = phase.locate(server, serviceName);
        config.addProperty("caBundle", Base64.getEncoder().encodeToString(bundle.getBytes(StandardCharsets.UTF_8)));
        return config;
    }
}
