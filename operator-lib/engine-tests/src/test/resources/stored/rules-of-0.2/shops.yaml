apiVersion: example.com/v1
kind: Shop
metadata:
  name: ready
  namespace: shops
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/remembered: {}
          f:remembered.operatorlib.io/announced: {}
          f:remembered.operatorlib.io/imported: {}
          f:remembered.operatorlib.io/job.ready-migration-1cbbfea9: {}
          f:remembered.operatorlib.io/rotated: {}
          f:remembered.operatorlib.io/secret.ready-login-656480dc: {}
        f:finalizers:
          .: {}
          v:"example.com/shop": {}
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
          k:{"type":"Reconciled"}:
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
          k:{"type":"Remembered"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:imported: {}
        f:observedGeneration: {}
    subresource: status
  - manager: shop-operator/shops.example.com-2
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"Reconciled"}:
            .: {}
            f:observedGeneration: {}
            f:type: {}
    subresource: status
  - manager: unknown
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:dashboard: {}
        f:hold: {}
        f:rotate: {}
        f:source: {}
  uid: 0338e8df-da08-4c3a-8af2-3949107aae51
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 2
  finalizers:
  - example.com/shop
  annotations:
    operatorlib.io/remembered: '{"namespace":"shops","name":"ready","origin":"shops","copy":"16c3fa3dea67035a"}'
    remembered.operatorlib.io/announced: 'yes'
    remembered.operatorlib.io/imported: 'yes'
    remembered.operatorlib.io/job.ready-migration-1cbbfea9: 7ca3635475b61aa8
    remembered.operatorlib.io/secret.ready-login-656480dc: password
    remembered.operatorlib.io/rotated: first
  resourceVersion: '460'
spec:
  source: archive
  rotate: first
  dashboard: true
  hold: false
status:
  imported: true
  observedGeneration: 2
  conditions:
  - type: Reconciled
    status: 'True'
    observedGeneration: 2
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: Reconciled
    message: the last plan was carried out
  - type: Remembered
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: CopyOfAnnotations
    message: '{"namespace":"shops","name":"ready","origin":"shops","values":{"announced":"yes","imported":"yes","job.ready-migration-1cbbfea9":"7ca3635475b61aa8","rotated":"first","secret.ready-login-656480dc":"password"}}'
---
apiVersion: v1
kind: Secret
metadata:
  name: ready-login
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: ready
    uid: 0338e8df-da08-4c3a-8af2-3949107aae51
  annotations:
    operatorlib.io/generated-keys: password
    operatorlib.io/generated-for: 0338e8df-da08-4c3a-8af2-3949107aae51
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        .: {}
        f:password: {}
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/generated-for: {}
          f:operatorlib.io/generated-keys: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"0338e8df-da08-4c3a-8af2-3949107aae51"}: {}
      f:type: {}
  uid: d2c9ac0b-bba2-437c-bf09-51be34629cea
  creationTimestamp: '2030-01-01T00:02:10Z'
  resourceVersion: '431'
data:
  password: Smx2ZzdpZDFObVFhZFJJd1FJR29FNDA0QTdvUlRyUzY=
type: Opaque
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: ready-dashboard
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: ready
    uid: 0338e8df-da08-4c3a-8af2-3949107aae51
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=ready;object=ready-dashboard;owned
  managedFields:
  - manager: shop-operator/shops.example.com-2
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"0338e8df-da08-4c3a-8af2-3949107aae51"}: {}
  uid: 6e260edf-d25e-43c2-919e-f069d9f3a6cc
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '32'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    operatorlib.io/revision: c2394ba100649040
    child.operatorlib.io/shops.example.com_UNNAMED: resource=ready;object=ready-web;owned
    deployment.kubernetes.io/revision: '1'
  name: ready-web
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: ready
    uid: 0338e8df-da08-4c3a-8af2-3949107aae51
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"0338e8df-da08-4c3a-8af2-3949107aae51"}: {}
      f:spec:
        f:replicas: {}
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:shop: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:deployment.kubernetes.io/revision: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:unavailableReplicas: {}
        f:updatedReplicas: {}
    subresource: status
  uid: c02d0ae2-fa57-4ff8-8176-de0326b677ea
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  resourceVersion: '302'
spec:
  replicas: 1
  selector:
    matchLabels:
      shop: ready
  template:
    metadata:
      labels:
        shop: ready
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: ready-login
        image: web:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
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
      maxUnavailable: 25%
      maxSurge: 25%
