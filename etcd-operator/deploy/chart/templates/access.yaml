apiVersion: v1
kind: ServiceAccount
metadata:
  name: etcd-operator
  namespace: {{ .Release.Namespace | quote }}
{{- include "etcd-operator.metadata" $ }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcd-operator
{{- include "etcd-operator.metadata" $ }}
rules:
  # its own CRDs: the operator creates them, waits until they are served, and adds the webhook's certificate authority
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [create]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames:
      - etcdclusters.etcd.database.coreos.com
      - etcdbackups.etcd.database.coreos.com
      - etcdrestores.etcd.database.coreos.com
    verbs: [get, patch, watch]
  # records in a CRD's status that no object is stored in an old version any more
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions/status]
    resourceNames:
      - etcdclusters.etcd.database.coreos.com
      - etcdbackups.etcd.database.coreos.com
      - etcdrestores.etcd.database.coreos.com
    verbs: [patch]
{{- if .Values.watchNamespaces }}
  # a change of the stored version concerns the objects of all namespaces
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [list, patch]
  # the deletion of a watched namespace, in which the operator has finalizers to remove
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: {{ append .Values.watchNamespaces .Release.Namespace | uniq | toJson }}
    verbs: [get, list, watch]
{{- else }}
{{- include "etcd-operator.rules" . }}
  # the zones of members, and whether there is a better node for one; an installation for some namespaces goes without
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: etcd-operator
{{- include "etcd-operator.metadata" $ }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: etcd-operator
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: {{ .Release.Namespace | quote }}
---
# the Lease for leader election between the replicas
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator-election
  namespace: {{ .Release.Namespace | quote }}
{{- include "etcd-operator.metadata" $ }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [etcd-operator]
    verbs: [get, update, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: etcd-operator-election
  namespace: {{ .Release.Namespace | quote }}
{{- include "etcd-operator.metadata" $ }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcd-operator-election
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: {{ .Release.Namespace | quote }}
---
# for the conversion webhook: the replicas share certificates, test the conversion with a dry run, and compare the
# versions that they convert
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator-webhook
  namespace: {{ .Release.Namespace | quote }}
{{- include "etcd-operator.metadata" $ }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [etcd-operator-webhook]
    verbs: [get, update]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [create]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: etcd-operator-webhook
  namespace: {{ .Release.Namespace | quote }}
{{- include "etcd-operator.metadata" $ }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcd-operator-webhook
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: {{ .Release.Namespace | quote }}
