# Written by Upgrades.record: what a release leaves in a simulated cluster. Do not edit.
format: 1
seconds: 630
reconciled:
- "wiki default/team"
objects:
- apiVersion: apps/v1
  kind: ControllerRevision
  metadata:
    labels:
      example.com/role: db
      example.com/wiki: team
      controller.kubernetes.io/hash: e303c1a1bc
    name: team-db-e303c1a1bc
    namespace: default
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: team-db
      uid: e93a9ca6-e033-3f6a-8578-45e621840270
    managedFields:
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:data\":{\".\":{},\"f:spec\":{\".\":{},\"f:template\":{\".\":{},\"f:metadata\":{\".\":{},\"f:labels\":{\".\":{},\"f:example.com/role\":{},\"f:example.com/wiki\":{}}},\"f:spec\":{\".\":{},\"f:containers\":{},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}},\"f:metadata\":{\"f:labels\":{\".\":{},\"f:controller.kubernetes.io/hash\":{},\"f:example.com/role\":{},\"f:example.com/wiki\":{}},\"f:ownerReferences\":{\".\":{},\"k:{\\\"uid\\\":\\\"e93a9ca6-e033-3f6a-8578-45e621840270\\\"}\":{}}},\"f:revision\":{}}}"
    uid: "612323b1-3063-3cbe-b380-e0d6e84886f8"
    creationTimestamp: "2030-01-01T00:00:00Z"
  data:
    spec:
      template:
        metadata:
          labels:
            example.com/role: db
            example.com/wiki: team
        spec:
          containers:
          - envFrom:
            - secretRef:
                name: team-login
            image: "wiki-db:1"
            imagePullPolicy: IfNotPresent
            name: db
            resources: {}
            terminationMessagePath: "/dev/termination-log"
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: "/var/lib/wiki-db"
              name: data
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
  revision: 1
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      operatorlib.io/revision: "21271d8513eef929"
      child.operatorlib.io/wikis.example.com_wiki: "resource=team;object=team-web;owned"
      deployment.kubernetes.io/revision: "1"
    name: team-web
    namespace: default
    ownerReferences:
    - apiVersion: example.com/v1
      blockOwnerDeletion: true
      controller: true
      kind: Wiki
      name: team
      uid: c4c069df-6cf9-3e64-99d4-15f59e6b8502
    managedFields:
    - "{\"manager\":\"wiki-operator\",\"operation\":\"Apply\",\"apiVersion\":\"apps/v1\",\"time\":\"2030-01-01T00:00:06Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/wikis.example.com_wiki\":{},\"f:operatorlib.io/revision\":{}},\"f:labels\":{\"f:operatorlib.io/completed-revision\":{}},\"f:ownerReferences\":{\"k:{\\\"uid\\\":\\\"c4c069df-6cf9-3e64-99d4-15f59e6b8502\\\"}\":{}}},\"f:spec\":{\"f:replicas\":{},\"f:selector\":{},\"f:template\":{\"f:metadata\":{\"f:labels\":{\"f:example.com/role\":{},\"f:example.com/wiki\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"web\\\"}\":{\".\":{},\"f:envFrom\":{},\"f:image\":{},\"f:name\":{}}},\"f:restartPolicy\":{}}}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"2030-01-01T00:00:04Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:deployment.kubernetes.io/revision\":{}}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"2030-01-01T00:00:06Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:availableReplicas\":{},\"f:conditions\":{\".\":{},\"k:{\\\"type\\\":\\\"Available\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:message\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"Progressing\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:message\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}}},\"f:observedGeneration\":{},\"f:readyReplicas\":{},\"f:replicas\":{},\"f:unavailableReplicas\":{},\"f:updatedReplicas\":{}}},\"subresource\":\"status\"}"
    uid: "89f50c0c-a51c-3ef7-9d7f-5ad34a4b2ace"
    creationTimestamp: "2030-01-01T00:00:04Z"
    generation: 1
    labels:
      operatorlib.io/completed-revision: "21271d8513eef929.89f50c0c-a51c-3ef7-9d7f-5ad34a4b2ace"
  spec:
    replicas: 1
    selector:
      matchLabels:
        example.com/role: web
        example.com/wiki: team
    template:
      metadata:
        labels:
          example.com/role: web
          example.com/wiki: team
      spec:
        containers:
        - envFrom:
          - secretRef:
              name: team-login
          image: "wiki:1"
          name: web
          resources: {}
          terminationMessagePath: "/dev/termination-log"
          terminationMessagePolicy: File
          imagePullPolicy: IfNotPresent
        restartPolicy: Always
        dnsPolicy: ClusterFirst
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    progressDeadlineSeconds: 600
    revisionHistoryLimit: 10
    strategy:
      type: RollingUpdate
      rollingUpdate:
        maxUnavailable: "25%"
        maxSurge: "25%"
  status:
    availableReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    unavailableReplicas: 0
    updatedReplicas: 1
    conditions:
    - type: Available
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:06Z"
      reason: MinimumReplicasAvailable
      message: "Deployment has minimum availability."
    - type: Progressing
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:04Z"
      reason: NewReplicaSetAvailable
      message: "the newest ReplicaSet has all its pods"
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations:
      operatorlib.io/for-claims: "schema,8837d818-837b-31fe-ab55-1123c747bddb"
      operatorlib.io/revision: a4caefe6c03cb127
      operatorlib.io/submitted-spec: "57114b8b582d48c1"
      child.operatorlib.io/wikis.example.com_wiki: "resource=team;object=team-migration;owned"
    name: team-migration
    namespace: default
    ownerReferences:
    - apiVersion: example.com/v1
      blockOwnerDeletion: true
      controller: true
      kind: Wiki
      name: team
      uid: c4c069df-6cf9-3e64-99d4-15f59e6b8502
    managedFields:
    - "{\"manager\":\"wiki-operator\",\"operation\":\"Apply\",\"apiVersion\":\"batch/v1\",\"time\":\"2030-01-01T00:00:02Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/wikis.example.com_wiki\":{},\"f:operatorlib.io/for-claims\":{},\"f:operatorlib.io/revision\":{},\"f:operatorlib.io/submitted-spec\":{}},\"f:ownerReferences\":{\"k:{\\\"uid\\\":\\\"c4c069df-6cf9-3e64-99d4-15f59e6b8502\\\"}\":{}}},\"f:spec\":{\"f:template\":{\"f:metadata\":{\"f:labels\":{\"f:example.com/role\":{},\"f:example.com/wiki\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"migration\\\"}\":{\".\":{},\"f:envFrom\":{},\"f:image\":{},\"f:name\":{}}},\"f:restartPolicy\":{}}}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"batch/v1\",\"time\":\"2030-01-01T00:00:04Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:active\":{},\"f:completionTime\":{},\"f:conditions\":{},\"f:failed\":{},\"f:ready\":{},\"f:startTime\":{},\"f:succeeded\":{}}},\"subresource\":\"status\"}"
    uid: "3104e9b2-2a51-39fa-8366-3814ec0c4879"
    creationTimestamp: "2030-01-01T00:00:02Z"
    generation: 1
    labels:
      example.com/role: migration
      example.com/wiki: team
      job-name: team-migration
      controller-uid: "3104e9b2-2a51-39fa-8366-3814ec0c4879"
      batch.kubernetes.io/job-name: team-migration
      batch.kubernetes.io/controller-uid: "3104e9b2-2a51-39fa-8366-3814ec0c4879"
  spec:
    template:
      metadata:
        labels:
          example.com/role: migration
          example.com/wiki: team
          job-name: team-migration
          controller-uid: "3104e9b2-2a51-39fa-8366-3814ec0c4879"
          batch.kubernetes.io/job-name: team-migration
          batch.kubernetes.io/controller-uid: "3104e9b2-2a51-39fa-8366-3814ec0c4879"
      spec:
        containers:
        - envFrom:
          - secretRef:
              name: team-login
          image: "wiki:1"
          name: migration
          resources: {}
          terminationMessagePath: "/dev/termination-log"
          terminationMessagePolicy: File
          imagePullPolicy: IfNotPresent
        restartPolicy: Never
        dnsPolicy: ClusterFirst
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    completions: 1
    parallelism: 1
    backoffLimit: 6
    completionMode: NonIndexed
    suspend: false
    podReplacementPolicy: TerminatingOrFailed
    manualSelector: false
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: "3104e9b2-2a51-39fa-8366-3814ec0c4879"
  status:
    active: 0
    completionTime: "2030-01-01T00:00:04.000000Z"
    failed: 0
    ready: 0
    startTime: "2030-01-01T00:00:02.025000Z"
    succeeded: 1
    conditions:
    - type: SuccessCriteriaMet
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:04Z"
      reason: CompletionsReached
      message: "Reached expected number of succeeded pods"
    - type: Complete
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:04Z"
      reason: CompletionsReached
      message: "Reached expected number of succeeded pods"
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    labels:
      example.com/role: db
      example.com/wiki: team
      controller.kubernetes.io/hash: e303c1a1bc
    name: data-team-db-0
    namespace: default
    managedFields:
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:controller.kubernetes.io/hash\":{},\"f:example.com/role\":{},\"f:example.com/wiki\":{}}},\"f:spec\":{\"f:accessModes\":{},\"f:resources\":{\"f:requests\":{\".\":{},\"f:storage\":{}}},\"f:volumeMode\":{}}}}"
    - "{\"manager\":\"wiki-operator\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:04Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:done.operatorlib.io/schema\":{}}}}}"
    uid: "8837d818-837b-31fe-ab55-1123c747bddb"
    creationTimestamp: "2030-01-01T00:00:00Z"
    finalizers:
    - kubernetes.io/pvc-protection
    annotations:
      done.operatorlib.io/schema: "wiki:1"
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    volumeMode: Filesystem
  status:
    phase: Pending
