# The manifests and the chart include these policies. Apply this file to have them while the operator is not installed.
# matchConstraints spells out its defaults: the field is atomic, so a server-side apply would conflict with an earlier apply.
# Argo CD repeats a refused deletion, so the first two policies outlast the operator's Application.
#
# Lets the API server refuse the deletion of an EtcdCluster with spec.deletionProtection, also while no operator runs.
# If the spec omits the field, the finalizer shows the protection, or the condition after kubectl replace has removed the finalizer.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-deletion-protection
  annotations: {argocd.argoproj.io/sync-options: Delete=false}
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [etcd.database.coreos.com]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [etcdclusters]
        scope: "*"
  validations:
    # A namespace that is being deleted loses its pods and claims anyway, so a refusal would only make it hang.
    - expression: >-
        !oldObject.?spec.?deletionProtection.orValue(
        'etcd.database.coreos.com/deletion-protection' in oldObject.metadata.?finalizers.orValue([])
        || oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'DeletionProtected'))
        || has(namespaceObject.metadata.deletionTimestamp)
      messageExpression: >-
        (oldObject.?spec.?deletionProtection.hasValue() ? "spec.deletionProtection is true"
        : "spec.deletionProtection was removed, but only false ends the protection")
        + ". To delete the cluster, first run: kubectl -n " + request.namespace
        + " patch etcdcluster " + oldObject.metadata.name
        + " --type=merge -p '{\"spec\":{\"deletionProtection\":false}}'"
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-deletion-protection
  annotations: {argocd.argoproj.io/sync-options: Delete=false}
spec:
  policyName: etcd-deletion-protection
  validationActions: [Deny]
---
# Refuses a deletion that would overtake the removal of retention: Delete. The operator first has to remove the owner of the claims.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-volume-retention
  annotations: {argocd.argoproj.io/sync-options: Delete=false}
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [etcd.database.coreos.com]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [etcdclusters]
        scope: "*"
  matchConditions:
    # The spec may omit the storage, but the operator notes the ID of each cluster with volumes.
    - name: unprotected-with-volumes
      expression: >-
        (oldObject.?spec.?storage.?persistent.hasValue() || oldObject.metadata.?annotations[?'etcd.database.coreos.com/cluster-id'].hasValue())
        && !oldObject.?spec.?deletionProtection.orValue(
        'etcd.database.coreos.com/deletion-protection' in oldObject.metadata.?finalizers.orValue([])
        || oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'DeletionProtected'))
    - name: first-cascading-deletion
      expression: >-
        !has(oldObject.metadata.deletionTimestamp) && request.?options.?propagationPolicy.orValue('') != 'Orphan'
  variables:
    - name: reported
      expression: oldObject.?status.?conditions.orValue([]).filter(c, c.type == 'VolumesRetained')
    # Operators before 0.2.0 do not report the condition. With the reason ClaimTerminating, no claim has an owner either.
    - name: applied
      expression: >-
        size(variables.reported) > 0 ? variables.reported[0].status == 'True' || variables.reported[0].reason == 'ClaimTerminating'
        : (oldObject.metadata.generation == 1 || oldObject.metadata.generation == oldObject.?status.?observedGeneration.orValue(0))
  validations:
    - expression: >-
        oldObject.?spec.?storage.?persistent.?retention.orValue('') == 'Delete' || variables.applied
        || has(namespaceObject.metadata.deletionTimestamp)
      message: >-
        the operator has not applied the retention yet, so the volumes would be deleted. Try again in a moment.
        If no operator runs, add --cascade=orphan, which keeps the volumes and the pods
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-volume-retention
  annotations: {argocd.argoproj.io/sync-options: Delete=false}
spec:
  policyName: etcd-volume-retention
  validationActions: [Deny]
