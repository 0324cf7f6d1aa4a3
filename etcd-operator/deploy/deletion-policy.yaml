# Lets the API server refuse the deletion of an EtcdCluster with spec.deletionProtection, also while no operator runs.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-deletion-protection
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.database.coreos.com]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [etcdclusters]
  validations:
    # A namespace that is being deleted loses its pods and claims anyway, so a refusal would only make it hang.
    - expression: >-
        !has(oldObject.spec) || !has(oldObject.spec.deletionProtection) || !oldObject.spec.deletionProtection
        || has(namespaceObject.metadata.deletionTimestamp)
      messageExpression: >-
        "spec.deletionProtection is true. To delete the cluster, first run: kubectl -n " + request.namespace
        + " patch etcdcluster " + oldObject.metadata.name
        + " --type=merge -p '{\"spec\":{\"deletionProtection\":false}}'"
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-deletion-protection
spec:
  policyName: etcd-deletion-protection
  validationActions: [Deny]
---
# Refuses older CRDs. Under them, any write removes the newer fields from a resource, including spec.deletionProtection.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-crd-revisions
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [apiextensions.k8s.io]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [customresourcedefinitions]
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
