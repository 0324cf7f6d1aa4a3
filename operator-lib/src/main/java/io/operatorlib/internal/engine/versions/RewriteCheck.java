package io.operatorlib.internal.engine.versions;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DroppedFields;
import io.operatorlib.internal.schema.LostFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out whether an object would lose a value if the API server wrote it again, in the storage version of the installed CRD.
 *
 * <p><b>Flow.</b> Only the version in which an object is stored shows all of its values, so the object is read in each other version
 * of {@code status.storedVersions}. Without a webhook, the storage schema tells what is pruned; no request is needed if it has a
 * place for every field. With a webhook, a dry run converts the object to the storage version, prunes it, and converts it back.
 *
 * <p><b>Limits.</b> A version that is not served cannot be read. Then only this library's conversion is trusted, which preserves what
 * it cannot convert, and only if the installed hub has all fields of the operator's.
 */
public final class RewriteCheck {
    /**
     * The codes by which the API server can refuse an object in the old version and still accept it in the hub: an admission policy
     * forbids that version, or the object was written in the hub and is invalid in that version, or does not convert to it.
     */
    private static final Set<Integer> REFUSALS_OF_A_VERSION = Set.of(400, 403, 422, 500);

    private final KubeClient client;
    private final KindRef kind;
    private final CrdManifest live;
    private final DroppedFields dropped;
    private final boolean hubIsComplete;

    /** The stored versions for which the schemas alone prove nothing. */
    private final List<String> doubtful;

    public RewriteCheck(KubeClient client, Crd crd, JsonObject installed) {
        var own = new CrdManifest(Json.parse(crd.json()));
        this.client = client;
        this.kind = KindRef.of(crd.kind());
        this.live = new CrdManifest(installed);
        this.dropped = DroppedFields.in(own.json(), installed);
        this.hubIsComplete = findMissing(own.schema(kind.version())).isEmpty();
        this.doubtful = live.stored().stream()
                .filter(version -> !version.equals(live.storage()))
                .filter(version -> live.hasWebhook()
                        || (live.convertsByPruning()
                                && !findMissing(live.schema(version)).isEmpty()))
                .toList();
    }

    private List<String> findMissing(JsonObject schema) {
        return new LostFields(schema, dropped).findMissingIn(live.schema(live.storage()));
    }

    /** A patch that changes nothing, and fails with a conflict if the object has changed since it was read. */
    public static JsonObject emptyPatch(JsonObject object) {
        var meta = new JsonObject();
        meta.addProperty("uid", Json.uid(object));
        meta.addProperty("resourceVersion", Json.resourceVersion(object));
        return Json.with(new JsonObject(), "metadata", meta);
    }

    /**
     * Returns why a migration must not write an object; empty if the object keeps all values.
     *
     * @param ownConversion whether the webhook of the CRD is this operator's
     * @throws ApiException if the object cannot be checked, or has changed meanwhile
     */
    public Optional<String> findObstacle(ResourceKey key, String fieldManager, boolean ownConversion) {
        if (!live.hasWebhook()) {
            return findObstacleWithoutWebhook(key);
        }
        return ownConversion && hubIsComplete
                ? findUnconverted(key, fieldManager, true)
                : findUnreadable().or(() -> findUnconverted(key, fieldManager, false));
    }

    /** The same for a CRD without a webhook; empty for one that has a webhook. */
    Optional<String> findObstacleWithoutWebhook(ResourceKey key) {
        return live.hasWebhook() ? Optional.empty() : findUnreadable().or(() -> findPruned(key));
    }

    private Optional<String> findUnreadable() {
        for (String version : doubtful) {
            if (!live.serves(version)) {
                String fields = live.hasWebhook() ? "fields" : String.join(", ", findMissing(live.schema(version)));
                return Optional.of(fields + " of " + version + " may be lost, and cannot be read: serve " + version
                        + " until the migration is complete");
            }
        }
        return Optional.empty();
    }

    /** Describes the values that any write takes from an object of a CRD without a webhook. */
    Optional<String> findPruned(ResourceKey key) {
        JsonObject target = live.schema(live.storage());
        return doubtful.stream()
                .filter(live::serves)
                .flatMap(version -> read(version, key)
                        .flatMap(object -> describe(version, fieldsOf(version).findPruned(object, target)))
                        .stream())
                .findFirst();
    }

    private Optional<String> findUnconverted(ResourceKey key, String fieldManager, boolean trusted) {
        for (String version : doubtful.stream().filter(live::serves).toList()) {
            try {
                Optional<String> loss = read(version, key).flatMap(object -> {
                    JsonObject back = client.dryRun().mergePatch(at(version), key, emptyPatch(object), fieldManager);
                    return describe(version, fieldsOf(version).findChanged(object, back));
                });
                if (loss.isPresent()) {
                    return loss;
                }
            } catch (ApiException e) {
                if (!trusted || !REFUSALS_OF_A_VERSION.contains(e.code())) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }

    private LostFields fieldsOf(String version) {
        return new LostFields(live.schema(version), dropped);
    }

    private Optional<String> describe(String version, List<String> lost) {
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(", ", lost) + " of " + version + " would be lost in " + live.storage()
                        + ": write the resource in " + live.storage() + " with the values that it needs, or install"
                        + " a release that converts these fields or names them in Crd.dropping");
    }

    /** Reads by a list, because the role for namespaces that are not watched lacks {@code get}. */
    private Optional<JsonObject> read(String version, ResourceKey key) {
        var found = new ArrayList<JsonObject>();
        client.list(ListQuery.all(at(version)).in(key.namespace()).where("metadata.name=" + key.name()), found::add);
        return found.stream().findFirst();
    }

    private KindRef at(String version) {
        return new KindRef(kind.group(), version, kind.kind(), kind.plural(), kind.namespaced());
    }
}
