package io.operatorlib.internal.crd;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Optional;

/** Reads, writes and watches CRDs. */
public final class CrdClient {
    private static final KindRef REVIEWS =
            new KindRef("authorization.k8s.io", "v1", "SelfSubjectAccessReview", "selfsubjectaccessreviews", false);

    /** The start of a bookmark event, which carries only the current resource version. */
    private static final String BOOKMARK = "{\"type\":\"BOOKMARK\"";

    private static final String ERROR = "{\"type\":\"ERROR\"";

    private static final String ADDED = "{\"type\":\"ADDED\"";

    /** The pause after a watch that ended early: a server may close every watch immediately. */
    private static final Duration AFTER_END = Duration.ofSeconds(5);

    private final KubeClient client;
    private final String fieldManager;

    public CrdClient(KubeApi api, String fieldManager) {
        this.client = new KubeClient(api);
        this.fieldManager = fieldManager;
    }

    public KubeClient objects() {
        return client;
    }

    public Optional<LiveCrd> find(Crd crd) {
        return client.find(CrdManifest.KIND, new ResourceKey("", crd.name())).map(LiveCrd::new);
    }

    /** Creates the CRD. Fails with a conflict if it exists. */
    LiveCrd create(Crd crd) {
        // Kubernetes reads version 0 as "must not exist". Without it, the apply could overwrite a concurrent create.
        return apply(crd, "0");
    }

    /** Replaces the CRD. Fails with a conflict if it has changed since it was read. */
    LiveCrd replace(Crd crd, LiveCrd read) {
        return apply(crd, read.resourceVersion());
    }

    /** Stops serving the other versions. Fails with a conflict if the CRD has changed since it was read. */
    LiveCrd serveOnlyStoredVersion(LiveCrd read) {
        var versions = new JsonArray();
        read.manifest()
                .entries()
                .forEach(version ->
                        versions.add(Json.with(version, "served", new JsonPrimitive(Json.flag(version, "storage")))));
        var patch = new JsonObject();
        patch.add(
                "metadata", Json.with(new JsonObject(), "resourceVersion", new JsonPrimitive(read.resourceVersion())));
        patch.add("spec", Json.with(new JsonObject(), "versions", versions));
        return new LiveCrd(client.mergePatch(CrdManifest.KIND, Json.key(read.json()), patch, fieldManager));
    }

    private LiveCrd apply(Crd crd, String resourceVersion) {
        JsonObject tree = new CrdInternals(crd).tree();
        Json.object(tree, "metadata").addProperty("resourceVersion", resourceVersion);
        return new LiveCrd(client.apply(CrdManifest.KIND, new ResourceKey("", crd.name()), tree, fieldManager, true));
    }

    /** Tells whether this client may write the CRD, according to an access review. */
    public boolean mayWrite(Crd crd) {
        var attributes = new JsonObject();
        attributes.addProperty("group", CrdManifest.KIND.group());
        attributes.addProperty("resource", CrdManifest.KIND.plural());
        attributes.addProperty("verb", "patch");
        attributes.addProperty("name", crd.name());
        var spec = new JsonObject();
        spec.add("resourceAttributes", attributes);
        JsonObject review = Json.with(new JsonObject(), "spec", spec);
        try {
            return Json.flag(client.create(REVIEWS, "", review, fieldManager), "status", "allowed");
        } catch (ApiException _) {
            return true; // the access review failed: assume yes, and the write will show it
        }
    }

    /** Tells whether a write was refused because another client wrote first. */
    static boolean lostRace(ApiException e) {
        return e.conflict()
                || (e.code() == 422
                        && e.causes().stream().anyMatch(cause -> cause.field().equals("metadata.resourceVersion")));
    }

    /**
     * Waits for the next change of a CRD.
     *
     * @return the changed CRD; empty if it did not change in that time, or if this client may not watch it
     */
    public Optional<LiveCrd> next(LiveCrd known, Duration atMost) throws InterruptedException {
        try (ApiWatch watch = watch(known, known.resourceVersion(), atMost)) {
            return watch.next(atMost) instanceof ApiWatch.Line line ? parseChange(line.json()) : Optional.empty();
        } catch (ApiException _) {
            return Optional.empty(); // the watch is not permitted or has failed: the caller polls
        }
    }

    /**
     * Waits until a CRD has changed or was deleted, at most for the given time. If this client may not watch it, the
     * method waits for {@link #AFTER_END}.
     *
     * <p>The resource version of a CRD that does not change expires on the server. The watch then starts at the most
     * recent state, and its first event is the current CRD.
     */
    public void awaitChange(LiveCrd known, Duration atMost, Scheduler scheduler) throws InterruptedException {
        long began = scheduler.nanoTime();
        boolean ended = changes(known, known.resourceVersion(), atMost) || changes(known, "", atMost);
        if (!ended && scheduler.nanoTime() - began <= AFTER_END.toNanos()) {
            scheduler.sleep(AFTER_END);
        }
    }

    /** Tells whether to read the CRD again: true after an event or the timeout, false if the watch has failed. */
    private boolean changes(LiveCrd known, String from, Duration atMost) throws InterruptedException {
        try (ApiWatch watch = watch(known, from, atMost)) {
            ApiWatch.Next next = watch.next(atMost);
            while (next instanceof ApiWatch.Line line && isNoChange(line.json(), known)) {
                next = watch.next(atMost);
            }
            return switch (next) {
                case ApiWatch.Line(var json) -> !json.startsWith(ERROR);
                case ApiWatch.Idle _ -> true;
                case ApiWatch.Ended _ -> false;
            };
        } catch (ApiException _) {
            return false;
        }
    }

    private ApiWatch watch(LiveCrd known, String from, Duration atMost) {
        String name = Json.text(known.json(), "metadata", "name");
        return client.watch(ListQuery.all(CrdManifest.KIND).where("metadata.name=" + name), from, atMost);
    }

    private static boolean isNoChange(String line, LiveCrd known) {
        return line.startsWith(BOOKMARK)
                || (line.startsWith(ADDED)
                        && Json.text(Json.parse(line), "object", "metadata", "resourceVersion")
                                .equals(known.resourceVersion()));
    }

    private static Optional<LiveCrd> parseChange(String line) {
        try {
            JsonObject event = Json.parse(line);
            return Json.text(event, "type").equals("MODIFIED")
                    ? Optional.of(new LiveCrd(Json.object(event, "object")))
                    : Optional.empty();
        } catch (CodecException _) {
            return Optional.empty();
        }
    }

    /** Tells whether the kind is served at its version. Needs no permission to read CRDs. */
    boolean served(Kind<?, ?> kind) {
        // every authenticated client may read discovery, and this operator may list the kind itself
        return isDiscovered(kind) || canList(kind);
    }

    private boolean isDiscovered(Kind<?, ?> kind) {
        try {
            var resources =
                    client.send(ApiRequest.of(ApiRequest.Method.GET, "/apis/" + kind.group() + "/" + kind.version()));
            return Json.objects(resources, "resources").stream()
                    .anyMatch(resource -> Json.text(resource, "name").equals(kind.plural()));
        } catch (ApiException e) {
            return notServed(e);
        }
    }

    private boolean canList(Kind<?, ?> kind) {
        try {
            return !client.version(ListQuery.all(KindRef.of(kind))).isEmpty();
        } catch (ApiException e) {
            return notServed(e);
        }
    }

    private static boolean notServed(ApiException e) {
        if (e.code() == 404 || e.code() == 403) {
            return false;
        }
        throw e;
    }
}
