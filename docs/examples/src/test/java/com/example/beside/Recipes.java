package com.example.beside;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kubernetes.client.openapi.models.V1PolicyRule;
import io.operatorlib.ActionContext;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Installation;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What operators on other frameworks do, and for which this library has no call of its own. */
final class Recipes {
    record WorkerSpec(String cpu) {}

    record WorkerStatus(@Nullable String intendedCpu) {}

    static final Kind<WorkerSpec, WorkerStatus> WORKER =
            Kind.of("example.com", "v1", "Worker", WorkerSpec.class, WorkerStatus.class);

    private Recipes() {}

    record Resize(String cpu) implements ExternalAction {}

    /**
     * Resizes a pod with fabric8's client, from an external action. {@link ActionContext#timeout}, and a client without retries, keep the request
     * within the leadership.
     */
    static void resize(KubernetesClient client, ResourceKey pod, String cpu, ActionContext context) {
        var limits = new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
                .withRequestTimeout((int)
                        Math.max(1, context.timeout(Duration.ofSeconds(10)).toMillis()))
                .withRequestRetryBackoffLimit(0);
        var container = Map.of("name", "worker", "resources", Map.of("requests", Map.of("cpu", cpu)));
        String patch =
                client.getKubernetesSerialization().asJson(Map.of("spec", Map.of("containers", List.of(container))));
        client.newClient(limits.build())
                .adapt(KubernetesClient.class)
                .pods()
                .inNamespace(pod.namespace())
                .withName(pod.name())
                .subresource("resize")
                .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch);
    }

    /** The library cannot see what fabric8's client calls, so {@link Installation#grant} adds the permissions. */
    static Operator operator(KubernetesClient client) {
        var read =
                new V1PolicyRule().addApiGroupsItem("").addResourcesItem("pods").addVerbsItem("get");
        var write = new V1PolicyRule()
                .addApiGroupsItem("")
                .addResourcesItem("pods/resize")
                .verbs(List.of("get", "patch"));
        return Operator.named("worker-operator")
                .crd(Crd.hub(WORKER))
                .installation(Installation.defaults().grant(read).grant(write))
                .controller(Controller.of(WORKER)
                        .handles(
                                Resize.class,
                                (action, seen, context) ->
                                        resize(client, seen.meta().key(), action.cpu(), context))
                        .reconcile(Recipes::reconcile));
    }

    /**
     * Stores the intent in the status before it acts. The library writes the status after the steps, so one plan reports the intent, and the next
     * one acts. The status is also written if the action fails, so report a result only when you observe it. The action must be safe to repeat.
     */
    static Plan<WorkerStatus> reconcile(Observed<WorkerSpec, WorkerStatus> seen) {
        String cpu = seen.spec().cpu();
        var intent = new WorkerStatus(cpu);
        return seen.status().filter(intent::equals).isPresent()
                ? Plan.of(intent).runOnce("resized", cpu, new Resize(cpu))
                : Plan.of(intent).requeueAfter(Duration.ofSeconds(1));
    }

    /**
     * Serves the operator again with other namespaces. The probes and webhooks of this replica do not answer in between, and its caches are filled
     * again. Do not set {@code OPERATORLIB_NAMESPACES}, which would replace the list.
     */
    static RunningOperator rewatch(RunningOperator running, Operator operator, List<String> namespaces, KubeApi api)
            throws InterruptedException {
        if (namespaces.isEmpty()) {
            throw new IllegalArgumentException("an empty list would stand for all namespaces");
        }
        Operator next = operator.namespaces(namespaces);
        if (!running.stop(Duration.ofSeconds(25))) {
            throw new IllegalStateException("a reconcile is still running: restart the process");
        }
        return next.serve(OperatorEnvironment.of(api));
    }
}
