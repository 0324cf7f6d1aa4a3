package io.operatorlib.testing.apiserver.internal.schema;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Information that client-java's model classes lack: defaults that do not depend on other fields, and merge behaviour.
 * By type and field.
 *
 */
final class ModelTables {
    /** Default values in JSON, by type and field. */
    private static final Map<String, JsonElement> DEFAULTS = table("""
            DeploymentSpec.template {}
            ReplicaSetSpec.template {}
            StatefulSetSpec.template {}
            DaemonSetSpec.template {}
            JobSpec.template {}
            JobTemplateSpec.metadata {}
            JobTemplateSpec.spec {}
            PodTemplateSpec.metadata {}
            PodTemplateSpec.spec {}
            PodSpec.restartPolicy "Always"
            PodSpec.dnsPolicy "ClusterFirst"
            PodSpec.terminationGracePeriodSeconds 30
            PodSpec.securityContext {}
            PodSpec.schedulerName "default-scheduler"
            Container.terminationMessagePath "/dev/termination-log"
            Container.terminationMessagePolicy "File"
            Container.resources {}
            EphemeralContainer.terminationMessagePath "/dev/termination-log"
            EphemeralContainer.terminationMessagePolicy "File"
            EphemeralContainer.resources {}
            ContainerPort.protocol "TCP"
            Probe.timeoutSeconds 1
            Probe.periodSeconds 10
            Probe.successThreshold 1
            Probe.failureThreshold 3
            HTTPGetAction.path "/"
            HTTPGetAction.scheme "HTTP"
            GRPCAction.service ""
            SecretVolumeSource.defaultMode 420
            ConfigMapVolumeSource.defaultMode 420
            DownwardAPIVolumeSource.defaultMode 420
            ProjectedVolumeSource.defaultMode 420
            ServiceAccountTokenProjection.expirationSeconds 3600
            HostPathVolumeSource.type ""
            ObjectFieldSelector.apiVersion "v1"
            ServiceSpec.sessionAffinity "None"
            ServiceSpec.type "ClusterIP"
            ServicePort.protocol "TCP"
            DeploymentSpec.replicas 1
            DeploymentSpec.revisionHistoryLimit 10
            DeploymentSpec.progressDeadlineSeconds 600
            DeploymentSpec.strategy {}
            DeploymentStrategy.type "RollingUpdate"
            ReplicaSetSpec.replicas 1
            StatefulSetSpec.replicas 1
            StatefulSetSpec.podManagementPolicy "OrderedReady"
            StatefulSetSpec.updateStrategy {}
            StatefulSetSpec.revisionHistoryLimit 10
            StatefulSetSpec.persistentVolumeClaimRetentionPolicy {}
            StatefulSetUpdateStrategy.type "RollingUpdate"
            StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted "Retain"
            StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled "Retain"
            DaemonSetSpec.updateStrategy {}
            DaemonSetSpec.revisionHistoryLimit 10
            DaemonSetUpdateStrategy.type "RollingUpdate"
            CronJobSpec.concurrencyPolicy "Allow"
            CronJobSpec.suspend false
            CronJobSpec.successfulJobsHistoryLimit 3
            CronJobSpec.failedJobsHistoryLimit 1
            PersistentVolumeClaimSpec.volumeMode "Filesystem"
            PersistentVolumeClaimSpec.resources {}
            PersistentVolumeSpec.volumeMode "Filesystem"
            PersistentVolumeSpec.persistentVolumeReclaimPolicy "Retain"
            StorageClass.reclaimPolicy "Delete"
            StorageClass.volumeBindingMode "Immediate"
            Secret.type "Opaque"
            CoreV1Event.source {}
            CoreV1Event.reportingComponent ""
            CoreV1Event.reportingInstance ""
            EndpointPort.protocol "TCP"
            EndpointPort.name ""
            CoreV1EndpointPort.protocol "TCP"
            NetworkPolicyPort.protocol "TCP"
            PriorityClass.preemptionPolicy "PreemptLowerPriority"
            CustomResourceDefinitionSpec.conversion {"strategy":"None"}
            ValidatingWebhook.failurePolicy "Fail"
            ValidatingWebhook.matchPolicy "Equivalent"
            ValidatingWebhook.namespaceSelector {}
            ValidatingWebhook.objectSelector {}
            ValidatingWebhook.timeoutSeconds 10
            MutatingWebhook.failurePolicy "Fail"
            MutatingWebhook.matchPolicy "Equivalent"
            MutatingWebhook.namespaceSelector {}
            MutatingWebhook.objectSelector {}
            MutatingWebhook.reinvocationPolicy "Never"
            MutatingWebhook.timeoutSeconds 10
            RuleWithOperations.scope "*"
            NamedRuleWithOperations.scope "*"
            AdmissionregistrationV1ServiceReference.port 443
            ApiregistrationV1ServiceReference.port 443
            MutatingAdmissionPolicySpec.failurePolicy "Fail"
            ValidatingAdmissionPolicySpec.failurePolicy "Fail"
            MatchResources.matchPolicy "Equivalent"
            MatchResources.namespaceSelector {}
            MatchResources.objectSelector {}
            ReplicationControllerSpec.replicas 1
            HorizontalPodAutoscalerSpec.minReplicas 1
            IngressClassParametersReference.scope "Cluster"
            FlowSchemaSpec.matchingPrecedence 1000
            LimitedPriorityLevelConfiguration.nominalConcurrencyShares 30
            LimitedPriorityLevelConfiguration.lendablePercent 0
            ExemptPriorityLevelConfiguration.nominalConcurrencyShares 0
            ExemptPriorityLevelConfiguration.lendablePercent 0
            QueuingConfiguration.queues 64
            QueuingConfiguration.handSize 8
            QueuingConfiguration.queueLengthLimit 50
            ExactDeviceRequest.allocationMode "ExactCount"
            DeviceSubRequest.allocationMode "ExactCount"
            DeviceToleration.operator "Equal"
            ResourceClaimTemplateSpec.metadata {}
            ResourcePool.generation 0
            CSIDriverSpec.attachRequired true
            CSIDriverSpec.podInfoOnMount false
            CSIDriverSpec.storageCapacity false
            CSIDriverSpec.fsGroupPolicy "ReadWriteOnceWithFSType"
            CSIDriverSpec.volumeLifecycleModes ["Persistent"]
            CSIDriverSpec.requiresRepublish false
            CSIDriverSpec.seLinuxMount false
            CSIDriverSpec.preventPodSchedulingIfMissing false
            """);

