package io.operatorlib.testing.rules;

import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapVolumeSource;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1HTTPIngressPath;
import io.kubernetes.client.openapi.models.V1HTTPIngressRuleValue;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1IngressBackend;
import io.kubernetes.client.openapi.models.V1IngressRule;
import io.kubernetes.client.openapi.models.V1IngressServiceBackend;
import io.kubernetes.client.openapi.models.V1IngressSpec;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudgetSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1SecurityContext;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceBackendPort;
import io.kubernetes.client.openapi.models.V1ServicePort;
import io.kubernetes.client.openapi.models.V1ServiceSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.Map;

/** An operator for a workload with its usual children, into which a test plants one bug. */
final class Shops {
    enum Bug {
        NONE,
        INGRESS_TO_TARGET_PORT,
        INGRESS_TO_NO_SERVICE,
        BUDGET_WITHOUT_PODS,
        SPARE_BUDGET,
        LATE_CONFIG,
        LATE_SERVICE,
        IGNORES_DEBUG,
        VERSION_IN_SELECTOR,
        VERSION_IN_SERVICE,
        NO_CONFIG_HASH,
        NO_SECRET_HASH,
        WORKER_WITHOUT_HASH,
        WORKER_READS_FIXED_KEY,
        STATUS_AS_MEMORY
    }

    record Spec(String version, boolean debug) {}

    record Status(boolean announced) {}

    record Announce() implements ExternalAction {}

    static final Kind<Spec, Status> SHOP = Kind.of("example.com", "v1", "Shop", Spec.class, Status.class);

    private Shops() {}

    static ChaosScenario<SimCluster> scenario(Bug bug) {
        var controller = Controller.of(SHOP)
                .owns(V1ConfigMap.class)
                .owns(V1Secret.class)
                .owns(V1Service.class)
                .owns(V1StatefulSet.class)
                .owns(V1Deployment.class)
                .owns(V1Ingress.class)
                .owns(V1PodDisruptionBudget.class)
                .handles(Announce.class, (_, _, _) -> {})
                .reconcile(seen -> reconcile(seen, bug));
        return ChaosScenario.ofOperator("shop", () -> operator(controller))
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given(SHOP, "a", new Spec("1", false))
                .eventually("the shop is ready", cluster -> cluster.isReady(SHOP, "a"));
    }

    static Operator operator(Controller<Spec, Status> controller) {
        return Operator.named("shops").crd(Crd.hub(SHOP)).controller(controller);
    }

