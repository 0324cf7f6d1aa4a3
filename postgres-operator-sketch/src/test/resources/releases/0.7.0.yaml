# Written by Upgrades.record: what a release leaves in a simulated cluster. Do not edit.
format: 1
seconds: 40
reconciled:
- "postgrescluster default/db"
objects:
- apiVersion: v1
  kind: ConfigMap
  metadata:
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
    name: db-designation
    namespace: default
    ownerReferences:
    - apiVersion: postgres.operatorlib.io/v1beta1
      blockOwnerDeletion: true
      controller: true
      kind: PostgresCluster
      name: db
      uid: "98d96e56-acae-345c-84e6-11089ea935a6"
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Apply\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:01Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:data\":{\"f:notice\":{}},\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/postgresclusters.postgres.operatorlib.io\":{}},\"f:labels\":{\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{}},\"f:ownerReferences\":{\"k:{\\\"uid\\\":\\\"98d96e56-acae-345c-84e6-11089ea935a6\\\"}\":{}}}}}"
    uid: "5dadc5c8-26a0-34b2-bbce-49c438bb607a"
    creationTimestamp: "2030-01-01T00:00:00Z"
    annotations:
      child.operatorlib.io/postgresclusters.postgres.operatorlib.io: "resource=db;object=db-designation;owned"
    resourceVersion: "72"
  data:
    notice: "{\"revision\":5,\"epoch\":1,\"primary\":\"db-1\",\"term\":-1,\"had\":{\"recovering\":false,\"system\":\"7001\",\"timeline\":1,\"received\":16777216,\"told\":0,\"streaming\":false,\"pendingRestart\":false,\"synchronous\":\"\"},\"system\":\"7001\",\"members\":[\"db-1\",\"db-2\"],\"synchronous\":[\"db-2\"],\"synchronousByDefault\":true,\"restart\":\"\"}"
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: operatorlib.io/model
    name: pvc-406b32ce-6480-37b8-937f-5146fe1810b5
    managedFields:
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:01Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:pv.kubernetes.io/provisioned-by\":{}}},\"f:spec\":{\"f:accessModes\":{},\"f:capacity\":{\".\":{},\"f:storage\":{}},\"f:claimRef\":{\".\":{},\"f:apiVersion\":{},\"f:kind\":{},\"f:name\":{},\"f:namespace\":{},\"f:uid\":{}},\"f:hostPath\":{\".\":{},\"f:path\":{},\"f:type\":{}},\"f:persistentVolumeReclaimPolicy\":{},\"f:storageClassName\":{},\"f:volumeMode\":{}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:01Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:phase\":{}}},\"subresource\":\"status\"}"
    uid: a3f01faa-9dbd-3b38-af30-fcbd5e9519f4
    creationTimestamp: "2030-01-01T00:00:01Z"
    finalizers:
    - kubernetes.io/pv-protection
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: db-2
      namespace: default
      uid: "406b32ce-6480-37b8-937f-5146fe1810b5"
    hostPath:
      path: "/volumes/pvc-406b32ce-6480-37b8-937f-5146fe1810b5"
      type: DirectoryOrCreate
    persistentVolumeReclaimPolicy: Delete
    storageClassName: model
    volumeMode: Filesystem
  status:
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: operatorlib.io/model
    name: pvc-e6102f68-729d-3028-bc4d-b744edd8313c
    managedFields:
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:pv.kubernetes.io/provisioned-by\":{}}},\"f:spec\":{\"f:accessModes\":{},\"f:capacity\":{\".\":{},\"f:storage\":{}},\"f:claimRef\":{\".\":{},\"f:apiVersion\":{},\"f:kind\":{},\"f:name\":{},\"f:namespace\":{},\"f:uid\":{}},\"f:hostPath\":{\".\":{},\"f:path\":{},\"f:type\":{}},\"f:persistentVolumeReclaimPolicy\":{},\"f:storageClassName\":{},\"f:volumeMode\":{}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:phase\":{}}},\"subresource\":\"status\"}"
    uid: "0278cc4e-fc35-351b-a3ef-a7743ce267ee"
    creationTimestamp: "2030-01-01T00:00:00Z"
    finalizers:
    - kubernetes.io/pv-protection
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: db-1
      namespace: default
      uid: e6102f68-729d-3028-bc4d-b744edd8313c
    hostPath:
      path: "/volumes/pvc-e6102f68-729d-3028-bc4d-b744edd8313c"
      type: DirectoryOrCreate
    persistentVolumeReclaimPolicy: Delete
    storageClassName: model
    volumeMode: Filesystem
  status:
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      postgres.operatorlib.io/storage: "1Gi/"
      child.operatorlib.io/postgresclusters.postgres.operatorlib.io: "resource=db;object=db-1"
      pv.kubernetes.io/bound-by-controller: "yes"
      postgres.operatorlib.io/template: "{\"leaseSeconds\":5,\"requests\":{},\"limits\":{},\"labels\":{}}"
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
      postgres.operatorlib.io/instance: db-1
    name: db-1
    namespace: default
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Apply\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/postgresclusters.postgres.operatorlib.io\":{},\"f:postgres.operatorlib.io/storage\":{}},\"f:labels\":{\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{},\"f:postgres.operatorlib.io/instance\":{}}},\"f:spec\":{\"f:accessModes\":{},\"f:resources\":{\"f:requests\":{\"f:storage\":{}}}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:pv.kubernetes.io/bound-by-controller\":{}}},\"f:spec\":{\"f:storageClassName\":{},\"f:volumeName\":{}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:accessModes\":{},\"f:capacity\":{\".\":{},\"f:storage\":{}},\"f:phase\":{}}},\"subresource\":\"status\"}"
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:02Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:postgres.operatorlib.io/template\":{}}}}}"
    uid: e6102f68-729d-3028-bc4d-b744edd8313c
    creationTimestamp: "2030-01-01T00:00:00Z"
    finalizers:
    - kubernetes.io/pvc-protection
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    volumeMode: Filesystem
    storageClassName: model
    volumeName: pvc-e6102f68-729d-3028-bc4d-b744edd8313c
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      postgres.operatorlib.io/storage: "1Gi/"
      child.operatorlib.io/postgresclusters.postgres.operatorlib.io: "resource=db;object=db-2"
      pv.kubernetes.io/bound-by-controller: "yes"
      postgres.operatorlib.io/template: "{\"leaseSeconds\":5,\"requests\":{},\"limits\":{},\"labels\":{}}"
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
      postgres.operatorlib.io/instance: db-2
    name: db-2
    namespace: default
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Apply\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:01Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/postgresclusters.postgres.operatorlib.io\":{},\"f:postgres.operatorlib.io/storage\":{}},\"f:labels\":{\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{},\"f:postgres.operatorlib.io/instance\":{}}},\"f:spec\":{\"f:accessModes\":{},\"f:resources\":{\"f:requests\":{\"f:storage\":{}}}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:01Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:pv.kubernetes.io/bound-by-controller\":{}}},\"f:spec\":{\"f:storageClassName\":{},\"f:volumeName\":{}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:01Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:accessModes\":{},\"f:capacity\":{\".\":{},\"f:storage\":{}},\"f:phase\":{}}},\"subresource\":\"status\"}"
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:03Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:postgres.operatorlib.io/template\":{}}}}}"
    uid: "406b32ce-6480-37b8-937f-5146fe1810b5"
    creationTimestamp: "2030-01-01T00:00:01Z"
    finalizers:
    - kubernetes.io/pvc-protection
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    volumeMode: Filesystem
    storageClassName: model
    volumeName: pvc-406b32ce-6480-37b8-937f-5146fe1810b5
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 1Gi
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      postgres.operatorlib.io/template: "{\"leaseSeconds\":5,\"requests\":{},\"limits\":{},\"labels\":{}}"
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
      postgres.operatorlib.io/instance: db-1
      postgres.operatorlib.io/role: primary
    name: db-1
    namespace: default
    ownerReferences:
    - apiVersion: postgres.operatorlib.io/v1beta1
      blockOwnerDeletion: true
      controller: true
      kind: PostgresCluster
      name: db
      uid: "98d96e56-acae-345c-84e6-11089ea935a6"
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:postgres.operatorlib.io/template\":{}},\"f:labels\":{\".\":{},\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{},\"f:postgres.operatorlib.io/instance\":{},\"f:postgres.operatorlib.io/role\":{}},\"f:ownerReferences\":{\".\":{},\"k:{\\\"uid\\\":\\\"98d96e56-acae-345c-84e6-11089ea935a6\\\"}\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"postgres\\\"}\":{\".\":{},\"f:env\":{\".\":{},\"k:{\\\"name\\\":\\\"AGENT_TOKEN\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:secretKeyRef\":{}}},\"k:{\\\"name\\\":\\\"CLUSTER\\\"}\":{\".\":{},\"f:name\":{},\"f:value\":{}},\"k:{\\\"name\\\":\\\"LEASE_SECONDS\\\"}\":{\".\":{},\"f:name\":{},\"f:value\":{}},\"k:{\\\"name\\\":\\\"POD_IP\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:fieldRef\":{}}},\"k:{\\\"name\\\":\\\"POD_NAME\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:fieldRef\":{}}},\"k:{\\\"name\\\":\\\"POD_NAMESPACE\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:fieldRef\":{}}},\"k:{\\\"name\\\":\\\"POD_UID\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:fieldRef\":{}}},\"k:{\\\"name\\\":\\\"REPLICATION_PASSWORD\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:secretKeyRef\":{}}},\"k:{\\\"name\\\":\\\"SUPERUSER_PASSWORD\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:secretKeyRef\":{}}}},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:livenessProbe\":{\".\":{},\"f:failureThreshold\":{},\"f:httpGet\":{\".\":{},\"f:path\":{},\"f:port\":{},\"f:scheme\":{}},\"f:initialDelaySeconds\":{},\"f:periodSeconds\":{},\"f:successThreshold\":{},\"f:timeoutSeconds\":{}},\"f:name\":{},\"f:readinessProbe\":{\".\":{},\"f:failureThreshold\":{},\"f:httpGet\":{\".\":{},\"f:path\":{},\"f:port\":{},\"f:scheme\":{}},\"f:periodSeconds\":{},\"f:successThreshold\":{},\"f:timeoutSeconds\":{}},\"f:resources\":{},\"f:securityContext\":{\".\":{},\"f:allowPrivilegeEscalation\":{},\"f:capabilities\":{\".\":{},\"f:drop\":{}},\"f:readOnlyRootFilesystem\":{}},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{},\"f:volumeMounts\":{\".\":{},\"k:{\\\"mountPath\\\":\\\"/tmp\\\"}\":{\".\":{},\"f:mountPath\":{},\"f:name\":{}},\"k:{\\\"mountPath\\\":\\\"/var/lib/postgresql\\\"}\":{\".\":{},\"f:mountPath\":{},\"f:name\":{}}}}},\"f:dnsPolicy\":{},\"f:enableServiceLinks\":{},\"f:hostname\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{\".\":{},\"f:fsGroup\":{},\"f:fsGroupChangePolicy\":{},\"f:runAsGroup\":{},\"f:runAsNonRoot\":{},\"f:runAsUser\":{},\"f:seccompProfile\":{\".\":{},\"f:type\":{}}},\"f:serviceAccount\":{},\"f:serviceAccountName\":{},\"f:subdomain\":{},\"f:terminationGracePeriodSeconds\":{},\"f:volumes\":{\".\":{},\"k:{\\\"name\\\":\\\"data\\\"}\":{\".\":{},\"f:name\":{},\"f:persistentVolumeClaim\":{\".\":{},\"f:claimName\":{}}},\"k:{\\\"name\\\":\\\"tmp\\\"}\":{\".\":{},\"f:emptyDir\":{},\"f:name\":{}}}}}}"
    - "{\"manager\":\"kubelet\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:02Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:conditions\":{\"k:{\\\"type\\\":\\\"ContainersReady\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"Initialized\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"PodReadyToStartContainers\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"Ready\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:status\":{},\"f:type\":{}}},\"f:containerStatuses\":{},\"f:hostIP\":{},\"f:hostIPs\":{},\"f:phase\":{},\"f:podIP\":{},\"f:podIPs\":{\".\":{},\"k:{\\\"ip\\\":\\\"127.128.0.1\\\"}\":{\".\":{},\"f:ip\":{}}},\"f:startTime\":{}}},\"subresource\":\"status\"}"
    uid: "6afc3ed2-abfa-3438-9e3f-d4c4e63108bb"
    creationTimestamp: "2030-01-01T00:00:00Z"
    generation: 1
  spec:
    containers:
    - env:
      - name: POD_NAME
        valueFrom:
          fieldRef:
            fieldPath: metadata.name
            apiVersion: v1
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef:
            fieldPath: metadata.namespace
            apiVersion: v1
      - name: POD_UID
        valueFrom:
          fieldRef:
            fieldPath: metadata.uid
            apiVersion: v1
      - name: POD_IP
        valueFrom:
          fieldRef:
            fieldPath: status.podIP
            apiVersion: v1
      - name: CLUSTER
        value: db
      - name: LEASE_SECONDS
        value: "5"
      - name: SUPERUSER_PASSWORD
        valueFrom:
          secretKeyRef:
            key: superuser
            name: db-passwords
      - name: REPLICATION_PASSWORD
        valueFrom:
          secretKeyRef:
            key: replication
            name: db-passwords
      - name: AGENT_TOKEN
        valueFrom:
          secretKeyRef:
            key: agent-token
            name: db-passwords
      image: "localhost/postgres-instance:0.7.0"
      livenessProbe:
        httpGet:
          path: "/live"
          port: 8008
          scheme: HTTP
        initialDelaySeconds: 30
        timeoutSeconds: 2
        failureThreshold: 3
        periodSeconds: 10
        successThreshold: 1
      name: postgres
      readinessProbe:
        httpGet:
          path: "/ready"
          port: 8008
          scheme: HTTP
        periodSeconds: 1
        timeoutSeconds: 2
        failureThreshold: 3
        successThreshold: 1
      resources: {}
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - ALL
        readOnlyRootFilesystem: true
      volumeMounts:
      - mountPath: "/var/lib/postgresql"
        name: data
      - mountPath: "/tmp"
        name: tmp
      terminationMessagePath: "/dev/termination-log"
      terminationMessagePolicy: File
      imagePullPolicy: IfNotPresent
    enableServiceLinks: false
    hostname: db-1
    securityContext:
      fsGroup: 999
      fsGroupChangePolicy: OnRootMismatch
      runAsGroup: 999
      runAsNonRoot: true
      runAsUser: 999
      seccompProfile:
        type: RuntimeDefault
    serviceAccountName: db-instance
    subdomain: db
    terminationGracePeriodSeconds: 30
    volumes:
    - emptyDir: {}
      name: tmp
    - name: data
      persistentVolumeClaim:
        claimName: db-1
    dnsPolicy: ClusterFirst
    restartPolicy: Always
    schedulerName: default-scheduler
    serviceAccount: db-instance
    priority: 0
    preemptionPolicy: PreemptLowerPriority
    tolerations:
    - key: node.kubernetes.io/not-ready
      operator: Exists
      effect: NoExecute
      tolerationSeconds: 300
    - key: node.kubernetes.io/unreachable
      operator: Exists
      effect: NoExecute
      tolerationSeconds: 300
    nodeName: node
  status:
    phase: Running
    qosClass: BestEffort
    conditions:
    - type: PodReadyToStartContainers
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:00Z"
    - type: Initialized
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:00Z"
    - type: Ready
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:02Z"
    - type: ContainersReady
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:02Z"
    - type: PodScheduled
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:00Z"
    hostIP: 127.0.0.1
    hostIPs:
    - ip: 127.0.0.1
    startTime: "2030-01-01T00:00:00Z"
    containerStatuses:
    - name: postgres
      image: "localhost/postgres-instance:0.7.0"
      imageID: "localhost/postgres-instance:0.7.0"
      ready: true
      started: true
      restartCount: 0
      state:
        running:
          startedAt: "2030-01-01T00:00:00Z"
      lastState: {}
      containerID: "local://6afc3ed2-abfa-3438-9e3f-d4c4e63108bb.postgres.0"
    podIP: 127.128.0.1
    podIPs:
    - ip: 127.128.0.1
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      postgres.operatorlib.io/template: "{\"leaseSeconds\":5,\"requests\":{},\"limits\":{},\"labels\":{}}"
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
      postgres.operatorlib.io/instance: db-2
      postgres.operatorlib.io/role: replica
    name: db-2
    namespace: default
    ownerReferences:
    - apiVersion: postgres.operatorlib.io/v1beta1
      blockOwnerDeletion: true
      controller: true
      kind: PostgresCluster
      name: db
      uid: "98d96e56-acae-345c-84e6-11089ea935a6"
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:01Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:postgres.operatorlib.io/template\":{}},\"f:labels\":{\".\":{},\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{},\"f:postgres.operatorlib.io/instance\":{},\"f:postgres.operatorlib.io/role\":{}},\"f:ownerReferences\":{\".\":{},\"k:{\\\"uid\\\":\\\"98d96e56-acae-345c-84e6-11089ea935a6\\\"}\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"postgres\\\"}\":{\".\":{},\"f:env\":{\".\":{},\"k:{\\\"name\\\":\\\"AGENT_TOKEN\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:secretKeyRef\":{}}},\"k:{\\\"name\\\":\\\"CLUSTER\\\"}\":{\".\":{},\"f:name\":{},\"f:value\":{}},\"k:{\\\"name\\\":\\\"LEASE_SECONDS\\\"}\":{\".\":{},\"f:name\":{},\"f:value\":{}},\"k:{\\\"name\\\":\\\"POD_IP\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:fieldRef\":{}}},\"k:{\\\"name\\\":\\\"POD_NAME\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:fieldRef\":{}}},\"k:{\\\"name\\\":\\\"POD_NAMESPACE\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:fieldRef\":{}}},\"k:{\\\"name\\\":\\\"POD_UID\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:fieldRef\":{}}},\"k:{\\\"name\\\":\\\"REPLICATION_PASSWORD\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:secretKeyRef\":{}}},\"k:{\\\"name\\\":\\\"SUPERUSER_PASSWORD\\\"}\":{\".\":{},\"f:name\":{},\"f:valueFrom\":{\".\":{},\"f:secretKeyRef\":{}}}},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:livenessProbe\":{\".\":{},\"f:failureThreshold\":{},\"f:httpGet\":{\".\":{},\"f:path\":{},\"f:port\":{},\"f:scheme\":{}},\"f:initialDelaySeconds\":{},\"f:periodSeconds\":{},\"f:successThreshold\":{},\"f:timeoutSeconds\":{}},\"f:name\":{},\"f:readinessProbe\":{\".\":{},\"f:failureThreshold\":{},\"f:httpGet\":{\".\":{},\"f:path\":{},\"f:port\":{},\"f:scheme\":{}},\"f:periodSeconds\":{},\"f:successThreshold\":{},\"f:timeoutSeconds\":{}},\"f:resources\":{},\"f:securityContext\":{\".\":{},\"f:allowPrivilegeEscalation\":{},\"f:capabilities\":{\".\":{},\"f:drop\":{}},\"f:readOnlyRootFilesystem\":{}},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{},\"f:volumeMounts\":{\".\":{},\"k:{\\\"mountPath\\\":\\\"/tmp\\\"}\":{\".\":{},\"f:mountPath\":{},\"f:name\":{}},\"k:{\\\"mountPath\\\":\\\"/var/lib/postgresql\\\"}\":{\".\":{},\"f:mountPath\":{},\"f:name\":{}}}}},\"f:dnsPolicy\":{},\"f:enableServiceLinks\":{},\"f:hostname\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{\".\":{},\"f:fsGroup\":{},\"f:fsGroupChangePolicy\":{},\"f:runAsGroup\":{},\"f:runAsNonRoot\":{},\"f:runAsUser\":{},\"f:seccompProfile\":{\".\":{},\"f:type\":{}}},\"f:serviceAccount\":{},\"f:serviceAccountName\":{},\"f:subdomain\":{},\"f:terminationGracePeriodSeconds\":{},\"f:volumes\":{\".\":{},\"k:{\\\"name\\\":\\\"data\\\"}\":{\".\":{},\"f:name\":{},\"f:persistentVolumeClaim\":{\".\":{},\"f:claimName\":{}}},\"k:{\\\"name\\\":\\\"tmp\\\"}\":{\".\":{},\"f:emptyDir\":{},\"f:name\":{}}}}}}"
    - "{\"manager\":\"kubelet\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:03Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:conditions\":{\"k:{\\\"type\\\":\\\"ContainersReady\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"Initialized\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"PodReadyToStartContainers\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"Ready\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:status\":{},\"f:type\":{}}},\"f:containerStatuses\":{},\"f:hostIP\":{},\"f:hostIPs\":{},\"f:phase\":{},\"f:podIP\":{},\"f:podIPs\":{\".\":{},\"k:{\\\"ip\\\":\\\"127.128.0.2\\\"}\":{\".\":{},\"f:ip\":{}}},\"f:startTime\":{}}},\"subresource\":\"status\"}"
    uid: "1a334adb-8edf-3fe9-994c-f9b170fbe81c"
    creationTimestamp: "2030-01-01T00:00:01Z"
    generation: 1
  spec:
    containers:
    - env:
      - name: POD_NAME
        valueFrom:
          fieldRef:
            fieldPath: metadata.name
            apiVersion: v1
      - name: POD_NAMESPACE
        valueFrom:
          fieldRef:
            fieldPath: metadata.namespace
            apiVersion: v1
      - name: POD_UID
        valueFrom:
          fieldRef:
            fieldPath: metadata.uid
            apiVersion: v1
      - name: POD_IP
        valueFrom:
          fieldRef:
            fieldPath: status.podIP
            apiVersion: v1
      - name: CLUSTER
        value: db
      - name: LEASE_SECONDS
        value: "5"
      - name: SUPERUSER_PASSWORD
        valueFrom:
          secretKeyRef:
            key: superuser
            name: db-passwords
      - name: REPLICATION_PASSWORD
        valueFrom:
          secretKeyRef:
            key: replication
            name: db-passwords
      - name: AGENT_TOKEN
        valueFrom:
          secretKeyRef:
            key: agent-token
            name: db-passwords
      image: "localhost/postgres-instance:0.7.0"
      livenessProbe:
        httpGet:
          path: "/live"
          port: 8008
          scheme: HTTP
        initialDelaySeconds: 30
        timeoutSeconds: 2
        failureThreshold: 3
        periodSeconds: 10
        successThreshold: 1
      name: postgres
      readinessProbe:
        httpGet:
          path: "/ready"
          port: 8008
          scheme: HTTP
        periodSeconds: 1
        timeoutSeconds: 2
        failureThreshold: 3
        successThreshold: 1
      resources: {}
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - ALL
        readOnlyRootFilesystem: true
      volumeMounts:
      - mountPath: "/var/lib/postgresql"
        name: data
      - mountPath: "/tmp"
        name: tmp
      terminationMessagePath: "/dev/termination-log"
      terminationMessagePolicy: File
      imagePullPolicy: IfNotPresent
    enableServiceLinks: false
    hostname: db-2
    securityContext:
      fsGroup: 999
      fsGroupChangePolicy: OnRootMismatch
      runAsGroup: 999
      runAsNonRoot: true
      runAsUser: 999
      seccompProfile:
        type: RuntimeDefault
    serviceAccountName: db-instance
    subdomain: db
    terminationGracePeriodSeconds: 30
    volumes:
    - emptyDir: {}
      name: tmp
    - name: data
      persistentVolumeClaim:
        claimName: db-2
    dnsPolicy: ClusterFirst
    restartPolicy: Always
    schedulerName: default-scheduler
    serviceAccount: db-instance
    priority: 0
    preemptionPolicy: PreemptLowerPriority
    tolerations:
    - key: node.kubernetes.io/not-ready
      operator: Exists
      effect: NoExecute
      tolerationSeconds: 300
    - key: node.kubernetes.io/unreachable
      operator: Exists
      effect: NoExecute
      tolerationSeconds: 300
    nodeName: node
  status:
    phase: Running
    qosClass: BestEffort
    conditions:
    - type: PodReadyToStartContainers
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:01Z"
    - type: Initialized
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:01Z"
    - type: Ready
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:03Z"
    - type: ContainersReady
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:03Z"
    - type: PodScheduled
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:01Z"
    hostIP: 127.0.0.1
    hostIPs:
    - ip: 127.0.0.1
    startTime: "2030-01-01T00:00:01Z"
    containerStatuses:
    - name: postgres
      image: "localhost/postgres-instance:0.7.0"
      imageID: "localhost/postgres-instance:0.7.0"
      ready: true
      started: true
      restartCount: 0
      state:
        running:
          startedAt: "2030-01-01T00:00:01Z"
      lastState: {}
      containerID: "local://1a334adb-8edf-3fe9-994c-f9b170fbe81c.postgres.0"
    podIP: 127.128.0.2
    podIPs:
    - ip: 127.128.0.2
