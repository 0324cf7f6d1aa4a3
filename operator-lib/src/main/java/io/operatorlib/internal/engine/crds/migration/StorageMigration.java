package io.operatorlib.internal.engine.crds.migration;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.crd.ResourcePages;
import io.operatorlib.internal.engine.crds.RewriteCheck;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.PacedRequests;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Rewrites every stored object of a kind in the current storage version, so that the other versions can be removed.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  other versions in status.storedVersions? ── no ──▶ done
 *    │ yes: wait until every API server knows the CRD
 *    ▼
 *  read a page ──▶ check and write each of its objects ──▶ record the next page in the CRD ──────┐
 *    ▲                                                                                            │
 *    └──────────────────────────────── there is a next page ◀────────────────────────────────────┤
 *  status.storedVersions = [that version] ◀── no object was refused, the CRD is unchanged ◀───────┘
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <p>The migration never sends an object's content: an empty patch makes the API server write what it has stored. An object
 * is written only if {@link RewriteCheck} finds that it keeps every value. An object that has changed since it was read was rewritten by that change.
 * {@code status.storedVersions} is shortened only when every object was written since the last change of the CRD. After
 * a crash, the next run resumes at the page that was recorded last. Writing an object a second time changes nothing.
 *
 * <h2>Limits</h2>
 *
 * <p>Objects are written one at a time. Each write is followed by a pause as long as the write took, and at least
 * 5 ms, so a busy server gets fewer requests. If an object would lose a value, the API server refuses it, or the write
 * fails five times, the object is named and the run ends without shortening {@code status.storedVersions}.
 */
public final class StorageMigration {
    /** The time that several API servers may need until each uses the storage version of a changed CRD. */
    private static final Duration PROPAGATION_DELAY = Duration.ofSeconds(5);

    /** The number of objects that a report names: enough to see what they have in common. */
    private static final int MAX_NAMED = 20;

    private static final Logger LOG = Loggers.get(StorageMigration.class);

    private final KubeClient client;
    private final Scheduler scheduler;
    private final PacedRequests requests;
    private final String fieldManager;
    private final boolean ownConversion;

    /**
     * The result of a run.
     *
     * @param complete whether no object is stored in another version any more
     * @param written the number of objects for which this run has requested a write
     * @param refused the first objects that were refused, each with the reason
     */
    public record Report(boolean complete, long written, List<String> refused) {
        public Report {
            refused = List.copyOf(refused);
        }
    }

    /** A migration under the name of a field manager, which leaves no trace in the objects. */
    public StorageMigration(KubeApi api, Scheduler scheduler, String fieldManager) {
        this(api, scheduler, fieldManager, false);
    }

    /**
     * A migration that may rely on this library's conversion where an object cannot be checked.
     *
     * @param ownConversion whether the webhook of the CRD is this operator's
     */
    public StorageMigration(KubeApi api, Scheduler scheduler, String fieldManager, boolean ownConversion) {
        this.ownConversion = ownConversion;
        this.client = new KubeClient(api);
        this.scheduler = scheduler;
        this.requests = new PacedRequests(scheduler);
        this.fieldManager = fieldManager;
    }

    /**
     * Runs the migration to its end, or resumes an earlier run. Does nothing if the storage version of the live CRD is
     * not the hub of the given one.
     */
    public Report run(Crd crd) throws InterruptedException {
        var key = new ResourceKey("", crd.name());
        var tally = new Tally();
        String to = crd.kind().version();
        while (true) {
            JsonObject live = requests.send(() -> client.get(CrdManifest.KIND, key));
            var manifest = new CrdManifest(live);
            if (manifest.storage().equals(to) && restoreStoredVersions(key, live)) {
                continue;
            }
            boolean complete = manifest.stored().equals(List.of(to));
            if (complete || !manifest.storage().equals(to)) {
                return tally.report(complete);
            }
            var begun = MigrationProgress.in(live, to);
            if (begun.isEmpty()) {
                LOG.info("storage migration begins crd={} stored={}", crd, manifest.stored());
                scheduler.sleep(PROPAGATION_DELAY);
            }
            var from = begun.orElseGet(() -> MigrationProgress.beginning(live, to));
            var reached = rewritePages(crd, new RewriteCheck(client, crd, live), from, tally);
            if (reached.isEmpty()) {
                tally.refused.clear();
                continue;
            }
            MigrationProgress ended = reached.get();
            if (ended.refused() > 0) {
                recordProgress(key, null);
                LOG.error("storage migration ends incomplete crd={} refused={}", crd, ended.refused());
                return tally.report(false);
            }
            if (shortenStoredVersions(key, ended)) {
                recordProgress(key, null);
                LOG.info("storage migration is complete crd={} written={}", crd, tally.written);
                return tally.report(true);
            }
        }
    }

