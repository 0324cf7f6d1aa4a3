package com.example.remote;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapVolumeSource;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1DeploymentStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.MinLength;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.Rule;
import io.operatorlib.external.Comparison;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Keeps a web page, and the Deployment that serves it, in the cluster of a kubeconfig. */
final class RemoteSiteOperator {
    /**
     * @param cluster the name of a Secret with the key {@code kubeconfig}
     * @param targetNamespace a namespace of that cluster
     * @param replicas with 0, the Deployment is deleted
     */
    @Rule(
            value = "self.cluster == oldSelf.cluster && self.targetNamespace == oldSelf.targetNamespace",
            message = "a site cannot move: create another one")
    record RemoteSiteSpec(
            @MinLength(1) @MaxLength(253) String cluster,
            @MinLength(1) @MaxLength(63) String targetNamespace,
            String text,
            @MinLength(1) String image,
            @Minimum(0) int replicas) {}

    record RemoteSiteStatus(int readyReplicas) {}

    static final Kind<RemoteSiteSpec, RemoteSiteStatus> SITE =
            Kind.of("example.com", "v1", "RemoteSite", RemoteSiteSpec.class, RemoteSiteStatus.class);

    // region remote-kinds
    record Page(String text) {}

    record Web(String image, int replicas, int ready) {}

    static final ExternalKind<Page> PAGE =
            ExternalKind.of("ConfigMap", Page.class).holdsNoData().comparing(Page::text);
    static final ExternalKind<Web> WEB = ExternalKind.of("Deployment", Web.class)
            .holdsNoData()
            .comparedBy((found, wanted) -> Comparison.asWanted()
                    .updateIf(!found.image().equals(wanted.image()), "image")
                    .updateIf(found.replicas() != wanted.replicas(), "number of replicas")
                    .waitIf(found.ready() < wanted.replicas(), "not all replicas are ready"));
    // endregion

    private static final String FILE = "index.html";
    private static final String CONTAINER = "web";

    private RemoteSiteOperator() {}

    static Operator operator(ExternalClient<Page> pages, ExternalClient<Web> webs) {
        // region remote-system
        var clusters = ExternalSystem.of(SITE, "example.com/remote", (hub, meta) -> hub + "/remotesites/" + meta.key())
                .credentials(site -> site.spec().cluster())
                .server(site -> site.meta().namespace() + "/" + site.spec().cluster())
                .kind(PAGE, pages)
                .kind(WEB, webs)
                .deadline(Duration.ofSeconds(10))
                .keptIf(site -> site.meta().annotations().containsKey("example.com/cluster-is-gone"));
        // endregion
        return Operator.named("remote-site-operator")
                .crd(Crd.hub(SITE))
                .controller(Controller.of(SITE).manages(clusters).reconcile(RemoteSiteOperator::reconcile));
    }

    // region remote-plan
    static Plan<RemoteSiteStatus> reconcile(Observed<RemoteSiteSpec, RemoteSiteStatus> seen) {
        String name = seen.meta().name();
        RemoteSiteSpec spec = seen.spec();
        int ready = WEB.find(seen, name).map(Web::ready).orElse(0);

        var plan = Plan.of(new RemoteSiteStatus(ready)).apply(PAGE, name, new Page(spec.text()));
        if (spec.replicas() > 0) {
            plan = plan.apply(WEB, name, new Web(spec.image(), spec.replicas(), 0));
        }
        return plan.prune(WEB).condition(Condition.ready(true, "Applied", "the other cluster has the site"));
    }
    // endregion

    static ExternalClient<Page> pages(Function<String, KubeApi> connect) {
        return new RemoteObjects<>(
                connect,
                V1ConfigMap.class,
                (meta, page) -> new V1ConfigMap().metadata(meta).data(Map.of(FILE, page.text())),
                map -> new Page(map.getData() == null ? "" : map.getData().getOrDefault(FILE, "")));
    }

    static ExternalClient<Web> webs(Function<String, KubeApi> connect) {
        return new RemoteObjects<>(connect, V1Deployment.class, RemoteSiteOperator::build, RemoteSiteOperator::read);
    }

    private static V1Deployment build(V1ObjectMeta meta, Web web) {
        String name = requireNonNull(meta.getName());
        var pod = new V1PodSpec()
                .addVolumesItem(new V1Volume().name("page").configMap(new V1ConfigMapVolumeSource().name(name)))
                .addContainersItem(new V1Container()
                        .name(CONTAINER)
                        .image(web.image())
                        .addVolumeMountsItem(new V1VolumeMount().name("page").mountPath("/www")));
        return Resources.deployment(meta, Map.of("site", name), web.replicas(), new V1PodTemplateSpec().spec(pod));
    }

    private static Web read(V1Deployment deployment) {
        V1DeploymentSpec spec = requireNonNull(deployment.getSpec());
        String image = requireNonNull(spec.getTemplate().getSpec()).getContainers().stream()
                .filter(container -> container.getName().equals(CONTAINER))
                .map(container -> requireNonNullElse(container.getImage(), ""))
                .findFirst()
                .orElse("");
        return new Web(image, requireNonNullElse(spec.getReplicas(), 0), countReady(deployment));
    }

    /** The pods of the present spec that are certainly ready: any former pod may be among the ready ones. */
    private static int countReady(V1Deployment deployment) {
        V1DeploymentStatus status = requireNonNullElse(deployment.getStatus(), new V1DeploymentStatus());
        if (!Objects.equals(
                status.getObservedGeneration(), deployment.getMetadata().getGeneration())) {
            return 0;
        }
        int former = requireNonNullElse(status.getReplicas(), 0) - requireNonNullElse(status.getUpdatedReplicas(), 0);
        return Math.max(0, requireNonNullElse(status.getReadyReplicas(), 0) - former);
    }
}
