# The etcd operator, for the existing namespace etcd-operator: kubectl apply --server-side -f operator.yaml
# The operator creates and updates its CRDs. Deleting this manifest keeps them, and all etcd clusters.
# Generated from EtcdInstallation: mvn test -Dtest=InstallManifestTest -Dmanifest.write=true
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
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  resourceNames:
  - etcdclusters.etcd.database.coreos.com
  verbs:
  - get
  - watch
  - patch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - create
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions/status
  resourceNames:
  - etcdclusters.etcd.database.coreos.com
  verbs:
  - patch
- apiGroups:
  - etcd.database.coreos.com
  resources:
  - etcdbackups
  - etcdclusters
  - etcdrestores
  verbs:
  - list
  - patch
  - get
  - watch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  resourceNames:
  - etcdbackups.etcd.database.coreos.com
  verbs:
  - get
  - watch
  - patch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions/status
  resourceNames:
  - etcdbackups.etcd.database.coreos.com
  verbs:
  - patch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  resourceNames:
  - etcdrestores.etcd.database.coreos.com
  verbs:
  - get
  - watch
  - patch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions/status
  resourceNames:
  - etcdrestores.etcd.database.coreos.com
  verbs:
  - patch
- apiGroups:
  - etcd.database.coreos.com
  resources:
  - etcdbackups/status
  - etcdclusters/status
  - etcdrestores/status
  verbs:
  - patch
- apiGroups:
  - etcd.database.coreos.com
  resources:
  - etcdbackups/finalizers
  - etcdclusters/finalizers
  - etcdrestores/finalizers
  verbs:
  - update
- apiGroups:
  - ""
  resources:
  - configmaps
  - persistentvolumeclaims
  - pods
  - secrets
  - serviceaccounts
  - services
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - endpoints
  resourceNames:
  - etcd-operator
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - events.k8s.io
  - ""
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - apps
  resources:
  - deployments
  verbs:
  - get
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - get
  - list
  - watch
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
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator-election
  namespace: etcd-operator
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  resourceNames:
  - etcd-operator
  verbs:
  - get
  - update
  - watch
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
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator-webhook
  namespace: etcd-operator
rules:
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - secrets
  resourceNames:
  - etcd-operator-webhook
  verbs:
  - get
  - update
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - list
- apiGroups:
  - etcd.database.coreos.com
  resources:
  - etcdbackups
  - etcdclusters
  - etcdrestores
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - services
  resourceNames:
  - etcd-operator-webhook
  verbs:
  - get
  - patch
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
apiVersion: v1
kind: Service
metadata:
  name: etcd-operator-webhook
  annotations:
    operatorlib.io/unready-addresses: on-demand
  namespace: etcd-operator
spec:
  ports:
  - name: webhook
    port: 443
    targetPort: webhook
  selector:
    app: etcd-operator
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd-operator
  labels:
    app: etcd-operator
  namespace: etcd-operator
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: "25%"
      maxUnavailable: "25%"
  selector:
    matchLabels:
      app: etcd-operator
  template:
    metadata:
      labels:
        app: etcd-operator
    spec:
      serviceAccountName: etcd-operator
      terminationGracePeriodSeconds: 35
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
        image: localhost/etcd-operator:0.8.0-SNAPSHOT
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
            drop:
            - ALL
        startupProbe:
          httpGet:
            path: "/healthz"
            port: http
          periodSeconds: 1
          failureThreshold: 300
        livenessProbe:
          httpGet:
            path: "/healthz"
            port: http
          timeoutSeconds: 5
          periodSeconds: 10
          failureThreshold: 3
        readinessProbe:
          httpGet:
            path: "/readyz"
            port: http
          periodSeconds: 2
        ports:
        - name: http
          containerPort: 8080
        - name: webhook
          containerPort: 9443
        lifecycle:
          preStop:
            sleep:
              seconds: 5
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 30
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 30
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-deletion-protection
  annotations:
    argocd.argoproj.io/sync-options: "Delete=false"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - etcd.database.coreos.com
      apiVersions:
      - v1
      operations:
      - DELETE
      resources:
      - etcdclusters
      scope: "*"
  validations:
  - expression: "!oldObject.?spec.?deletionProtection.orValue( 'etcd.database.coreos.com/deletion-protection' in oldObject.metadata.?finalizers.orValue([]) || oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'DeletionProtected')) || has(namespaceObject.metadata.deletionTimestamp)"
    messageExpression: "(oldObject.?spec.?deletionProtection.hasValue() ? \"spec.deletionProtection is true\" : \"spec.deletionProtection was removed, but only false ends the protection\") + \". To delete the cluster, first run: kubectl -n \" + request.namespace + \" patch etcdcluster \" + oldObject.metadata.name + \" --type=merge -p '{\\\"spec\\\":{\\\"deletionProtection\\\":false}}'\""
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-deletion-protection
  annotations:
    argocd.argoproj.io/sync-options: "Delete=false"
