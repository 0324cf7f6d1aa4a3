package io.operatorlib.internal.engine.crds.migration;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.engine.crds.InstalledCrds;
import io.operatorlib.internal.engine.crds.RewriteCheck;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindDiscovery;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.kube.PacedRequests;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;

/**
 * Replaces the versions that a CRD no longer serves by the hub, in the {@code managedFields} of its resources and in the owner
 * references of their children. The API server refuses every apply while an entry names a removed version, and the garbage
 * collector cannot find an owner in a version that is not served.
 *
 * <p><b>Flow.</b> List the metadata → read each object that names such a version → patch its metadata. This cannot be part of the
 * storage migration, because clients write new entries for as long as the version is served. Nothing records the progress: each
 * new leader looks again, and so also repairs objects whose version was removed long ago.
 *
 * <p><b>Guarantees.</b> A patch has only metadata, and the resource version that was read. Every manager keeps its entry.
 * A resource is left out if a CRD without a webhook might prune one of its stored values.
 *
 * <p><b>Limits.</b> Children are found only within the {@link MigrationScope}. What the operator may not list or patch is logged.
 */
public final class MetadataMigration {
    /** The time that several API servers may need until none accepts a write in a version that is no longer served. */
    private static final Duration PROPAGATION_DELAY = Duration.ofSeconds(5);

    /** An object that others write more often than this between a read and a patch waits for the next run. */
    private static final int CONFLICTS = 5;

    private static final String MANAGED_FIELDS = "managedFields";
    private static final Logger LOG = Loggers.get(MetadataMigration.class);

    private final KubeClient client;
    private final Scheduler scheduler;
    private final PacedRequests requests;
    private final String fieldManager;
    private final MigrationScope scope;
    private final InstalledCrds crds;

    public MetadataMigration(
            KubeApi api, Scheduler scheduler, String fieldManager, MigrationScope scope, InstalledCrds crds) {
        this.crds = crds;
        this.client = new KubeClient(api, new KindDiscovery(api, List.of()), _ -> true);
        this.scheduler = scheduler;
        this.requests = new PacedRequests(scheduler);
        this.fieldManager = fieldManager;
        this.scope = scope;
    }

    /**
     * Migrates the objects of one CRD. Returns false if another run is needed.
     *
     * @param everywhere whether the resources of namespaces that are not watched are migrated, too
     */
    public boolean run(Crd crd, boolean everywhere) throws InterruptedException {
        KindRef hub = KindRef.of(crd.kind());
        Optional<CrdManifest> live = requests.send(() -> crds.reread(hub).findIfChanged());
        if (live.isEmpty()) {
            return true;
        }
        var retired = new RetiredVersions(
                hub, serveWithheld(crd, live.get()), scope.conversionOf(hub).orElse(null));
        if (retired.include(hub.apiVersion())) {
            return true; // a later release has retired this one's version
        }
        if (retired.anyListed()) {
            scheduler.sleep(PROPAGATION_DELAY);
        }
        List<String> watched = requests.send(() -> scope.findNamespaces(client));
        var resources = new LinkedHashSet<>(scope.resources(hub, watched));
        if (everywhere && retired.anyListed()) {
            resources.add(ListQuery.all(hub));
        }
        var check = new RewriteCheck(client, crd, live.get().json());
        boolean complete = true;
        for (ListQuery query : resources) {
            complete &= migrate(
                    query,
                    retired::inManagedFields,
                    check::findObstacleWithoutWebhook,
                    resource -> patch(hub, resource, MANAGED_FIELDS, retired.migrateManagedFields(resource)));
        }
        for (ListQuery query : scope.children(hub, watched)) {
            complete &= migrate(
                    query,
                    retired::inOwnerReferences,
                    _ -> Optional.empty(),
                    child -> patchOwners(query.kind(), child, retired.migrateOwnerReferences(child)));
        }
        if (complete && retired.anyListed()) {
            LOG.info("metadata migration is complete crd={}", crd);
        }
        return complete;
    }