    /** Takes back what a failure of the {@link BuiltInMigrator} has claimed. Returns true if the CRD must be read again. */
    private boolean restoreStoredVersions(ResourceKey key, JsonObject live) throws InterruptedException {
        Optional<JsonObject> patch = BuiltInMigrator.findRepair(live);
        if (patch.isEmpty()) {
            return false;
        }
        LOG.warn("a StorageVersionMigration has failed, so every version counts as stored crd={}", key.name());
        try {
            requests.send(() -> client.mergePatch(CrdManifest.KIND, key, "status", patch.get(), fieldManager));
        } catch (ApiException e) {
            if (!e.conflict()) {
                throw e;
            }
        }
        return true;
    }

    /** The counts of a run. */
    private static final class Tally {
        private final List<String> refused = new ArrayList<>();
        private long written;

        Report report(boolean complete) {
            return new Report(complete, written, refused);
        }

        void refused(String refusal) {
            if (refused.size() < MAX_NAMED) {
                refused.add(refusal);
            }
        }
    }

    /** Rewrites all objects, starting at the given page. Returns empty if the CRD has changed, so that the check is outdated. */
    private Optional<MigrationProgress> rewritePages(Crd crd, RewriteCheck check, MigrationProgress from, Tally tally)
            throws InterruptedException {
        var key = new ResourceKey("", crd.name());
        // Objects that are created meanwhile have the new version, so the pages need not be of one moment.
        var pages = new ResourcePages(client, crd, crd.kind().version());
        var progress = from;
        while (progress.isValidFor(recordProgress(key, progress.text()))) {
            String token = progress.next();
            JsonObject page = requests.send(() -> pages.read(token));
            List<JsonObject> objects = Json.objects(page, "items");
            int refused = 0;
            for (JsonObject object : objects) {
                Optional<String> refusal = rewrite(crd, check, object, tally);
                if (refusal.isPresent()) {
                    refused++;
                    tally.refused(Json.key(object) + ": " + refusal.get());
                    LOG.warn("an object is not migrated crd={} object={}: {}", crd, Json.key(object), refusal.get());
                }
            }
            progress = progress.at(Json.text(page, "metadata", "continue"), refused, objects.size());
            if (progress.next().isEmpty()) {
                return Optional.of(progress);
            }
            long left = Json.number(-1, page, "metadata", "remainingItemCount");
            LOG.info(
                    "storage migration continues crd={} done={} left={}",
                    crd,
                    progress.done(),
                    left < 0 ? "unknown" : left);
        }
        return Optional.empty();
    }

    /** Rewrites one object. Returns the reason if it would lose a value, or if the API server refuses. */
    private Optional<String> rewrite(Crd crd, RewriteCheck check, JsonObject object, Tally tally)
            throws InterruptedException {
        ResourceKey key = Json.key(object);
        long began = scheduler.nanoTime();
        try {
            Optional<String> obstacle = requests.send(() -> check.findObstacle(key, fieldManager, ownConversion));
            if (obstacle.isEmpty()) {
                tally.written++;
                JsonObject patch = RewriteCheck.emptyPatch(object);
                requests.send(() -> client.mergePatch(KindRef.of(crd.kind()), key, patch, fieldManager));
            }
            return obstacle;
        } catch (ApiException e) {
            return e.conflict() || (e.notFound() && !e.kindNotServed()) ? Optional.empty() : Optional.of(e.status());
        } finally {
            requests.pauseAfter(began);
        }
    }

    /** Reduces {@code status.storedVersions} to the new version. Returns false if the CRD has changed meanwhile. */
    private boolean shortenStoredVersions(ResourceKey key, MigrationProgress progress) throws InterruptedException {
        while (true) {
            JsonObject live = requests.send(() -> client.get(CrdManifest.KIND, key));
            if (!progress.isValidFor(live)) {
                return false;
            }
            var meta = new JsonObject();
            meta.addProperty("resourceVersion", Json.resourceVersion(live));
            var status = new JsonObject();
            status.add("storedVersions", Json.array(List.of(progress.to())));
            var patch = new JsonObject();
            patch.add("metadata", meta);
            patch.add("status", status);
            try {
                requests.send(() -> client.mergePatch(CrdManifest.KIND, key, "status", patch, fieldManager));
                return true;
            } catch (ApiException e) {
                if (!e.conflict()) {
                    throw e;
                }
            }
        }
    }

    /** Returns the CRD as it is now. */
    private JsonObject recordProgress(ResourceKey key, @Nullable String progress) throws InterruptedException {
        var annotations = new JsonObject();
        if (progress == null) {
            annotations.add(MigrationProgress.ANNOTATION, JsonNull.INSTANCE);
        } else {
            annotations.addProperty(MigrationProgress.ANNOTATION, progress);
        }
        var meta = new JsonObject();
        meta.add("annotations", annotations);
        var patch = new JsonObject();
        patch.add("metadata", meta);
        return requests.send(() -> client.mergePatch(CrdManifest.KIND, key, patch, fieldManager));
    }
}