spec:
  policyName: etcd-deletion-protection
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-volume-retention
  annotations:
    argocd.argoproj.io/sync-options: "Delete=false"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - etcd.database.coreos.com
      apiVersions:
      - v1
      operations:
      - DELETE
      resources:
      - etcdclusters
      scope: "*"
  matchConditions:
  - name: unprotected-with-volumes
    expression: "(oldObject.?spec.?storage.?persistent.hasValue() || oldObject.metadata.?annotations[?'etcd.database.coreos.com/cluster-id'].hasValue()) && !oldObject.?spec.?deletionProtection.orValue( 'etcd.database.coreos.com/deletion-protection' in oldObject.metadata.?finalizers.orValue([]) || oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'DeletionProtected'))"
  - name: first-cascading-deletion
    expression: "!has(oldObject.metadata.deletionTimestamp) && request.?options.?propagationPolicy.orValue('') != 'Orphan'"
  variables:
  - name: reported
    expression: "oldObject.?status.?conditions.orValue([]).filter(c, c.type == 'VolumesRetained')"
  - name: applied
    expression: "size(variables.reported) > 0 ? variables.reported[0].status == 'True' || variables.reported[0].reason == 'ClaimTerminating' : (oldObject.metadata.generation == 1 || oldObject.metadata.generation == oldObject.?status.?observedGeneration.orValue(0))"
  validations:
  - expression: "oldObject.?spec.?storage.?persistent.?retention.orValue('') == 'Delete' || variables.applied || has(namespaceObject.metadata.deletionTimestamp)"
    message: "the operator has not applied the retention yet, so the volumes would be deleted. Try again in a moment. If no operator runs, add --cascade=orphan, which keeps the volumes and the pods"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-volume-retention
  annotations:
    argocd.argoproj.io/sync-options: "Delete=false"
spec:
  policyName: etcd-volume-retention
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-volume-deletion
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - etcd.database.coreos.com
      apiVersions:
      - v1
      operations:
      - DELETE
      resources:
      - etcdclusters
      scope: "*"
  matchConditions:
  - name: unprotected-with-volumes
    expression: "oldObject.?spec.?storage.?persistent.hasValue() && !oldObject.?spec.?deletionProtection.orValue( 'etcd.database.coreos.com/deletion-protection' in oldObject.metadata.?finalizers.orValue([]) || oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'DeletionProtected'))"
  - name: first-cascading-deletion
    expression: "!has(oldObject.metadata.deletionTimestamp) && request.?options.?propagationPolicy.orValue('') != 'Orphan'"
  validations:
  - expression: "oldObject.spec.storage.persistent.?retention.orValue('') != 'Delete' || has(namespaceObject.metadata.deletionTimestamp)"
    messageExpression: "\"this deletes the volumes of \" + oldObject.metadata.name + \" with all data. To keep the volumes of a cluster, remove spec.storage.persistent.retention\""
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-volume-deletion
spec:
  policyName: etcd-volume-deletion
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-ca-protection
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels:
        app: etcd
      matchExpressions:
      - key: etcd.database.coreos.com/cluster-uid
        operator: Exists
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - v1
      operations:
      - DELETE
      resources:
      - secrets
      scope: "*"
  matchConditions:
  - name: ca
    expression: "oldObject.metadata.name == oldObject.metadata.labels[?'etcd_cluster'].orValue('') + '-ca'"
  - name: not-by-a-controller
    expression: "!request.?options.?preconditions.?uid.hasValue()"
  validations:
  - expression: "!oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'EtcdCluster') || oldObject.metadata.?annotations[?'etcd.database.coreos.com/allow-deletion'].orValue('') == 'true' || has(namespaceObject.metadata.deletionTimestamp)"
    messageExpression: "\"this Secret has the key of an etcd cluster's CA, and goes with its data. To delete it now, first run: kubectl -n \" + request.namespace + \" annotate --overwrite secret \" + oldObject.metadata.name + \" etcd.database.coreos.com/allow-deletion=true\""
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-ca-protection
spec:
  policyName: etcd-ca-protection
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-ca-deletion
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels:
        app: etcd
      matchExpressions:
      - key: etcd.database.coreos.com/cluster-uid
        operator: Exists
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - v1
      operations:
      - DELETE
      resources:
      - secrets
      scope: "*"
  matchConditions:
  - name: ca
    expression: "oldObject.metadata.name == oldObject.metadata.labels[?'etcd_cluster'].orValue('') + '-ca'"
  - name: not-by-a-controller
    expression: "!request.?options.?preconditions.?uid.hasValue()"
  validations:
  - expression: "oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'EtcdCluster') || has(namespaceObject.metadata.deletionTimestamp)"
    message: "this deletes the CA of an etcd cluster. If you take that cluster back, its clients need new certificates"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-ca-deletion
