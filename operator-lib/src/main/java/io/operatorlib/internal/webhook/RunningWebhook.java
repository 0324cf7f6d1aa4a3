package io.operatorlib.internal.webhook;

import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.http.WebhookListener;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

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
            Function<Map<String, UnaryOperator<String>>, WebhookListener> listen) {
        return settings.certificateFolder().isPresent()
                ? new MountedWebhook(settings, rules, kube, scheduler, crds, listen)
                : new ConversionWebhookManager(
                        settings, rules, kube, scheduler, crds, listen, ConversionWebhookManager.USUAL);
    }

    /** The CRD with this webhook, if it needs conversion. Blocks until the webhook serves. */
    Crd prepared(Crd crd) throws InterruptedException;

    boolean ready();

    /** What people have to solve. */
    List<String> problems();

    @Override
    void close();
}
