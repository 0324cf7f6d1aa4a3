{{- range .Values.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator
  namespace: {{ . | quote }}
{{- include "etcd-operator.metadata" $ }}
rules:
{{- include "etcd-operator.rules" $ }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: etcd-operator
  namespace: {{ . | quote }}
{{- include "etcd-operator.metadata" $ }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcd-operator
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: {{ $.Release.Namespace | quote }}
{{- end }}
{{- if .Values.watchNamespaces }}
---
# Bound only in the watched namespaces. When one is deleted, the operator keeps the binding until it has removed its finalizers.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcd-operator-cleanup
{{- include "etcd-operator.metadata" $ }}
rules:
{{- include "etcd-operator.rules" $ }}
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    verbs: [list]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    resourceNames: [etcd-operator-cleanup]
    verbs: [patch]
{{- range without .Values.watchNamespaces .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: etcd-operator-cleanup
  namespace: {{ . | quote }}
  labels: {{ merge (dict "operatorlib.io/cleanup" "etcd-operator") ($.Values.labels | default dict) | toJson }}
{{- with $.Values.annotations }}
  annotations: {{ toJson . }}
{{- end }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: etcd-operator-cleanup
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: {{ $.Release.Namespace | quote }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator-image
  namespace: {{ $.Release.Namespace | quote }}
{{- include "etcd-operator.metadata" $ }}
rules:
  # backups and restores run the image of the operator's own pod
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: etcd-operator-image
  namespace: {{ $.Release.Namespace | quote }}
{{- include "etcd-operator.metadata" $ }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcd-operator-image
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: {{ $.Release.Namespace | quote }}
{{- end }}
