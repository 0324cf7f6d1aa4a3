package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.KubeApi;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Ensures that the API server serves a version only while every webhook behind the Service converts it. This matters
 * while several releases run, during a rolling update and after a rollback.
 *
 * <p><b>Flow.</b> Before this process joins the Service, versions that it does not convert are no longer served.
 * Afterwards, a version that some webhook does not convert is no longer served; a version that all convert is served if
 * the CRD of this release serves it. Only the release of the installed CRD retires a deprecated version, or serves it again.
 *
 * <p><b>Limits.</b> The stored version is never changed. A webhook that does not answer changes nothing: no version is
 * removed or added because of it.
 */
final class ServedVersions {
    private static final Logger LOG = Loggers.get(ServedVersions.class);

    private final KubeApi kube;
    private final KubeClient client;
    private final List<Crd> crds;
    private final List<Conversion<?, ?>> conversions;
    private final String fieldManager;
    private final BiConsumer<Crd, JsonObject> reader;

    /** @param reader receives each installed CRD, first before the webhook serves */
    ServedVersions(
            KubeApi kube,
            List<Crd> crds,
            List<Conversion<?, ?>> conversions,
            String fieldManager,
            BiConsumer<Crd, JsonObject> reader) {
        this.reader = reader;
        this.kube = kube;
        this.client = new KubeClient(kube);
        this.crds = crds;
        this.conversions = conversions;
        this.fieldManager = fieldManager;
    }

    /** The CRD to register: a version that the existing CRD does not serve yet is not served by it either. */
    Crd asServed(Crd crd) {
        return client.find(CrdManifest.KIND, key(crd))
                .map(live -> crd.serving(new CrdManifest(live)::serves))
                .orElse(crd);
    }

    /** Tells whether the CRD does not serve this version at the moment, so that the conversion cannot be checked. */
    boolean withheld(Kind<?, ?> spoke) {
        String name = spoke.plural() + "." + spoke.group();
        return client.find(CrdManifest.KIND, new ResourceKey("", name))
                .map(CrdManifest::new)
                .map(live -> live.versions().contains(spoke.version())
                        ? !live.serves(spoke.version())
                        // this release may add the version unserved, or a later one may have removed it
                        : crds.stream()
                                .anyMatch(crd -> crd.name().equals(name)
                                        && (!crd.serves(spoke.version())
                                                || live.revision() > SchemaRevision.of(Json.parse(crd.json())))))
                .orElse(false);
    }

    private static boolean isOfSameRelease(Crd crd, JsonObject live) {
        JsonObject own = Json.parse(crd.json());
        return Stream.of(SchemaRevision.ANNOTATION, "operatorlib.io/release")
                .allMatch(key -> Json.text(own, "metadata", "annotations", key)
                        .equals(Json.text(live, "metadata", "annotations", key)));
    }

    /** Stops serving the versions that this process does not convert. */
    void withdraw() {
        ensure((crd, version) ->
                converts(crd, version) ? WebhookReplicas.Answer.SOME_SILENT : WebhookReplicas.Answer.NOT_ALL);
    }

    /**
     * Serves exactly the versions that all webhooks convert.
     *
     * @return whether a CRD was changed
     */
    boolean ensure(WebhookReplicas replicas, String authorities) {
        replicas.look();
        return ensure((crd, version) -> {
            Kind<?, ?> hub = crd.kind();
            var kind = new KindRef(hub.group(), version, hub.kind(), hub.plural(), hub.namespaced());
            return converts(crd, version)
                    ? replicas.convert(kind, hub.apiVersion(), authorities)
                    : WebhookReplicas.Answer.NOT_ALL;
        });
    }

    private boolean converts(Crd crd, String version) {
        return conversions.stream()
                .filter(conversion -> conversion.hub().kind().equals(crd.kind().kind())
                        && conversion.hub().group().equals(crd.kind().group()))
                .anyMatch(conversion -> conversion.versions().contains(version));
    }

    private boolean ensure(BiFunction<Crd, String, WebhookReplicas.Answer> asked) {
        boolean changed = false;
        for (Crd crd : crds) {
            Optional<JsonObject> found = client.find(CrdManifest.KIND, key(crd));
            if (found.isPresent()) {
                reader.accept(crd, found.get());
                changed |= ensure(crd, found.get(), asked);
            }
        }
        return changed;
    }

    private boolean ensure(Crd crd, JsonObject live, BiFunction<Crd, String, WebhookReplicas.Answer> asked) {
        var operations = new JsonArray();
        operations.add(operation("test", "/metadata/resourceVersion", new JsonPrimitive(Json.resourceVersion(live))));
        var manifest = new CrdManifest(live);
        List<String> versions = manifest.versions();
        for (int i = 0; i < versions.size(); i++) {
            String version = versions.get(i);
            if (version.equals(manifest.storage())) {
                continue;
            }
            boolean served = manifest.serves(version);
            WebhookReplicas.Answer answer = asked.apply(crd, version);
            boolean retiring = manifest.isDeprecated(version);
            boolean wanted = served
                    ? answer != WebhookReplicas.Answer.NOT_ALL
                            && !(retiring && !crd.serves(version) && isOfSameRelease(crd, live))
                    : answer == WebhookReplicas.Answer.ALL
                            && crd.serves(version)
                            && (!retiring || isOfSameRelease(crd, live))
                            && !awaitsPromotion(crd, manifest, version);
            if (served != wanted) {
                operations.add(operation("replace", "/spec/versions/" + i + "/served", new JsonPrimitive(wanted)));
                LOG.info(
                        "a served version was changed crd={} version={} served={} converted={}",
                        crd.name(),
                        version,
                        wanted,
                        answer);
            }
        }
        if (operations.size() == 1) {
            return false;
        }
        client.jsonPatch(CrdManifest.KIND, key(crd), "", operations, fieldManager);
        return true;
    }

    /** Tells whether this operator has yet to change the storage version of a CRD. */
    boolean hasPendingPromotion() {
        return crds.stream()
                .filter(crd -> new CrdInternals(crd).checksPromotion())
                .anyMatch(crd -> client.find(CrdManifest.KIND, key(crd))
                        .map(CrdManifest::new)
                        .filter(live -> !live.storage().equals(crd.kind().version())
                                && awaitsPromotion(crd, live, crd.kind().version()))
                        .isPresent());
    }

    /**
     * A new hub gets its columns and its rules only with its own CRD, which the registration may still refuse. If somebody else applies
     * that CRD, the operator has to work with the installed one meanwhile.
     */
    private boolean awaitsPromotion(Crd crd, CrdManifest live, String version) {
        return version.equals(crd.kind().version())
                && live.revision() < SchemaRevision.of(Json.parse(crd.json()))
                && new CrdInternals(crd).isAppliedBy(kube, fieldManager);
    }

    private static JsonObject operation(String op, String path, JsonPrimitive value) {
        var operation = new JsonObject();
        operation.addProperty("op", op);
        operation.addProperty("path", path);
        operation.add("value", value);
        return operation;
    }

    private static ResourceKey key(Crd crd) {
        return new ResourceKey("", crd.name());
    }
}