spec:
  policyName: etcd-ca-deletion
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-crd-revisions
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - apiextensions.k8s.io
      apiVersions:
      - v1
      operations:
      - UPDATE
      resources:
      - customresourcedefinitions
      scope: "*"
      resourceNames:
      - etcdclusters.etcd.database.coreos.com
      - etcdbackups.etcd.database.coreos.com
      - etcdrestores.etcd.database.coreos.com
  variables:
  - name: revisions
    expression: "[oldObject, object].map(crd, crd.metadata.?annotations[?'operatorlib.io/release'].orValue('').startsWith('0.1.') ? 0 : int(crd.metadata.?annotations[?'operatorlib.io/schema-revision'].orValue('0')))"
  validations:
  - expression: "variables.revisions[1] >= variables.revisions[0]"
    message: "the installed CRD is newer, and resources would lose fields. Roll back the operator without its CRDs"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-crd-revisions
spec:
  policyName: etcd-crd-revisions
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-settings
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - etcd.database.coreos.com
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      resources:
      - etcdclusters
      scope: "*"
  matchConditions:
  - name: new-spec
    expression: "has(object.spec) && (oldObject == null || !has(oldObject.spec) || object.spec != oldObject.spec)"
  - name: no-probe
    expression: "object.metadata.?generateName.orValue('') != 'conversion-probe-'"
  variables:
  - name: users
    expression: "has(object.spec.authentication) ? object.spec.authentication.?enabled.orValue(false) == true : object.spec.?userSecret.orValue('') != ''"
  - name: plainText
    expression: "object.spec.?tls.?clients.orValue('') in ['Disabled', 'Optional']"
  validations:
  - expression: "!variables.users || !variables.plainText"
    message: "passwords can travel in plain text, and without TLS the peer port bypasses authentication. Set spec.tls.clients to Required"
  - expression: "object.spec.?tls.?requireClientCertificate.orValue(true) || variables.users"
    message: "any client can read and write all keys. Enable spec.authentication, or remove spec.tls.requireClientCertificate"
  - expression: "object.spec.?disruptionBudget.?enabled.orValue(true) == true"
    message: "a drain can evict all members at once, and those without volumes lose their data. Remove spec.disruptionBudget.enabled, unless you provide your own budget"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-settings
