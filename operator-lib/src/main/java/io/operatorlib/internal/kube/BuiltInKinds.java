package io.operatorlib.internal.kube;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Kind;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The built-in kinds of Kubernetes, by the model classes of client-java. They are listed here, because the classes do
 * not contain the group, the plural or the scope.
 */
public final class BuiltInKinds {
    // kind, plural, scope if it is the cluster, versions if there are others than v1
    private static final Map<String, String> BY_GROUP = Map.ofEntries(
            Map.entry("", """
                    ComponentStatus componentstatuses cluster
                    ConfigMap configmaps
                    Endpoints endpoints
                    Event events
                    LimitRange limitranges
                    Namespace namespaces cluster
                    Node nodes cluster
                    PersistentVolume persistentvolumes cluster
                    PersistentVolumeClaim persistentvolumeclaims
                    Pod pods
                    PodTemplate podtemplates
                    ReplicationController replicationcontrollers
                    ResourceQuota resourcequotas
                    Secret secrets
                    Service services
                    ServiceAccount serviceaccounts
                    """),
            Map.entry("admissionregistration.k8s.io", """
                    MutatingAdmissionPolicy mutatingadmissionpolicies cluster v1 v1alpha1 v1beta1
                    MutatingAdmissionPolicyBinding mutatingadmissionpolicybindings cluster v1 v1alpha1 v1beta1
                    MutatingWebhookConfiguration mutatingwebhookconfigurations cluster
                    ValidatingAdmissionPolicy validatingadmissionpolicies cluster
                    ValidatingAdmissionPolicyBinding validatingadmissionpolicybindings cluster
                    ValidatingWebhookConfiguration validatingwebhookconfigurations cluster
                    """),
            Map.entry("apiextensions.k8s.io", """
                    CustomResourceDefinition customresourcedefinitions cluster
                    """),
            Map.entry("apiregistration.k8s.io", """
                    APIService apiservices cluster
                    """),
            Map.entry("apps", """
                    ControllerRevision controllerrevisions
                    DaemonSet daemonsets
                    Deployment deployments
                    ReplicaSet replicasets
                    StatefulSet statefulsets
                    """),
            Map.entry("autoscaling", """
                    HorizontalPodAutoscaler horizontalpodautoscalers v1 v2
                    """),
            Map.entry("batch", """
                    CronJob cronjobs
                    Job jobs
                    """),
            Map.entry("certificates.k8s.io", """
                    CertificateSigningRequest certificatesigningrequests cluster
                    ClusterTrustBundle clustertrustbundles cluster v1alpha1 v1beta1
                    PodCertificateRequest podcertificaterequests v1beta1
                    """),
            Map.entry("coordination.k8s.io", """
                    Lease leases
                    LeaseCandidate leasecandidates v1alpha2 v1beta1
                    """),
            Map.entry("discovery.k8s.io", """
                    EndpointSlice endpointslices
                    """),
            Map.entry("events.k8s.io", """
                    Event events
                    """),
            Map.entry("flowcontrol.apiserver.k8s.io", """
                    FlowSchema flowschemas cluster
                    PriorityLevelConfiguration prioritylevelconfigurations cluster
                    """),
            Map.entry("internal.apiserver.k8s.io", """
                    StorageVersion storageversions cluster v1alpha1
                    """),
            Map.entry("networking.k8s.io", """
                    IPAddress ipaddresses cluster v1 v1beta1
                    Ingress ingresses
                    IngressClass ingressclasses cluster
                    NetworkPolicy networkpolicies
                    ServiceCIDR servicecidrs cluster v1 v1beta1
                    """),
            Map.entry("node.k8s.io", """
                    RuntimeClass runtimeclasses cluster
                    """),
            Map.entry("policy", """
                    PodDisruptionBudget poddisruptionbudgets
                    """),
            Map.entry("rbac.authorization.k8s.io", """
                    ClusterRole clusterroles cluster
                    ClusterRoleBinding clusterrolebindings cluster
                    Role roles
                    RoleBinding rolebindings
                    """),
            Map.entry("resource.k8s.io", """
                    DeviceClass deviceclasses cluster v1 v1beta1 v1beta2
                    DeviceTaintRule devicetaintrules cluster v1alpha3 v1beta2
                    ResourceClaim resourceclaims v1 v1beta1 v1beta2
                    ResourceClaimTemplate resourceclaimtemplates v1 v1beta1 v1beta2
                    ResourcePoolStatusRequest resourcepoolstatusrequests cluster v1alpha3
                    ResourceSlice resourceslices cluster v1 v1beta1 v1beta2
                    """),
            Map.entry("scheduling.k8s.io", """
                    PodGroup podgroups v1alpha2
                    PriorityClass priorityclasses cluster
                    Workload workloads v1alpha2
                    """),
            Map.entry("storage.k8s.io", """
                    CSIDriver csidrivers cluster
                    CSINode csinodes cluster
                    CSIStorageCapacity csistoragecapacities
                    StorageClass storageclasses cluster
                    VolumeAttachment volumeattachments cluster
                    VolumeAttributesClass volumeattributesclasses cluster v1 v1beta1
                    """),
            Map.entry("storagemigration.k8s.io", """
                    StorageVersionMigration storageversionmigrations cluster v1beta1
                    """));