    static void run(String check, ChaosScenario<?> scenario) throws Throwable {
        Checks.tests(scenario)
                .filter(test -> test.getDisplayName().equals(check))
                .findFirst()
                .orElseThrow()
                .getExecutable()
                .execute();
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen, Bug bug) {
        String name = seen.meta().name();
        var labels = Map.of("shop", name);
        var versioned = Map.of("shop", name, "version", seen.spec().version());
        var config = new V1ConfigMap()
                .metadata(seen.childMeta("config"))
                .putDataItem("debug", String.valueOf(seen.spec().debug() && bug != Bug.IGNORES_DEBUG));
        var service = new V1Service()
                .metadata(seen.childMeta("http"))
                .spec(new V1ServiceSpec()
                        .selector(bug == Bug.VERSION_IN_SERVICE ? versioned : labels)
                        .addPortsItem(new V1ServicePort().port(80).targetPort(new IntOrString(8080))));
        var budget = new V1PodDisruptionBudget()
                .metadata(seen.childMeta("budget"))
                .spec(new V1PodDisruptionBudgetSpec()
                        .maxUnavailable(new IntOrString(1))
                        .selector(new V1LabelSelector()
                                .matchLabels(bug == Bug.BUDGET_WITHOUT_PODS ? Map.of("app", name) : labels)));
        var backend = new V1IngressServiceBackend()
                .name(bug == Bug.INGRESS_TO_NO_SERVICE ? name : name + "-http")
                .port(new V1ServiceBackendPort().number(bug == Bug.INGRESS_TO_TARGET_PORT ? 8080 : 80));
        var ingress = new V1Ingress()
                .metadata(seen.childMeta("web"))
                .spec(new V1IngressSpec()
                        .addRulesItem(new V1IngressRule()
                                .http(new V1HTTPIngressRuleValue()
                                        .addPathsItem(new V1HTTPIngressPath()
                                                .path("/")
                                                .pathType("Prefix")
                                                .backend(new V1IngressBackend().service(backend))))));
        var template = new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta()
                        .labels(versioned)
                        .putAnnotationsItem("config", bug == Bug.NO_CONFIG_HASH ? "" : Resources.contentHash(config))
                        .putAnnotationsItem(
                                "token",
                                bug == Bug.NO_SECRET_HASH ? "" : Resources.contentHash(seen.owned(V1Secret.class))))
                .spec(new V1PodSpec()
                        .addVolumesItem(new V1Volume()
                                .name("config")
                                .configMap(new V1ConfigMapVolumeSource().name(name + "-config")))
                        .addContainersItem(new V1Container()
                                .name("shop")
                                .image("shop:" + seen.spec().version())
                                .securityContext(new V1SecurityContext().runAsNonRoot(true))
                                .addEnvItem(Pods.envFromSecret("TOKEN", name + "-token", "token"))));
        var servers = Rollout.of(
                seen,
                new V1StatefulSet()
                        .metadata(seen.childMeta("server"))
                        .spec(new V1StatefulSetSpec()
                                .serviceName(name + "-http")
                                .selector(new V1LabelSelector()
                                        .matchLabels(bug == Bug.VERSION_IN_SELECTOR ? versioned : labels))
                                .template(template)));

        var plan = Plan.of(new Status(true)).condition(servers.readyCondition());
        if (bug != Bug.STATUS_AS_MEMORY) {
            plan = plan.runOnce("announced", "1", new Announce());
        } else if (seen.status().isEmpty()) {
            plan = plan.run(new Announce());
        }
        var secret = new V1Secret().metadata(seen.childMeta("token")).putStringDataItem("user", "shop");
        plan = plan.generate(GeneratedSecret.of(secret).password("token").renewable())
                .waitUntil(!seen.owned(V1Secret.class).isEmpty(), "the token");
        plan = switch (bug) {
            case LATE_CONFIG -> plan.apply(service).applyAndWait(servers).apply(config);
            case LATE_SERVICE -> plan.apply(config).applyAndWait(servers).apply(service);
            default -> plan.apply(config).apply(service).applyAndWait(servers);
        };
        if (bug == Bug.SPARE_BUDGET) {
            plan = plan.apply(new V1PodDisruptionBudget()
                    .metadata(seen.childMeta("spare"))
                    .spec(new V1PodDisruptionBudgetSpec()
                            .selector(new V1LabelSelector().putMatchLabelsItem("part", "off"))));
        }
        if (bug == Bug.WORKER_WITHOUT_HASH || bug == Bug.WORKER_READS_FIXED_KEY) {
            plan = plan.apply(buildWorker(seen, bug == Bug.WORKER_WITHOUT_HASH ? "token" : "user"));
        }
        return plan.apply(budget).apply(ingress);
    }

    /** A second reader of the Secret, which no change of the Secret restarts. */
    private static V1Deployment buildWorker(Observed<Spec, Status> seen, String key) {
        String name = seen.meta().name();
        var container = new V1Container()
                .name("worker")
                .image("worker:1")
                .addEnvItem(Pods.envFromSecret("LOGIN", name + "-token", key));
        var template = new V1PodTemplateSpec().spec(new V1PodSpec().addContainersItem(container));
        return Resources.deployment(seen.childMeta("worker"), Map.of("worker", name), 1, template);
    }
}