spec:
  policyName: etcd-settings
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-pod-templates
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Exact
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - etcd.database.coreos.com
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      resources:
      - etcdclusters
      - etcdbackups
      - etcdrestores
      scope: "*"
  matchConditions:
  - name: has-template
    expression: "object.?spec.?pod.?template.hasValue()"
  variables:
  - name: template
    expression: "dyn(object.spec.pod.template)"
  - name: pod
    expression: "dyn(variables.template.?spec.orValue({}))"
  - name: containers
    expression: "dyn(variables.pod.?containers.orValue([]) + variables.pod.?initContainers.orValue([]))"
  - name: volumes
    expression: "variables.pod.?volumes.orValue([]).map(volume, volume.name)"
  - name: isCluster
    expression: "request.kind.kind == 'EtcdCluster'"
  - name: isMember
    expression: "request.kind.kind != 'EtcdBackup'"
  - name: own
    expression: "variables.isCluster ? ['etcd'] : variables.isMember ? ['etcd', 'fetch-snapshot', 'restore-snapshot', 'finish-restore'] : ['snapshot']"
  - name: ownVolumes
    expression: "['data', 'server-tls', 'peer-tls']"
  - name: empty
    expression: "[dyn(null), dyn(''), dyn([]), dyn({})]"
  - name: podFields
    expression: "['$patch', 'activeDeadlineSeconds', 'affinity', 'automountServiceAccountToken', 'containers', 'dnsConfig', 'dnsPolicy', 'enableServiceLinks', 'ephemeralContainers', 'hostAliases', 'hostIPC', 'hostNetwork', 'hostPID', 'hostUsers', 'hostname', 'hostnameOverride', 'imagePullSecrets', 'initContainers', 'nodeName', 'nodeSelector', 'os', 'overhead', 'preemptionPolicy', 'priority', 'priorityClassName', 'readinessGates', 'resourceClaims', 'resources', 'restartPolicy', 'runtimeClassName', 'schedulerName', 'schedulingGates', 'schedulingGroup', 'securityContext', 'serviceAccount', 'serviceAccountName', 'setHostnameAsFQDN', 'shareProcessNamespace', 'subdomain', 'terminationGracePeriodSeconds', 'tolerations', 'topologySpreadConstraints', 'volumes']"
  - name: containerFields
    expression: "['$patch', 'args', 'command', 'env', 'envFrom', 'image', 'imagePullPolicy', 'lifecycle', 'livenessProbe', 'name', 'ports', 'readinessProbe', 'resizePolicy', 'resources', 'restartPolicy', 'restartPolicyRules', 'securityContext', 'startupProbe', 'stdin', 'stdinOnce', 'terminationMessagePath', 'terminationMessagePolicy', 'tty', 'volumeDevices', 'volumeMounts', 'workingDir']"
  - name: unknown
    expression: "variables.template.filter(key, !(key in ['$patch', 'metadata', 'spec'])) + variables.pod.filter(key, !(key in variables.podFields)).map(key, 'spec.' + key) + variables.containers.filter(c, c.exists(key, !(key in variables.containerFields))) .map(c, c.filter(key, !(key in variables.containerFields))[0])"
  - name: reserved
    expression: "variables.template.filter(key, key == 'metadata' && variables.template[key].exists(part, !(variables.template[key][part] in variables.empty))) + variables.pod.filter(key, !(variables.pod[key] in variables.empty) && (key in ['$patch', 'imagePullSecrets', 'restartPolicy', 'ephemeralContainers'] || variables.isMember && key in ['hostname', 'hostnameOverride', 'subdomain', 'setHostnameAsFQDN', 'hostNetwork', 'schedulingGates', 'nodeName', 'activeDeadlineSeconds', 'enableServiceLinks'] || variables.isCluster && key in ['affinity', 'nodeSelector', 'tolerations', 'topologySpreadConstraints', 'priorityClassName'] || !variables.isCluster && key in ['serviceAccount', 'serviceAccountName']))"
  - name: overridden
    expression: "['$patch', 'image', 'command', 'args', 'livenessProbe', 'readinessProbe', 'startupProbe', 'restartPolicy', 'terminationMessagePath', 'terminationMessagePolicy', 'resources', 'envFrom'] .filter(key, variables.containers.exists(c, c.?name.orValue('') in variables.own && key in c && !(c[key] in variables.empty) && (c.name == 'etcd' || !(key in ['resources', 'envFrom']))))"
  - name: imageless
    expression: "variables.containers.filter(c, has(c.name) && !(c.name in variables.own) && !('$patch' in c) && c.?image.orValue('') in variables.empty).map(c, c.name)"
  - name: taken
    expression: "variables.volumes.filter(name, variables.isMember && name in variables.ownVolumes)"
  - name: unmountable
    expression: "variables.containers.filter(c, variables.isCluster && c.?volumeMounts.orValue([]) .exists(mount, !(mount.name in variables.volumes) && !(mount.name in variables.ownVolumes))).map(c, c.name)"
  - name: writers
    expression: "variables.containers.filter(c, variables.isMember && !(c.name in variables.own) && (c in variables.pod.?containers.orValue([]) || c.?restartPolicy.orValue('') == 'Always') && c.?volumeMounts.orValue([]).exists(mount, mount.name == 'data' && !mount.?readOnly.orValue(false))).map(c, c.name)"
  validations:
  - expression: "size(variables.unknown) == 0"
    messageExpression: "'the operator will refuse spec.pod.template, which has unknown fields: ' + variables.unknown.join(', ')"
  - expression: "size(variables.reserved) == 0"
    messageExpression: "'the operator will refuse spec.pod.template, which sets what belongs to the operator, or to another field of the spec: ' + variables.reserved.join(', ')"
  - expression: "size(variables.overridden) == 0"
    messageExpression: "'the operator will refuse spec.pod.template, which overrides fields of a container of the operator: ' + variables.overridden.join(', ')"
  - expression: "size(variables.imageless) == 0"
    messageExpression: "'the operator will refuse spec.pod.template, which has no image for the new containers: ' + variables.imageless.join(', ')"
  - expression: "size(variables.taken) == 0"
    messageExpression: "'the operator will refuse spec.pod.template, which has volumes with names that the operator uses: ' + variables.taken.join(', ')"
  - expression: "size(variables.unmountable) == 0"
    messageExpression: "'the operator will refuse spec.pod.template, which lacks a volume that these containers mount: ' + variables.unmountable.join(', ')"
  - expression: "size(variables.writers) == 0"
    messageExpression: "'the operator will refuse spec.pod.template, which needs readOnly on the mount of the data in these sidecars: ' + variables.writers.join(', ')"
  - expression: "!variables.isMember || variables.pod.?terminationGracePeriodSeconds.orValue(30) >= 30"
    message: "the operator will refuse spec.pod.template, whose terminationGracePeriodSeconds must be at least 30"
  - expression: "!variables.isMember || variables.pod.?dnsPolicy.orValue('') != 'Default'"
    message: "the operator will refuse spec.pod.template, whose dnsPolicy keeps members from finding each other"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-pod-templates
