package io.operatorlib;

import com.google.common.collect.Maps;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.RbacV1Subject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1CronJobSpec;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1HTTPIngressPath;
import io.kubernetes.client.openapi.models.V1HTTPIngressRuleValue;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1IngressBackend;
import io.kubernetes.client.openapi.models.V1IngressRule;
import io.kubernetes.client.openapi.models.V1IngressServiceBackend;
import io.kubernetes.client.openapi.models.V1IngressSpec;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1JobTemplateSpec;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimSpec;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudgetSpec;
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
import io.operatorlib.internal.declarations.InstanceLabel;
import io.operatorlib.internal.formats.ChildNames;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.secrets.GuessableValues;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Builders for the objects that most operators apply: workloads, Services, Ingresses, PersistentVolumeClaims,
 * PodDisruptionBudgets and RoleBindings.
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
 * <p>Services, StatefulSets and CronJobs need shorter names than your resources may have. If a name is not valid for its kind, the builder replaces its end by a
 * hash. It does the same with a value of a selector that has more than 63 characters. So take the name or the selector from the result where another object
 * refers to it.
 *
 * <p>For any other kind, such as a NetworkPolicy, build client-java's model yourself, with {@link Observed#childMeta} as its metadata.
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
     * <p>Names, labels and other metadata do not count, with one exception. People who may not read Secrets can read a pod template, and
     * must not be able to test guesses of a password against the hash. So the UID of an observed Secret counts, if the Secret has a value
     * that can be guessed. The hash then also changes when that Secret is created again, as in a restore. The UID does not count for a Secret
     * with only certificates, nor if any of the Secrets has a private key, or a {@linkplain GeneratedSecret generated value} of at least 12
     * characters. A user may overwrite such a value, so below 20 characters it must not look like words and numbers, as in {@code MyCompany2027}.
     *
     * <p>A Secret that your plan builds has no UID. If you have put a user's password into it, also pass the observed Secret that has the
     * password: {@code contentHash(List.of(rendered, login))}.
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
        var salts = new ArrayList<String>();
        boolean hasRandomValue = false;
        for (KubernetesObject object : objects) {
            Map<String, byte[]> content = content(object);
            if (object instanceof V1Secret secret && !hasRandomValue) {
                V1ObjectMeta meta = Objects.requireNonNullElseGet(secret.getMetadata(), V1ObjectMeta::new);
                hasRandomValue = hasRandomValue(meta, content);
                if (!hasRandomValue && meta.getUid() != null && hasGuessableValue(content)) {
                    salts.add(meta.getUid());
                }
            }
            digest.update(length(content.size()));
            content.forEach((key, value) -> {
                for (byte[] part : List.of(key.getBytes(StandardCharsets.UTF_8), value)) {
                    digest.update(length(part.length));
                    digest.update(part);
                }
            });
        }
        if (!hasRandomValue) {
            salts.forEach(uid -> digest.update(uid.getBytes(StandardCharsets.UTF_8)));
        }
        return HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES);
    }

    private static boolean hasRandomValue(V1ObjectMeta meta, Map<String, byte[]> content) {
        Map<String, String> annotations = Objects.requireNonNullElse(meta.getAnnotations(), Map.of());
        return content.entrySet().stream()
                .anyMatch(entry -> GuessableValues.isGenerated(annotations, entry.getKey(), entry.getValue())
                        || GuessableValues.hasPrivateKey(entry.getValue()));
    }

    private static boolean hasGuessableValue(Map<String, byte[]> content) {
        return content.entrySet().stream()
                .anyMatch(entry -> !GuessableValues.isHarmless(entry.getKey(), entry.getValue()));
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
     * @throws IllegalArgumentException if the selector is empty
     */
    public static V1Service service(V1ObjectMeta meta, Map<String, String> selector, Map<String, Integer> ports) {
        if (selector.isEmpty()) {
            throw new IllegalArgumentException("the Service " + meta.getName()
                    + " has an empty selector, so it would lead to no pod: pass the labels of its pods."
                    + " If you write its EndpointSlices yourself, build a V1Service");
        }
        var spec = new V1ServiceSpec().selector(shortenValues(selector));
        new TreeMap<>(ports)
                .forEach((name, number) -> spec.addPortsItem(new V1ServicePort()
                        .name(name)
                        .port(number)
                        .protocol("TCP")
                        .targetPort(new IntOrString(number))));
        return new V1Service()
                .metadata(rename(meta, name -> ChildNames.toDnsLabel(name, ChildNames.LONGEST_LABEL)))
                .spec(spec);
    }

    private static Map<String, String> shortenValues(Map<String, String> labels) {
        return new TreeMap<>(Maps.transformValues(labels, InstanceLabel::toValue));
    }

    /** The caller may use the same metadata for an object of another kind, so it stays as it is. */
    private static V1ObjectMeta rename(V1ObjectMeta meta, UnaryOperator<String> makeValid) {
        String name = Objects.requireNonNullElse(meta.getName(), "");
        String valid = makeValid.apply(name);
        return valid.equals(name)
                ? meta
                : Codec.SHARED.copyModel(V1ObjectMeta.class, meta).name(valid);
    }

    /**
     * A headless Service, which gives each selected pod a DNS name, ready or not: the members of a cluster must find each
     * other before any of them is ready.
     *
     * @param ports port numbers by port name; the pods listen on the same numbers
     * @throws IllegalArgumentException if the selector is empty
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
                        .selector(new V1LabelSelector().matchLabels(shortenValues(selector)))
                        .template(selected(template, selector)));
    }

    /**
     * A StatefulSet, built like a {@link #deployment}. For DNS names of its pods, set {@code serviceName} in its spec.
     *
     * <p>A name of 53 to 63 characters stays, because the API server accepts it, although Kubernetes can seldom create its pods.
     */
    public static V1StatefulSet statefulSet(
            V1ObjectMeta meta, Map<String, String> selector, int replicas, V1PodTemplateSpec template) {
        return new V1StatefulSet()
                .metadata(rename(
                        meta,
                        name -> name.length() <= ChildNames.LONGEST_LABEL && !name.contains(".")
                                ? name
                                : nameStatefulSet(name)))
                .spec(new V1StatefulSetSpec()
                        .replicas(replicas)
                        .selector(new V1LabelSelector().matchLabels(shortenValues(selector)))
                        .template(selected(template, selector)));
    }

    /**
     * A StatefulSet for the members of a cluster. It has the owner, the name and the selector of their {@linkplain #headlessService headless Service}, and
     * a name of more than 52 characters is shortened. Its pods start at the same time, because a member may need the others to become ready.
     *
     * <pre>{@code
     * var claim = Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "8Gi", null);
     * var set = Resources.statefulSet(service, 3, template, claim);
     * }</pre>
     *
     * @param claims the templates of each pod's claims. A container mounts one by the template's name
     */
    public static V1StatefulSet statefulSet(
            V1Service service, int replicas, V1PodTemplateSpec template, V1PersistentVolumeClaim... claims) {
        V1ObjectMeta meta = Codec.SHARED.copyModel(V1ObjectMeta.class, service.getMetadata());
        var selector =
                Objects.requireNonNull(Objects.requireNonNull(service.getSpec()).getSelector());
        var set = statefulSet(rename(meta, Resources::nameStatefulSet), selector, replicas, template);
        Objects.requireNonNull(set.getSpec())
                .serviceName(meta.getName())
                .podManagementPolicy("Parallel")
                .volumeClaimTemplates(new ArrayList<>(List.of(claims)));
        return set;
    }

    private static String nameStatefulSet(String name) {
        return ChildNames.toDnsLabel(name, ChildNames.LONGEST_PREFIX);
    }

    /**
     * A CronJob whose Jobs never run at the same time. A pod without a restart policy gets {@code Never}.
     *
     * @param schedule for example {@code 0 2 * * *}
     */
    public static V1CronJob cronJob(V1ObjectMeta meta, String schedule, V1PodTemplateSpec template) {
        var copy = Codec.SHARED.copyModel(V1PodTemplateSpec.class, template);
        if (copy.getSpec() != null && copy.getSpec().getRestartPolicy() == null) {
            copy.getSpec().restartPolicy("Never");
        }
        return new V1CronJob()
                .metadata(rename(meta, name -> ChildNames.shorten(name, ChildNames.LONGEST_PREFIX)))
                .spec(new V1CronJobSpec()
                        .schedule(schedule)
                        .concurrencyPolicy("Forbid")
                        .jobTemplate(new V1JobTemplateSpec().spec(new V1JobSpec().template(copy))));
    }

    /**
     * A PodDisruptionBudget that lets the drain of a node evict only so many of the selected pods at a time.
     *
     * @throws IllegalArgumentException if the selector is empty
     */
    public static V1PodDisruptionBudget disruptionBudget(
            V1ObjectMeta meta, Map<String, String> selector, int maxUnavailable) {
        if (selector.isEmpty()) {
            throw new IllegalArgumentException(
                    "the PodDisruptionBudget " + meta.getName()
                            + " has an empty selector, so it would cover all pods of its namespace: pass the labels of its pods");
        }
        return new V1PodDisruptionBudget()
                .metadata(meta)
                .spec(new V1PodDisruptionBudgetSpec()
                        .selector(new V1LabelSelector().matchLabels(shortenValues(selector)))
                        .maxUnavailable(new IntOrString(maxUnavailable)));
    }

    private static V1PodTemplateSpec selected(V1PodTemplateSpec template, Map<String, String> selector) {
        var copy = Codec.SHARED.copyModel(V1PodTemplateSpec.class, template);
        var meta = Objects.requireNonNullElseGet(copy.getMetadata(), V1ObjectMeta::new);
        var labels = new TreeMap<String, String>(Objects.requireNonNullElse(meta.getLabels(), Map.of()));
        labels.putAll(shortenValues(selector));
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