status:
  availableReplicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  unavailableReplicas: 0
  updatedReplicas: 1
  conditions:
  - type: Available
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: MinimumReplicasAvailable
    message: Deployment has minimum availability.
  - type: Progressing
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: NewReplicaSetAvailable
    message: the newest ReplicaSet has all its pods
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    operatorlib.io/revision: 7ca3635475b61aa8
    child.operatorlib.io/shops.example.com_UNNAMED: resource=ready;object=ready-migration;owned
    operatorlib.io/recorded-by: announced
  name: ready-migration
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: ready
    uid: 0338e8df-da08-4c3a-8af2-3949107aae51
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"0338e8df-da08-4c3a-8af2-3949107aae51"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:completionTime: {}
        f:conditions: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  uid: de6f7393-c768-4191-8af4-c9bf7b5e28c9
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: ready-migration
    controller-uid: de6f7393-c768-4191-8af4-c9bf7b5e28c9
    batch.kubernetes.io/job-name: ready-migration
    batch.kubernetes.io/controller-uid: de6f7393-c768-4191-8af4-c9bf7b5e28c9
  resourceVersion: '309'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: ready-login
        image: migration:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: ready-migration
        controller-uid: de6f7393-c768-4191-8af4-c9bf7b5e28c9
        batch.kubernetes.io/job-name: ready-migration
        batch.kubernetes.io/controller-uid: de6f7393-c768-4191-8af4-c9bf7b5e28c9
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: de6f7393-c768-4191-8af4-c9bf7b5e28c9
status:
  active: 0
  completionTime: '2030-01-01T00:00:12.000000Z'
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:00:10.030000Z'
  succeeded: 1
  conditions:
  - type: SuccessCriteriaMet
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
  - type: Complete
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
---
apiVersion: example.com/v1
kind: Shop
metadata:
  name: failed
  namespace: shops
  managedFields:
  - manager: shop-operator/shops.example.com-2
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"Reconciled"}:
            .: {}
            f:lastTransitionTime: {}
            f:observedGeneration: {}
            f:type: {}
    subresource: status
  - manager: unknown
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:dashboard: {}
        f:hold: {}
        f:rotate: {}
        f:source: {}
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/remembered: {}
          f:remembered.operatorlib.io/announced: {}
          f:remembered.operatorlib.io/imported: {}
          f:remembered.operatorlib.io/job.failed-migration-4ba702b6: {}
          f:remembered.operatorlib.io/secret.failed-login-6f91928e: {}
        f:finalizers:
          .: {}
          v:"example.com/shop": {}
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
          k:{"type":"Reconciled"}:
            f:message: {}
            f:reason: {}
            f:status: {}
          k:{"type":"Remembered"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:imported: {}
        f:observedGeneration: {}
    subresource: status
  uid: ba1487ba-2eac-426e-95ad-9dd585c77630
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  finalizers:
  - example.com/shop
  annotations:
    operatorlib.io/remembered: '{"namespace":"shops","name":"failed","origin":"shops","copy":"00f855b8cc171f30"}'
    remembered.operatorlib.io/secret.failed-login-6f91928e: password
    remembered.operatorlib.io/announced: 'yes'
    remembered.operatorlib.io/imported: 'yes'
    remembered.operatorlib.io/job.failed-migration-4ba702b6: 7ca3635475b61aa8
  resourceVersion: '367'
spec:
  source: broken
  rotate: ''
  dashboard: true
  hold: false
status:
  imported: true
  observedGeneration: 1
  conditions:
  - type: Reconciled
    status: 'False'
    observedGeneration: 1
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: Waiting
    message: 'Prune: Job failed-import has failed, but its start is remembered: read its logs, and delete it. To run it again, then remove the annotation that records it from this resource: remembered.operatorlib.io/imported'
  - type: Remembered
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: CopyOfAnnotations
    message: '{"namespace":"shops","name":"failed","origin":"shops","values":{"announced":"yes","imported":"yes","job.failed-migration-4ba702b6":"7ca3635475b61aa8","secret.failed-login-6f91928e":"password"}}'
---
apiVersion: v1
kind: Secret
metadata:
  name: failed-login
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: failed
    uid: ba1487ba-2eac-426e-95ad-9dd585c77630
  annotations:
    operatorlib.io/generated-keys: password
    operatorlib.io/generated-for: ba1487ba-2eac-426e-95ad-9dd585c77630
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        .: {}
        f:password: {}
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/generated-for: {}
          f:operatorlib.io/generated-keys: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"ba1487ba-2eac-426e-95ad-9dd585c77630"}: {}
      f:type: {}
  uid: 3a4ef3ce-12d9-434e-aa5b-2ee1a1046be4
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '46'
data:
  password: aTdmdjRtdjNqbFd3UDVXWGdIaWEwUzVLMkJpUzBvdjQ=
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  name: failed-source
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: failed
    uid: ba1487ba-2eac-426e-95ad-9dd585c77630
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=failed;object=failed-source;owned
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        f:url: {}
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"ba1487ba-2eac-426e-95ad-9dd585c77630"}: {}
  uid: 25686976-44fa-470a-af61-5f3508d72490
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '223'
data:
  url: YnJva2Vu
type: Opaque
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: failed-dashboard
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: failed
    uid: ba1487ba-2eac-426e-95ad-9dd585c77630
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=failed;object=failed-dashboard;owned
  managedFields:
  - manager: shop-operator/shops.example.com-2
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"ba1487ba-2eac-426e-95ad-9dd585c77630"}: {}
  uid: de7d64b5-d5cb-4fac-bc5f-6f1e0d27c4d6
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '31'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    operatorlib.io/revision: 5cec754fc8fdb09f
    child.operatorlib.io/shops.example.com_UNNAMED: resource=failed;object=failed-web;owned
    deployment.kubernetes.io/revision: '1'
  name: failed-web
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: failed
    uid: ba1487ba-2eac-426e-95ad-9dd585c77630
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"ba1487ba-2eac-426e-95ad-9dd585c77630"}: {}
      f:spec:
        f:replicas: {}
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:shop: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:deployment.kubernetes.io/revision: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:unavailableReplicas: {}
        f:updatedReplicas: {}
    subresource: status
  uid: 7237ac18-7012-4ce5-a65f-93f28a5d6f98
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  resourceVersion: '312'
spec:
  replicas: 1
  selector:
    matchLabels:
      shop: failed
  template:
    metadata:
      labels:
        shop: failed
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: failed-login
        image: web:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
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
      maxUnavailable: 25%
      maxSurge: 25%
status:
  availableReplicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  unavailableReplicas: 0
  updatedReplicas: 1
  conditions:
  - type: Available
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: MinimumReplicasAvailable
    message: Deployment has minimum availability.
  - type: Progressing
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: NewReplicaSetAvailable
    message: the newest ReplicaSet has all its pods
