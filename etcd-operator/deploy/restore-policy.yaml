# Lets kubectl and Helm warn of an EtcdRestore that names no state. The manifests and the chart include this policy.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-restore-state
spec:
  failurePolicy: Ignore
  matchConstraints:
    # v1beta2 has no such fields: its path names a file
    matchPolicy: Exact
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [etcd.database.coreos.com]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [etcdrestores]
        scope: "*"
  matchConditions:
    - name: new-spec
      expression: has(object.spec) && (oldObject == null || !has(oldObject.spec) || object.spec != oldObject.spec)
    # the operator tests its conversion webhook with a dry run
    - name: no-probe
      expression: object.metadata.?generateName.orValue('') != 'conversion-probe-'
  validations:
    - expression: >-
        has(object.spec.to) || object.spec.?snapshot.orValue('') != '' || object.spec.?file.orValue('') != ''
        || object.spec.?undo.orValue('') != '' || object.spec.?member.orValue('') != ''
        || object.spec.?bestVolume.orValue(false) == true
      message: >-
        the restore names no state, so it takes a snapshot that may be older than other data in the store.
        Set spec.to: {latest: true}, or spec.snapshot
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-restore-state
spec:
  policyName: etcd-restore-state
  validationActions: [Warn]