- apiVersion: postgres.operatorlib.io/v1beta1
  kind: PostgresCluster
  metadata:
    name: db
    namespace: default
    managedFields:
    - "{\"manager\":\"unknown\",\"operation\":\"Update\",\"apiVersion\":\"postgres.operatorlib.io/v1beta1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\".\":{},\"f:failover\":{\".\":{},\"f:leaseSeconds\":{}},\"f:instances\":{},\"f:storage\":{\".\":{},\"f:size\":{}},\"f:synchronous\":{}}}}"
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Update\",\"apiVersion\":\"postgres.operatorlib.io/v1beta1\",\"time\":\"2030-01-01T00:00:01Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:operatorlib.io/remembered\":{},\"f:remembered.operatorlib.io/child.db-passwords-41929f95\":{},\"f:remembered.operatorlib.io/secret.db-passwords-872a139a\":{},\"f:remembered.operatorlib.io/secrets.db-0c671089\":{},\"f:remembered.operatorlib.io/superuser-digest\":{}}}}}"
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Update\",\"apiVersion\":\"postgres.operatorlib.io/v1beta1\",\"time\":\"2030-01-01T00:00:03Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:conditions\":{\".\":{},\"k:{\\\"type\\\":\\\"Ready\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:message\":{},\"f:observedGeneration\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"Reconciled\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:message\":{},\"f:observedGeneration\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"Remembered\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:message\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"SpecAccepted\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:message\":{},\"f:observedGeneration\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}}},\"f:instances\":{},\"f:maximumLossBytes\":{},\"f:observedGeneration\":{},\"f:phase\":{},\"f:primary\":{},\"f:ready\":{},\"f:timeline\":{}}},\"subresource\":\"status\"}"
    uid: "98d96e56-acae-345c-84e6-11089ea935a6"
    creationTimestamp: "2030-01-01T00:00:00Z"
    generation: 1
    annotations:
      operatorlib.io/remembered: "{\"namespace\":\"default\",\"name\":\"db\",\"origin\":\"default\",\"uid\":\"98d96e56-acae-345c-84e6-11089ea935a6\",\"copy\":\"2f6dedd9bc5546c1\"}"
      remembered.operatorlib.io/secret.db-passwords-872a139a: "agent-token,replication,superuser"
      remembered.operatorlib.io/secrets.db-0c671089: "default/db-passwords=3b596896-8d24-37c6-a55c-bc4f8fbb924c"
      remembered.operatorlib.io/child.db-passwords-41929f95: Secret//db-passwords/by-c6164b52
      remembered.operatorlib.io/superuser-digest: "28cb588e7c7b4cda52643c1ebf771ae34d51a19ab181ad1190700eacbf2dc14e"
  spec:
    instances: 2
    failover:
      leaseSeconds: 5
    synchronous: true
    storage:
      size: 1Gi
  status:
    primary: db-1
    ready: 2
    timeline: 1
    phase: AllServing
    maximumLossBytes: 0
    instances:
    - name: db-1
      role: primary
      timeline: 1
      streaming: false
    - name: db-2
      role: replica
      timeline: 1
      streaming: true
    observedGeneration: 1
    conditions:
    - type: Ready
      status: "True"
      observedGeneration: 1
      lastTransitionTime: "2030-01-01T00:00:03Z"
      reason: AllServing
      message: "all instances serve"
    - type: SpecAccepted
      status: "True"
      observedGeneration: 1
      lastTransitionTime: "2030-01-01T00:00:00Z"
      reason: Accepted
      message: "the whole spec is accepted"
    - type: Reconciled
      status: "True"
      observedGeneration: 1
      lastTransitionTime: "2030-01-01T00:00:00Z"
      reason: Reconciled
      message: "the last plan was carried out"
    - type: Remembered
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:00Z"
      reason: CopyOfAnnotations
      message: "{\"namespace\":\"default\",\"name\":\"db\",\"origin\":\"default\",\"uid\":\"98d96e56-acae-345c-84e6-11089ea935a6\",\"values\":{\"child.db-passwords-41929f95\":\"Secret//db-passwords/by-c6164b52\",\"secret.db-passwords-872a139a\":\"agent-token,replication,superuser\",\"secrets.db-0c671089\":\"default/db-passwords=3b596896-8d24-37c6-a55c-bc4f8fbb924c\",\"superuser-digest\":\"28cb588e7c7b4cda52643c1ebf771ae34d51a19ab181ad1190700eacbf2dc14e\"}}"
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
    name: db-instance
    namespace: default
    ownerReferences:
    - apiVersion: postgres.operatorlib.io/v1beta1
      blockOwnerDeletion: true
      controller: true
      kind: PostgresCluster
      name: db
      uid: "98d96e56-acae-345c-84e6-11089ea935a6"
    annotations:
      child.operatorlib.io/postgresclusters.postgres.operatorlib.io: "resource=db;object=db-instance;owned"
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Apply\",\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/postgresclusters.postgres.operatorlib.io\":{}},\"f:labels\":{\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{}},\"f:ownerReferences\":{\"k:{\\\"uid\\\":\\\"98d96e56-acae-345c-84e6-11089ea935a6\\\"}\":{}}},\"f:roleRef\":{},\"f:subjects\":{}}}"
    uid: db85dfab-a0ef-3f95-a5a2-ad14f2959056
    creationTimestamp: "2030-01-01T00:00:00Z"
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: postgres-instance
  subjects:
  - kind: ServiceAccount
    name: db-instance
    namespace: default
- apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
    name: db-passwords
    namespace: default
    annotations:
      operatorlib.io/generated-keys: "agent-token,replication,superuser"
      operatorlib.io/template-keys: "labels/app,labels/postgres.operatorlib.io/cluster"
      operatorlib.io/generated-for: "98d96e56-acae-345c-84e6-11089ea935a6"
      child.operatorlib.io/postgresclusters.postgres.operatorlib.io: "resource=db;object=db-passwords"
      operatorlib.io/used-with: "db-1,db-2"
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:01Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:data\":{\".\":{},\"f:agent-token\":{},\"f:replication\":{},\"f:superuser\":{}},\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:child.operatorlib.io/postgresclusters.postgres.operatorlib.io\":{},\"f:operatorlib.io/generated-for\":{},\"f:operatorlib.io/generated-keys\":{},\"f:operatorlib.io/template-keys\":{},\"f:operatorlib.io/used-with\":{}},\"f:labels\":{\".\":{},\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{}}},\"f:type\":{}}}"
    uid: "3b596896-8d24-37c6-a55c-bc4f8fbb924c"
    creationTimestamp: "2030-01-01T00:00:00Z"
    resourceVersion: "78"
  type: Opaque
  stringData:
    agent-token: standin47c4c5a3c4673f1b9a9753d42
    replication: standine34d078921f63573aea2d409d
    superuser: standin6027202afb2d3f819b5c23eab
