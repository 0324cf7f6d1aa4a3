package io.operatorlib.crd;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.PacedRequests;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.ApiRequest;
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
 *  read a page ──▶ write each of its objects as it is ──▶ record the next page in the CRD ───────┐
 *    ▲                                                                                            │
 *    └──────────────────────────────── there is a next page ◀────────────────────────────────────┤
 *  status.storedVersions = [that version] ◀── no object was refused, the CRD is unchanged ◀───────┘
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <p>The migration never sends an object's content: an empty patch makes the API server write what it has stored, so no
 * field can be lost. An object that has changed since it was read was rewritten by that change.
 * {@code status.storedVersions} is shortened only when every object was written since the last change of the CRD. After
 * a crash, the next run resumes at the page that was recorded last. Writing an object a second time changes nothing.
 *
 * <h2>Limits</h2>
 *
 * <p>Objects are written one at a time. Each write is followed by a pause as long as the write took, and at least
 * 5 ms, so a busy server gets fewer requests. If the API server refuses an object, or the write
 * fails five times, the object is named and the run ends without shortening {@code status.storedVersions}.
 *
 * @hidden
 */
public final class StorageMigration {
    /** The annotation is written once per page: often enough that little is repeated, rarely enough to be cheap. */
    private static final int PAGE = 100;

    /** The time that several API servers may need until each uses the storage version of a changed CRD. */
    private static final Duration PROPAGATION_DELAY = Duration.ofSeconds(5);

    /** The number of objects that a report names: enough to see what they have in common. */
    private static final int MAX_NAMED = 20;

    private static final Logger LOG = Loggers.get(StorageMigration.class);

    private final KubeClient client;
    private final Scheduler scheduler;
    private final PacedRequests requests;
    private final String fieldManager;

    /**
     * The result of a run.
     *
     * @param complete whether no object is stored in another version any more
     * @param written the number of objects for which this run has requested a write
     * @param refused the first objects that were refused, each with the API server's reason
     * @hidden
     */
    public record Report(boolean complete, long written, List<String> refused) {
        public Report {
            refused = List.copyOf(refused);
        }
    }

    /** A migration under the name of a field manager, which leaves no trace in the objects. */
    public StorageMigration(KubeApi api, Scheduler scheduler, String fieldManager) {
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
            JsonObject live = requests.send(() -> client.get(CrdClient.CRDS, key));
            boolean complete = stored(live).equals(List.of(to));
            if (complete || !storage(live).equals(to)) {
                return tally.report(complete);
            }
            var begun = MigrationProgress.in(live, to);
            if (begun.isEmpty()) {
                LOG.info("storage migration begins crd={} stored={}", crd, stored(live));
                scheduler.sleep(PROPAGATION_DELAY);
                recordProgress(key, MigrationProgress.beginning(live, to).text());
            }
            var ended = rewritePages(crd, begun.orElseGet(() -> MigrationProgress.beginning(live, to)), tally);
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

    /** Rewrites all objects, starting at the given page. */
    private MigrationProgress rewritePages(Crd crd, MigrationProgress from, Tally tally) throws InterruptedException {
        var key = new ResourceKey("", crd.name());
        var progress = from;
        while (true) {
            JsonObject page = page(crd, progress.next());
            int refused = 0;
            for (JsonObject object : Json.objects(page, "items")) {
                Optional<String> refusal = rewrite(crd, object);
                tally.written++;
                if (refusal.isPresent()) {
                    refused++;
                    tally.refused(refusal.get());
                    LOG.warn("an object is not migrated crd={} object={}", crd, refusal.get());
                }
            }
            progress = progress.at(Json.text(page, "metadata", "continue"), refused);
            if (progress.next().isEmpty()) {
                return progress;
            }
            recordProgress(key, progress.text());
        }
    }

    private static List<String> stored(JsonObject crd) {
        return Json.list(crd, "status", "storedVersions").stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    private static String storage(JsonObject crd) {
        return Json.objects(crd, "spec", "versions").stream()
                .filter(version -> Json.flag(version, "storage"))
                .map(version -> Json.text(version, "name"))
                .findFirst()
                .orElse("");
    }

    private JsonObject page(Crd crd, String token) throws InterruptedException {
        var request = ApiRequest.of(
                        ApiRequest.Method.GET, KindRef.of(crd.kind()).collection(""))
                .with("limit", String.valueOf(PAGE));
        try {
            return requests.send(() -> client.send(token.isEmpty() ? request : request.with("continue", token)));
        } catch (ApiException e) {
            if (token.isEmpty() || !e.expired()) {
                throw e;
            }
            // Objects that were created since then have the new version, so a list of a later moment serves as well.
            String other = e.continuation();
            return requests.send(() -> client.send(other.isEmpty() ? request : request.with("continue", other)));
        }
    }

    /** Rewrites one object. Returns the reason if the API server refuses. */
    private Optional<String> rewrite(Crd crd, JsonObject object) throws InterruptedException {
        var meta = new JsonObject();
        meta.addProperty("uid", Json.uid(object));
        meta.addProperty("resourceVersion", Json.resourceVersion(object));
        var emptyPatch = new JsonObject();
        emptyPatch.add("metadata", meta);
        long began = scheduler.nanoTime();
        try {
            requests.send(() -> client.mergePatch(KindRef.of(crd.kind()), Json.key(object), emptyPatch, fieldManager));
            return Optional.empty();
        } catch (ApiException e) {
            return e.conflict() || e.notFound() ? Optional.empty() : Optional.of(Json.key(object) + ": " + e.status());
        } finally {
            requests.pauseAfter(began);
        }
    }

    /** Reduces {@code status.storedVersions} to the new version. Returns false if the CRD has changed meanwhile. */
    private boolean shortenStoredVersions(ResourceKey key, MigrationProgress progress) throws InterruptedException {
        while (true) {
            JsonObject live = requests.send(() -> client.get(CrdClient.CRDS, key));
            if (MigrationProgress.beginning(live, progress.to()).generation() != progress.generation()) {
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
                requests.send(() -> client.mergePatch(CrdClient.CRDS, key, "status", patch, fieldManager));
                return true;
            } catch (ApiException e) {
                if (!e.conflict()) {
                    throw e;
                }
            }
        }
    }

    private void recordProgress(ResourceKey key, @Nullable String progress) throws InterruptedException {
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
        requests.send(() -> client.mergePatch(CrdClient.CRDS, key, patch, fieldManager));
    }
}
