package catalogue.library;

import catalogue.Bug;
import catalogue.Variant;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapEnvSource;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerPort;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.MinLength;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps a configuration, a Deployment that reads it at its start, and an optional Service for each Proxy. */
record ProxyOperator(Variant variant) {
    record Spec(@MinLength(1) String logLevel, @Nullable Hosts hosts, boolean metrics) {}

    record Hosts(List<String> allowed) {}

    static final Kind<Spec, Status> KIND = Kind.of("example.com", "v1", "Proxy", Spec.class, Status.class);

    Operator operator() {
        var controller = Controller.of(KIND)
                .owns(V1ConfigMap.class)
                .owns(V1Deployment.class)
                .owns(V1Service.class);
        if (variant.has(Bug.DELETES_USERS_OBJECT)) {
            controller = controller.looksUp(
                    V1Service.class, seen -> Set.of(seen.meta().name() + "-metrics"));
        }
        return Operator.named("proxy-operator")
                .crd(Names.limit(Crd.hub(KIND), Names.LONGEST))
                .controller(controller.reconcile(this::reconcile));
    }

    Plan<Status> reconcile(Observed<Spec, Status> seen) {
        var labels = Map.of("proxy", seen.meta().name());
        var config = new V1ConfigMap()
                .metadata(seen.childMeta("config"))
                .data(Map.of("LOG_LEVEL", seen.spec().logLevel(), "HOSTS", listHosts(seen)));
        var rollout = Rollout.of(seen, deployment(seen, labels, config));
        var plan = Plan.of(new Status(rollout.complete()))
                .condition(rollout.readyCondition())
                .apply(config)
                .apply(rollout);
        if (seen.spec().metrics()) {
            plan = plan.apply(Resources.service(seen.childMeta("metrics"), labels, Map.of("metrics", 9090)));
        } else if (variant.has(Bug.DELETES_USERS_OBJECT)) {
            for (V1Service service : seen.lookedUp(V1Service.class)) {
                plan = plan.delete(service);
            }
        }
        return variant.has(Bug.DISABLED_PART_STAYS) ? plan : plan.prune();
    }

    private String listHosts(Observed<Spec, Status> seen) {
        if (seen.spec().hosts() == null && !variant.has(Bug.OPTIONAL_FIELD_THROWS)) {
            return "*";
        }
        var hosts = new ArrayList<>(seen.spec().hosts().allowed());
        if (variant.has(Bug.UNORDERED_LIST_LOOP)) {
            // the order of a HashSet of objects without hashCode(), but repeatable
            Collections.shuffle(hosts, new Random(seen.nonce()));
        }
        return String.join(",", hosts);
    }

    private V1Deployment deployment(Observed<Spec, Status> seen, Map<String, String> labels, V1ConfigMap config) {
        var meta = new V1ObjectMeta().labels(labels);
        if (!variant.has(Bug.CONFIG_WITHOUT_RESTART)) {
            meta.putAnnotationsItem("example.com/checksum", Resources.contentHash(config));
        }
        var variables = new V1ConfigMapEnvSource().name(config.getMetadata().getName());
        var container = new V1Container()
                .name("proxy")
                .image("registry.example.com/proxy:1")
                .addPortsItem(new V1ContainerPort().name("metrics").containerPort(9090))
                .addEnvFromItem(new V1EnvFromSource().configMapRef(variables));
        var template = new V1PodTemplateSpec().metadata(meta).spec(new V1PodSpec().addContainersItem(container));
        return new V1Deployment()
                .metadata(seen.childMeta("proxy"))
                .spec(new V1DeploymentSpec()
                        .replicas(1)
                        .selector(new V1LabelSelector().matchLabels(labels))
                        .template(template));
    }
}
