# Lets kubectl and Helm warn of settings that risk the data of an EtcdCluster. The manifests and the chart include this policy.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-settings
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [etcd.database.coreos.com]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [etcdclusters]
        scope: "*"
  matchConditions:
    - name: new-spec
      expression: has(object.spec) && (oldObject == null || !has(oldObject.spec) || object.spec != oldObject.spec)
    # the operator tests its conversion webhook with a dry run
    - name: no-probe
      expression: object.metadata.?generateName.orValue('') != 'conversion-probe-'
  variables:
    - name: users
      expression: >-
        has(object.spec.authentication) ? object.spec.authentication.?enabled.orValue(false) == true
        : object.spec.?userSecret.orValue('') != ''
    # Without spec.tls, only the operator knows what the members have. It reports that in the condition SettingsSafe.
    - name: plainText
      expression: object.spec.?tls.?clients.orValue('') in ['Disabled', 'Optional']
  validations:
    - expression: "!variables.users || !variables.plainText"
      message: >-
        passwords can travel in plain text, and without TLS the peer port bypasses authentication.
        Set spec.tls.clients to Required
    - expression: object.spec.?tls.?requireClientCertificate.orValue(true) || variables.users
      message: >-
        any client can read and write all keys. Enable spec.authentication, or remove spec.tls.requireClientCertificate
    - expression: object.spec.?disruptionBudget.?enabled.orValue(true) == true
      message: >-
        a drain can evict all members at once, and those without volumes lose their data.
        Remove spec.disruptionBudget.enabled, unless you provide your own budget
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-settings
spec:
  policyName: etcd-settings
  validationActions: [Warn]
