apiVersion: v1
kind: Namespace
metadata:
  name: site-operator
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: site-operator
  namespace: site-operator
---
# the permissions that the operator always needs, as its argument "rbac" prints them
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: site-operator
rules:
- apiGroups: ["apiextensions.k8s.io"]
  resources: [customresourcedefinitions]
  resourceNames: [sites.example.com]
  verbs: [get, watch, patch]
- apiGroups: ["apiextensions.k8s.io"]
  resources: [customresourcedefinitions]
  verbs: [create]
- apiGroups: ["example.com"]
  resources: [sites]
  verbs: [get, list, watch, patch]
- apiGroups: ["example.com"]
  resources: [sites/status]
  verbs: [patch]
- apiGroups: ["example.com"]
  resources: [sites/finalizers]
  verbs: [update]
- apiGroups: ["apps"]
  resources: [deployments]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [configmaps, services]
  verbs: [get, list, watch]
- apiGroups: ["events.k8s.io"]
  resources: [events]
  verbs: [create, patch]
---
# its Lease, in its own namespace
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: site-operator
  namespace: site-operator
rules:
- apiGroups: ["coordination.k8s.io"]
  resources: [leases]
  verbs: [create]
- apiGroups: ["coordination.k8s.io"]
  resources: [leases]
  resourceNames: [site-operator]
  verbs: [get, update, watch]
---
# what its plans write: of the printed role, without deletions
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: site-operator-plans
rules:
- apiGroups: ["apps"]
  resources: [deployments]
  verbs: [create, patch]
- apiGroups: [""]
  resources: [services]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: site-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: site-operator
subjects:
- kind: ServiceAccount
  name: site-operator
  namespace: site-operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: site-operator-plans
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: site-operator-plans
subjects:
- kind: ServiceAccount
  name: site-operator
  namespace: site-operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: site-operator
  namespace: site-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: site-operator
subjects:
- kind: ServiceAccount
  name: site-operator
  namespace: site-operator
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: site-operator
  namespace: site-operator
spec:
  replicas: 2 # one reconciles, the other takes over
  selector:
    matchLabels:
      app: site-operator
  template:
    metadata:
      labels:
        app: site-operator
    spec:
      serviceAccountName: site-operator
      terminationGracePeriodSeconds: 30 # the operator takes up to 20 seconds to finish its work
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app: site-operator
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: operator
        image: registry.example.com/site-operator:1
        env:
        - name: DNS_URL
          value: http://dns.example.com
        - name: JAVA_TOOL_OPTIONS
          value: -XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError
        - name: POD_NAME # identifies the holder of the Lease
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE # where the Lease is
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_IP # the address for probes and metrics
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        ports:
        - name: http
          containerPort: 8080
        startupProbe: # gives a JVM on a busy node five minutes to start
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
        readinessProbe:
          httpGet:
            path: /readyz
            port: http
          periodSeconds: 5
        resources:
          requests:
            cpu: 50m
            memory: 192Mi
          limits:
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