---
# Warns when a cluster is deleted with its volumes, also in a dry run.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-volume-deletion
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [etcd.database.coreos.com]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [etcdclusters]
        scope: "*"
  matchConditions:
    - name: unprotected-with-volumes
      expression: >-
        oldObject.?spec.?storage.?persistent.hasValue() && !oldObject.?spec.?deletionProtection.orValue(
        'etcd.database.coreos.com/deletion-protection' in oldObject.metadata.?finalizers.orValue([])
        || oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'DeletionProtected'))
    - name: first-cascading-deletion
      expression: >-
        !has(oldObject.metadata.deletionTimestamp) && request.?options.?propagationPolicy.orValue('') != 'Orphan'
  validations:
    - expression: >-
        oldObject.spec.storage.persistent.?retention.orValue('') != 'Delete' || has(namespaceObject.metadata.deletionTimestamp)
      messageExpression: >-
        "this deletes the volumes of " + oldObject.metadata.name + " with all data. To keep the volumes of a cluster,
        remove spec.storage.persistent.retention"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-volume-deletion
spec:
  policyName: etcd-volume-deletion
  validationActions: [Warn]
---
# Refuses the deletion of the CA that the operator has issued for a cluster. It guards against mistakes, and is no access control.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-ca-protection
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels: {app: etcd}
      matchExpressions: [{key: etcd.database.coreos.com/cluster-uid, operator: Exists}]
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [secrets]
        scope: "*"
  matchConditions:
    - name: ca
      expression: oldObject.metadata.name == oldObject.metadata.labels[?'etcd_cluster'].orValue('') + '-ca'
    # The garbage collector and the operator name the UID, and kubectl does not. Their user names differ between distributions.
    - name: not-by-a-controller
      expression: "!request.?options.?preconditions.?uid.hasValue()"
  validations:
    - expression: >-
        !oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'EtcdCluster')
        || oldObject.metadata.?annotations[?'etcd.database.coreos.com/allow-deletion'].orValue('') == 'true'
        || has(namespaceObject.metadata.deletionTimestamp)
      messageExpression: >-
        "this Secret has the key of an etcd cluster's CA, and goes with its data. To delete it now,
        first run: kubectl -n " + request.namespace + " annotate --overwrite secret " + oldObject.metadata.name
        + " etcd.database.coreos.com/allow-deletion=true"
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-ca-protection
spec:
  policyName: etcd-ca-protection
  validationActions: [Deny]
---
# Only warns of the CA that a deleted EtcdCluster has left behind, because users delete it to clean up.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-ca-deletion
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels: {app: etcd}
      matchExpressions: [{key: etcd.database.coreos.com/cluster-uid, operator: Exists}]
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [secrets]
        scope: "*"
  matchConditions:
    - name: ca
      expression: oldObject.metadata.name == oldObject.metadata.labels[?'etcd_cluster'].orValue('') + '-ca'
    - name: not-by-a-controller
      expression: "!request.?options.?preconditions.?uid.hasValue()"
  validations:
    - expression: >-
        oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'EtcdCluster')
        || has(namespaceObject.metadata.deletionTimestamp)
      message: this deletes the CA of an etcd cluster. If you take that cluster back, its clients need new certificates
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-ca-deletion
spec:
  policyName: etcd-ca-deletion
  validationActions: [Warn]
---
# Refuses older CRDs. Under them, any write removes the newer fields from a resource, including spec.deletionProtection.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-crd-revisions
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [apiextensions.k8s.io]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [customresourcedefinitions]
        scope: "*"
        resourceNames:
          - etcdclusters.etcd.database.coreos.com
          - etcdbackups.etcd.database.coreos.com
          - etcdrestores.etcd.database.coreos.com
  variables:
    # A manifest before 0.2.0 has no revision, so applying it can leave the installed one's annotation in place.
    - name: revisions
      expression: >-
        [oldObject, object].map(crd, crd.metadata.?annotations[?'operatorlib.io/release'].orValue('').startsWith('0.1.')
        ? 0 : int(crd.metadata.?annotations[?'operatorlib.io/schema-revision'].orValue('0')))
  validations:
    - expression: variables.revisions[1] >= variables.revisions[0]
      message: the installed CRD is newer, and resources would lose fields. Roll back the operator without its CRDs
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-crd-revisions
spec:
  policyName: etcd-crd-revisions
  validationActions: [Deny]
