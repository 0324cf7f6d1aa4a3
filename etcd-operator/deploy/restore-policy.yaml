# Lets kubectl and Helm warn of an EtcdRestore or a restoreFrom that names no state.
# Apply this file yourself. The manifests and the chart leave it out, because it would fail scripts that use kubectl --warnings-as-errors.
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
        resources: [etcdrestores, etcdclusters]
        scope: "*"
  matchConditions:
    - name: new-spec
      expression: has(object.spec) && (oldObject == null || !has(oldObject.spec) || object.spec != oldObject.spec)
    # the operator tests its conversion webhook with a dry run
    - name: no-probe
      expression: object.metadata.?generateName.orValue('') != 'conversion-probe-'
  variables:
    - name: source
      expression: "request.resource.resource == 'etcdrestores' ? dyn(object.spec) : dyn(object.spec).?restoreFrom.orValue({})"
    - name: readsBackup
      expression: >-
        variables.source.?backup.orValue('') != '' || variables.source.?store.?path.orValue('') != ''
        || variables.source.?volume.?claimName.orValue('') != ''
  validations:
    - expression: >-
        !variables.readsBackup || has(variables.source.to) || variables.source.?optional.orValue(false) == true
        || variables.source.?snapshot.orValue('') != '' || variables.source.?file.orValue('') != ''
      message: >-
        the restore names no state, so it takes a snapshot that may be older than other data in the store.
        Add to: {latest: true}, or snapshot
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-restore-state
spec:
  policyName: etcd-restore-state
  validationActions: [Warn]
