apiVersion: v1
kind: ServiceAccount
metadata: {name: catalogue-operator, namespace: catalogue-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: catalogue-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: catalogue-operator}
subjects: [{kind: ServiceAccount, name: catalogue-operator, namespace: catalogue-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalogue-operator, namespace: catalogue-system}
spec:
  selector: {matchLabels: {app: catalogue-operator}}
  template:
    metadata: {labels: {app: catalogue-operator}}
    spec:
      serviceAccountName: catalogue-operator
      containers: [{name: operator, image: "registry.example.com/catalogue-operator:1"}]