- apiVersion: v1
  kind: Service
  metadata:
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
    name: db
    namespace: default
    ownerReferences:
    - apiVersion: postgres.operatorlib.io/v1beta1
      blockOwnerDeletion: true
      controller: true
      kind: PostgresCluster
      name: db
      uid: "98d96e56-acae-345c-84e6-11089ea935a6"
    annotations:
      child.operatorlib.io/postgresclusters.postgres.operatorlib.io: "resource=db;object=db;owned"
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Apply\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/postgresclusters.postgres.operatorlib.io\":{}},\"f:labels\":{\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{}},\"f:ownerReferences\":{\"k:{\\\"uid\\\":\\\"98d96e56-acae-345c-84e6-11089ea935a6\\\"}\":{}}},\"f:spec\":{\"f:clusterIP\":{},\"f:ports\":{\"k:{\\\"port\\\":5432,\\\"protocol\\\":\\\"TCP\\\"}\":{\".\":{},\"f:name\":{},\"f:port\":{},\"f:protocol\":{},\"f:targetPort\":{}}},\"f:publishNotReadyAddresses\":{},\"f:selector\":{}}}}"
    uid: e8e8a163-d178-3599-af93-0fe0ffb55917
    creationTimestamp: "2030-01-01T00:00:00Z"
  spec:
    clusterIP: None
    ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: 5432
    publishNotReadyAddresses: true
    selector:
      app: postgres
      postgres.operatorlib.io/cluster: db
    sessionAffinity: None
    type: ClusterIP
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    clusterIPs:
    - None
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
    name: db-primary
    namespace: default
    ownerReferences:
    - apiVersion: postgres.operatorlib.io/v1beta1
      blockOwnerDeletion: true
      controller: true
      kind: PostgresCluster
      name: db
      uid: "98d96e56-acae-345c-84e6-11089ea935a6"
    annotations:
      child.operatorlib.io/postgresclusters.postgres.operatorlib.io: "resource=db;object=db-primary;owned"
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Apply\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/postgresclusters.postgres.operatorlib.io\":{}},\"f:labels\":{\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{}},\"f:ownerReferences\":{\"k:{\\\"uid\\\":\\\"98d96e56-acae-345c-84e6-11089ea935a6\\\"}\":{}}},\"f:spec\":{\"f:ports\":{\"k:{\\\"port\\\":5432,\\\"protocol\\\":\\\"TCP\\\"}\":{\".\":{},\"f:name\":{},\"f:port\":{},\"f:protocol\":{},\"f:targetPort\":{}}},\"f:selector\":{}}}}"
    uid: "3e2d3671-3aaa-36c7-bc01-de66f9890476"
    creationTimestamp: "2030-01-01T00:00:00Z"
  spec:
    ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: 5432
    selector:
      app: postgres
      postgres.operatorlib.io/cluster: db
      postgres.operatorlib.io/role: primary
    sessionAffinity: None
    type: ClusterIP
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    clusterIP: 10.96.0.10
    clusterIPs:
    - 10.96.0.10
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
    name: db-replicas
    namespace: default
    ownerReferences:
    - apiVersion: postgres.operatorlib.io/v1beta1
      blockOwnerDeletion: true
      controller: true
      kind: PostgresCluster
      name: db
      uid: "98d96e56-acae-345c-84e6-11089ea935a6"
    annotations:
      child.operatorlib.io/postgresclusters.postgres.operatorlib.io: "resource=db;object=db-replicas;owned"
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Apply\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/postgresclusters.postgres.operatorlib.io\":{}},\"f:labels\":{\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{}},\"f:ownerReferences\":{\"k:{\\\"uid\\\":\\\"98d96e56-acae-345c-84e6-11089ea935a6\\\"}\":{}}},\"f:spec\":{\"f:ports\":{\"k:{\\\"port\\\":5432,\\\"protocol\\\":\\\"TCP\\\"}\":{\".\":{},\"f:name\":{},\"f:port\":{},\"f:protocol\":{},\"f:targetPort\":{}}},\"f:selector\":{}}}}"
    uid: "0e602499-2ff5-3d40-b222-5f5bd49c9567"
    creationTimestamp: "2030-01-01T00:00:00Z"
  spec:
    ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: 5432
    selector:
      app: postgres
      postgres.operatorlib.io/cluster: db
      postgres.operatorlib.io/role: replica
    sessionAffinity: None
    type: ClusterIP
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    clusterIP: 10.96.0.11
    clusterIPs:
    - 10.96.0.11
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    name: kubernetes
    namespace: default
    managedFields:
    - "{\"manager\":\"kube-apiserver\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:clusterIP\":{},\"f:internalTrafficPolicy\":{},\"f:ports\":{\".\":{},\"k:{\\\"port\\\":443,\\\"protocol\\\":\\\"TCP\\\"}\":{\".\":{},\"f:name\":{},\"f:port\":{},\"f:protocol\":{},\"f:targetPort\":{}}},\"f:sessionAffinity\":{},\"f:type\":{}}}}"
    uid: a1f78a32-562d-49a1-bcf7-88a5e1a6023f
    creationTimestamp: "2030-01-01T00:00:00Z"
  spec:
    type: ClusterIP
    clusterIP: 10.96.0.1
    ports:
    - name: https
      port: 443
      protocol: TCP
      targetPort: 6443
    sessionAffinity: None
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    clusterIPs:
    - 10.96.0.1
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    labels:
      app: postgres
      postgres.operatorlib.io/cluster: db
    name: db-instance
    namespace: default
    ownerReferences:
    - apiVersion: postgres.operatorlib.io/v1beta1
      blockOwnerDeletion: true
      controller: true
      kind: PostgresCluster
      name: db
      uid: "98d96e56-acae-345c-84e6-11089ea935a6"
    annotations:
      child.operatorlib.io/postgresclusters.postgres.operatorlib.io: "resource=db;object=db-instance;owned"
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Apply\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/postgresclusters.postgres.operatorlib.io\":{}},\"f:labels\":{\"f:app\":{},\"f:postgres.operatorlib.io/cluster\":{}},\"f:ownerReferences\":{\"k:{\\\"uid\\\":\\\"98d96e56-acae-345c-84e6-11089ea935a6\\\"}\":{}}}}}"
    uid: "2b7d2398-c1a3-356a-8704-2604bf6d0609"
    creationTimestamp: "2030-01-01T00:00:00Z"
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: model
    annotations:
      storageclass.kubernetes.io/is-default-class: "true"
    managedFields:
    - "{\"manager\":\"unknown\",\"operation\":\"Update\",\"apiVersion\":\"storage.k8s.io/v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:storageclass.kubernetes.io/is-default-class\":{}}},\"f:provisioner\":{},\"f:reclaimPolicy\":{},\"f:volumeBindingMode\":{}}}"
    uid: "670f5776-ce57-3f7e-a385-cf99ec670534"
    creationTimestamp: "2030-01-01T00:00:00Z"
  provisioner: operatorlib.io/model
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    name: postgresclusters.postgres.operatorlib.io
    annotations:
      operatorlib.io/schema-revision: "3"
      argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
      kustomize.toolkit.fluxcd.io/prune: disabled
      helm.sh/resource-policy: keep
      operatorlib.io/accepted-narrowing: "2"
    managedFields:
    - "{\"manager\":\"postgres-operator\",\"operation\":\"Apply\",\"apiVersion\":\"apiextensions.k8s.io/v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:argocd.argoproj.io/sync-options\":{},\"f:helm.sh/resource-policy\":{},\"f:kustomize.toolkit.fluxcd.io/prune\":{},\"f:operatorlib.io/accepted-narrowing\":{},\"f:operatorlib.io/schema-revision\":{}}},\"f:spec\":{\"f:group\":{},\"f:names\":{\"f:kind\":{},\"f:listKind\":{},\"f:plural\":{},\"f:shortNames\":{},\"f:singular\":{}},\"f:scope\":{},\"f:versions\":{}}}}"
    uid: "851a6fdd-ee79-388d-8b20-3523ff4a83df"
    creationTimestamp: "2030-01-01T00:00:00Z"
    generation: 1
    finalizers:
    - customresourcecleanup.apiextensions.k8s.io
  spec:
    group: postgres.operatorlib.io
    names:
      kind: PostgresCluster
      listKind: PostgresClusterList
      plural: postgresclusters
      singular: postgrescluster
      shortNames:
      - pg
    scope: Namespaced
    versions:
    - name: v1beta1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          description: "A PostgreSQL primary and its streaming replicas."
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              type: object
              description: "The desired state of a PostgreSQL cluster."
              properties:
                instances:
                  type: integer
                  format: int32
                  minimum: 1
                  maximum: 9
                  description: "Number of instances, including the primary."
                image:
                  type: string
                  description: "Container image. A change is rolled out to the replicas first, and must keep the PostgreSQL major version."
                  maxLength: 512
                storage:
                  type: object
                  properties:
                    size:
                      type: string
                      description: "Size of each instance's volume, for example 8Gi."
                      maxLength: 32
                    storageClassName:
                      type: string
                      description: "StorageClass of the volumes, if it is not the default class."
                      maxLength: 253
                    emptyDir:
                      type: object
                      description: "Set it to {} instead of a size to keep the data in the pods. The data is lost with them."
                  description: "Where the instances keep their data. A new cluster waits until it has size or emptyDir. The volumes outlive the cluster. Cannot be changed once the cluster has started."
                resources:
                  type: object
                  properties:
                    claims:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          request:
                            type: string
                        required:
                        - name
                    limits:
                      type: object
                      additionalProperties:
                        pattern: "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?[0-9]{1,3}))?$"
                        x-kubernetes-preserve-unknown-fields: true
                        not:
                          enum:
                          - true
                          - false
                        minProperties: 1
                        maxProperties: 0
                        minItems: 1
                        maxItems: 0
                    requests:
                      type: object
                      additionalProperties:
                        pattern: "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?[0-9]{1,3}))?$"
                        x-kubernetes-preserve-unknown-fields: true
                        not:
                          enum:
                          - true
                          - false
                        minProperties: 1
                        maxProperties: 0
                        minItems: 1
                        maxItems: 0
                  description: "Resource requests and limits of each instance. A change replaces the pods one at a time."
                pod:
                  type: object
                  properties:
                    labels:
                      type: object
                      additionalProperties:
                        type: string
                      description: "Labels for the pods. The key app and the prefix postgres.operatorlib.io are reserved."
                  description: "Settings of the instances' pods."
                parameters:
                  type: object
                  additionalProperties:
                    type: string
                  description: "PostgreSQL parameters. Changes are applied one instance at a time, replicas first, with a restart if required."
                synchronous:
                  type: boolean
                  description: "Whether each commit waits for a replica, so that a failover loses no acknowledged write. A single instance does not wait. Default: true."
                primary:
                  type: string
                  description: "Name of the preferred primary. Changing it triggers a switchover."
                  maxLength: 63
                failover:
                  type: object
                  properties:
                    leaseSeconds:
                      type: integer
                      format: int32
                      minimum: 3
                      maximum: 120
                      description: "Duration of the primary's Lease. Without a renewal, the primary stops accepting writes after four fifths of it. Default: 15."
                    maximumLagBytes:
                      type: integer
                      format: int64
                      description: "Maximum replication lag, in bytes, of a replica that can be promoted. Default: 16777216."
                      minimum: 0
                  description: "Failover settings."
                paused:
                  type: boolean
                  description: "Whether the operator changes nothing and only reports the state. Default: false."
              required:
              - instances
            status:
              type: object
              properties:
                primary:
                  type: string
                  description: "Name of the designated primary, if any."
                ready:
                  type: integer
                  format: int32
                  description: "Number of healthy instances."
                timeline:
                  type: integer
                  format: int32
                  description: "PostgreSQL timeline, which increases with each promotion."
                phase:
                  type: string
                  description: "Reason of the Ready condition."
                maximumLossBytes:
                  type: integer
                  format: int64
                  description: "Bytes of acknowledged writes that a failover could lose now. Absent if unknown."
                instances:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                      role:
                        type: string
                      timeline:
                        type: integer
                        format: int32
                      streaming:
                        type: boolean
                      problem:
                        type: string
                    required:
                    - name
                    - role
                    - timeline
                    - streaming
                  description: "Role and replication state of each instance."
                conditions:
                  type: array
                  description: "The observed state of this resource, one condition of each type."
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                  - type
                  items:
                    type: object
                    required:
                    - lastTransitionTime
                    - message
                    - reason
                    - status
                    - type
                    properties:
                      type:
                        type: string
                        minLength: 1
                        maxLength: 316
                        description: "What the condition is about, for example Ready."
                      status:
                        type: string
                        enum:
                        - "True"
                        - "False"
                        - Unknown
                        description: "Whether the condition holds."
                      reason:
                        type: string
                        minLength: 1
                        maxLength: 1024
                        pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                        description: "Why the condition has this status, in one word for programs."
                      message:
                        type: string
                        maxLength: 32768
                        description: "Why the condition has this status, in words for people."
                      lastTransitionTime:
                        type: string
                        format: date-time
                        description: "When the status last changed."
                      observedGeneration:
                        type: integer
                        format: int64
                        minimum: 0
                        description: "The generation of the spec that the condition is about."
                observedGeneration:
                  type: integer
                  format: int64
                  minimum: 0
                  description: "The generation of the spec that the conditions are about."
              default:
                observedGeneration: 0
          required:
          - spec
          x-kubernetes-validations:
          - rule: "self.metadata.name.size() <= 50"
            message: "metadata.name must be at most 50 characters: pods are named after it"
      subresources:
        status: {}
      additionalPrinterColumns:
      - name: Instances
        jsonPath: ".spec.instances"
        type: integer
      - name: Ready
        jsonPath: ".status.ready"
        type: integer
      - name: Primary
        jsonPath: ".status.primary"
        type: string
      - name: Status
        jsonPath: ".status.phase"
        type: string
      - name: Age
        jsonPath: ".metadata.creationTimestamp"
        type: date
    - name: v1alpha1
      served: true
      storage: false
      schema:
        openAPIV3Schema:
          type: object
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              type: object
              properties:
                replicas:
                  type: integer
                  format: int32
                  minimum: 0
                  maximum: 8
                  description: "How many replicas the primary has."
                image:
                  type: string
                  maxLength: 512
                paused:
                  type: boolean
              required:
              - replicas
            status:
              type: object
              properties:
                primary:
                  type: string
                  description: "Name of the designated primary, if any."
                ready:
                  type: integer
                  format: int32
                  description: "Number of healthy instances."
                timeline:
                  type: integer
                  format: int32
                  description: "PostgreSQL timeline, which increases with each promotion."
                phase:
                  type: string
                  description: "Reason of the Ready condition."
                maximumLossBytes:
                  type: integer
                  format: int64
                  description: "Bytes of acknowledged writes that a failover could lose now. Absent if unknown."
                instances:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                      role:
                        type: string
                      timeline:
                        type: integer
                        format: int32
                      streaming:
                        type: boolean
                      problem:
                        type: string
                    required:
                    - name
                    - role
                    - timeline
                    - streaming
                  description: "Role and replication state of each instance."
                conditions:
                  type: array
                  description: "The observed state of this resource, one condition of each type."
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                  - type
                  items:
                    type: object
                    required:
                    - lastTransitionTime
                    - message
                    - reason
                    - status
                    - type
                    properties:
                      type:
                        type: string
                        minLength: 1
                        maxLength: 316
                        description: "What the condition is about, for example Ready."
                      status:
                        type: string
                        enum:
                        - "True"
                        - "False"
                        - Unknown
                        description: "Whether the condition holds."
                      reason:
                        type: string
                        minLength: 1
                        maxLength: 1024
                        pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                        description: "Why the condition has this status, in one word for programs."
                      message:
                        type: string
                        maxLength: 32768
                        description: "Why the condition has this status, in words for people."
                      lastTransitionTime:
                        type: string
                        format: date-time
                        description: "When the status last changed."
                      observedGeneration:
                        type: integer
                        format: int64
                        minimum: 0
                        description: "The generation of the spec that the condition is about."
                observedGeneration:
                  type: integer
                  format: int64
                  minimum: 0
                  description: "The generation of the spec that the conditions are about."
          x-kubernetes-validations:
          - rule: "self.metadata.name.size() <= 50"
            message: "metadata.name must be at most 50 characters: pods are named after it"
      subresources:
        status: {}
    conversion:
      strategy: None
  status:
    acceptedNames:
      kind: PostgresCluster
      listKind: PostgresClusterList
      plural: postgresclusters
      singular: postgrescluster
      shortNames:
      - pg
    conditions:
    - type: NamesAccepted
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:00Z"
      reason: NoConflicts
      message: "no conflicts found"
    - type: Established
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:00Z"
      reason: InitialNamesAccepted
      message: "the initial names have been accepted"
    storedVersions:
    - v1beta1
count: 17