- apiVersion: v1
  kind: Pod
  metadata:
    labels:
      example.com/role: db
      example.com/wiki: team
      statefulset.kubernetes.io/pod-name: team-db-0
      apps.kubernetes.io/pod-index: "0"
      controller-revision-hash: team-db-e303c1a1bc
    name: team-db-0
    namespace: default
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: team-db
      uid: e93a9ca6-e033-3f6a-8578-45e621840270
    managedFields:
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:apps.kubernetes.io/pod-index\":{},\"f:controller-revision-hash\":{},\"f:example.com/role\":{},\"f:example.com/wiki\":{},\"f:statefulset.kubernetes.io/pod-name\":{}},\"f:ownerReferences\":{\".\":{},\"k:{\\\"uid\\\":\\\"e93a9ca6-e033-3f6a-8578-45e621840270\\\"}\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"db\\\"}\":{\".\":{},\"f:envFrom\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{},\"f:volumeMounts\":{\".\":{},\"k:{\\\"mountPath\\\":\\\"/var/lib/wiki-db\\\"}\":{\".\":{},\"f:mountPath\":{},\"f:name\":{}}}}},\"f:dnsPolicy\":{},\"f:enableServiceLinks\":{},\"f:hostname\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:subdomain\":{},\"f:terminationGracePeriodSeconds\":{},\"f:volumes\":{\".\":{},\"k:{\\\"name\\\":\\\"data\\\"}\":{\".\":{},\"f:name\":{},\"f:persistentVolumeClaim\":{\".\":{},\"f:claimName\":{}}}}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:02Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:conditions\":{\".\":{},\"k:{\\\"type\\\":\\\"Ready\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}}},\"f:containerStatuses\":{},\"f:phase\":{},\"f:podIP\":{}}},\"subresource\":\"status\"}"
    uid: a4b1bf14-27ee-3e46-a7d0-9e56a5da8c60
    creationTimestamp: "2030-01-01T00:00:00Z"
    generation: 1
  spec:
    containers:
    - envFrom:
      - secretRef:
          name: team-login
      image: "wiki-db:1"
      imagePullPolicy: IfNotPresent
      name: db
      resources: {}
      terminationMessagePath: "/dev/termination-log"
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: "/var/lib/wiki-db"
        name: data
    dnsPolicy: ClusterFirst
    hostname: team-db-0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    subdomain: team-db
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-team-db-0
    enableServiceLinks: true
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
  status:
    containerStatuses:
    - image: "wiki-db:1"
      name: db
      ready: true
      restartCount: 0
      state:
        running:
          startedAt: "2030-01-01T00:00:02.000000Z"
    phase: Running
    podIP: 10.12.57.195
    qosClass: BestEffort
    conditions:
    - type: Ready
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:02Z"
      reason: Started