---
apiVersion: batch/v1
kind: Job
metadata:
  name: failed-import
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: failed
    uid: ba1487ba-2eac-426e-95ad-9dd585c77630
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=failed;object=failed-import;owned
    operatorlib.io/recorded-by: imported
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"ba1487ba-2eac-426e-95ad-9dd585c77630"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:conditions: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  uid: 1d972178-4615-4b4a-8ae6-f45bee4387ae
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: failed-import
    controller-uid: 1d972178-4615-4b4a-8ae6-f45bee4387ae
    batch.kubernetes.io/job-name: failed-import
    batch.kubernetes.io/controller-uid: 1d972178-4615-4b4a-8ae6-f45bee4387ae
  resourceVersion: '344'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: failed-source
        image: import:broken
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: failed-import
        controller-uid: 1d972178-4615-4b4a-8ae6-f45bee4387ae
        batch.kubernetes.io/job-name: failed-import
        batch.kubernetes.io/controller-uid: 1d972178-4615-4b4a-8ae6-f45bee4387ae
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 1d972178-4615-4b4a-8ae6-f45bee4387ae
status:
  active: 0
  failed: 1
  ready: 0
  startTime: '2030-01-01T00:00:10.135000Z'
  succeeded: 0
  conditions:
  - type: FailureTarget
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: BackoffLimitExceeded
    message: Job has reached the specified backoff limit
  - type: Failed
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: BackoffLimitExceeded
    message: Job has reached the specified backoff limit
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    operatorlib.io/revision: 7ca3635475b61aa8
    child.operatorlib.io/shops.example.com_UNNAMED: resource=failed;object=failed-migration;owned
    operatorlib.io/recorded-by: announced
  name: failed-migration
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: failed
    uid: ba1487ba-2eac-426e-95ad-9dd585c77630
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"ba1487ba-2eac-426e-95ad-9dd585c77630"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:completionTime: {}
        f:conditions: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  uid: b2981516-081c-48e4-a46d-ce8951a12e15
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: failed-migration
    controller-uid: b2981516-081c-48e4-a46d-ce8951a12e15
    batch.kubernetes.io/job-name: failed-migration
    batch.kubernetes.io/controller-uid: b2981516-081c-48e4-a46d-ce8951a12e15
  resourceVersion: '306'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: failed-login
        image: migration:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: failed-migration
        controller-uid: b2981516-081c-48e4-a46d-ce8951a12e15
        batch.kubernetes.io/job-name: failed-migration
        batch.kubernetes.io/controller-uid: b2981516-081c-48e4-a46d-ce8951a12e15
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: b2981516-081c-48e4-a46d-ce8951a12e15
status:
  active: 0
  completionTime: '2030-01-01T00:00:12.000000Z'
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:00:10.030000Z'
  succeeded: 1
  conditions:
  - type: SuccessCriteriaMet
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
  - type: Complete
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
---
apiVersion: example.com/v1
kind: Shop
metadata:
  name: importing
  namespace: shops
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/remembered: {}
          f:remembered.operatorlib.io/announced: {}
          f:remembered.operatorlib.io/imported: {}
          f:remembered.operatorlib.io/secret.importing-login-a873b04a: {}
        f:finalizers:
          .: {}
          v:"example.com/shop": {}
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
          k:{"type":"Remembered"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:imported: {}
        f:observedGeneration: {}
    subresource: status
  - manager: shop-operator/shops.example.com-2
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"Reconciled"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
    subresource: status
  - manager: unknown
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:dashboard: {}
        f:hold: {}
        f:rotate: {}
        f:source: {}
  uid: 5e30ec42-6c49-4fe9-8469-07be1a0cbe94
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  finalizers:
  - example.com/shop
  annotations:
    operatorlib.io/remembered: '{"namespace":"shops","name":"importing","origin":"shops","copy":"bca06412da7ccd59"}'
    remembered.operatorlib.io/secret.importing-login-a873b04a: password
    remembered.operatorlib.io/announced: 'yes'
    remembered.operatorlib.io/imported: 'yes'
  resourceVersion: '248'
spec:
  source: archive
  rotate: ''
  dashboard: true
  hold: false
status:
  imported: false
  observedGeneration: 1
  conditions:
  - type: Reconciled
    status: 'True'
    observedGeneration: 1
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: Reconciled
    message: the last plan was carried out
  - type: Remembered
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: CopyOfAnnotations
    message: '{"namespace":"shops","name":"importing","origin":"shops","values":{"announced":"yes","imported":"yes","secret.importing-login-a873b04a":"password"}}'
---
apiVersion: v1
kind: Secret
metadata:
  name: importing-login
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: importing
    uid: 5e30ec42-6c49-4fe9-8469-07be1a0cbe94
  annotations:
    operatorlib.io/generated-keys: password
    operatorlib.io/generated-for: 5e30ec42-6c49-4fe9-8469-07be1a0cbe94
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        .: {}
        f:password: {}
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/generated-for: {}
          f:operatorlib.io/generated-keys: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"5e30ec42-6c49-4fe9-8469-07be1a0cbe94"}: {}
      f:type: {}
  uid: 19b42644-17cf-4fd4-add1-945435a40238
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '44'
data:
  password: a1RaY0NuMUNzM1B4ZjRnWE9WODM0bmVadHpKaWE3UEQ=
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  name: importing-source
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: importing
    uid: 5e30ec42-6c49-4fe9-8469-07be1a0cbe94
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=importing;object=importing-source;owned
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        f:url: {}
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"5e30ec42-6c49-4fe9-8469-07be1a0cbe94"}: {}
  uid: eff3f907-1203-4be2-b6a5-8159a09869dc
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '222'
data:
  url: YXJjaGl2ZQ==
type: Opaque
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: importing-dashboard
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: importing
    uid: 5e30ec42-6c49-4fe9-8469-07be1a0cbe94
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=importing;object=importing-dashboard;owned
  managedFields:
  - manager: shop-operator/shops.example.com-2
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"5e30ec42-6c49-4fe9-8469-07be1a0cbe94"}: {}
  uid: 3b636758-69f9-44d3-995e-23cc16bc2ea1
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '38'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    operatorlib.io/revision: 154e479ce63748c8
    child.operatorlib.io/shops.example.com_UNNAMED: resource=importing;object=importing-web;owned
    deployment.kubernetes.io/revision: '1'
  name: importing-web
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: importing
    uid: 5e30ec42-6c49-4fe9-8469-07be1a0cbe94
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"5e30ec42-6c49-4fe9-8469-07be1a0cbe94"}: {}
      f:spec:
        f:replicas: {}
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:shop: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:deployment.kubernetes.io/revision: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:unavailableReplicas: {}
        f:updatedReplicas: {}
    subresource: status
  uid: fa64952e-49cc-462a-a817-a15a8c0daf25
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  resourceVersion: '101'
spec:
  replicas: 1
  selector:
    matchLabels:
      shop: importing
  template:
    metadata:
      labels:
        shop: importing
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: importing-login
        image: web:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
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
      maxUnavailable: 25%
      maxSurge: 25%
status:
  availableReplicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 1
  unavailableReplicas: 1
  updatedReplicas: 1
  conditions:
  - type: Available
    status: 'False'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: MinimumReplicasUnavailable
    message: Deployment does not have minimum availability.
  - type: Progressing
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: ReplicaSetUpdated
    message: the newest ReplicaSet is progressing
---
apiVersion: batch/v1
kind: Job
metadata:
  name: importing-import
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: importing
    uid: 5e30ec42-6c49-4fe9-8469-07be1a0cbe94
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=importing;object=importing-import;owned
    operatorlib.io/recorded-by: imported
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"5e30ec42-6c49-4fe9-8469-07be1a0cbe94"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  uid: e234c459-a4e3-4d0c-a0da-2d7b72bf11fe
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: importing-import
    controller-uid: e234c459-a4e3-4d0c-a0da-2d7b72bf11fe
    batch.kubernetes.io/job-name: importing-import
    batch.kubernetes.io/controller-uid: e234c459-a4e3-4d0c-a0da-2d7b72bf11fe
  resourceVersion: '241'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: importing-source
        image: import:archive
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: importing-import
        controller-uid: e234c459-a4e3-4d0c-a0da-2d7b72bf11fe
        batch.kubernetes.io/job-name: importing-import
        batch.kubernetes.io/controller-uid: e234c459-a4e3-4d0c-a0da-2d7b72bf11fe
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: e234c459-a4e3-4d0c-a0da-2d7b72bf11fe
status:
  active: 1
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:00:10.135000Z'
  succeeded: 0
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    operatorlib.io/revision: 7ca3635475b61aa8
    child.operatorlib.io/shops.example.com_UNNAMED: resource=importing;object=importing-migration;owned
    operatorlib.io/recorded-by: announced
  name: importing-migration
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: importing
    uid: 5e30ec42-6c49-4fe9-8469-07be1a0cbe94
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"5e30ec42-6c49-4fe9-8469-07be1a0cbe94"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  uid: 7e569c40-2f51-4a5b-943c-94e714a17018
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: importing-migration
    controller-uid: 7e569c40-2f51-4a5b-943c-94e714a17018
    batch.kubernetes.io/job-name: importing-migration
    batch.kubernetes.io/controller-uid: 7e569c40-2f51-4a5b-943c-94e714a17018
  resourceVersion: '121'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: importing-login
        image: migration:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: importing-migration
        controller-uid: 7e569c40-2f51-4a5b-943c-94e714a17018
        batch.kubernetes.io/job-name: importing-migration
        batch.kubernetes.io/controller-uid: 7e569c40-2f51-4a5b-943c-94e714a17018
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 7e569c40-2f51-4a5b-943c-94e714a17018
status:
  active: 1
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:00:10.030000Z'
  succeeded: 0
