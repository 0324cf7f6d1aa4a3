package io.operatorlib.internal.engine.caches;

import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.log.Loggers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;

/**
 * Waits until the caches are fit to be observed, and knows the namespaces for which they are not.
 *
 * <p><b>Guarantees.</b> The waits pass over an informer only if the API server forbids a watch in the informer's namespace, and none in
 * another of the operator's namespaces. That namespace is {@linkplain #holdsBack held back} until each of its informers
 * has made the list for which the others were awaited.
 */
public final class CacheReadiness {
    private static final Logger LOG = Loggers.get(CacheReadiness.class);

    /** The interval between warnings while a cache does not sync. */
    private static final int WARN_EVERY_SECONDS = 30;

    private final Caches caches;
    private final Set<String> skippable;
    private volatile Map<Informer, Long> relists = Map.of();

    /** @param skippable the namespaces that the operator watches; none if it watches all */
    public CacheReadiness(Caches caches, List<String> skippable) {
        this.caches = caches;
        this.skippable = skippable.size() > 1 ? Set.copyOf(skippable) : Set.of();
    }

    @FunctionalInterface
    private interface Wait {
        boolean ends(Informer informer, Duration atMost) throws InterruptedException;
    }

    /** Waits for the first list of each informer, as long as it is still wanted. */
    public void awaitSynced(BooleanSupplier wanted) throws InterruptedException {
        await(Informer::awaitSynced, wanted, "a cache has not synced yet kind={} problem=\"{}\"");
    }

    /**
     * Lists all watched objects again. A watch may lag without any sign of it, and the API server reports the progress of an
     * idle one only once a minute. A list without a resource version is a consistent read, also from the watch cache.
     */
    public void catchUp(BooleanSupplier wanted) throws InterruptedException {
        var requests = new HashMap<Informer, Long>();
        caches.informers().forEach(informer -> requests.put(informer, informer.relist()));
        relists = requests;
        await(
                (informer, atMost) -> informer.awaitRelisted(requests.getOrDefault(informer, 0L), atMost),
                wanted,
                "a cache has not caught up with the former leader yet kind={} problem=\"{}\"");
    }

    private void await(Wait wait, BooleanSupplier wanted, String warning) throws InterruptedException {
        int seconds = skippable.isEmpty() ? WARN_EVERY_SECONDS : 1; // nothing signals a refusal
        for (Informer informer : caches.informers()) {
            int waited = 0;
            while (!isSkipped(informer) && !wait.ends(informer, Duration.ofSeconds(seconds)) && wanted.getAsBoolean()) {
                waited += seconds;
                if (waited % WARN_EVERY_SECONDS == 0) {
                    LOG.warn(warning, informer.query().kind(), informer.health().problem());
                }
            }
        }
    }

    /** Tells whether the operator works without this informer now. */
    public boolean isSkipped(Informer informer) {
        return isForbidden(informer.query().namespace()) && !skippable.stream().allMatch(this::isForbidden);
    }

    private boolean isForbidden(String namespace) {
        return any(namespace, each -> each.health().forbidden());
    }

    /** Tells whether the resources of a namespace have to wait for their caches. */
    public boolean holdsBack(String namespace) {
        return any(namespace, each -> {
            Long request = relists.get(each);
            return each.health().forbidden() || !each.synced() || (request != null && !each.hasRelisted(request));
        });
    }

    /** The namespaces that are held back, in alphabetical order. */
    public List<String> heldBack() {
        return skippable.stream().filter(this::holdsBack).sorted().toList();
    }

    private boolean any(String namespace, Predicate<Informer> test) {
        return skippable.contains(namespace)
                && caches.informersIn(namespace).stream().anyMatch(test);
    }
}