- apiVersion: v1
  kind: Pod
  metadata:
    generateName: team-migration-
    labels:
      example.com/role: migration
      example.com/wiki: team
      job-name: team-migration
      controller-uid: "3104e9b2-2a51-39fa-8366-3814ec0c4879"
      batch.kubernetes.io/job-name: team-migration
      batch.kubernetes.io/controller-uid: "3104e9b2-2a51-39fa-8366-3814ec0c4879"
    name: team-migration-sh4w7
    namespace: default
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: team-migration
      uid: "3104e9b2-2a51-39fa-8366-3814ec0c4879"
    managedFields:
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:02Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:generateName\":{},\"f:labels\":{\".\":{},\"f:batch.kubernetes.io/controller-uid\":{},\"f:batch.kubernetes.io/job-name\":{},\"f:controller-uid\":{},\"f:example.com/role\":{},\"f:example.com/wiki\":{},\"f:job-name\":{}},\"f:ownerReferences\":{\".\":{},\"k:{\\\"uid\\\":\\\"3104e9b2-2a51-39fa-8366-3814ec0c4879\\\"}\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"migration\\\"}\":{\".\":{},\"f:envFrom\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:enableServiceLinks\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:04Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:conditions\":{\".\":{},\"k:{\\\"type\\\":\\\"Ready\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}}},\"f:containerStatuses\":{},\"f:phase\":{},\"f:podIP\":{}}},\"subresource\":\"status\"}"
    uid: "3e7a5203-4dc0-38fc-9637-a598f3aaba35"
    creationTimestamp: "2030-01-01T00:00:02Z"
    generation: 1
  spec:
    containers:
    - envFrom:
      - secretRef:
          name: team-login
      image: "wiki:1"
      imagePullPolicy: IfNotPresent
      name: migration
      resources: {}
      terminationMessagePath: "/dev/termination-log"
      terminationMessagePolicy: File
    dnsPolicy: ClusterFirst
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
    enableServiceLinks: true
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
  status:
    containerStatuses:
    - image: "wiki:1"
      name: migration
      ready: false
      restartCount: 0
      state:
        terminated:
          exitCode: 0
          finishedAt: "2030-01-01T00:00:04.000000Z"
          reason: Completed
          startedAt: "2030-01-01T00:00:04.000000Z"
    phase: Succeeded
    podIP: 10.185.164.62
    qosClass: BestEffort
    conditions:
    - type: Ready
      status: "False"
      lastTransitionTime: "2030-01-01T00:00:04Z"
      reason: PodCompleted