---
apiVersion: example.com/v1
kind: Shop
metadata:
  name: imported
  namespace: shops
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/remembered: {}
          f:remembered.operatorlib.io/announced: {}
          f:remembered.operatorlib.io/imported: {}
          f:remembered.operatorlib.io/secret.imported-login-bb460d25: {}
        f:finalizers:
          .: {}
          v:"example.com/shop": {}
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
          k:{"type":"Reconciled"}:
            f:message: {}
            f:reason: {}
            f:status: {}
          k:{"type":"Remembered"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:imported: {}
        f:observedGeneration: {}
    subresource: status
  - manager: shop-operator/shops.example.com-2
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"Reconciled"}:
            .: {}
            f:lastTransitionTime: {}
            f:observedGeneration: {}
            f:type: {}
    subresource: status
  - manager: unknown
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:dashboard: {}
        f:hold: {}
        f:rotate: {}
        f:source: {}
  uid: f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  finalizers:
  - example.com/shop
  annotations:
    operatorlib.io/remembered: '{"namespace":"shops","name":"imported","origin":"shops","copy":"647952a4453800cb"}'
    remembered.operatorlib.io/secret.imported-login-bb460d25: password
    remembered.operatorlib.io/announced: 'yes'
    remembered.operatorlib.io/imported: 'yes'
  resourceVersion: '286'
spec:
  source: archive
  rotate: ''
  dashboard: true
  hold: false
status:
  imported: true
  observedGeneration: 1
  conditions:
  - type: Reconciled
    status: 'False'
    observedGeneration: 1
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: Waiting
    message: 'Prune: Job imported-import stays until it has succeeded, because its start is remembered. If it cannot start, read its Events, and delete it. To run it again, then remove the annotation that records it from this resource: remembered.operatorlib.io/imported'
  - type: Remembered
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: CopyOfAnnotations
    message: '{"namespace":"shops","name":"imported","origin":"shops","values":{"announced":"yes","imported":"yes","secret.imported-login-bb460d25":"password"}}'
---
apiVersion: v1
kind: Secret
metadata:
  name: imported-login
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: imported
    uid: f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e
  annotations:
    operatorlib.io/generated-keys: password
    operatorlib.io/generated-for: f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        .: {}
        f:password: {}
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/generated-for: {}
          f:operatorlib.io/generated-keys: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e"}: {}
      f:type: {}
  uid: a6fad223-b197-4838-97ef-b14b63567a37
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '45'
data:
  password: RGMwY2dudW1vdFhhOEpYUnpIWTNLa1Z3Nml4ZWd3QjY=
type: Opaque
---
apiVersion: v1
kind: Secret
metadata:
  name: imported-source
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: imported
    uid: f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=imported;object=imported-source;owned
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        f:url: {}
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e"}: {}
  uid: 917770e9-734d-48ab-81c9-6c69be0adcda
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '220'
data:
  url: YXJjaGl2ZQ==
type: Opaque
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: imported-dashboard
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: imported
    uid: f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=imported;object=imported-dashboard;owned
  managedFields:
  - manager: shop-operator/shops.example.com-2
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e"}: {}
  uid: d0598230-d636-4898-b92f-37efc004e609
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '43'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    operatorlib.io/revision: c2f3cede02404fd5
    child.operatorlib.io/shops.example.com_UNNAMED: resource=imported;object=imported-web;owned
    deployment.kubernetes.io/revision: '1'
  name: imported-web
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: imported
    uid: f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e"}: {}
      f:spec:
        f:replicas: {}
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:shop: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:deployment.kubernetes.io/revision: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:unavailableReplicas: {}
        f:updatedReplicas: {}
    subresource: status
  uid: c71a6454-cfb9-43e6-b481-50d03431b0e0
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  resourceVersion: '307'
spec:
  replicas: 1
  selector:
    matchLabels:
      shop: imported
  template:
    metadata:
      labels:
        shop: imported
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: imported-login
        image: web:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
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
      maxUnavailable: 25%
      maxSurge: 25%
status:
  availableReplicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  unavailableReplicas: 0
  updatedReplicas: 1
  conditions:
  - type: Available
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: MinimumReplicasAvailable
    message: Deployment has minimum availability.
  - type: Progressing
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: NewReplicaSetAvailable
    message: the newest ReplicaSet has all its pods
