apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: catalogue-operator}
rules:
  - {apiGroups: [example.com], resources: [pools, pools/status], verbs: [get, list, watch, patch, update]}
  - {apiGroups: [""], resources: [secrets], verbs: [get, list, watch, create, update]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch, create, delete]}