    private static final String MODELS = "io.kubernetes.client.openapi.models.";

    /** By the full name of the model class. */
    private static final Map<String, KindRef> BY_CLASS = byClass();

    /** Two kinds are equal whatever their plurals and scopes, so this finds the true ones. */
    private static final Map<KindRef, KindRef> BY_KIND =
            BY_CLASS.values().stream().collect(Collectors.toMap(kind -> kind, kind -> kind));

    private BuiltInKinds() {}

    private static Map<String, KindRef> byClass() {
        var kinds = new HashMap<String, KindRef>();
        BY_GROUP.forEach((group, lines) -> lines.lines().forEach(line -> {
            var words = new ArrayList<>(List.of(line.trim().split(" ")));
            boolean namespaced = !words.remove("cluster");
            var versions = words.size() > 2 ? words.subList(2, words.size()) : List.of("v1");
            for (String version : versions) {
                var kind = new KindRef(group, version, words.get(0), words.get(1), namespaced);
                kinds.put(MODELS + className(kind), kind);
            }
        }));
        return Map.copyOf(kinds);
    }

    /** The simple name of the model class. Where a name would be that of two classes, the group comes first. */
    private static String className(KindRef kind) {
        String name = "V" + kind.version().substring(1) + kind.kind();
        return switch (name) {
            case "V1Event" -> (kind.group().isEmpty() ? "Core" : "Events") + name;
            case "V1ResourceClaim" -> "Resource" + name;
            default -> name;
        };
    }

    /**
     * The kind of a model class.
     *
     * @throws IllegalArgumentException if the class is not the model of a known built-in kind
     */
    public static KindRef of(Class<?> type) {
        return find(type)
                .orElseThrow(() -> new IllegalArgumentException(type.getName() + " is not a kind of Kubernetes itself:"
                        + " name its group and version with Kind.of(...) or ModelKind.of(...)"));
    }

    /** The kind of a model class; empty if it is not known here. */
    public static Optional<KindRef> find(Class<?> type) {
        return Optional.ofNullable(BY_CLASS.get(type.getName()));
    }

    /** The model class of a kind; empty if it is not built in, or if this version of client-java lacks it. */
    public static Optional<Class<? extends KubernetesObject>> findModel(KindRef kind) {
        if (known(kind).isEmpty()) {
            return Optional.empty();
        }
        try {
            Class<?> model = Class.forName(MODELS + className(kind));
            return Optional.of(model.asSubclass(KubernetesObject.class));
        } catch (ClassNotFoundException _) {
            return Optional.empty();
        }
    }

    /** The built-in kind with the same group, version and name. */
    public static Optional<KindRef> known(KindRef kind) {
        return Optional.ofNullable(BY_KIND.get(kind));
    }

    /** All built-in kinds, ordered by group and plural. */
    public static List<KindRef> all() {
        var all = new ArrayList<>(BY_CLASS.values());
        all.sort((a, b) -> a.toString().compareTo(b.toString()));
        return List.copyOf(all);
    }

    /** The typed kind of a model class. In a kind without a spec, the whole object takes the place of the spec. */
    public static <S, T> Kind<S, T> kind(Class<? extends KubernetesObject> type) {
        KindRef ref = of(type);
        Type spec = getter(type, "getSpec").orElse(type);
        Type status = getter(type, "getStatus").orElse(Void.class);
        return new Kind<>(ref.group(), ref.version(), ref.kind(), ref.plural(), ref.namespaced(), spec, status);
    }

    private static Optional<Type> getter(Class<?> type, String name) {
        try {
            return Optional.of(type.getMethod(name).getGenericReturnType());
        } catch (NoSuchMethodException _) {
            return Optional.empty();
        }
    }
}
