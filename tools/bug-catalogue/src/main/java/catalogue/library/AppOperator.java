package catalogue.library;

import catalogue.Bug;
import catalogue.Variant;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerPort;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1DeploymentStatus;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Pattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Keeps a Deployment and a Service for each App.
 *
 * @param release the operator's own version, from 1
 */
record AppOperator(Variant variant, int release) {
    record Spec(@Pattern("^[a-z0-9]{1,20}$") String version) {}

    static final Kind<Spec, Status> KIND = Kind.of("example.com", "v1", "App", Spec.class, Status.class);

    Operator operator() {
        return Operator.named("app-operator")
                .crd(Names.limit(Crd.hub(KIND), variant.has(Bug.NAME_TOO_LONG) ? Names.LONGEST_LABEL : Names.LONGEST))
                .controller(Controller.of(KIND)
                        .owns(V1Deployment.class)
                        .owns(V1Service.class)
                        .reconcile(this::reconcile));
    }

    Plan<Status> reconcile(Observed<Spec, Status> seen) {
        var identity = Map.of("app", "web", "instance", seen.meta().name());
        var service = Resources.service(
                seen.childMeta("web"),
                variant.has(Bug.SERVICE_SELECTS_ALL) ? Map.of("app", "web") : identity,
                Map.of("http", 8080));
        if (variant.has(Bug.NAME_TOO_LONG)) {
            service.metadata(seen.childMeta("web")); // the builder would shorten the name
        }
        var rollout = Rollout.of(seen, deployment(seen, identity));
        List<V1Deployment> stored = seen.owned(V1Deployment.class);
        Plan<Status> plan = variant.has(Bug.READY_TOO_EARLY)
                ? Plan.of(new Status(!stored.isEmpty()))
                        .condition(Condition.ready(!stored.isEmpty(), "Installed", "installed"))
                : Plan.of(new Status(rollout.complete())).condition(rollout.readyCondition());
        plan = plan.apply(service);
        if (variant.has(Bug.WAITS_FOR_BROKEN_PODS)) {
            plan = plan.waitUntil(stored.stream().allMatch(AppOperator::hasOnlyReadyPods), "all pods are ready");
        }
        return variant.has(Bug.READY_TOO_EARLY) ? plan.apply(deployment(seen, identity)) : plan.apply(rollout);
    }

    private V1Deployment deployment(Observed<Spec, Status> seen, Map<String, String> identity) {
        var selector = new HashMap<>(identity);
        if (variant.has(Bug.UPGRADE_CHANGES_SELECTOR) && release > 1) {
            selector.put("component", "server");
        }
        var labels = new HashMap<>(selector);
        labels.put("version", seen.spec().version());
        if (variant.has(Bug.UPGRADE_RESTARTS_PODS)) {
            labels.put("operator-version", String.valueOf(release));
        }
        var container = new V1Container()
                .name("web")
                .image(image(seen.spec()))
                .addPortsItem(new V1ContainerPort().name("http").containerPort(8080));
        var template = new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta().labels(labels))
                .spec(new V1PodSpec().addContainersItem(container));
        var selected = new V1LabelSelector().matchLabels(variant.has(Bug.VERSION_IN_SELECTOR) ? labels : selector);
        return new V1Deployment()
                .metadata(seen.childMeta("web"))
                .spec(new V1DeploymentSpec().replicas(1).selector(selected).template(template));
    }

    static String image(Spec spec) {
        return "registry.example.com/web:" + spec.version();
    }

    private static boolean hasOnlyReadyPods(V1Deployment deployment) {
        V1DeploymentStatus status = deployment.getStatus();
        return status != null && Objects.equals(status.getReplicas(), status.getReadyReplicas());
    }
}
