package io.operatorlib.internal.engine.objects;

import com.google.common.primitives.Longs;
import com.google.gson.JsonObject;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.observe.UnownedSecrets;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers which children the last plan of a resource has found or left as it wants them. While neither the desired nor the cached
 * object changes, the next plan need not parse and compare them.
 *
 * <p><b>Guarantees.</b> Only applies are remembered whose effect depends on nothing but those two objects. The cache is one that the
 * controller owns, so if it lags, its next event causes another reconcile.
 *
 * <p><b>Limits.</b> Eight bytes for each applied child.
 */
public final class VerifiedApplies {
    private static final long[] NONE = {};

    private final Caches caches;
    private final Writer writer;
    private final List<WatchSelector> owned;
    private final Map<ResourceKey, long[]> last = new ConcurrentHashMap<>();
    private final Map<ResourceKey, Set<Long>> next = new ConcurrentHashMap<>();

    public VerifiedApplies(Declarations<?, ?> controller, Caches caches, Writer writer, boolean enabled) {
        this.caches = caches;
        this.writer = writer;
        // what another controller or a replaced program has applied is taken over at a time that no object shows
        boolean alone = writer.replaced().isEmpty()
                && writer.managers().siblings(KindRef.of(controller.kind())).isAlone();
        this.owned = controller.owned().stream()
                .map(WatchSelector::of)
                // the apply of a Secret depends on its generated keys, and that of a custom kind on its CRD's defaults
                .filter(selector -> enabled
                        && alone
                        && BuiltInKinds.known(selector.kind()).isPresent()
                        && !UnownedSecrets.isSecret(selector.kind()))
                .toList();
    }

    /** Tells whether the apply of an object with this fingerprint is known to change nothing. */
    public boolean confirm(ReconcileAttempt attempt, ObjectRef target, long desired) {
        if (attempt.hasWritten(target)) {
            return false;
        }
        for (WatchSelector selector : owned) {
            StoredObject cached = selector.kind().equals(target.kind())
                    ? caches.of(selector).get(target.key()).orElse(null)
                    : null;
            if (cached != null
                    && Arrays.binarySearch(last.getOrDefault(attempt.key(), NONE), desired ^ cached.fingerprint())
                            >= 0) {
                add(attempt, desired ^ cached.fingerprint());
                return true;
            }
        }
        return false;
    }

    /** Records an object as a successful apply has found or left it. */
    public void record(ReconcileAttempt attempt, ObjectRef target, long desired, JsonObject result, Meta resource) {
        if (owned.stream().anyMatch(selector -> selector.kind().equals(target.kind()))
                && Owners.include(result, resource.uid())
                && writer.managers().former(result).isEmpty()) {
            add(attempt, desired ^ StoredObject.fingerprintOf(result));
        }
    }

    private void add(ReconcileAttempt attempt, long pair) {
        next.computeIfAbsent(attempt.key(), _ -> ConcurrentHashMap.newKeySet()).add(pair);
    }

    /** Forgets all that was not verified since the last call. */
    public void endPlan(ResourceKey resource) {
        Set<Long> verified = next.remove(resource);
        if (verified == null) {
            last.remove(resource);
        } else {
            long[] sorted = Longs.toArray(verified);
            Arrays.sort(sorted);
            last.put(resource, sorted);
        }
    }

    public void forget(ResourceKey resource) {
        next.remove(resource);
        last.remove(resource);
    }
}