---
apiVersion: batch/v1
kind: Job
metadata:
  name: imported-import
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: imported
    uid: f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=imported;object=imported-import;owned
    operatorlib.io/recorded-by: imported
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:completionTime: {}
        f:conditions: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  uid: 5013014e-8ec2-4f1a-8c7b-2826ab5dc194
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: imported-import
    controller-uid: 5013014e-8ec2-4f1a-8c7b-2826ab5dc194
    batch.kubernetes.io/job-name: imported-import
    batch.kubernetes.io/controller-uid: 5013014e-8ec2-4f1a-8c7b-2826ab5dc194
  resourceVersion: '340'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: imported-source
        image: import:archive
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: imported-import
        controller-uid: 5013014e-8ec2-4f1a-8c7b-2826ab5dc194
        batch.kubernetes.io/job-name: imported-import
        batch.kubernetes.io/controller-uid: 5013014e-8ec2-4f1a-8c7b-2826ab5dc194
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 5013014e-8ec2-4f1a-8c7b-2826ab5dc194
status:
  active: 0
  completionTime: '2030-01-01T00:00:12.000000Z'
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:00:10.135000Z'
  succeeded: 1
  conditions:
  - type: SuccessCriteriaMet
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
  - type: Complete
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    operatorlib.io/revision: 7ca3635475b61aa8
    child.operatorlib.io/shops.example.com_UNNAMED: resource=imported;object=imported-migration;owned
    operatorlib.io/recorded-by: announced
  name: imported-migration
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: imported
    uid: f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"f1ed7aa8-c385-49b7-9a4f-aafc07e12a2e"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:completionTime: {}
        f:conditions: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  uid: 40caa43d-113a-43b5-895b-73b95a6f54a2
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: imported-migration
    controller-uid: 40caa43d-113a-43b5-895b-73b95a6f54a2
    batch.kubernetes.io/job-name: imported-migration
    batch.kubernetes.io/controller-uid: 40caa43d-113a-43b5-895b-73b95a6f54a2
  resourceVersion: '305'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: imported-login
        image: migration:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: imported-migration
        controller-uid: 40caa43d-113a-43b5-895b-73b95a6f54a2
        batch.kubernetes.io/job-name: imported-migration
        batch.kubernetes.io/controller-uid: 40caa43d-113a-43b5-895b-73b95a6f54a2
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 40caa43d-113a-43b5-895b-73b95a6f54a2
status:
  active: 0
  completionTime: '2030-01-01T00:00:12.000000Z'
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:00:10.030000Z'
  succeeded: 1
  conditions:
  - type: SuccessCriteriaMet
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
  - type: Complete
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
---
apiVersion: example.com/v1
kind: Shop
metadata:
  name: requested
  namespace: shops
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/remembered: {}
          f:remembered.operatorlib.io/announced: {}
          f:remembered.operatorlib.io/imported: {}
          f:remembered.operatorlib.io/job.requested-migration-f57f81a3: {}
          f:remembered.operatorlib.io/rotation.requested-login-f08da319: {}
          f:remembered.operatorlib.io/secret.requested-login-f08da319: {}
        f:finalizers:
          .: {}
          v:"example.com/shop": {}
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"Reconciled"}:
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
          k:{"type":"Remembered"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:imported: {}
        f:observedGeneration: {}
    subresource: status
  - manager: shop-operator/shops.example.com-2
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
          k:{"type":"Reconciled"}:
            .: {}
            f:observedGeneration: {}
            f:type: {}
    subresource: status
  - manager: unknown
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:dashboard: {}
        f:hold: {}
        f:rotate: {}
        f:source: {}
  uid: 77f21ade-2504-46e5-bb60-91c9af076f0a
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 2
  finalizers:
  - example.com/shop
  annotations:
    operatorlib.io/remembered: '{"namespace":"shops","name":"requested","origin":"shops","copy":"0dc63d5e57729201"}'
    remembered.operatorlib.io/secret.requested-login-f08da319: password
    remembered.operatorlib.io/announced: 'yes'
    remembered.operatorlib.io/imported: 'yes'
    remembered.operatorlib.io/job.requested-migration-f57f81a3: 7ca3635475b61aa8
    remembered.operatorlib.io/rotation.requested-login-f08da319: 4d6ddf9b-9a7a-4c7a-bf55-fdf646b8e266 ae04d877b4e677e5
  resourceVersion: '417'
spec:
  source: archive
  rotate: first
  dashboard: true
  hold: false
status:
  imported: true
  observedGeneration: 1
  conditions:
  - type: Reconciled
    status: 'True'
    observedGeneration: 2
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: Reconciled
    message: the last plan was carried out
  - type: Remembered
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: CopyOfAnnotations
    message: '{"namespace":"shops","name":"requested","origin":"shops","values":{"announced":"yes","imported":"yes","job.requested-migration-f57f81a3":"7ca3635475b61aa8","rotation.requested-login-f08da319":"4d6ddf9b-9a7a-4c7a-bf55-fdf646b8e266 ae04d877b4e677e5","secret.requested-login-f08da319":"password"}}'
---
apiVersion: v1
kind: Secret
metadata:
  name: requested-login
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: requested
    uid: 77f21ade-2504-46e5-bb60-91c9af076f0a
  annotations:
    operatorlib.io/generated-keys: password
    operatorlib.io/generated-for: 77f21ade-2504-46e5-bb60-91c9af076f0a
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        .: {}
        f:password: {}
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/generated-for: {}
          f:operatorlib.io/generated-keys: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"77f21ade-2504-46e5-bb60-91c9af076f0a"}: {}
      f:type: {}
  uid: 4d6ddf9b-9a7a-4c7a-bf55-fdf646b8e266
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '140'
data:
  password: RVZwNjNPRWNIOVdzRDFEU1FSbTlpeDdUeUNGUFVnQ1c=
type: Opaque
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: requested-dashboard
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: requested
    uid: 77f21ade-2504-46e5-bb60-91c9af076f0a
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=requested;object=requested-dashboard;owned
  managedFields:
  - manager: shop-operator/shops.example.com-2
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"77f21ade-2504-46e5-bb60-91c9af076f0a"}: {}
  uid: 15fdec0c-803b-4970-a31d-4c12842a253d
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '59'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    operatorlib.io/revision: 100922a2028f418c
    child.operatorlib.io/shops.example.com_UNNAMED: resource=requested;object=requested-web;owned
    deployment.kubernetes.io/revision: '1'
  name: requested-web
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: requested
    uid: 77f21ade-2504-46e5-bb60-91c9af076f0a
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"77f21ade-2504-46e5-bb60-91c9af076f0a"}: {}
      f:spec:
        f:replicas: {}
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:shop: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:deployment.kubernetes.io/revision: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:unavailableReplicas: {}
        f:updatedReplicas: {}
    subresource: status
  uid: aeace06b-acc2-4412-9509-c7110630238c
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  resourceVersion: '330'
spec:
  replicas: 1
  selector:
    matchLabels:
      shop: requested
  template:
    metadata:
      labels:
        shop: requested
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: requested-login
        image: web:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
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
      maxUnavailable: 25%
      maxSurge: 25%
