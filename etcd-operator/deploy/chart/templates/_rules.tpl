{{/* What the operator may do in each namespace that it manages. */}}
{{- define "etcd-operator.rules" }}
  # the custom resources and their status; patch migrates objects to the current version, and "finalizers" allows an
  # owner reference that blocks deletion
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get, list, watch, patch]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters/status, etcdbackups/status, etcdrestores/status]
    verbs: [patch]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters/finalizers, etcdbackups/finalizers, etcdrestores/finalizers]
    verbs: [update]
  # members: their pods and volume claims, and the record of the bootstrap
  - apiGroups: [""]
    resources: [pods, persistentvolumeclaims, configmaps]
    verbs: [get, list, watch, create, patch, delete]
  # certificates: those that the operator issues for members and clients, and those that a spec names
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch, create, patch, delete]
  # the other objects of a cluster. To take one back, the operator changes its owner, for which the admission plugin
  # OwnerReferencesPermissionEnforcement, as on OpenShift, requires the permission to delete it
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  # backups: the Jobs and CronJobs that take snapshots, and a ServiceAccount without permissions for their pods
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [get, list, watch, create, patch, delete]
  # the leader lock of the CoreOS operator: this operator changes nothing while that one runs
  - apiGroups: [""]
    resources: [endpoints]
    resourceNames: [etcd-operator]
    verbs: [get, list, watch]
  - apiGroups: ["", events.k8s.io]
    resources: [events]
    verbs: [create, patch]
{{- end }}
