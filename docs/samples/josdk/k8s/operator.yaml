apiVersion: v1
kind: ServiceAccount
metadata: {name: shop-operator, namespace: shop-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: shop-operator}
rules:
  - {apiGroups: [example.com], resources: [shops, shops/status], verbs: [get, list, watch, patch, update]}
  - {apiGroups: [""], resources: [configmaps, persistentvolumeclaims], verbs: [get, list, watch, create, patch]}
  - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: shop-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop-operator}
subjects: [{kind: ServiceAccount, name: shop-operator, namespace: shop-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-operator, namespace: shop-system}
spec:
  selector: {matchLabels: {app: shop-operator}}
  template:
    metadata: {labels: {app: shop-operator}}
    spec:
      serviceAccountName: shop-operator
      containers: [{name: operator, image: "registry.example.com/shop-operator:1"}]