    /**
     * Migrates the entries of the retired versions that a release no longer has, before it registers its CRD and reconciles. Once
     * such a version is removed, kube-apiserver 1.34 drops all {@code managedFields} at the next update of an object.
     *
     * <p>Ends at the first failure, and leaves the rest to {@link #run}: a write may need a webhook of the operator that is starting.
     */
    public void runBeforeRegistration(Crd crd) throws InterruptedException {
        KindRef hub = KindRef.of(crd.kind());
        try {
            // objects that are stored in another version cannot be listed without the webhook
            Optional<CrdManifest> live =
                    crds.reread(hub).findIfChanged().filter(found -> found.storesOnly(hub.version()));
            if (live.isEmpty()) {
                return;
            }
            var retired =
                    new RetiredVersions(hub, live.get(), scope.conversionOf(hub).orElse(null));
            Predicate<JsonObject> outdated = resource -> retired.inManagedFields(resource, crd);
            for (ListQuery query : scope.resources(hub, scope.findNamespaces(client))) {
                for (ResourceKey key : list(query, outdated)) {
                    long began = scheduler.nanoTime();
                    try {
                        find(hub, key)
                                .filter(outdated)
                                .ifPresent(resource ->
                                        patch(hub, resource, MANAGED_FIELDS, retired.migrateManagedFields(resource)));
                    } catch (ApiException e) {
                        if (!e.conflict() && !e.notFound()) { // other replicas do the same
                            throw e;
                        }
                    }
                    requests.pauseAfter(began);
                }
            }
        } catch (ApiException | KubeApi.NoReplyException | CodecException e) {
            LOG.info("the check for retired versions is left to the leader crd={} problem=\"{}\"", crd, e.getMessage());
        }
    }

    /** A new spoke is not served until every webhook converts it. That is no retirement, which begins with a deprecation. */
    private static CrdManifest serveWithheld(Crd crd, CrdManifest live) {
        var copy = new CrdManifest(live.json().deepCopy());
        for (String name : copy.versions()) {
            if (!name.equals(crd.kind().version()) && crd.serves(name) && !copy.isDeprecated(name)) {
                copy.entry(name).addProperty("served", true);
            }
        }
        return copy;
    }

    private List<ResourceKey> list(ListQuery query, Predicate<JsonObject> outdated) {
        var keys = new ArrayList<ResourceKey>();
        client.list(query.onlyMetadata(), object -> {
            if (outdated.test(object)) {
                keys.add(Json.key(object));
            }
        });
        return keys;
    }

    private boolean migrate(
            ListQuery query,
            Predicate<JsonObject> outdated,
            Function<ResourceKey, Optional<String>> obstacles,
            UnaryOperator<JsonObject> write)
            throws InterruptedException {
        List<ResourceKey> keys;
        try {
            keys = requests.send(() -> list(query, outdated));
        } catch (ApiException e) {
            if (e.kindNotServed()) {
                return true;
            }
            LOG.warn("objects are not checked for retired versions kind={} problem=\"{}\"", query.kind(), e.status());
            return false;
        }
        boolean complete = true;
        for (ResourceKey key : keys) {
            complete &= rewrite(query.kind(), key, outdated, obstacles, write);
        }
        return complete;
    }

    private boolean rewrite(
            KindRef kind,
            ResourceKey key,
            Predicate<JsonObject> outdated,
            Function<ResourceKey, Optional<String>> obstacles,
            UnaryOperator<JsonObject> write)
            throws InterruptedException {
        String problem = "the patch has no effect";
        for (int attempt = 0; attempt < CONFLICTS; attempt++) {
            long began = scheduler.nanoTime();
            try {
                Optional<String> obstacle = requests.send(() -> obstacles.apply(key));
                if (obstacle.isPresent()) {
                    problem = obstacle.get();
                    break;
                }
                Optional<JsonObject> written =
                        requests.send(() -> find(kind, key).filter(outdated).map(write));
                if (written.filter(outdated).isEmpty()) {
                    return true;
                }
            } catch (ApiException e) {
                problem = e.status();
                if (!e.conflict() && !e.notFound()) {
                    break;
                }
            } finally {
                requests.pauseAfter(began);
            }
        }
        LOG.warn("an object still names a retired version kind={} object={} problem=\"{}\"", kind, key, problem);
        return false;
    }

    /** Reads by a list, because the role for namespaces that are not watched lacks {@code get}. */
    private Optional<JsonObject> find(KindRef kind, ResourceKey key) {
        var found = new ArrayList<JsonObject>();
        client.list(ListQuery.all(kind).in(key.namespace()).where("metadata.name=" + key.name()), found::add);
        return found.stream().findFirst();
    }

    /** The first patch makes this client the manager of the references. The second gives them back, so an apply can remove them. */
    private JsonObject patchOwners(KindRef kind, JsonObject child, JsonArray references) {
        JsonObject patched = patch(kind, child, "ownerReferences", references);
        return Json.at(child, "metadata", MANAGED_FIELDS) instanceof JsonArray managers
                ? patch(kind, patched, MANAGED_FIELDS, managers)
                : patched;
    }

    private JsonObject patch(KindRef kind, JsonObject read, String member, JsonArray value) {
        JsonObject meta = Json.with(new JsonObject(), member, value);
        meta.addProperty("resourceVersion", Json.resourceVersion(read));
        return client.mergePatch(kind, Json.key(read), Json.with(new JsonObject(), "metadata", meta), fieldManager);
    }
}
