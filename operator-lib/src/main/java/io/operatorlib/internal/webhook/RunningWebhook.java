package io.operatorlib.internal.webhook;

import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.http.ReviewHandler;
import io.operatorlib.internal.http.WebhookListener;
import io.operatorlib.internal.leader.PodEnvironment;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The webhook server of this process, with the thread that keeps its certificate up to date. */
public interface RunningWebhook extends AutoCloseable {
    /**
     * Starts the server that the settings describe, and returns immediately.
     *
     * @param listen starts to listen, with the function that answers on each path
     */
    static RunningWebhook start(
            ConversionServer settings,
            AdmissionRules rules,
            KubeApi kube,
            Scheduler scheduler,
            List<Crd> crds,
            Function<Map<String, ReviewHandler>, WebhookListener> listen) {
        AdmissionRules placed = place(rules, settings);
        List<String> leftOut = placed.findWatchedButExcluded();
        if (!leftOut.isEmpty()) {
            Loggers.get(RunningWebhook.class)
                    .warn(
                            "webhooks on built-in kinds leave out kube-system and the operator's own namespace watched={}",
                            leftOut);
        }
        return settings.certificateFolder().isPresent()
                ? new MountedWebhook(settings, placed, kube, scheduler, crds, listen)
                : new ConversionWebhookManager(
                        settings, placed, kube, scheduler, crds, listen, ConversionWebhookManager.USUAL);
    }

    /** A process on a developer's machine has no pods to protect, and the developer's own pods are often in {@code default}. */
    private static AdmissionRules place(AdmissionRules rules, ConversionServer settings) {
        if (settings.url().isEmpty()) {
            return rules.runningIn(settings.namespace());
        }
        return PodEnvironment.lacksNamespace() ? rules : rules.runningIn(PodEnvironment.namespace());
    }

    /** The CRD with this webhook, if it needs conversion. Blocks until the webhook serves. */
    Crd prepared(Crd crd) throws InterruptedException;

    boolean ready();

    /** What people have to solve. */
    List<String> problems();

    @Override
    void close();
}
