package io.operatorlib.internal.engine.crds;

import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Tells a CRD that was deleted from one that has never been installed, for all engines of one process. A leader whose CRD is deleted
 * gives up its Lease and starts a new engine, which would otherwise create the CRD in the middle of an uninstallation.
 */
public final class DeletedCrds {
    /** An uninstallation deletes the CRDs first, and the operator itself within this time. */
    public static final Duration DELAY = Duration.ofSeconds(30);

    /** A CRD that an administrator applies again is used at once. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = Loggers.get(DeletedCrds.class);

    private final Set<String> registered = new ConcurrentSkipListSet<>();

    /** When each CRD was first found missing. They are registered in turn, but those of one uninstallation return together. */
    private final Map<String, Long> absentSince = new ConcurrentHashMap<>();

    void noteRegistered(Crd crd) {
        absentSince.remove(crd.name());
        registered.add(crd.name());
    }

    /** If this process has registered the CRD before, waits until it exists, or has been absent for {@link #DELAY}. */
    void awaitReturn(Crd crd, KubeApi kube, Scheduler scheduler, Consumer<String> problem) throws InterruptedException {
        var client = new KubeClient(kube);
        if (!registered.contains(crd.name()) || !isAbsent(client, crd.name())) {
            return;
        }
        problem.accept(describe(crd));
        LOG.warn("a CRD was deleted and will be created again crd={} in={}", crd, DELAY);
        long now = scheduler.nanoTime();
        long end = absentSince.computeIfAbsent(crd.name(), _ -> now) + DELAY.toNanos();
        while (scheduler.nanoTime() - end < 0 && absentSince.containsKey(crd.name())) {
            scheduler.sleep(INTERVAL);
            for (String name : registered) {
                if (isAbsent(client, name)) {
                    absentSince.putIfAbsent(name, scheduler.nanoTime());
                } else {
                    absentSince.remove(name);
                }
            }
        }
    }

    /** The problem that the operator reports meanwhile. */
    public static String describe(Crd crd) {
        return "the CRD " + crd.name() + " was deleted, and all objects of its kind with it: apply it again";
    }

    private static boolean isAbsent(KubeClient client, String name) {
        try {
            return client.find(CrdManifest.KIND, new ResourceKey("", name)).isEmpty();
        } catch (ApiException | KubeApi.NoReplyException _) {
            return false; // the registration retries, and reports the problem
        }
    }
}
