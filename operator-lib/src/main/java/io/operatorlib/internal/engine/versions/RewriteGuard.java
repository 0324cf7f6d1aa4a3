package io.operatorlib.internal.engine.versions;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.KubeApi;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds back a resource from which any write, even of its status, would prune a stored value. That happens after another program has
 * installed a CRD with a new hub and without a conversion.
 *
 * <p><b>Limits.</b> Under such a CRD each reconcile costs one more read, until the storage migration is complete. Only a value that
 * can be read holds a resource back. A webhook is not checked here, because that takes a dry run for each resource.
 */
public final class RewriteGuard {
    private static final String STEP = "Observe";

    private final KubeClient client;
    private final Map<KindRef, RewriteCheck> checks = new ConcurrentHashMap<>();

    public RewriteGuard(KubeApi api) {
        this.client = new KubeClient(api);
    }

    /** Takes note of the CRD that is installed now. */
    void update(Crd crd, JsonObject installed) {
        var live = new CrdManifest(installed);
        var kinds = crd.versions().stream().map(version -> KindRef.of(version.kind()));
        if (live.convertsByPruning() && live.stored().size() > 1) {
            var check = new RewriteCheck(client, crd, installed);
            kinds.forEach(kind -> checks.put(kind, check));
        } else {
            kinds.forEach(checks::remove);
        }
    }

    /** Returns why a resource must not be written. */
    public Optional<Failure> check(KindRef kind, ResourceKey key) {
        try {
            return Optional.ofNullable(checks.get(kind))
                    .flatMap(check -> check.findPruned(key))
                    .map(loss -> new Failure(STEP, "CrdIncomplete", loss));
        } catch (ApiException | KubeApi.NoReplyException e) {
            return Optional.of(Failure.of(STEP, e));
        }
    }
}
