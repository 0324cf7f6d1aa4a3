package io.operatorlib.internal.engine.caches;

import com.google.gson.JsonObject;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.Retention;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.List;

/** What the readers of one cache need together, and so whether its informers watch whole objects or only metadata. */
final class Interests implements Retention {
    /** So few requests for single objects cost less than finding out whether a list is cheaper. */
    private static final int FEW = 20;

    /** A request for one object costs about as much as so many objects in a list. */
    private static final int LISTED_PER_REQUEST = 10;

    /** How often the wait for the resources checks whether their informer fails. */
    private static final Duration CHECK = Duration.ofSeconds(1);

    private final List<Interest> all;
    private final Caches caches;
    private final KubeClient client;

    Interests(List<Interest> all, Caches caches, KubeClient client) {
        this.all = List.copyOf(all);
        this.caches = caches;
        this.client = client;
    }

    boolean keepsAll() {
        return all.contains(Interest.ALL);
    }

    @Override
    public boolean keeps(JsonObject object) {
        if (keepsAll()) {
            return true;
        }
        for (Interest interest : all) {
            if (interest.wants(object)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean metadataSuffices(ListQuery query) throws InterruptedException {
        if (keepsAll()) {
            return false;
        }
        awaitResources();
        if (all.stream().anyMatch(interest -> interest.named().isEmpty())) {
            return false;
        }
        long named = all.stream().mapToLong(each -> each.named().orElse(0)).sum();
        return named <= FEW || named * LISTED_PER_REQUEST < count(query);
    }

    // a list before that of the resources would drop the content that they need
    private void awaitResources() throws InterruptedException {
        for (Interest interest : all) {
            var informers = interest.dependsOn()
                    .map(kind -> caches.of(kind).informers())
                    .orElse(List.of());
            for (Informer informer : informers) {
                boolean synced = informer.synced();
                while (!synced && informer.health().failures() == 0 && !informer.stopped()) {
                    synced = informer.awaitSynced(CHECK);
                }
            }
        }
    }

    /** About how many objects there are; zero if the server does not tell. */
    private long count(ListQuery query) {
        try {
            return Json.number(0, client.head(query.onlyMetadata()), "metadata", "remainingItemCount");
        } catch (ApiException | KubeApi.NoReplyException | CodecException _) {
            return 0; // the list fails in the same way, and reports that
        }
    }
}
