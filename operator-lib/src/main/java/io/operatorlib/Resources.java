package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.RbacV1Subject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1HTTPIngressPath;
import io.kubernetes.client.openapi.models.V1HTTPIngressRuleValue;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1IngressBackend;
import io.kubernetes.client.openapi.models.V1IngressRule;
import io.kubernetes.client.openapi.models.V1IngressServiceBackend;
import io.kubernetes.client.openapi.models.V1IngressSpec;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1RoleRef;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceBackendPort;
import io.kubernetes.client.openapi.models.V1ServicePort;
import io.kubernetes.client.openapi.models.V1ServiceSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.kubernetes.client.openapi.models.V1VolumeResourceRequirements;
import io.operatorlib.internal.json.Codec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builders for the objects that most operators apply: workloads, Services, Ingresses, PersistentVolumeClaims and
 * RoleBindings.
 *
 * <pre>{@code
 * var labels = Map.of("site", seen.meta().name());
 * return plan.apply(Resources.deployment(seen.childMeta("web"), labels, 2, template))
 *         .apply(Resources.service(seen.childMeta("web"), labels, Map.of("http", 8080)));
 * }</pre>
 *
 * <p>The results are ordinary client-java models, so you can set further fields before you apply them. {@link Pods}
 * builds the parts of a pod, and {@link #contentHash(List)} helps to restart pods when their configuration changes.
 *
 * <p>For any other kind, such as a PodDisruptionBudget, build client-java's model yourself, with {@link Observed#childMeta} as its metadata.
 */
public final class Resources {
    /** 128 bits: no collision by chance, and short enough for a label. */
    private static final int HASH_BYTES = 16;

    private Resources() {}

    /**
     * A hash of the content of ConfigMaps and Secrets, which is the same in every process and release. In an annotation of a
     * pod template, it rolls the pods out when the content changes:
     *
     * <pre>{@code
     * template.getMetadata().putAnnotationsItem("example.com/config", Resources.contentHash(List.of(config, tls)));
     * }</pre>
     *
     * <p>Names, labels and other metadata do not count. A reader of the hash can test guesses of the content, so it does not
     * hide a short password.
     *
     * @param objects the order counts
     * @return 32 hexadecimal digits
     * @throws IllegalArgumentException if an object is neither a {@code V1ConfigMap} nor a {@code V1Secret}
     */
    public static String contentHash(List<? extends KubernetesObject> objects) {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
        for (KubernetesObject object : objects) {
            Map<String, byte[]> content = content(object);
            digest.update(length(content.size()));
            content.forEach((key, value) -> {
                for (byte[] part : List.of(key.getBytes(StandardCharsets.UTF_8), value)) {
                    digest.update(length(part.length));
                    digest.update(part);
                }
            });
        }
        return HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES);
    }

    /** The {@linkplain #contentHash(List) hash} of one ConfigMap or Secret. */
    public static String contentHash(KubernetesObject object) {
        return contentHash(List.of(object));
    }

    private static Map<String, byte[]> content(KubernetesObject object) {
        if (object instanceof V1ConfigMap map) {
            return content(map.getBinaryData(), map.getData());
        }
        if (object instanceof V1Secret secret) {
            return content(secret.getData(), secret.getStringData());
        }
        throw new IllegalArgumentException("only a V1ConfigMap or a V1Secret has content to hash, not a "
                + object.getClass().getSimpleName());
    }

    private static Map<String, byte[]> content(
            @Nullable Map<String, byte[]> bytes, @Nullable Map<String, String> texts) {
        var content = new TreeMap<String, byte[]>(bytes == null ? Map.of() : bytes);
        if (texts != null) {
            texts.forEach((key, text) -> content.put(key, text.getBytes(StandardCharsets.UTF_8)));
        }
        return content;
    }

    private static byte[] length(int length) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(length).array();
    }

    /**
     * A Service with a cluster IP, which leads clients to the selected pods that are ready.
     *
     * @param ports port numbers by port name; the pods listen on the same numbers
     */
    public static V1Service service(V1ObjectMeta meta, Map<String, String> selector, Map<String, Integer> ports) {
        var spec = new V1ServiceSpec().selector(selector);
        new TreeMap<>(ports)
                .forEach((name, number) -> spec.addPortsItem(new V1ServicePort()
                        .name(name)
                        .port(number)
                        .protocol("TCP")
                        .targetPort(new IntOrString(number))));
        return new V1Service().metadata(meta).spec(spec);
    }

    /**
     * A headless Service, which gives each selected pod a DNS name, ready or not: the members of a cluster must find each
     * other before any of them is ready.
     *
     * @param ports port numbers by port name; the pods listen on the same numbers
     */
    public static V1Service headlessService(
            V1ObjectMeta meta, Map<String, String> selector, Map<String, Integer> ports) {
        var service = service(meta, selector, ports);
        Objects.requireNonNull(service.getSpec()).clusterIP("None").publishNotReadyAddresses(true);
        return service;
    }

    /**
     * An Ingress that leads all paths of a host to a Service.
     *
     * @param host null for all hosts
     * @param port the name of the Service's port
     */
    public static V1Ingress ingress(V1ObjectMeta meta, @Nullable String host, String service, String port) {
        var backend = new V1IngressServiceBackend().name(service).port(new V1ServiceBackendPort().name(port));
        var path =
                new V1HTTPIngressPath().path("/").pathType("Prefix").backend(new V1IngressBackend().service(backend));
        var rule = new V1IngressRule().host(host).http(new V1HTTPIngressRuleValue().addPathsItem(path));
        return new V1Ingress().metadata(meta).spec(new V1IngressSpec().addRulesItem(rule));
    }

    /**
     * A Deployment with a copy of the template. The selector's labels are added to the copy last, so a user's
     * {@link PartialPodTemplate} cannot break the selector.
     */
    public static V1Deployment deployment(
            V1ObjectMeta meta, Map<String, String> selector, int replicas, V1PodTemplateSpec template) {
        return new V1Deployment()
                .metadata(meta)
                .spec(new V1DeploymentSpec()
                        .replicas(replicas)
                        .selector(new V1LabelSelector().matchLabels(new TreeMap<>(selector)))
                        .template(selected(template, selector)));
    }

    /** A StatefulSet, built like a {@link #deployment}. For DNS names of its pods, set {@code serviceName} in its spec. */
    public static V1StatefulSet statefulSet(
            V1ObjectMeta meta, Map<String, String> selector, int replicas, V1PodTemplateSpec template) {
        return new V1StatefulSet()
                .metadata(meta)
                .spec(new V1StatefulSetSpec()
                        .replicas(replicas)
                        .selector(new V1LabelSelector().matchLabels(new TreeMap<>(selector)))
                        .template(selected(template, selector)));
    }

    private static V1PodTemplateSpec selected(V1PodTemplateSpec template, Map<String, String> selector) {
        var copy = Codec.SHARED.copyModel(V1PodTemplateSpec.class, template);
        var meta = Objects.requireNonNullElseGet(copy.getMetadata(), V1ObjectMeta::new);
        var labels = new TreeMap<String, String>(Objects.requireNonNullElse(meta.getLabels(), Map.of()));
        labels.putAll(selector);
        return copy.metadata(meta.labels(labels));
    }

    /**
     * A PersistentVolumeClaim for one pod, with access mode {@code ReadWriteOnce}.
     *
     * @param size for example {@code 8Gi}
     * @param storageClass null for the cluster's default
     */
    public static V1PersistentVolumeClaim persistentVolumeClaim(
            V1ObjectMeta meta, String size, @Nullable String storageClass) {
        return new V1PersistentVolumeClaim()
                .metadata(meta)
                .spec(new V1PersistentVolumeClaimSpec()
                        .addAccessModesItem("ReadWriteOnce")
                        .storageClassName(storageClass)
                        .resources(new V1VolumeResourceRequirements()
                                .requests(Map.of("storage", Quantity.fromString(size)))));
    }

    /**
     * A RoleBinding that gives a ServiceAccount the permissions of a ClusterRole, in the namespace of both.
     *
     * @param meta its name is also the name of the ServiceAccount
     */
    public static V1RoleBinding roleBinding(V1ObjectMeta meta, String clusterRole) {
        return new V1RoleBinding()
                .metadata(meta)
                .roleRef(new V1RoleRef()
                        .apiGroup("rbac.authorization.k8s.io")
                        .kind("ClusterRole")
                        .name(clusterRole))
                .addSubjectsItem(new RbacV1Subject()
                        .kind("ServiceAccount")
                        .namespace(meta.getNamespace())
                        .name(meta.getName()));
    }
}
