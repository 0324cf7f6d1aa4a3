#set($plural = $kind.toLowerCase().replaceAll('(s|x|ch|sh)$', '$1e').replaceAll('([^aeiou])y$', '$1ie').concat('s'))
apiVersion: v1
kind: Namespace
metadata:
  name: ${artifactId}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ${artifactId}
  namespace: ${artifactId}
---
# the permissions that the operator always needs, as its argument "rbac" prints them
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ${artifactId}
rules:
- apiGroups: ["apiextensions.k8s.io"]
  resources: [customresourcedefinitions]
  resourceNames: [${plural}.${apiGroup}]
  verbs: [get, watch, patch]
- apiGroups: ["apiextensions.k8s.io"]
  resources: [customresourcedefinitions]
  verbs: [create]
- apiGroups: ["${apiGroup}"]
  resources: [${plural}]
  verbs: [get, list, watch, patch]
- apiGroups: ["${apiGroup}"]
  resources: [${plural}/status]
  verbs: [patch]
- apiGroups: ["${apiGroup}"]
  resources: [${plural}/finalizers]
  verbs: [update]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch]
- apiGroups: ["events.k8s.io"]
  resources: [events]
  verbs: [create, patch]
---
# its Lease, in its own namespace
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ${artifactId}
  namespace: ${artifactId}
rules:
- apiGroups: ["coordination.k8s.io"]
  resources: [leases]
  verbs: [create]
- apiGroups: ["coordination.k8s.io"]
  resources: [leases]
  resourceNames: [${artifactId}]
  verbs: [get, update, watch]
---
# what its plans write: of the printed role, without deletions
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ${artifactId}-plans
rules:
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ${artifactId}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ${artifactId}
subjects:
- kind: ServiceAccount
  name: ${artifactId}
  namespace: ${artifactId}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ${artifactId}-plans
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ${artifactId}-plans
subjects:
- kind: ServiceAccount
  name: ${artifactId}
  namespace: ${artifactId}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ${artifactId}
  namespace: ${artifactId}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ${artifactId}
subjects:
- kind: ServiceAccount
  name: ${artifactId}
  namespace: ${artifactId}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${artifactId}
  namespace: ${artifactId}
spec:
  replicas: 2 # one reconciles, the other takes over
  selector:
    matchLabels:
      app: ${artifactId}
  template:
    metadata:
      labels:
        app: ${artifactId}
    spec:
      serviceAccountName: ${artifactId}
      terminationGracePeriodSeconds: 30 # the operator takes up to 20 seconds to finish its work
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app: ${artifactId}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: operator
        image: registry.example.com/${artifactId}:${version}
        env:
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
