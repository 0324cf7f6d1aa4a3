package com.example.queue;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ActionContext;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Stores a token of a message broker for each Queue. */
final class QueueOperator {
    record QueueStatus(boolean hasToken) {}

    record IssueToken() implements ExternalAction {}

    static final Kind<QueueSpec, QueueStatus> QUEUE =
            Kind.of("example.com", "v1", "Queue", QueueSpec.class, QueueStatus.class);

    // region admission
    record QueueSpec(int partitions, @Nullable String topic) {}

    static QueueSpec defaults(AdmissionRequest<QueueSpec> request) {
        QueueSpec spec = request.spec();
        String namespace = request.key().namespace();
        return spec.topic() == null ? new QueueSpec(spec.partitions(), namespace + ".events") : spec;
    }

    static Verdict validate(AdmissionRequest<QueueSpec> request) {
        int wanted = request.spec().partitions();
        int before = request.oldSpec().map(QueueSpec::partitions).orElse(0);
        return Verdict.allow()
                .denyIf(wanted < before, "spec.partitions", "cannot shrink below " + before)
                .warnIf(wanted == 1, "one partition allows only one consumer");
    }

    static final AdmissionWebhook<QueueSpec> ADMISSION =
            AdmissionWebhook.of(QUEUE).defaults(QueueOperator::defaults).validates(QueueOperator::validate);
    // endregion

    private QueueOperator() {}

    // region serve
    static Operator withAdmission(Operator operator) {
        return operator.webhookServer(ConversionServer.behindService("queue-operator"))
                .admission(ADMISSION);
    }
    // endregion

    // region source
    static Operator withEvents(Operator operator, BlockingQueue<ResourceKey> notifications) {
        return operator.options(ControllerOptions.of(QUEUE).eventSource(trigger -> {
            while (true) {
                trigger.accept(notifications.take());
            }
        }));
    }
    // endregion

    static int onCallback(RunningOperator running, String namespace, String name) {
        return running.trigger(QUEUE, new ResourceKey(namespace, name)) ? 202 : 503;
    }

    // region retry
    static Operator withSlowRetries(Operator operator) {
        return operator.options(ControllerOptions.of(QUEUE).retryDelays(Duration.ofSeconds(5), Duration.ofMinutes(10)));
    }
    // endregion

    // region namespaces
    static Operator forOneTeam(Operator operator) {
        return operator.namespacesWithLabel("example.com/team", "web");
    }
    // endregion

    // region client
    static void storeToken(Observed<QueueSpec, QueueStatus> seen, ActionContext context, Supplier<String> broker) {
        V1ObjectMeta meta = seen.childMeta("token");
        var key = new ResourceKey(meta.getNamespace(), meta.getName());
        if (context.client().get(V1Secret.class, key).isEmpty()) {
            context.client().create(new V1Secret().metadata(meta).stringData(Map.of("token", broker.get())));
        }
    }
    // endregion

    static Operator operator(Supplier<String> broker) {
        return Operator.named("queue-operator")
                .crd(Crd.hub(QUEUE))
                .controller(Controller.of(QUEUE)
                        .owns(V1Secret.class)
                        .handles(IssueToken.class, (_, seen, context) -> storeToken(seen, context, broker))
                        .reconcile(seen -> seen.owned(V1Secret.class).isEmpty()
                                ? Plan.of(new QueueStatus(false)).run(new IssueToken())
                                : Plan.of(new QueueStatus(true))));
    }
}
