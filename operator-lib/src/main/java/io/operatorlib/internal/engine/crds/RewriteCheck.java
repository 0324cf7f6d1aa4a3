package io.operatorlib.internal.engine.crds;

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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds out whether an object would lose a value if the API server wrote it again, in the storage version of the installed CRD.
 *
 * <p><b>Flow.</b> Only the version in which an object is stored shows all of its values, so the object is read in each other version
 * of {@code status.storedVersions}. Without a webhook, the storage schema tells what is pruned; no request is needed if it has a
 * place for every field. With a webhook, a dry run converts the object to the storage version, prunes it, and converts it back.
 * Admission control may change or refuse that dry run. A second one then writes the status subresource, which the rules for a resource
 * do not match, and through which nothing changes a spec.
 *
 * <p><b>Limits.</b> A version that is not served cannot be read. Then only this library's conversion is trusted, which preserves what
 * it cannot convert, and only if the installed hub has all fields of the operator's.
 */
public final class RewriteCheck {
    /**
     * The codes by which the API server can refuse an object in the old version and still accept it in the hub: an admission policy
     * forbids that version, or the object was written in the hub and is invalid in that version, or does not convert to it.
     * The status subresource may be missing, or forbidden to the operator.
     */
    private static final Set<Integer> REFUSALS_OF_A_VERSION = Set.of(400, 403, 404, 422, 500);

    private static final String STATUS = "status";

    /** The first step of a path of {@link LostFields}, and the rest. */
    private static final Pattern STEP = Pattern.compile("(?:\\.([^.\\[{]+)|\\[]|\\{})(.*)");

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
        this.hubIsComplete = findMissing(own.schema(live.storage())).isEmpty();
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
    public Optional<String> findObstacleWithoutWebhook(ResourceKey key) {
        return live.hasWebhook() ? Optional.empty() : findUnreadable().or(() -> findPruned(key));
    }

    private Optional<String> findUnreadable() {
        for (String version : doubtful) {
            if (!live.serves(version)) {
                String fields = live.hasWebhook() ? "fields" : String.join(", ", findMissing(live.schema(version)));
                return Optional.of(describeUnreadable(version, fields));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns why a controller must not write an object. A migration waits for a proof that nothing is lost. A controller stops only
     * for a sign that something is, because {@code status.storedVersions} may list an old version for years.
     *
     * @param skipped receives the refusal of each version that could not be checked
     */
    Optional<String> findLoss(
            ResourceKey key, String fieldManager, boolean ownConversion, Consumer<ApiException> skipped) {
        if (!live.hasWebhook()) {
            return findPruned(key).or(() -> findDeclaredInUnserved(key));
        }
        return findInServed(key, skipped, (version, object) -> {
            try {
                JsonObject back = tryWrite(version, object, STATUS, fieldManager);
                // the conversion of another program may return 60s as 1m0s
                return ownConversion
                        ? fieldsOf(version).findChanged(object, back)
                        : fieldsOf(version).findRemoved(object, back);
            } catch (ApiException e) {
                if (e.conflict()) {
                    return List.of(); // another client has rewritten the object
                }
                throw e;
            }
        });
    }

    /** Tells whether {@link #findLoss} is needed for any object. */
    boolean mayLose(boolean ownConversion) {
        return !doubtful.isEmpty() && !(live.hasWebhook() && ownConversion && hubIsComplete);
    }

    /** Tells whether an object is gone, or is being deleted. */
    boolean isDeleted(KindRef served, ResourceKey key) {
        return read(served.version(), key)
                .filter(object ->
                        Json.text(object, "metadata", "deletionTimestamp").isEmpty())
                .isEmpty();
    }

    /** The managed fields still name what clients have set. A write in a served version has pruned that already. */
    private Optional<String> findDeclaredInUnserved(ResourceKey key) {
        List<String> unserved =
                doubtful.stream().filter(version -> !live.serves(version)).toList();
        if (unserved.isEmpty() || !live.serves(live.storage())) {
            return Optional.empty();
        }
        Map<String, List<JsonObject>> entries = read(live.storage(), key).stream()
                .flatMap(object -> Json.objects(object, "metadata", "managedFields").stream())
                .collect(Collectors.groupingBy(
                        entry -> Json.text(entry, "apiVersion").replaceFirst(".*/", "")));
        if (entries.keySet().stream().anyMatch(live::serves)) {
            return Optional.empty();
        }
        for (String version : unserved) {
            for (String path : findMissing(live.schema(version))) {
                if (entries.getOrDefault(version, List.of()).stream()
                        .anyMatch(entry -> owns(Json.object(entry, "fieldsV1"), path))) {
                    return Optional.of(describeUnreadable(version, path));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean owns(JsonObject fields, String path) {
        Matcher step = STEP.matcher(path);
        if (!step.matches()) {
            return path.isEmpty();
        }
        return fields.keySet().stream()
                .filter(edge -> step.group(1) == null || edge.equals("f:" + step.group(1)))
                .anyMatch(edge -> owns(Json.object(fields, edge), step.group(2)));
    }

    /** Describes the values that any write takes from an object of a CRD without a webhook. */
    private Optional<String> findPruned(ResourceKey key) {
        JsonObject target = live.schema(live.storage());
        return findInServed(
                key, RewriteCheck::fail, (version, object) -> fieldsOf(version).findPruned(object, target));
    }

    private Optional<String> findUnconverted(ResourceKey key, String fieldManager, boolean trusted) {
        return findInServed(key, trusted ? _ -> {} : RewriteCheck::fail, (version, object) -> {
            try {
                List<String> changed = findChanged(version, object, "", fieldManager);
                return changed.isEmpty()
                        ? changed
                        : findChangedByStatus(version, object, fieldManager).orElse(trusted ? List.of() : changed);
            } catch (ApiException e) {
                if (trusted || !REFUSALS_OF_A_VERSION.contains(e.code())) {
                    throw e;
                }
                return findChangedByStatus(version, object, fieldManager).orElseThrow(() -> e);
            }
        });
    }

    /** Returns empty if the API server refuses the dry run. */
    private Optional<List<String>> findChangedByStatus(String version, JsonObject object, String fieldManager) {
        try {
            return Optional.of(findChanged(version, object, STATUS, fieldManager));
        } catch (ApiException e) {
            if (!REFUSALS_OF_A_VERSION.contains(e.code())) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private List<String> findChanged(String version, JsonObject object, String subresource, String fieldManager) {
        return fieldsOf(version).findChanged(object, tryWrite(version, object, subresource, fieldManager));
    }

    private JsonObject tryWrite(String version, JsonObject object, String subresource, String fieldManager) {
        return client.dryRun().mergePatch(at(version), Json.key(object), subresource, emptyPatch(object), fieldManager);
    }

    /** Reads an object in each doubtful version that is served, and describes the first loss. */
    private Optional<String> findInServed(
            ResourceKey key, Consumer<ApiException> refused, BiFunction<String, JsonObject, List<String>> lost) {
        for (String version : doubtful.stream().filter(live::serves).toList()) {
            try {
                Optional<String> loss =
                        read(version, key).flatMap(object -> describe(version, lost.apply(version, object)));
                if (loss.isPresent()) {
                    return loss;
                }
            } catch (ApiException e) {
                if (!REFUSALS_OF_A_VERSION.contains(e.code())) {
                    throw e;
                }
                refused.accept(e);
            }
        }
        return Optional.empty();
    }

    private static void fail(ApiException refusal) {
        throw refusal;
    }

    private static String describeUnreadable(String version, String fields) {
        return fields + " of " + version + " may be lost, and cannot be read: serve " + version
                + " until the migration is complete";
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
