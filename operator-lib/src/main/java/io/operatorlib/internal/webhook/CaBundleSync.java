package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.KubeApi;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Keeps the webhook and its CA bundle up to date in the CRDs. It changes nothing else in a CRD, and does not change a
 * CRD that lacks a version to convert, because that one belongs to another release.
 */
final class CaBundleSync {
    private static final Logger LOG = Loggers.get(CaBundleSync.class);

    private final KubeClient client;
    private final List<Crd> crds;
    private final String fieldManager;

    /** The {@code spec.conversion} for the latest webhook. It is the same in all CRDs. */
    private final Map<ConversionWebhook, JsonObject> latest = new HashMap<>();

    CaBundleSync(KubeApi kube, List<Crd> crds, String fieldManager) {
        this.client = new KubeClient(kube);
        this.crds = crds;
        this.fieldManager = fieldManager;
    }

    /** The state of the CRDs. */
    enum State {
        /** A CRD does not exist. */
        ABSENT,
        /** All CRDs are up to date. */
        RIGHT,
        /** Some CRDs were out of date, and have been updated. */
        WRITTEN
    }

    State ensure(ConversionWebhook webhook) {
        State state = State.RIGHT;
        for (Crd crd : crds) {
            var key = new ResourceKey("", crd.name());
            Optional<JsonObject> found = client.find(CrdManifest.KIND, key);
            if (found.isEmpty()) {
                return State.ABSENT;
            }
            JsonObject live = found.get();
            JsonObject wanted = describeConversion(crd, webhook);
            if (!hasSpokes(crd, live) || same(new CrdManifest(live).conversion(), wanted)) {
                disown(live);
                continue;
            }
            disown(client.mergePatch(CrdManifest.KIND, key, patch(live, wanted), fieldManager));
            LOG.info("the webhook and its CA bundle were written crd={}", crd.name());
            state = State.WRITTEN;
        }
        return state;
    }

    /** The wanted {@code spec.conversion}. Deriving it prints and parses the whole CRD, which is too costly for every check. */
    private JsonObject describeConversion(Crd crd, ConversionWebhook webhook) {
        latest.keySet().retainAll(List.of(webhook));
        return latest.computeIfAbsent(
                webhook,
                _ -> new CrdManifest(Json.parse(crd.convertedBy(webhook).json())).conversion());
    }

    /**
     * Gives up the ownership of what the webhook has written. An owned CA bundle would stay when the owner of the CRD applies
     * one without a webhook, and the API server would refuse the result.
     */
    private void disown(JsonObject live) {
        List<JsonObject> entries = Json.objects(live, "metadata", "managedFields");
        var others = new JsonArray();
        entries.stream()
                .filter(entry -> !Json.text(entry, "manager").equals(fieldManager)
                        || !Json.text(entry, "operation").equals("Update")
                        || Json.at(entry, "fieldsV1", "f:spec", "f:conversion") == null)
                .forEach(others::add);
        if (others.size() == entries.size() || others.isEmpty()) {
            return;
        }
        JsonObject metadata = Json.with(new JsonObject(), "managedFields", others);
        metadata.addProperty("resourceVersion", Json.resourceVersion(live));
        try {
            client.mergePatch(
                    CrdManifest.KIND, Json.key(live), Json.with(new JsonObject(), "metadata", metadata), fieldManager);
        } catch (ApiException | KubeApi.NoReplyException e) {
            // conversions work all the same, and the next check tries again
            LOG.debug("the CA bundle still has an owner crd={}", Json.key(live), e);
        }
    }

    private static boolean hasSpokes(Crd crd, JsonObject live) {
        List<String> names = new CrdManifest(live).versions();
        return crd.versions().stream().map(version -> version.kind().version()).allMatch(names::contains);
    }

    private static boolean same(JsonObject live, JsonObject wanted) {
        return Json.diff(live, wanted).isEmpty();
    }

    private static JsonObject patch(JsonObject live, JsonObject wanted) {
        var metadata = new JsonObject();
        metadata.addProperty("resourceVersion", Json.resourceVersion(live));
        var spec = new JsonObject();
        spec.add("conversion", Json.diff(new CrdManifest(live).conversion(), wanted));
        var patch = new JsonObject();
        patch.add("metadata", metadata);
        patch.add("spec", spec);
        return patch;
    }
}
