package com.example.portal;

import static java.util.Objects.requireNonNull;

import com.example.portal.PortalApi.PortalSpec;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerPort;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.UntypedKind;
import java.util.List;
import java.util.Map;

/** The desired objects of one Portal. */
record PortalChildren(Observed<?, ?> seen, String name, PortalSpec spec) {
    static final String INSTANCE = "app.kubernetes.io/instance";
    static final UntypedKind MONITOR = UntypedKind.of("monitoring.coreos.com/v1", "ServiceMonitor", "servicemonitors");
    static final UntypedKind ROUTE = UntypedKind.of("route.openshift.io/v1", "Route", "routes");

    Map<String, String> labels() {
        return Map.of(PortalOperator.MANAGED_BY, PortalOperator.NAME, INSTANCE, name);
    }

    V1ObjectMeta meta(String suffix) {
        return seen.ownedMeta(name + suffix).labels(labels());
    }

    GeneratedSecret adminSecret() {
        var secret = new V1Secret().metadata(meta("-admin")).type("kubernetes.io/basic-auth");
        return GeneratedSecret.of(secret.putStringDataItem("username", "admin")).password("password");
    }

    V1Service service() {
        return Resources.service(meta(""), labels(), Map.of("http", 8080, "metrics", 9000));
    }

    V1Service discovery() {
        return Resources.headlessService(meta("-discovery"), labels(), Map.of("cluster", 7800));
    }

    V1StatefulSet statefulSet() {
        var container = new V1Container()
                .name("portal")
                .image(spec.image())
                .addArgsItem("start")
                .addPortsItem(new V1ContainerPort().name("http").containerPort(8080))
                .addEnvItem(Pods.envFromSecret("ADMIN_PASSWORD", name + "-admin", "password"))
                .resources(new V1ResourceRequirements().putRequestsItem("memory", new Quantity("512Mi")))
                .readinessProbe(Pods.httpProbe("/ready", 8080));
        var pod = new V1PodSpec().addContainersItem(container);
        var template = new V1PodTemplateSpec().spec(pod);
        if (spec.tlsSecret() != null) {
            pod.addVolumesItem(Pods.secretVolume("tls", spec.tlsSecret()));
            container.addVolumeMountsItem(new V1VolumeMount().name("tls").mountPath("/tls"));
            String hash = Resources.contentHash(seen.watched(V1Secret.class));
            template.metadata(new V1ObjectMeta().putAnnotationsItem(PortalApi.GROUP + "/tls-hash", hash));
        }
        var merged = spec.podTemplate().mergedOver(template);
        var set = Resources.statefulSet(meta(""), labels(), spec.instances(), merged);
        requireNonNull(set.getSpec()).serviceName(name + "-discovery").podManagementPolicy("Parallel");
        return set;
    }

    /** A Route where the cluster has that kind, as OpenShift does, and otherwise an Ingress. */
    KubernetesObject ingress() {
        var meta = meta("").annotations(spec.ingress().annotations());
        if (seen.served(ROUTE)) {
            var route = Map.of("host", requireNonNull(spec.hostname()), "to", Map.of("kind", "Service", "name", name));
            return ROUTE.object(meta, Map.of("spec", route));
        }
        var ingress = Resources.ingress(meta, spec.hostname(), name, "http");
        requireNonNull(ingress.getSpec()).ingressClassName(spec.ingress().className());
        return ingress;
    }

    KubernetesObject monitor() {
        String interval = spec.monitoring().interval().toSeconds() + "s";
        var endpoints = List.of(Map.of("port", "metrics", "interval", interval));
        var monitor = Map.of("selector", Map.of("matchLabels", labels()), "endpoints", endpoints);
        return MONITOR.object(meta(""), Map.of("spec", monitor));
    }
}