    /** Keys of list maps by type and field, followed by the merge key of strategic merge patches if it differs. */
    private static final Map<String, String> LIST_MAPS = words("""
            MutatingWebhook.matchConditions name
            MutatingWebhookConfiguration.webhooks name
            ValidatingWebhook.matchConditions name
            ValidatingWebhookConfiguration.webhooks name
            ValidatingAdmissionPolicySpec.matchConditions name
            ValidatingAdmissionPolicySpec.variables name
            ValidatingAdmissionPolicyStatus.conditions type -
            MutatingAdmissionPolicySpec.matchConditions name
            StorageVersionMigrationStatus.conditions type
            PodCertificateRequestStatus.conditions type
            DeviceTaintRuleStatus.conditions type
            APIServiceStatus.conditions type
            CertificateSigningRequestStatus.conditions type -
            CustomResourceDefinitionStatus.conditions type -
            DaemonSetStatus.conditions type
            DeploymentStatus.conditions type
            HorizontalPodAutoscalerStatus.conditions type
            NamespaceStatus.conditions type
            NodeStatus.conditions type
            PersistentVolumeClaimStatus.conditions type
            PodDisruptionBudgetStatus.conditions type
            PodStatus.conditions type
            ReplicaSetStatus.conditions type
            ReplicationControllerStatus.conditions type
            ServiceStatus.conditions type
            StatefulSetStatus.conditions type
            Container.env name
            Container.ports containerPort,protocol containerPort
            Container.volumeDevices devicePath
            Container.volumeMounts mountPath
            EphemeralContainer.env name
            EphemeralContainer.ports containerPort,protocol containerPort
            EphemeralContainer.volumeDevices devicePath
            EphemeralContainer.volumeMounts mountPath
            ContainerStatus.allocatedResourcesStatus name
            ContainerStatus.volumeMounts mountPath
            NodeStatus.addresses type
            PodSpec.containers name
            PodSpec.ephemeralContainers name
            PodSpec.hostAliases ip
            PodSpec.imagePullSecrets name
            PodSpec.initContainers name
            PodSpec.resourceClaims name
            PodSpec.schedulingGates name
            PodSpec.topologySpreadConstraints topologyKey,whenUnsatisfiable topologyKey
            PodSpec.volumes name
            PodStatus.podIPs ip
            PodStatus.resourceClaimStatuses name
            ResourceRequirements.claims name -
            ResourceStatus.resources resourceID -
            ServiceAccount.secrets name
            ServiceSpec.ports port,protocol port
            CSINodeSpec.drivers name
            FlowSchemaStatus.conditions type
            PriorityLevelConfigurationStatus.conditions type
            ServiceCIDRStatus.conditions type
            ResourceClaimStatus.reservedFor uid
            ResourceClaimStatus.devices driver,device,pool,shareID -
            AllocatedDeviceStatus.conditions type -
            ComponentStatus.conditions type
            JSONSchemaProps.x-kubernetes-validations rule
            ObjectMeta.ownerReferences uid
            """);

