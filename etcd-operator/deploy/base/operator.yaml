# The etcd operator, for the existing namespace etcd-operator: kubectl apply --server-side -f operator.yaml
# The operator creates and updates its CRDs. Deleting this manifest keeps them, and all etcd clusters.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: etcd-operator
  namespace: etcd-operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcd-operator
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
  # the zones of members, and whether there is a better node for one; an installation for some namespaces goes without
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: etcd-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: etcd-operator
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: etcd-operator
---
# the Lease for leader election between the replicas
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator-election
  namespace: etcd-operator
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
  namespace: etcd-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcd-operator-election
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: etcd-operator
---
# for the conversion webhook: the replicas share certificates, test the conversion with a dry run, and compare the
# versions that they convert
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator-webhook
  namespace: etcd-operator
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
  namespace: etcd-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcd-operator-webhook
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: etcd-operator
---
# the conversion webhook for v1beta2
apiVersion: v1
kind: Service
metadata:
  name: etcd-operator-webhook
  namespace: etcd-operator
spec:
  # a replica is ready only after the API server has called its webhook, so the Service must include it before
  publishNotReadyAddresses: true
  selector:
    app: etcd-operator
  ports:
    - name: webhook
      port: 443
      targetPort: webhook
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd-operator
  namespace: etcd-operator
  labels:
    app: etcd-operator
spec:
  # one replica reconciles; the other one keeps its caches up to date and takes over
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
  selector:
    matchLabels:
      app: etcd-operator
  template:
    metadata:
      labels:
        app: etcd-operator
    spec:
      serviceAccountName: etcd-operator
      terminationGracePeriodSeconds: 30
      # if the operator's own node fails, members are not repaired until the operator runs on another node
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: etcd-operator
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: etcd-operator
          image: localhost/etcd-operator:0.2.0-SNAPSHOT
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          ports:
            - name: http
              containerPort: 8080
            - name: webhook
              containerPort: 9443
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 2
          startupProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 1
            failureThreshold: 300
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            timeoutSeconds: 5
            periodSeconds: 10
            failureThreshold: 3
          resources:
            requests:
              cpu: 250m
              memory: 192Mi
            limits:
              memory: 384Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