spec:
  policyName: etcd-pod-templates
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcd-operator-namespace
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - etcd.database.coreos.com
      apiVersions:
      - "*"
      operations:
      - CREATE
      resources:
      - etcdclusters
      scope: Namespaced
    - apiGroups:
      - etcd.database.coreos.com
      apiVersions:
      - "*"
      operations:
      - CREATE
      resources:
      - etcdbackups
      scope: Namespaced
    - apiGroups:
      - etcd.database.coreos.com
      apiVersions:
      - "*"
      operations:
      - CREATE
      resources:
      - etcdrestores
      scope: Namespaced
  matchConditions:
  - name: not-by-the-operator
    expression: "request.userInfo.username != 'system:serviceaccount:' + request.namespace + ':etcd-operator'"
  - name: no-conversion-probe
    expression: "!object.metadata.?annotations[?'operatorlib.io/conversion-probe'].hasValue()"
  validations:
  - expression: "!namespaceObject.metadata.?labels[?'operatorlib.io/namespace-of'].hasValue() && !namespaceObject.metadata.?annotations[?'kustomize.toolkit.fluxcd.io/prune'].hasValue() || namespaceObject.metadata.?annotations[?'operatorlib.io/allow-resources'].orValue('') == 'true'"
    messageExpression: "\"deleting the operator's manifest deletes this namespace with all data in it, so choose another namespace. If you will never do that, run: kubectl annotate namespace \" + request.namespace + \" operatorlib.io/allow-resources=true\""
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-operator-namespace
spec:
  policyName: etcd-operator-namespace
  validationActions:
  - Deny
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: etcd-operator
    objectSelector: {}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcd-operator-namespace-by-label
spec:
  policyName: etcd-operator-namespace
  validationActions:
  - Deny
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels:
        operatorlib.io/namespace-of: etcd-operator
    objectSelector: {}