- apiVersion: v1
  kind: Pod
  metadata:
    generateName: team-web-a8c20b8194-
    labels:
      example.com/role: web
      example.com/wiki: team
      pod-template-hash: a8c20b8194
    name: team-web-a8c20b8194-r49lx
    namespace: default
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: team-web-a8c20b8194
      uid: "9d8b4a65-6a87-3fb9-8e17-579fc15d1708"
    managedFields:
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:04Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:generateName\":{},\"f:labels\":{\".\":{},\"f:example.com/role\":{},\"f:example.com/wiki\":{},\"f:pod-template-hash\":{}},\"f:ownerReferences\":{\".\":{},\"k:{\\\"uid\\\":\\\"9d8b4a65-6a87-3fb9-8e17-579fc15d1708\\\"}\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"web\\\"}\":{\".\":{},\"f:envFrom\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:enableServiceLinks\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:06Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:conditions\":{\".\":{},\"k:{\\\"type\\\":\\\"Ready\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}}},\"f:containerStatuses\":{},\"f:phase\":{},\"f:podIP\":{}}},\"subresource\":\"status\"}"
    uid: "1bf70dc2-269f-3e0e-b74e-788c591f8ee7"
    creationTimestamp: "2030-01-01T00:00:04Z"
    generation: 1
  spec:
    containers:
    - envFrom:
      - secretRef:
          name: team-login
      image: "wiki:1"
      imagePullPolicy: IfNotPresent
      name: web
      resources: {}
      terminationMessagePath: "/dev/termination-log"
      terminationMessagePolicy: File
    dnsPolicy: ClusterFirst
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
    enableServiceLinks: true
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
  status:
    containerStatuses:
    - image: "wiki:1"
      name: web
      ready: true
      restartCount: 0
      state:
        running:
          startedAt: "2030-01-01T00:00:06.000000Z"
    phase: Running
    podIP: 10.204.172.157
    qosClass: BestEffort
    conditions:
    - type: Ready
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:06Z"
      reason: Started
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
    labels:
      example.com/role: web
      example.com/wiki: team
      pod-template-hash: a8c20b8194
    name: team-web-a8c20b8194
    namespace: default
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: team-web
      uid: "89f50c0c-a51c-3ef7-9d7f-5ad34a4b2ace"
    managedFields:
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"2030-01-01T00:00:04Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:deployment.kubernetes.io/revision\":{}},\"f:labels\":{\".\":{},\"f:example.com/role\":{},\"f:example.com/wiki\":{},\"f:pod-template-hash\":{}},\"f:ownerReferences\":{\".\":{},\"k:{\\\"uid\\\":\\\"89f50c0c-a51c-3ef7-9d7f-5ad34a4b2ace\\\"}\":{}}},\"f:spec\":{\"f:replicas\":{},\"f:selector\":{},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:example.com/role\":{},\"f:example.com/wiki\":{},\"f:pod-template-hash\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"web\\\"}\":{\".\":{},\"f:envFrom\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"2030-01-01T00:00:06Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:availableReplicas\":{},\"f:fullyLabeledReplicas\":{},\"f:observedGeneration\":{},\"f:readyReplicas\":{},\"f:replicas\":{}}},\"subresource\":\"status\"}"
    uid: "9d8b4a65-6a87-3fb9-8e17-579fc15d1708"
    creationTimestamp: "2030-01-01T00:00:04Z"
    generation: 1
  spec:
    replicas: 1
    selector:
      matchLabels:
        example.com/role: web
        example.com/wiki: team
        pod-template-hash: a8c20b8194
    template:
      metadata:
        labels:
          example.com/role: web
          example.com/wiki: team
          pod-template-hash: a8c20b8194
      spec:
        containers:
        - envFrom:
          - secretRef:
              name: team-login
          image: "wiki:1"
          imagePullPolicy: IfNotPresent
          name: web
          resources: {}
          terminationMessagePath: "/dev/termination-log"
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    fullyLabeledReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
- apiVersion: v1
  kind: Secret
  metadata:
    name: team-login
    namespace: default
    annotations:
      operatorlib.io/generated-keys: password
      operatorlib.io/generated-for: c4c069df-6cf9-3e64-99d4-15f59e6b8502
      operatorlib.io/used-with: data-team-db-0
      child.operatorlib.io/wikis.example.com_wiki: "resource=team;object=team-login"
    managedFields:
    - "{\"manager\":\"wiki-operator\",\"operation\":\"Update\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:data\":{\".\":{},\"f:password\":{}},\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:child.operatorlib.io/wikis.example.com_wiki\":{},\"f:operatorlib.io/generated-for\":{},\"f:operatorlib.io/generated-keys\":{},\"f:operatorlib.io/used-with\":{}}},\"f:type\":{}}}"
    uid: c30cd918-daef-3190-865e-30ec2859b975
    creationTimestamp: "2030-01-01T00:00:00Z"
    resourceVersion: "28"
  type: Opaque
  stringData:
    password: standin0639aa8ae84939b9827ab1347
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
  kind: Service
  metadata:
    name: team-metrics
    namespace: default
    ownerReferences:
    - apiVersion: example.com/v1
      blockOwnerDeletion: true
      controller: true
      kind: Wiki
      name: team
      uid: c4c069df-6cf9-3e64-99d4-15f59e6b8502
    annotations:
      child.operatorlib.io/wikis.example.com_wiki: "resource=team;object=team-metrics;owned"
    managedFields:
    - "{\"manager\":\"wiki-operator\",\"operation\":\"Apply\",\"apiVersion\":\"v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/wikis.example.com_wiki\":{}},\"f:ownerReferences\":{\"k:{\\\"uid\\\":\\\"c4c069df-6cf9-3e64-99d4-15f59e6b8502\\\"}\":{}}},\"f:spec\":{\"f:ports\":{\"k:{\\\"port\\\":9000,\\\"protocol\\\":\\\"TCP\\\"}\":{\".\":{},\"f:name\":{},\"f:port\":{},\"f:protocol\":{},\"f:targetPort\":{}}},\"f:selector\":{}}}}"
    uid: ab660005-285a-31de-aad5-3718b7c07dec
    creationTimestamp: "2030-01-01T00:00:00Z"
  spec:
    ports:
    - name: metrics
      port: 9000
      protocol: TCP
      targetPort: 9000
    selector:
      example.com/role: web
      example.com/wiki: team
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
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      operatorlib.io/revision: "39e1816b7aad643b"
      child.operatorlib.io/wikis.example.com_wiki: "resource=team;object=team-db;owned"
    name: team-db
    namespace: default
    ownerReferences:
    - apiVersion: example.com/v1
      blockOwnerDeletion: true
      controller: true
      kind: Wiki
      name: team
      uid: c4c069df-6cf9-3e64-99d4-15f59e6b8502
    managedFields:
    - "{\"manager\":\"wiki-operator\",\"operation\":\"Apply\",\"apiVersion\":\"apps/v1\",\"time\":\"2030-01-01T00:00:02Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:child.operatorlib.io/wikis.example.com_wiki\":{},\"f:operatorlib.io/revision\":{}},\"f:labels\":{\"f:operatorlib.io/completed-revision\":{}},\"f:ownerReferences\":{\"k:{\\\"uid\\\":\\\"c4c069df-6cf9-3e64-99d4-15f59e6b8502\\\"}\":{}}},\"f:spec\":{\"f:replicas\":{},\"f:selector\":{},\"f:serviceName\":{},\"f:template\":{\"f:metadata\":{\"f:labels\":{\"f:example.com/role\":{},\"f:example.com/wiki\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"db\\\"}\":{\".\":{},\"f:envFrom\":{},\"f:image\":{},\"f:name\":{},\"f:volumeMounts\":{\"k:{\\\"mountPath\\\":\\\"/var/lib/wiki-db\\\"}\":{\".\":{},\"f:mountPath\":{},\"f:name\":{}}}}},\"f:restartPolicy\":{}}},\"f:volumeClaimTemplates\":{}}}}"
    - "{\"manager\":\"kube-controller-manager\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"2030-01-01T00:00:02Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:availableReplicas\":{},\"f:collisionCount\":{},\"f:currentReplicas\":{},\"f:currentRevision\":{},\"f:observedGeneration\":{},\"f:readyReplicas\":{},\"f:replicas\":{},\"f:updateRevision\":{},\"f:updatedReplicas\":{}}},\"subresource\":\"status\"}"
    uid: e93a9ca6-e033-3f6a-8578-45e621840270
    creationTimestamp: "2030-01-01T00:00:00Z"
    generation: 1
    labels:
      operatorlib.io/completed-revision: "39e1816b7aad643b.e93a9ca6-e033-3f6a-8578-45e621840270"
  spec:
    replicas: 1
    selector:
      matchLabels:
        example.com/role: db
        example.com/wiki: team
    serviceName: team-db
    template:
      metadata:
        labels:
          example.com/role: db
          example.com/wiki: team
      spec:
        containers:
        - envFrom:
          - secretRef:
              name: team-login
          image: "wiki-db:1"
          name: db
          volumeMounts:
          - mountPath: "/var/lib/wiki-db"
            name: data
          resources: {}
          terminationMessagePath: "/dev/termination-log"
          terminationMessagePolicy: File
          imagePullPolicy: IfNotPresent
        restartPolicy: Always
        dnsPolicy: ClusterFirst
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
        volumeMode: Filesystem
      kind: PersistentVolumeClaim
      apiVersion: v1
      status:
        phase: Pending
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    revisionHistoryLimit: 10
    updateStrategy:
      type: RollingUpdate
      rollingUpdate:
        partition: 0
        maxUnavailable: 1
  status:
    availableReplicas: 1
    collisionCount: 0
    currentReplicas: 1
    currentRevision: team-db-e303c1a1bc
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updateRevision: team-db-e303c1a1bc
    updatedReplicas: 1