status:
  availableReplicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  unavailableReplicas: 0
  updatedReplicas: 1
  conditions:
  - type: Available
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: MinimumReplicasAvailable
    message: Deployment has minimum availability.
  - type: Progressing
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: NewReplicaSetAvailable
    message: the newest ReplicaSet has all its pods
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    operatorlib.io/revision: 7ca3635475b61aa8
    child.operatorlib.io/shops.example.com_UNNAMED: resource=requested;object=requested-migration;owned
    operatorlib.io/recorded-by: announced
  name: requested-migration
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: requested
    uid: 77f21ade-2504-46e5-bb60-91c9af076f0a
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"77f21ade-2504-46e5-bb60-91c9af076f0a"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:completionTime: {}
        f:conditions: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  uid: 2cba52b5-3e3d-4996-8116-d2ef88cd39ac
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: requested-migration
    controller-uid: 2cba52b5-3e3d-4996-8116-d2ef88cd39ac
    batch.kubernetes.io/job-name: requested-migration
    batch.kubernetes.io/controller-uid: 2cba52b5-3e3d-4996-8116-d2ef88cd39ac
  resourceVersion: '338'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: requested-login
        image: migration:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: requested-migration
        controller-uid: 2cba52b5-3e3d-4996-8116-d2ef88cd39ac
        batch.kubernetes.io/job-name: requested-migration
        batch.kubernetes.io/controller-uid: 2cba52b5-3e3d-4996-8116-d2ef88cd39ac
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 2cba52b5-3e3d-4996-8116-d2ef88cd39ac
status:
  active: 0
  completionTime: '2030-01-01T00:00:12.000000Z'
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:00:10.090000Z'
  succeeded: 1
  conditions:
  - type: SuccessCriteriaMet
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
  - type: Complete
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
---
apiVersion: example.com/v1
kind: Shop
metadata:
  name: removed
  namespace: shops
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/remembered: {}
          f:remembered.operatorlib.io/announced: {}
          f:remembered.operatorlib.io/imported: {}
          f:remembered.operatorlib.io/job.removed-migration-ec530409: {}
          f:remembered.operatorlib.io/rotation.removed-login-3f97eae7: {}
        f:finalizers:
          .: {}
          v:"example.com/shop": {}
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"Reconciled"}:
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
          k:{"type":"Remembered"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:imported: {}
        f:observedGeneration: {}
    subresource: status
  - manager: shop-operator/shops.example.com-2
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
          k:{"type":"Reconciled"}:
            .: {}
            f:observedGeneration: {}
            f:type: {}
    subresource: status
  - manager: unknown
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:dashboard: {}
        f:hold: {}
        f:rotate: {}
        f:source: {}
  uid: c4f9b5e2-f667-4981-a5f2-fcbd52b1603d
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 2
  finalizers:
  - example.com/shop
  annotations:
    operatorlib.io/remembered: '{"namespace":"shops","name":"removed","origin":"shops","copy":"3304a6fd0db9ef49"}'
    remembered.operatorlib.io/announced: 'yes'
    remembered.operatorlib.io/imported: 'yes'
    remembered.operatorlib.io/job.removed-migration-ec530409: 7ca3635475b61aa8
    remembered.operatorlib.io/rotation.removed-login-3f97eae7: 9a78587f-09f3-4698-9349-d069a63e676f d832d4d87376c42d
  resourceVersion: '423'
spec:
  source: archive
  rotate: first
  dashboard: true
  hold: false
status:
  imported: true
  observedGeneration: 1
  conditions:
  - type: Reconciled
    status: 'True'
    observedGeneration: 2
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: Reconciled
    message: the last plan was carried out
  - type: Remembered
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: CopyOfAnnotations
    message: '{"namespace":"shops","name":"removed","origin":"shops","values":{"announced":"yes","imported":"yes","job.removed-migration-ec530409":"7ca3635475b61aa8","rotation.removed-login-3f97eae7":"9a78587f-09f3-4698-9349-d069a63e676f d832d4d87376c42d"}}'
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: removed-dashboard
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: removed
    uid: c4f9b5e2-f667-4981-a5f2-fcbd52b1603d
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=removed;object=removed-dashboard;owned
  managedFields:
  - manager: shop-operator/shops.example.com-2
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"c4f9b5e2-f667-4981-a5f2-fcbd52b1603d"}: {}
  uid: 8302edba-5c0a-44bd-9bc5-48c34021fada
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '56'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    operatorlib.io/revision: b97ba8d9b49b4730
    child.operatorlib.io/shops.example.com_UNNAMED: resource=removed;object=removed-web;owned
    deployment.kubernetes.io/revision: '1'
  name: removed-web
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: removed
    uid: c4f9b5e2-f667-4981-a5f2-fcbd52b1603d
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"c4f9b5e2-f667-4981-a5f2-fcbd52b1603d"}: {}
      f:spec:
        f:replicas: {}
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:shop: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:deployment.kubernetes.io/revision: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:unavailableReplicas: {}
        f:updatedReplicas: {}
    subresource: status
  uid: 2da2e367-381a-4c21-9904-0a5f5d0565a5
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  resourceVersion: '331'
spec:
  replicas: 1
  selector:
    matchLabels:
      shop: removed
  template:
    metadata:
      labels:
        shop: removed
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: removed-login
        image: web:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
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
      maxUnavailable: 25%
      maxSurge: 25%
status:
  availableReplicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  unavailableReplicas: 0
  updatedReplicas: 1
  conditions:
  - type: Available
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: MinimumReplicasAvailable
    message: Deployment has minimum availability.
  - type: Progressing
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: NewReplicaSetAvailable
    message: the newest ReplicaSet has all its pods
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    operatorlib.io/revision: 7ca3635475b61aa8
    child.operatorlib.io/shops.example.com_UNNAMED: resource=removed;object=removed-migration;owned
    operatorlib.io/recorded-by: announced
  name: removed-migration
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: removed
    uid: c4f9b5e2-f667-4981-a5f2-fcbd52b1603d
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"c4f9b5e2-f667-4981-a5f2-fcbd52b1603d"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:completionTime: {}
        f:conditions: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  uid: 780db4da-b6fe-4dbe-82e1-cc0bb5ad2147
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: removed-migration
    controller-uid: 780db4da-b6fe-4dbe-82e1-cc0bb5ad2147
    batch.kubernetes.io/job-name: removed-migration
    batch.kubernetes.io/controller-uid: 780db4da-b6fe-4dbe-82e1-cc0bb5ad2147
  resourceVersion: '335'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: removed-login
        image: migration:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: removed-migration
        controller-uid: 780db4da-b6fe-4dbe-82e1-cc0bb5ad2147
        batch.kubernetes.io/job-name: removed-migration
        batch.kubernetes.io/controller-uid: 780db4da-b6fe-4dbe-82e1-cc0bb5ad2147
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 780db4da-b6fe-4dbe-82e1-cc0bb5ad2147
status:
  active: 0
  completionTime: '2030-01-01T00:00:12.000000Z'
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:00:10.090000Z'
  succeeded: 1
  conditions:
  - type: SuccessCriteriaMet
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
  - type: Complete
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
---
apiVersion: example.com/v1
kind: Shop
metadata:
  name: replaced
  namespace: shops
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/remembered: {}
          f:remembered.operatorlib.io/announced: {}
          f:remembered.operatorlib.io/imported: {}
          f:remembered.operatorlib.io/job.replaced-migration-58728317: {}
          f:remembered.operatorlib.io/rotation.replaced-login-bfcf8635: {}
        f:finalizers:
          .: {}
          v:"example.com/shop": {}
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"Reconciled"}:
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
          k:{"type":"Remembered"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:imported: {}
        f:observedGeneration: {}
    subresource: status
  - manager: shop-operator/shops.example.com-2
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
          k:{"type":"Reconciled"}:
            .: {}
            f:observedGeneration: {}
            f:type: {}
    subresource: status
  - manager: unknown
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:dashboard: {}
        f:hold: {}
        f:rotate: {}
        f:source: {}
  uid: 92d96c25-9ac4-42d6-a200-6efb92c88707
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 2
  finalizers:
  - example.com/shop
  annotations:
    operatorlib.io/remembered: '{"namespace":"shops","name":"replaced","origin":"shops","copy":"96d1d0fbdee13060"}'
    remembered.operatorlib.io/announced: 'yes'
    remembered.operatorlib.io/imported: 'yes'
    remembered.operatorlib.io/job.replaced-migration-58728317: 7ca3635475b61aa8
    remembered.operatorlib.io/rotation.replaced-login-bfcf8635: cc4575a0-5230-4049-8dbe-2cc1126ee4ea c3c2acb511fdcd08
  resourceVersion: '425'
spec:
  source: archive
  rotate: first
  dashboard: true
  hold: false
status:
  imported: true
  observedGeneration: 1
  conditions:
  - type: Reconciled
    status: 'True'
    observedGeneration: 2
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: Reconciled
    message: the last plan was carried out
  - type: Remembered
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: CopyOfAnnotations
    message: '{"namespace":"shops","name":"replaced","origin":"shops","values":{"announced":"yes","imported":"yes","job.replaced-migration-58728317":"7ca3635475b61aa8","rotation.replaced-login-bfcf8635":"cc4575a0-5230-4049-8dbe-2cc1126ee4ea c3c2acb511fdcd08"}}'
---
apiVersion: v1
kind: Secret
metadata:
  name: replaced-login
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: replaced
    uid: 92d96c25-9ac4-42d6-a200-6efb92c88707
  annotations:
    operatorlib.io/generated-keys: password
    operatorlib.io/generated-for: 92d96c25-9ac4-42d6-a200-6efb92c88707
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        .: {}
        f:password: {}
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/generated-for: {}
          f:operatorlib.io/generated-keys: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"92d96c25-9ac4-42d6-a200-6efb92c88707"}: {}
      f:type: {}
  uid: b844e9f7-ca84-44f3-8473-fb75e2d3c94c
  creationTimestamp: '2030-01-01T00:02:10Z'
  resourceVersion: '433'