    /** Lists of scalars with separate owners. */
    private static final Set<String> SETS = Set.of(
            "ObjectMeta.finalizers",
            "NodeSpec.podCIDRs",
            "Endpoint.addresses",
            "CSIDriverSpec.volumeLifecycleModes",
            "ResourcePolicyRule.verbs",
            "ResourcePolicyRule.apiGroups",
            "ResourcePolicyRule.resources",
            "ResourcePolicyRule.namespaces",
            "NonResourcePolicyRule.verbs",
            "NonResourcePolicyRule.nonResourceURLs",
            "ValidatingAdmissionPolicyBindingSpec.validationActions",
            "UncountedTerminatedPods.failed",
            "UncountedTerminatedPods.succeeded",
            "PodFailurePolicyOnExitCodesRequirement.values");

    /** Lists that are atomic in server-side apply but have a merge key in strategic merge patches. */
    private static final Map<String, String> PATCHED =
            Map.of("JobStatus.conditions", "type", "PodStatus.hostIPs", "ip");

    /** Atomic types and fields. */
    private static final Set<String> ATOMIC_MAPS =
            Arrays.stream("""
            MatchResources NamedRuleWithOperations ParamKind ParamRef Variable
            CrossVersionObjectReference ConfigMapKeySelector EndpointAddress EndpointPort CoreV1EndpointPort
            FileKeySelector LocalObjectReference NodeSelector NodeSelectorTerm ObjectFieldSelector ObjectReference
            ResourceFieldSelector ScopeSelector SecretKeySelector SecretReference TopologySelectorTerm
            TypedLocalObjectReference ServiceBackendPort RoleRef RbacV1Subject LabelSelector OwnerReference
            PodSpec.nodeSelector ReplicationControllerSpec.selector ServiceSpec.selector Scheduling.nodeSelector
            """.split("\\s+")).collect(Collectors.toUnmodifiableSet());

    private static final Set<String> RETAIN_KEYS =
            Set.of("DeploymentSpec.strategy", "PodSpec.volumes", "PodSpec.resourceClaims");

    private ModelTables() {}

    private static Map<String, JsonElement> table(String lines) {
        return words(lines).entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, entry -> JsonParser.parseString(entry.getValue())));
    }

    private static Map<String, String> words(String lines) {
        return lines.lines()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toUnmodifiableMap(words -> words[0], words -> words[1]));
    }

    /** Adds the tables' information to a field's schema. */
    static Schema completed(String type, String field, Schema schema) {
        String name = type + "." + field;
        Schema complete = schema.with(extensions(name, schema.extensions()));
        JsonElement value = DEFAULTS.get(name);
        return value == null ? complete : complete.withDefault(value);
    }

    private static Schema.Extensions extensions(String name, Schema.Extensions plain) {
        String mapType = ATOMIC_MAPS.contains(name)
                ? "atomic"
                : name.equals("PersistentVolumeSpec.claimRef") ? "granular" : plain.mapType();
        Set<FieldSchema.PatchStrategy> strategies = name.equals("PodDisruptionBudgetSpec.selector")
                ? Set.of(FieldSchema.PatchStrategy.REPLACE)
                : RETAIN_KEYS.contains(name) ? Set.of(FieldSchema.PatchStrategy.RETAIN_KEYS) : Set.of();
        String[] words = LIST_MAPS.getOrDefault(name, "").split(" ");
        if (!words[0].isEmpty()) {
            String mergeKey = words.length == 1 ? words[0] : words[1].equals("-") ? "" : words[1];
            var merge = mergeKey.isEmpty()
                    ? strategies
                    : strategies.isEmpty()
                            ? Set.of(FieldSchema.PatchStrategy.MERGE)
                            : Set.of(FieldSchema.PatchStrategy.MERGE, FieldSchema.PatchStrategy.RETAIN_KEYS);
            return plain.list("map", Arrays.asList(words[0].split(",")), mergeKey, merge);
        }
        if (SETS.contains(name)) {
            boolean merges = name.equals("ObjectMeta.finalizers") || name.equals("NodeSpec.podCIDRs");
            var merge = merges ? Set.of(FieldSchema.PatchStrategy.MERGE) : strategies;
            return plain.list("set", java.util.List.of(), "", merge);
        }
        String patchKey = PATCHED.get(name);
        if (patchKey != null) {
            var merge = Set.of(FieldSchema.PatchStrategy.MERGE);
            return plain.list("atomic", java.util.List.of(), patchKey, merge);
        }
        return mapType.isEmpty() && strategies.isEmpty() ? plain : plain.map(mapType, strategies);
    }

    /** Whether the type is atomic. */
    static boolean isAtomic(String type) {
        return ATOMIC_MAPS.contains(type);
    }
}
