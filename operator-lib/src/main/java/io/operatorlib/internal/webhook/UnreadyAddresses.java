package io.operatorlib.internal.webhook;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * Sets {@code publishNotReadyAddresses} on the Service of conversions, for as long as a replica cannot become ready without it.
 *
 * <p>A replica is ready only after the API server has had an object converted, so the first one must be reachable before it is ready.
 * But with that field, Kubernetes also sends requests to pods that do not listen yet and to pods that are stopping, so that requests
 * fail during each rolling upgrade.
 *
 * <p>A <em>staying</em> pod is one behind the Service that is not being deleted.
 *
 * <ol>
 *   <li>If somebody else has set the field, it is left as it is.
 *   <li>It is set if no staying pod is ready.
 *   <li>It is set if this replica has not been ready for {@link #PATIENCE}: it may need a conversion that the ready pods get wrong.
 *   <li>It is removed when all staying pods are ready, if the Service has the {@link #ANNOTATION}. A rollback to a release that needs the
 *       field removes that annotation. A tool without server-side apply takes no share in a field that it finds set, so the last replicas of
 *       the later release could not tell otherwise that it has to stay.
 * </ol>
 *
 * <p><b>Limits.</b> When the last ready pod goes, conversions fail for up to {@link #INTERVAL} although a pod that is not ready could answer.
 */
public final class UnreadyAddresses {
    public static final KindRef SERVICES = new KindRef("", "v1", "Service", "services", true);

    /** A generated manifest has it in place of the field. */
    public static final String ANNOTATION = "operatorlib.io/unready-addresses";

    /** The value of that annotation. */
    public static final String ON_DEMAND = "on-demand";

    /** The same as for the other repairs of the webhook. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Longer than the usual start of a replica, which the ready pods serve. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** A Service that was written by hand has the field, and its roles lack these permissions. Each refusal is a line in the audit log. */
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(1);

    private static final String FIELD = "publishNotReadyAddresses";

    /** All replicas share it, so that any of them removes what another one has set. */
    private static final String FIELD_MANAGER = "operatorlib-unready-addresses";

    private static final Logger LOG = Loggers.get(UnreadyAddresses.class);

    private final KubeClient client;
    private final Scheduler scheduler;
    private final ResourceKey key;
    private final BooleanSupplier ready;
    private long lastReady;
    private boolean warned;

    /** @param ready tells whether this replica is ready */
    public UnreadyAddresses(KubeApi kube, Scheduler scheduler, ConversionServer server, BooleanSupplier ready) {
        this.client = new KubeClient(kube);
        this.scheduler = scheduler;
        this.key = new ResourceKey(server.namespace(), server.service());
        this.ready = ready;
        this.lastReady = scheduler.nanoTime();
    }

    /** Tells whether the readiness of a replica with this server depends on a conversion through a Service. */
    public static boolean areNeededBy(ConversionServer server) {
        return !server.service().isEmpty()
                && !server.conversions().isEmpty()
                && server.certificateFolder().isEmpty();
    }

    /** Starts a thread, which an interrupt ends. */
    public Scheduler.Task start() {
        return scheduler.fork("webhook-service", () -> {
            try {
                while (true) {
                    scheduler.sleep(tryCheck());
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Returns the time until the next check. */
    private Duration tryCheck() {
        if (ready.getAsBoolean()) {
            lastReady = scheduler.nanoTime();
        }
        try {
            client.find(SERVICES, key).ifPresent(this::check);
        } catch (ApiException e) {
            if (e.code() == 403) {
                warnOnce(e);
                return AFTER_REFUSAL;
            }
            LOG.debug("the webhook's Service will be checked again service={} problem=\"{}\"", key, e.getMessage());
        } catch (KubeApi.NoReplyException e) {
            LOG.debug("the webhook's Service will be checked again service={} problem=\"{}\"", key, e.getMessage());
        }
        return INTERVAL;
    }

    private void warnOnce(ApiException refusal) {
        if (!warned) {
            warned = true;
            LOG.warn(
                    "without this permission, the webhook's Service must have publishNotReadyAddresses service={} problem=\"{}\"",
                    key,
                    refusal.getMessage());
        }
    }

    private void check(JsonObject service) {
        boolean published = Json.flag(service, "spec", FIELD);
        boolean ours = Json.objects(service, "metadata", "managedFields").stream()
                .anyMatch(entry -> Json.text(entry, "manager").equals(FIELD_MANAGER)
                        && Json.at(entry, "fieldsV1", "f:spec", "f:" + FIELD) != null);
        if (published && !ours) {
            return;
        }
        List<Boolean> staying = readReadinessOfStayingPods();
        boolean needed = !staying.contains(true) || scheduler.nanoTime() - lastReady >= PATIENCE.toNanos();
        if (!published && needed) {
            apply(service, Json.with(new JsonObject(), FIELD, new JsonPrimitive(true)));
            LOG.info("the webhook's Service now includes pods that are not ready service={}", key);
        } else if (published
                && !needed
                && !staying.contains(false)
                && Json.text(service, "metadata", "annotations", ANNOTATION).equals(ON_DEMAND)) {
            apply(service, new JsonObject());
            LOG.info("the webhook's Service now includes only ready pods service={}", key);
        }
    }

    /** The condition {@code serving} is the readiness of the pod, whatever the Service publishes. */
    private List<Boolean> readReadinessOfStayingPods() {
        return WebhookReplicas.listSlices(client, key).stream()
                .filter(slice -> !Json.list(slice, "ports").isEmpty()) // else the pods of a release without a webhook
                .flatMap(slice -> Json.objects(slice, "endpoints").stream())
                .filter(endpoint -> !Json.flag(endpoint, "conditions", "terminating"))
                .map(endpoint -> Json.flag(endpoint, "conditions", "serving"))
                .toList();
    }

    private void apply(JsonObject service, JsonObject spec) {
        var metadata = new JsonObject();
        metadata.addProperty("name", key.name());
        metadata.addProperty("namespace", key.namespace());
        metadata.addProperty("resourceVersion", Json.resourceVersion(service));
        var object = new JsonObject();
        object.add("metadata", metadata);
        object.add("spec", spec);
        client.apply(SERVICES, key, object, FIELD_MANAGER, true);
    }
}