data:
  password: cEE5dEVjYmRDYXZLbzF2VkhlNjdYYlEydG1teHhQbUQ=
type: Opaque
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: replaced-dashboard
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: replaced
    uid: 92d96c25-9ac4-42d6-a200-6efb92c88707
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=replaced;object=replaced-dashboard;owned
  managedFields:
  - manager: shop-operator/shops.example.com-2
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"92d96c25-9ac4-42d6-a200-6efb92c88707"}: {}
  uid: bb277814-f64a-4c1c-8a2e-21e89c471ace
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '57'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    operatorlib.io/revision: 3578e4bfa1aed331
    child.operatorlib.io/shops.example.com_UNNAMED: resource=replaced;object=replaced-web;owned
    deployment.kubernetes.io/revision: '1'
  name: replaced-web
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: replaced
    uid: 92d96c25-9ac4-42d6-a200-6efb92c88707
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"92d96c25-9ac4-42d6-a200-6efb92c88707"}: {}
      f:spec:
        f:replicas: {}
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:shop: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:deployment.kubernetes.io/revision: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:unavailableReplicas: {}
        f:updatedReplicas: {}
    subresource: status
  uid: 866fa4de-1b57-4f00-92b1-a771c2b24ecf
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  resourceVersion: '333'
spec:
  replicas: 1
  selector:
    matchLabels:
      shop: replaced
  template:
    metadata:
      labels:
        shop: replaced
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: replaced-login
        image: web:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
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
      maxUnavailable: 25%
      maxSurge: 25%
status:
  availableReplicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  unavailableReplicas: 0
  updatedReplicas: 1
  conditions:
  - type: Available
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: MinimumReplicasAvailable
    message: Deployment has minimum availability.
  - type: Progressing
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: NewReplicaSetAvailable
    message: the newest ReplicaSet has all its pods
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    operatorlib.io/revision: 7ca3635475b61aa8
    child.operatorlib.io/shops.example.com_UNNAMED: resource=replaced;object=replaced-migration;owned
    operatorlib.io/recorded-by: announced
  name: replaced-migration
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: replaced
    uid: 92d96c25-9ac4-42d6-a200-6efb92c88707
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"92d96c25-9ac4-42d6-a200-6efb92c88707"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:completionTime: {}
        f:conditions: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  uid: 9a9d7120-af05-43e3-8ef6-49a187c60928
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: replaced-migration
    controller-uid: 9a9d7120-af05-43e3-8ef6-49a187c60928
    batch.kubernetes.io/job-name: replaced-migration
    batch.kubernetes.io/controller-uid: 9a9d7120-af05-43e3-8ef6-49a187c60928
  resourceVersion: '325'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: replaced-login
        image: migration:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: replaced-migration
        controller-uid: 9a9d7120-af05-43e3-8ef6-49a187c60928
        batch.kubernetes.io/job-name: replaced-migration
        batch.kubernetes.io/controller-uid: 9a9d7120-af05-43e3-8ef6-49a187c60928
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 9a9d7120-af05-43e3-8ef6-49a187c60928
status:
  active: 0
  completionTime: '2030-01-01T00:00:12.000000Z'
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:00:10.090000Z'
  succeeded: 1
  conditions:
  - type: SuccessCriteriaMet
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
  - type: Complete
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
---
apiVersion: example.com/v1
kind: Shop
metadata:
  name: closing
  namespace: shops
  managedFields:
  - manager: unknown
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:dashboard: {}
        f:hold: {}
        f:rotate: {}
        f:source: {}
  - manager: shop-operator/shops.example.com-2
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
          k:{"type":"Reconciled"}:
            .: {}
            f:observedGeneration: {}
            f:type: {}
    subresource: status
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/remembered: {}
          f:remembered.operatorlib.io/announced: {}
          f:remembered.operatorlib.io/imported: {}
          f:remembered.operatorlib.io/job.closing-last-backup-0516be3a: {}
          f:remembered.operatorlib.io/job.closing-migration-b63034bf: {}
          f:remembered.operatorlib.io/secret.closing-login-88e1fd3e: {}
        f:finalizers:
          .: {}
          v:"example.com/shop": {}
  - manager: shop-operator
    operation: Update
    apiVersion: example.com/v1
    time: '2030-01-01T00:02:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"Reconciled"}:
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
          k:{"type":"Remembered"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:imported: {}
        f:observedGeneration: {}
    subresource: status
  uid: 73a28b8e-b53e-4199-97fe-4515b30d5715
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 2
  finalizers:
  - example.com/shop
  annotations:
    operatorlib.io/remembered: '{"namespace":"shops","name":"closing","origin":"shops","copy":"396c590e4e2e1a3e"}'
    remembered.operatorlib.io/secret.closing-login-88e1fd3e: password
    remembered.operatorlib.io/announced: 'yes'
    remembered.operatorlib.io/imported: 'yes'
    remembered.operatorlib.io/job.closing-migration-b63034bf: 7ca3635475b61aa8
    remembered.operatorlib.io/job.closing-last-backup-0516be3a: 1da04b30da712758
  deletionTimestamp: '2030-01-01T00:02:10Z'
  deletionGracePeriodSeconds: 0
  resourceVersion: '469'
spec:
  source: archive
  rotate: ''
  dashboard: true
  hold: true
status:
  imported: true
  observedGeneration: 1
  conditions:
  - type: Reconciled
    status: 'True'
    observedGeneration: 2
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: Reconciled
    message: the last plan was carried out
  - type: Remembered
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: CopyOfAnnotations
    message: '{"namespace":"shops","name":"closing","origin":"shops","values":{"announced":"yes","imported":"yes","job.closing-last-backup-0516be3a":"1da04b30da712758","job.closing-migration-b63034bf":"7ca3635475b61aa8","secret.closing-login-88e1fd3e":"password"}}'
---
apiVersion: v1
kind: Secret
metadata:
  name: closing-login
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: closing
    uid: 73a28b8e-b53e-4199-97fe-4515b30d5715
  annotations:
    operatorlib.io/generated-keys: password
    operatorlib.io/generated-for: 73a28b8e-b53e-4199-97fe-4515b30d5715
  managedFields:
  - manager: shop-operator
    operation: Update
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        .: {}
        f:password: {}
      f:metadata:
        f:annotations:
          .: {}
          f:operatorlib.io/generated-for: {}
          f:operatorlib.io/generated-keys: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"73a28b8e-b53e-4199-97fe-4515b30d5715"}: {}
      f:type: {}
  uid: 7607724b-19c0-407e-af0e-5b0c94a2f966
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '141'
data:
  password: VFo2UXV0ME4yR21mTElTTGxGckpHZk53eHRsaHlDbkU=
