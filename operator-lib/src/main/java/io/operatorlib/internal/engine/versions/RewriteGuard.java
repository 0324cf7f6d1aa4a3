package io.operatorlib.internal.engine.versions;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.KubeApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds back a resource from which any write, even of its status, would prune a stored value. That happens after another program has
 * installed a CRD whose new hub has no conversion, or no place for a converted value.
 *
 * <p><b>Limits.</b> Until the storage migration is complete, each reconcile costs one more read under such a CRD without a webhook.
 * With a webhook, each resource costs one read and one dry run. See {@link RewriteCheck#findLoss} for what counts as a loss.
 */
public final class RewriteGuard {
    private static final String STEP = "Observe";

    /** Deleted resources are not forgotten one by one. Beyond this number, all resources are checked once more. */
    private static final int MOST_PASSED = 100_000;

    private final KubeClient client;
    private final String fieldManager;
    private final Map<KindRef, Guarded> checks = new ConcurrentHashMap<>();

    /** @param passed the resources whose dry run has lost nothing. Any later write stores them in the hub. */
    private record Guarded(RewriteCheck check, CrdManifest live, boolean ownConversion, Set<ResourceKey> passed) {}

    public RewriteGuard(KubeApi api, String fieldManager) {
        this.client = new KubeClient(api);
        this.fieldManager = fieldManager;
    }

    /** Takes note of the CRD that is installed now. */
    void update(Crd crd, JsonObject installed, boolean ownConversion) {
        var live = new CrdManifest(installed);
        var kinds = crd.versions().stream().map(version -> KindRef.of(version.kind()));
        RewriteCheck check =
                live.stored().equals(List.of(live.storage())) ? null : new RewriteCheck(client, crd, installed);
        if (check == null || !check.mayLose(ownConversion)) {
            kinds.forEach(checks::remove);
            return;
        }
        Set<ResourceKey> passed = Optional.ofNullable(checks.get(KindRef.of(crd.kind())))
                .filter(before -> Json.equal(before.live().json().get("spec"), installed.get("spec")))
                .map(Guarded::passed)
                .orElseGet(ConcurrentHashMap::newKeySet);
        kinds.forEach(kind -> checks.put(kind, new Guarded(check, live, ownConversion, passed)));
    }

    /** Returns why a resource must not be written. A deleted one has nothing to lose. */
    public Optional<Failure> check(KindRef kind, ResourceKey key) {
        Guarded guarded = checks.get(kind);
        if (guarded == null || guarded.passed().contains(key)) {
            return Optional.empty();
        }
        try {
            var skipped = new ArrayList<ApiException>();
            Optional<String> loss = guarded.check().findLoss(key, fieldManager, guarded.ownConversion(), skipped::add);
            // while the webhook is down, a write fails like the dry run, so the next attempt has to check again
            boolean answered = skipped.stream().noneMatch(refusal -> refusal.code() == 500);
            if (loss.isEmpty() && answered && guarded.live().hasWebhook()) {
                if (guarded.passed().size() >= MOST_PASSED) {
                    guarded.passed().clear();
                }
                guarded.passed().add(key);
            }
            return loss.filter(any -> !guarded.check().isDeleted(kind, key))
                    .map(text -> new Failure(STEP, "CrdIncomplete", text));
        } catch (ApiException | KubeApi.NoReplyException e) {
            return Optional.of(Failure.of(STEP, e));
        }
    }

    /** The same for a write outside of a reconcile, with a text that names the resource. */
    public Optional<String> findObstacle(ObjectRef resource) {
        return check(resource.kind(), resource.key()).map(why -> resource.key() + ": " + why.message());
    }
}
