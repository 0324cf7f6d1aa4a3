package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.RbacV1Subject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimSpec;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1RoleRef;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServicePort;
import io.kubernetes.client.openapi.models.V1ServiceSpec;
import io.kubernetes.client.openapi.models.V1VolumeResourceRequirements;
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

/** Builds what many operators need: Services, PersistentVolumeClaims, RoleBindings, and hashes of configuration. */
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
