package io.operatorlib.internal.webhook;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import java.util.Optional;

/**
 * Checks that the API server uses the webhook: it creates an object of each converted version as a dry run. The webhook
 * marks the objects that it converts, so an API server that does not call the webhook yet is recognized.
 *
 * <p>A version that requires a spec is not checked: the API server validates before it converts, and only the operator's author
 * knows a spec that passes the rules. The same holds if any other rule of the author's own manifest refuses the object.
 */
final class ConversionProbe {
    private final KubeClient client;
    private final ConversionServer settings;
    private final ServedVersions versions;

    ConversionProbe(KubeApi kube, ConversionServer settings, ServedVersions versions) {
        this.client = new KubeClient(kube);
        this.settings = settings;
        this.versions = versions;
    }

    /** The first version that is not converted yet; empty if all are. */
    Optional<String> missing() {
        for (Conversion<?, ?> conversion : settings.conversions()) {
            for (Kind<?, ?> spoke : conversion.spokes()) {
                Optional<String> missing = missing(spoke, conversion.manifest().isPresent());
                if (missing.isPresent() && !versions.withheld(spoke)) {
                    return missing;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> missing(Kind<?, ?> spoke, boolean fromManifest) {
        var path = KindRef.of(spoke).collection(spoke.namespaced() ? settings.namespace() : "");
        try {
            JsonObject created = client.send(ApiRequest.of(ApiRequest.Method.POST, path)
                    .with("dryRun", "All")
                    .withBody("application/json", probe(spoke).toString()));
            boolean converted = Json.text(created, "metadata", "annotations", ConversionReviews.PROBE)
                    .equals(ConversionReviews.CONVERTED);
            return converted
                    ? Optional.empty()
                    : Optional.of("the API server does not call the webhook yet for " + spoke);
        } catch (ApiException e) {
            return requiresSpec(e) || (fromManifest && e.code() == 422)
                    ? Optional.empty()
                    : Optional.of("the API server has not converted " + spoke + " yet: " + e.status());
        }
    }

    private static boolean requiresSpec(ApiException refusal) {
        return refusal.causes().stream()
                .anyMatch(
                        cause -> cause.field().equals("spec") && cause.reason().equals("FieldValueRequired"));
    }

    private static JsonObject probe(Kind<?, ?> spoke) {
        var annotations = new JsonObject();
        annotations.addProperty(ConversionReviews.PROBE, "asked");
        var metadata = new JsonObject();
        metadata.addProperty("generateName", "conversion-probe-");
        metadata.add("annotations", annotations);
        var probe = new JsonObject();
        probe.addProperty("apiVersion", spoke.apiVersion());
        probe.addProperty("kind", spoke.kind());
        probe.add("metadata", metadata);
        return probe;
    }
}
