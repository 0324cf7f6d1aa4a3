# Stops each operation at a fixed write, however fast or slow the machine is.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: interruption}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
      - {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [configmaps]}
  validations:
    # The operator tries a pod by a dry run before it deletes the former one.
    - message: no member gets a pod, except one that restores data
      expression: >-
        object.kind != 'Pod' || object.metadata.?annotations[?'etcd.database.coreos.com/restore'].hasValue()
        || (request.dryRun && object.metadata.?labels.?etcd_cluster.hasValue())
    - message: the restored member does not replace the old one
      expression: >-
        object.metadata.name != 'fetched-latch'
        || !object.metadata.?annotations[?'etcd.database.coreos.com/restored-data'].hasValue()
    - message: the end of the first defragmentation is not recorded
      expression: >-
        object.kind != 'ConfigMap'
        || !object.metadata.?annotations[?'etcd.database.coreos.com/defragmentation'].orValue('').contains('"at":')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: interruption}
spec: {policyName: interruption, validationActions: [Deny]}