- apiVersion: example.com/v1
  kind: Wiki
  metadata:
    name: team
    namespace: default
    managedFields:
    - "{\"manager\":\"unknown\",\"operation\":\"Update\",\"apiVersion\":\"example.com/v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\".\":{},\"f:image\":{},\"f:metrics\":{},\"f:storage\":{}}}}"
    - "{\"manager\":\"wiki-operator\",\"operation\":\"Update\",\"apiVersion\":\"example.com/v1\",\"time\":\"2030-01-01T00:00:04Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\".\":{},\"f:operatorlib.io/remembered\":{},\"f:remembered.operatorlib.io/child.claims-7b4738bb\":{},\"f:remembered.operatorlib.io/child.team-login-e7a19bd7\":{},\"f:remembered.operatorlib.io/child.team-migration-9291218d\":{},\"f:remembered.operatorlib.io/first-image\":{},\"f:remembered.operatorlib.io/job.team-migration-d7597071\":{},\"f:remembered.operatorlib.io/secret.team-login-6b6fe495\":{},\"f:remembered.operatorlib.io/secrets.team-bbe9933e\":{}}}}}"
    - "{\"manager\":\"wiki-operator\",\"operation\":\"Update\",\"apiVersion\":\"example.com/v1\",\"time\":\"2030-01-01T00:00:06Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:status\":{\"f:conditions\":{\".\":{},\"k:{\\\"type\\\":\\\"Ready\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:message\":{},\"f:observedGeneration\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"Reconciled\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:message\":{},\"f:observedGeneration\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}},\"k:{\\\"type\\\":\\\"Remembered\\\"}\":{\".\":{},\"f:lastTransitionTime\":{},\"f:message\":{},\"f:reason\":{},\"f:status\":{},\"f:type\":{}}},\"f:migrated\":{},\"f:observedGeneration\":{}}},\"subresource\":\"status\"}"
    uid: c4c069df-6cf9-3e64-99d4-15f59e6b8502
    creationTimestamp: "2030-01-01T00:00:00Z"
    generation: 1
    annotations:
      operatorlib.io/remembered: "{\"namespace\":\"default\",\"name\":\"team\",\"origin\":\"default\",\"uid\":\"c4c069df-6cf9-3e64-99d4-15f59e6b8502\",\"copy\":\"378dd9160cb66c65\"}"
      remembered.operatorlib.io/first-image: "wiki:1"
      remembered.operatorlib.io/secret.team-login-6b6fe495: password
      remembered.operatorlib.io/secrets.team-bbe9933e: "default/team-login=c30cd918-daef-3190-865e-30ec2859b975"
      remembered.operatorlib.io/child.team-login-e7a19bd7: Secret//team-login/by-21da26a3
      remembered.operatorlib.io/child.team-migration-9291218d: Job//team-migration/by-21da26a3
      remembered.operatorlib.io/child.claims-7b4738bb: "1afbe650933069c8=schema,8837d818-837b-31fe-ab55-1123c747bddb"
      remembered.operatorlib.io/job.team-migration-d7597071: a4caefe6c03cb127
  spec:
    image: "wiki:1"
    storage: 1Gi
    metrics: true
  status:
    migrated: true
    observedGeneration: 1
    conditions:
    - type: Ready
      status: "True"
      observedGeneration: 1
      lastTransitionTime: "2030-01-01T00:00:06Z"
      reason: RolledOut
      message: "Deployment team-web: 1 of 1 pods are available"
    - type: Reconciled
      status: "True"
      observedGeneration: 1
      lastTransitionTime: "2030-01-01T00:00:04Z"
      reason: Reconciled
      message: "the last plan was carried out"
    - type: Remembered
      status: "True"
      lastTransitionTime: "2030-01-01T00:00:00Z"
      reason: CopyOfAnnotations
      message: "{\"namespace\":\"default\",\"name\":\"team\",\"origin\":\"default\",\"uid\":\"c4c069df-6cf9-3e64-99d4-15f59e6b8502\",\"values\":{\"child.claims-7b4738bb\":\"1afbe650933069c8=schema,8837d818-837b-31fe-ab55-1123c747bddb\",\"child.team-login-e7a19bd7\":\"Secret//team-login/by-21da26a3\",\"child.team-migration-9291218d\":\"Job//team-migration/by-21da26a3\",\"first-image\":\"wiki:1\",\"job.team-migration-d7597071\":\"a4caefe6c03cb127\",\"secret.team-login-6b6fe495\":\"password\",\"secrets.team-bbe9933e\":\"default/team-login=c30cd918-daef-3190-865e-30ec2859b975\"}}"
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    name: wikis.example.com
    annotations:
      operatorlib.io/schema-revision: "2"
      argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
      kustomize.toolkit.fluxcd.io/prune: disabled
      helm.sh/resource-policy: keep
      operatorlib.io/accepted-narrowing: "2"
    managedFields:
    - "{\"manager\":\"wiki-operator\",\"operation\":\"Apply\",\"apiVersion\":\"apiextensions.k8s.io/v1\",\"time\":\"2030-01-01T00:00:00Z\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:metadata\":{\"f:annotations\":{\"f:argocd.argoproj.io/sync-options\":{},\"f:helm.sh/resource-policy\":{},\"f:kustomize.toolkit.fluxcd.io/prune\":{},\"f:operatorlib.io/accepted-narrowing\":{},\"f:operatorlib.io/schema-revision\":{}}},\"f:spec\":{\"f:group\":{},\"f:names\":{\"f:kind\":{},\"f:listKind\":{},\"f:plural\":{},\"f:singular\":{}},\"f:scope\":{},\"f:versions\":{}}}}"
    uid: "1abcf813-e276-3713-aeb6-6dae60208584"
    creationTimestamp: "2030-01-01T00:00:00Z"
    generation: 1
    finalizers:
    - customresourcecleanup.apiextensions.k8s.io
  spec:
    group: example.com
    names:
      kind: Wiki
      listKind: WikiList
      plural: wikis
      singular: wiki
    scope: Namespaced
    versions:
    - name: v1
      served: true
      storage: true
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
                image:
                  type: string
                  default: "wiki:1"
                storage:
                  type: string
                  default: 1Gi
                metrics:
                  type: boolean
                  default: false
            status:
              type: object
              properties:
                migrated:
                  type: boolean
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
          - rule: "size(self.metadata.name) <= 49"
            message: "a name has at most 49 characters"
          - rule: "!self.metadata.name.contains('.')"
            message: "a name has no dot"
      subresources:
        status: {}
    conversion:
      strategy: None
  status:
    acceptedNames:
      kind: Wiki
      listKind: WikiList
      plural: wikis
      singular: wiki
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
    - v1
count: 14
