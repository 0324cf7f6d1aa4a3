# The default roles that operators bind, with the permissions of Kubernetes 1.38. RealControlPlaneIT compares them with a real server.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: view
  labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}
aggregationRule: {clusterRoleSelectors: [matchLabels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: edit
  labels: {rbac.authorization.k8s.io/aggregate-to-admin: "true"}
aggregationRule: {clusterRoleSelectors: [matchLabels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: admin
aggregationRule: {clusterRoleSelectors: [matchLabels: {rbac.authorization.k8s.io/aggregate-to-admin: "true"}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system:aggregate-to-view
  labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
rules:
  - {apiGroups: [""], verbs: [get, list, watch], resources: [bindings, configmaps, endpoints, events, limitranges, namespaces,
      namespaces/status, persistentvolumeclaims, persistentvolumeclaims/status, pods, pods/log, pods/status,
      replicationcontrollers, replicationcontrollers/scale, replicationcontrollers/status, resourcequotas, resourcequotas/status,
      serviceaccounts, services, services/status]}
  - {apiGroups: [apps], verbs: [get, list, watch], resources: [controllerrevisions, daemonsets, daemonsets/status, deployments,
      deployments/scale, deployments/status, replicasets, replicasets/scale, replicasets/status, statefulsets, statefulsets/scale,
      statefulsets/status]}
  - {apiGroups: [autoscaling], verbs: [get, list, watch], resources: [horizontalpodautoscalers, horizontalpodautoscalers/status]}
  - {apiGroups: [batch], verbs: [get, list, watch], resources: [cronjobs, cronjobs/status, jobs, jobs/status]}
  - {apiGroups: [discovery.k8s.io], verbs: [get, list, watch], resources: [endpointslices]}
  - {apiGroups: [events.k8s.io], verbs: [get, list, watch], resources: [events]}
  - {apiGroups: [extensions], verbs: [get, list, watch], resources: [daemonsets, daemonsets/status, deployments,
      deployments/scale, deployments/status, ingresses, ingresses/status, networkpolicies, replicasets, replicasets/scale,
      replicasets/status, replicationcontrollers/scale]}
  - {apiGroups: [networking.k8s.io], verbs: [get, list, watch], resources: [ingresses, ingresses/status, networkpolicies]}
  - {apiGroups: [policy], verbs: [get, list, watch], resources: [poddisruptionbudgets, poddisruptionbudgets/status]}
  - {apiGroups: [resource.k8s.io], verbs: [get, list, watch], resources: [resourceclaims, resourceclaims/status,
      resourceclaimtemplates]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system:aggregate-to-edit
  labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}
rules:
  - {apiGroups: [""], verbs: [create, delete, deletecollection, patch, update], resources: [configmaps, events,
      persistentvolumeclaims, pods, replicationcontrollers, replicationcontrollers/scale, services]}
  - {apiGroups: [""], verbs: [create, delete, deletecollection, get, list, patch, update, watch], resources: [pods/attach,
      pods/exec, pods/portforward, pods/proxy, secrets, services/proxy]}
  - {apiGroups: [""], verbs: [create], resources: [pods/eviction, serviceaccounts/token]}
  - {apiGroups: [""], verbs: [create, delete, deletecollection, impersonate, patch, update], resources: [serviceaccounts]}
  - {apiGroups: [apps], verbs: [create, delete, deletecollection, patch, update], resources: [daemonsets, deployments,
      deployments/rollback, deployments/scale, replicasets, replicasets/scale, statefulsets, statefulsets/scale]}
  - {apiGroups: [autoscaling], verbs: [create, delete, deletecollection, patch, update], resources: [horizontalpodautoscalers]}
  - {apiGroups: [batch], verbs: [create, delete, deletecollection, patch, update], resources: [cronjobs, jobs]}
  - {apiGroups: [coordination.k8s.io], verbs: [create, delete, deletecollection, get, list, patch, update, watch], resources:
      [leases]}
  - {apiGroups: [events.k8s.io], verbs: [create, delete, deletecollection, patch, update], resources: [events]}
  - {apiGroups: [extensions], verbs: [create, delete, deletecollection, patch, update], resources: [daemonsets, deployments,
      deployments/rollback, deployments/scale, ingresses, networkpolicies, replicasets, replicasets/scale,
      replicationcontrollers/scale]}
  - {apiGroups: [networking.k8s.io], verbs: [create, delete, deletecollection, patch, update], resources: [ingresses,
      networkpolicies]}
  - {apiGroups: [policy], verbs: [create, delete, deletecollection, patch, update], resources: [poddisruptionbudgets]}
  - {apiGroups: [resource.k8s.io], verbs: [create, delete, deletecollection, patch, update], resources: [resourceclaims,
      resourceclaimtemplates]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system:aggregate-to-admin
  labels: {rbac.authorization.k8s.io/aggregate-to-admin: "true"}
rules:
  - {apiGroups: [authorization.k8s.io], verbs: [create], resources: [localsubjectaccessreviews]}
  - {apiGroups: [rbac.authorization.k8s.io], verbs: [create, delete, deletecollection, get, list, patch, update, watch],
      resources: [rolebindings, roles]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system:auth-delegator
rules:
  - {apiGroups: [authentication.k8s.io], verbs: [create], resources: [tokenreviews]}
  - {apiGroups: [authorization.k8s.io], verbs: [create], resources: [subjectaccessreviews]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: extension-apiserver-authentication-reader
  namespace: kube-system
rules:
  - {verbs: [get, list, watch], apiGroups: [""], resources: [configmaps], resourceNames: [extension-apiserver-authentication]}
