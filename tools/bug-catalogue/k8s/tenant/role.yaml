apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: catalogue-operator}
rules:
  - {apiGroups: [example.com], resources: [tenants, tenants/status], verbs: [get, list, watch, patch, update]}
  - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch, create, patch, delete]}
  - {apiGroups: [""], resources: [secrets], verbs: [get]}