type: Opaque
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: closing-dashboard
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: closing
    uid: 73a28b8e-b53e-4199-97fe-4515b30d5715
  annotations:
    child.operatorlib.io/shops.example.com_UNNAMED: resource=closing;object=closing-dashboard;owned
  managedFields:
  - manager: shop-operator/shops.example.com-2
    operation: Apply
    apiVersion: v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
        f:ownerReferences:
          k:{"uid":"73a28b8e-b53e-4199-97fe-4515b30d5715"}: {}
  uid: 1c5d5224-d9ba-4697-8cbf-1c1b50c6a6fa
  creationTimestamp: '2030-01-01T00:00:10Z'
  resourceVersion: '58'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    operatorlib.io/revision: cad63614c0663039
    child.operatorlib.io/shops.example.com_UNNAMED: resource=closing;object=closing-web;owned
    deployment.kubernetes.io/revision: '1'
  name: closing-web
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: closing
    uid: 73a28b8e-b53e-4199-97fe-4515b30d5715
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"73a28b8e-b53e-4199-97fe-4515b30d5715"}: {}
      f:spec:
        f:replicas: {}
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:shop: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:deployment.kubernetes.io/revision: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: apps/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:unavailableReplicas: {}
        f:updatedReplicas: {}
    subresource: status
  uid: 9211eb9a-d145-4942-bb2f-4b73531abf42
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  resourceVersion: '323'
spec:
  replicas: 1
  selector:
    matchLabels:
      shop: closing
  template:
    metadata:
      labels:
        shop: closing
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: closing-login
        image: web:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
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
      maxUnavailable: 25%
      maxSurge: 25%
status:
  availableReplicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  unavailableReplicas: 0
  updatedReplicas: 1
  conditions:
  - type: Available
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: MinimumReplicasAvailable
    message: Deployment has minimum availability.
  - type: Progressing
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:10Z'
    reason: NewReplicaSetAvailable
    message: the newest ReplicaSet has all its pods
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    operatorlib.io/revision: 1da04b30da712758
    child.operatorlib.io/shops.example.com_UNNAMED: resource=closing;object=closing-last-backup;owned
  name: closing-last-backup
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: closing
    uid: 73a28b8e-b53e-4199-97fe-4515b30d5715
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:02:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"73a28b8e-b53e-4199-97fe-4515b30d5715"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:02:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:completionTime: {}
        f:conditions: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  uid: 4d14cead-66ae-44a2-aded-736ff731b800
  creationTimestamp: '2030-01-01T00:02:10Z'
  generation: 1
  labels:
    job-name: closing-last-backup
    controller-uid: 4d14cead-66ae-44a2-aded-736ff731b800
    batch.kubernetes.io/job-name: closing-last-backup
    batch.kubernetes.io/controller-uid: 4d14cead-66ae-44a2-aded-736ff731b800
  resourceVersion: '467'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: closing-login
        image: backup:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: closing-last-backup
        controller-uid: 4d14cead-66ae-44a2-aded-736ff731b800
        batch.kubernetes.io/job-name: closing-last-backup
        batch.kubernetes.io/controller-uid: 4d14cead-66ae-44a2-aded-736ff731b800
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 4d14cead-66ae-44a2-aded-736ff731b800
status:
  active: 0
  completionTime: '2030-01-01T00:02:12.000000Z'
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:02:10.095000Z'
  succeeded: 1
  conditions:
  - type: SuccessCriteriaMet
    status: 'True'
    lastTransitionTime: '2030-01-01T00:02:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
  - type: Complete
    status: 'True'
    lastTransitionTime: '2030-01-01T00:02:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    operatorlib.io/revision: 7ca3635475b61aa8
    child.operatorlib.io/shops.example.com_UNNAMED: resource=closing;object=closing-migration;owned
    operatorlib.io/recorded-by: announced
  name: closing-migration
  namespace: shops
  ownerReferences:
  - apiVersion: example.com/v1
    blockOwnerDeletion: true
    controller: true
    kind: Shop
    name: closing
    uid: 73a28b8e-b53e-4199-97fe-4515b30d5715
  managedFields:
  - manager: shop-operator/shops.example.com
    operation: Apply
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:child.operatorlib.io/shops.example.com_UNNAMED: {}
          f:operatorlib.io/revision: {}
        f:ownerReferences:
          k:{"uid":"73a28b8e-b53e-4199-97fe-4515b30d5715"}: {}
      f:spec:
        f:backoffLimit: {}
        f:template:
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:envFrom: {}
                f:image: {}
                f:name: {}
            f:restartPolicy: {}
  - manager: shop-operator
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:10Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:operatorlib.io/recorded-by: {}
  - manager: kube-controller-manager
    operation: Update
    apiVersion: batch/v1
    time: '2030-01-01T00:00:12Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
        f:completionTime: {}
        f:conditions: {}
        f:failed: {}
        f:ready: {}
        f:startTime: {}
        f:succeeded: {}
    subresource: status
  uid: d154b694-a167-4e22-a6b8-9833b5484019
  creationTimestamp: '2030-01-01T00:00:10Z'
  generation: 1
  labels:
    job-name: closing-migration
    controller-uid: d154b694-a167-4e22-a6b8-9833b5484019
    batch.kubernetes.io/job-name: closing-migration
    batch.kubernetes.io/controller-uid: d154b694-a167-4e22-a6b8-9833b5484019
  resourceVersion: '334'
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: closing-login
        image: migration:1
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        imagePullPolicy: IfNotPresent
      restartPolicy: Never
      dnsPolicy: ClusterFirst
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
    metadata:
      labels:
        job-name: closing-migration
        controller-uid: d154b694-a167-4e22-a6b8-9833b5484019
        batch.kubernetes.io/job-name: closing-migration
        batch.kubernetes.io/controller-uid: d154b694-a167-4e22-a6b8-9833b5484019
  completions: 1
  parallelism: 1
  completionMode: NonIndexed
  suspend: false
  podReplacementPolicy: TerminatingOrFailed
  manualSelector: false
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: d154b694-a167-4e22-a6b8-9833b5484019
status:
  active: 0
  completionTime: '2030-01-01T00:00:12.000000Z'
  failed: 0
  ready: 0
  startTime: '2030-01-01T00:00:10.090000Z'
  succeeded: 1
  conditions:
  - type: SuccessCriteriaMet
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
  - type: Complete
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:12Z'
    reason: CompletionsReached
    message: Reached expected number of succeeded pods
