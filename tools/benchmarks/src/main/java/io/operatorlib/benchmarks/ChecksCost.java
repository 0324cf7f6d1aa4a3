package io.operatorlib.benchmarks;

import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1HTTPIngressPath;
import io.kubernetes.client.openapi.models.V1HTTPIngressRuleValue;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1IngressBackend;
import io.kubernetes.client.openapi.models.V1IngressRule;
import io.kubernetes.client.openapi.models.V1IngressServiceBackend;
import io.kubernetes.client.openapi.models.V1IngressSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V1ServiceBackendPort;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimulatedKind;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DynamicTest;

/** Measures all {@link Checks} in a new JVM, for an operator with eight children, an external object and five edits. */
public final class ChecksCost {
    record Spec(String image, int replicas, String logLevel, String host, boolean metrics) {}

    record Status(boolean ready) {}

    record Monitor(String host) {}

    record Monitors(Table<String, String, Monitor> table) implements ExternalClient<Monitor> {
        @Override
        public Map<String, Monitor> list(ExternalCall call) {
            return new TreeMap<>(table.row(call.owner()));
        }

        @Override
        public void create(ExternalCall call, String name, Monitor wanted) {
            table.put(call.owner(), name, wanted);
        }

        @Override
        public void update(ExternalCall call, String name, Monitor wanted) {
            table.put(call.owner(), name, wanted);
        }

        @Override
        public void delete(ExternalCall call, String name) {
            table.remove(call.owner(), name);
        }
    }

    private static final Kind<Spec, Status> SHOP = Kind.of("example.com", "v1", "Shop", Spec.class, Status.class);
    private static final ExternalKind<Monitor> MONITOR =
            ExternalKind.of("monitor", Monitor.class).holdsNoData();
    private static final String PATH = "/apis/example.com/v1/namespaces/default/shops/a";
    private static final int PORT = 8080;

    private ChecksCost() {}

    public static void main(String[] args) throws Throwable {
        var scenario = ChaosScenario.ofFixture("shop", ChecksCost::startCluster, cluster -> cluster)
                .given(SHOP, "a", new Spec("shop:1", 1, "info", "a.example.com", true))
                .patch("upgrade", PATH, "{\"spec\": {\"image\": \"shop:2\"}}")
                .patch("log more", PATH, "{\"spec\": {\"logLevel\": \"debug\"}}")
                .patch("move", PATH, "{\"spec\": {\"host\": \"b.example.com\"}}")
                .patch("no metrics", PATH, "{\"spec\": {\"metrics\": false}}")
                .patch("scale", PATH, "{\"spec\": {\"replicas\": 2}}")
                .eventually(
                        "the shop is ready",
                        cluster -> SimCluster.holds(cluster.get(PATH).orElseThrow(), "Ready"));
        for (DynamicTest test : Checks.tests(scenario).toList()) {
            double before = measureCpuSeconds();
            test.getExecutable().execute();
            System.out.printf("%-20s %6.1f s%n", test.getDisplayName(), measureCpuSeconds() - before);
        }
        System.out.printf("the whole process took %.0f s of CPU time%n", measureCpuSeconds());
    }

    private static double measureCpuSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }

    private static SimCluster startCluster(Sim sim) {
        var monitors = SimulatedKind.of(sim, MONITOR, new Monitors(TreeBasedTable.create()));
        var cluster = SimCluster.running(
                sim,
                ports -> Operator.named("shop")
                        .crd(Crd.hub(SHOP)
                                .rule(
                                        "size(self.metadata.name) <= 55 && !self.metadata.name.contains('.')",
                                        "Services are named after it"))
                        .controller(Controller.of(SHOP)
                                .owns(V1ServiceAccount.class)
                                .owns(V1Secret.class)
                                .owns(V1ConfigMap.class)
                                .owns(V1Service.class)
                                .owns(V1Deployment.class)
                                .owns(V1PodDisruptionBudget.class)
                                .owns(V1Ingress.class)
                                .manages(ExternalSystem.withUniqueKeys(
                                                SHOP, "example.com/monitors", meta -> "shops/" + meta.key())
                                        .kind(MONITOR, monitors.client(ports)))
                                .reconcile(ChecksCost::reconcile)));
        SimulatedWorkloads.addTo(cluster);
        return cluster;
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        Spec spec = seen.spec();
        var labels = Map.of("shop", seen.meta().name());
        var config = new V1ConfigMap().metadata(seen.childMeta("config")).putDataItem("logLevel", spec.logLevel());
        var web = Rollout.of(
                seen, Resources.deployment(seen.childMeta("web"), labels, spec.replicas(), describePod(seen, config)));
        var plan = Plan.of(new Status(web.complete()))
                .condition(web.readyCondition())
                .apply(new V1ServiceAccount().metadata(seen.childMeta("web")))
                .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("token")))
                        .password("token"))
                .apply(config)
                .apply(Resources.service(seen.childMeta("web"), labels, Map.of("http", PORT)))
                .apply(web)
                .apply(Resources.disruptionBudget(seen.childMeta("web"), labels, 1))
                .apply(describeIngress(seen))
                .apply(MONITOR, "front", new Monitor(spec.host()));
        if (spec.metrics()) {
            plan = plan.apply(Resources.service(seen.childMeta("metrics"), labels, Map.of("metrics", PORT)));
        }
        return plan.prune();
    }

    private static V1PodTemplateSpec describePod(Observed<Spec, Status> seen, V1ConfigMap config) {
        return new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta().putAnnotationsItem("config", Resources.contentHash(config)))
                .spec(new V1PodSpec()
                        .addVolumesItem(Pods.configMapVolume(
                                "config", config.getMetadata().getName()))
                        .addContainersItem(
                                new V1Container().name("main").image(seen.spec().image())));
    }

    private static V1Ingress describeIngress(Observed<Spec, Status> seen) {
        var service = new V1IngressServiceBackend()
                .name(seen.childMeta("web").getName())
                .port(new V1ServiceBackendPort().name("http"));
        var path =
                new V1HTTPIngressPath().path("/").pathType("Prefix").backend(new V1IngressBackend().service(service));
        return new V1Ingress()
                .metadata(seen.childMeta("web"))
                .spec(new V1IngressSpec()
                        .addRulesItem(new V1IngressRule()
                                .host(seen.spec().host())
                                .http(new V1HTTPIngressRuleValue().addPathsItem(path))));
    }
}
