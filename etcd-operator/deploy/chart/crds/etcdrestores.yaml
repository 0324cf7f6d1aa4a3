apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdrestores.etcd.database.coreos.com
  annotations:
    operatorlib.io/release: "0.8.0-SNAPSHOT"
    operatorlib.io/schema-revision: "6"
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  group: etcd.database.coreos.com
  names:
    kind: EtcdRestore
    listKind: EtcdRestoreList
    plural: etcdrestores
    singular: etcdrestore
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        description: "Replaces the data of an etcd cluster with that of a snapshot or of one of its members, once."
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            description: "The cluster to restore and the source of the data. All current data is replaced. Set exactly one source: backup, store, volume, member, bestVolume or undo."
            properties:
              cluster:
                type: string
                description: "Name of the EtcdCluster, in the namespace of this resource."
              store:
                type: object
                properties:
                  type:
                    type: string
                    enum:
                    - S3
                    - ABS
                    - GCS
                    - OSS
                    description: "Provider: S3 (Amazon S3 or compatible), ABS (Azure Blob Storage), GCS (Google Cloud Storage) or OSS (Alibaba Cloud)."
                  path:
                    type: string
                    description: "Bucket or container and key prefix, for example backups/db."
                  secret:
                    type: string
                    description: "Name of the Secret with the credentials, unless you use workload identity. S3: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the AWS CLI files credentials and config. ABS: AZURE_STORAGE_CONNECTION_STRING, or AZURE_STORAGE_ACCOUNT with a key, SAS token or service principal. GCS: credentials.json, or an HMAC key as for S3. OSS: accessKeyID and accessKeySecret. Add ca.crt for a private CA."
                  endpoint:
                    type: string
                    description: "URL of the object store, or of the storage account for ABS. Default: the provider's endpoint."
                  forcePathStyle:
                    type: boolean
                    description: "Whether to use path-style instead of virtual-hosted-style URLs. Default: false."
                  region:
                    type: string
                    description: "Region of the bucket, for example eu-central-1. Default: AWS_REGION, the Secret's config file, or us-east-1."
                    maxLength: 63
                  workloadIdentity:
                    type: boolean
                    description: "Whether to authenticate to ABS or GCS with the ServiceAccount's workload identity. S3 detects it automatically. Default: false."
                  ca:
                    type: object
                    properties:
                      configMap:
                        type: string
                        description: "Name of a ConfigMap with the certificates. Set either this or secret."
                        maxLength: 253
                      secret:
                        type: string
                        description: "Name of a Secret with the certificates. Only the selected key is mounted. Default: the store's Secret."
                        maxLength: 253
                      key:
                        type: string
                        description: "The key with the certificates. Default: ca.crt."
                        maxLength: 253
                    description: "PEM bundle of CAs to trust in addition to the public ones."
                  proxy:
                    type: string
                    description: "HTTP proxy for the store and its identity provider, for example http://proxy:3128. Its credentials are the Secret's proxy-username and proxy-password keys. Default: the pod's HTTPS_PROXY and HTTP_PROXY."
                    maxLength: 300
                  noProxy:
                    type: string
                    description: "Comma-separated hosts, domains and CIDR ranges that bypass the proxy."
                    maxLength: 4096
                  serverSideEncryption:
                    type: string
                    description: "S3 server-side encryption: AES256 (SSE-S3), aws:kms (SSE-KMS) or aws:kms:dsse. Default: aws:kms if kmsKeyId is set, otherwise the bucket's default."
                    maxLength: 63
                  kmsKeyId:
                    type: string
                    description: "ARN, ID or alias of the KMS key for S3 server-side encryption."
                    maxLength: 2048
                description: "The object store with the snapshot. Set exactly one source: backup, store, volume, member, bestVolume or undo."
              volume:
                type: object
                properties:
                  claimName:
                    type: string
                    description: "Name of a PersistentVolumeClaim in the same namespace. A ReadWriteOnce volume can be mounted on only one node at a time."
                    maxLength: 253
                  path:
                    type: string
                    description: "Folder on the volume, for example etcd/backups. Default: the root of the volume."
                    maxLength: 1024
                    x-kubernetes-validations:
                    - rule: "!self.startsWith('/') && !self.contains('..')"
                      message: "must be a folder below the root of the volume, such as etcd/backups"
                required:
                - claimName
                description: "The volume with the snapshot. Set exactly one source: backup, store, volume, member, bestVolume or undo."
              member:
                type: string
                description: "Surviving member to recover from after quorum loss, as suggested by the cluster's Ready condition. Set exactly one source: backup, store, volume, member, bestVolume or undo."
                maxLength: 253
              snapshotOf:
                type: string
                description: "Cluster that was backed up, as NAME or NAMESPACE/NAME. Default: the cluster being restored."
                maxLength: 317
                pattern: "^$|^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*$"
              snapshot:
                type: string
                description: "Name of the snapshot, for example 20301224T023000.000Z-5f0c91ab.db. A restore of a backup needs this, file or to."
                maxLength: 253
                pattern: "^$|^[0-9A-Za-z.-]+[.]db$"
              file:
                type: string
                description: "Path of a file from another tool, such as etcdctl snapshot save, relative to the path of the store or volume. Its integrity is checked, but not its cluster or version."
                maxLength: 1024
                x-kubernetes-validations:
                - rule: "!self.startsWith('/') && !self.contains('..')"
                  message: "must be a path below that of the store or the volume, such as 2030/db.snapshot"
              serviceAccountName:
                type: string
                description: "ServiceAccount of the restore pod, for workload identity. Default: the members' ServiceAccount."
                maxLength: 253
              keepVolumes:
                type: boolean
                description: "Whether to keep the volumes of the replaced members until you delete them, instead of for 24 hours. Default: false."
              keepPresentData:
                type: boolean
                description: "Whether to keep the replaced data for an undo. Volumes are kept for 24 hours. Without volumes, a snapshot is saved to the source store or volume. Default: true."
              pod:
                type: object
                properties:
                  labels:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Additional labels."
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Additional annotations."
                  imagePullSecrets:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                    description: "Additional image pull secrets."
                  ids:
                    type: string
                    enum:
                    - Fixed
                    - Platform
                    description: "User and group IDs. Fixed uses 65532. Platform leaves them unset, as OpenShift requires. Default: the cluster's setting."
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
                    description: "Resource requests and limits of the snapshot containers, which need 384Mi of memory. Default: derived from the cluster's resources."
                  template:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    description: "Pod template overrides, applied as a strategic merge patch. The backup container is named snapshot. The init containers of a restore are fetch-snapshot, restore-snapshot and finish-restore."
                description: "Overrides for the restore pod, which inherits the cluster's pod settings."
              undo:
                type: string
                description: "Name of an earlier EtcdRestore of the cluster, to get back the data that it replaced. Set exactly one source: backup, store, volume, member, bestVolume or undo."
                maxLength: 253
              backup:
                type: string
                description: "Name of an EtcdBackup in this namespace, to restore one of its snapshots. The EtcdBackup also provides the defaults of snapshotOf, encryption, serviceAccountName and pod. Set exactly one source: backup, store, volume, member, bestVolume or undo."
                maxLength: 253
              clusterId:
                type: string
                description: "The current status.clusterId of the EtcdCluster. The restore runs only if the ID matches. Each restore changes the ID, so applying this manifest again cannot overwrite newer data. Without it, the restore is refused with a message that has the ID."
                pattern: "^$|^[0-9a-f]{1,16}$"
              bestVolume:
                type: boolean
                description: "Whether to recover from quorum loss with the member's volume that has the highest revision. Set exactly one source: backup, store, volume, member, bestVolume or undo. Default: false."
              encryption:
                type: object
                properties:
                  secret:
                    type: string
                    description: "Name of a Secret in which each entry is a key file from age-keygen. Backups are encrypted to all keys in the Secret, so any one of these keys can decrypt them."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                required:
                - secret
                description: "The keys of an encrypted backup. They also encrypt the snapshot for an undo. Default: the keys of the EtcdBackup in backup, or of the EtcdRestore in undo."
              to:
                type: object
                properties:
                  time:
                    type: string
                    description: "A time with its zone, for example 2030-12-24T14:07:30Z. Later changes are left out."
                    maxLength: 40
                  revision:
                    type: integer
                    format: int64
                    description: "The last revision to restore."
                  latest:
                    type: boolean
                    description: "Whether to restore all changes that were uploaded. Default: false."
                  acceptUnproven:
                    type: boolean
                    description: "Whether to restore the changes although a member's hash contradicts them, as after a fault of that member's disk. Default: false."
                description: "The state to restore from a continuous backup: set one of time, revision and latest. The replay starts from snapshot, if that is set. Default: the named snapshot, without the changes after it."
          status:
            type: object
            description: "The observed state of the restore."
            properties:
              restored:
                type: string
                description: "The restored snapshot or member, and its revision."
              missing:
                type: string
                description: "The writes that the restored data lacks."
              undo:
                type: string
                description: "Instructions for undoing the restore, if the replaced data was kept."
              restoredTo:
                type: object
                properties:
                  revision:
                    type: integer
                    format: int64
                    description: "The last restored revision, as the cluster that was backed up counted it."
                  time:
                    type: string
                    description: "When the cluster had this state, by the clock of the uploader."
                  provenRevision:
                    type: integer
                    format: int64
                    description: "The highest revision at which the data matched a hash from the running cluster. Absent if none was compared."
                description: "The state that a restore with spec.to has reached."
              clientsToRestart:
                type: string
                description: "The clients that you must restart, because their tokens no longer work."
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
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Cluster
      jsonPath: ".spec.cluster"
      type: string
    - name: Ready
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      type: string
    - name: Status
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      type: string
    - name: Restored
      jsonPath: ".status.restored"
      type: string
    - name: Age
      jsonPath: ".metadata.creationTimestamp"
      type: date
  - name: v1beta2
    served: true
    storage: false
    deprecated: true
    deprecationWarning: "etcd.database.coreos.com/v1beta2 is the version of the CoreOS etcd operator; use v1"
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
            description: "The cluster to restore and the source of the data. All current data is replaced."
            properties:
              backupStorageType:
                type: string
                description: "S3, ABS, GCS or OSS. In v1: spec.store.type."
              s3:
                type: object
                properties:
                  path:
                    type: string
                    description: "Bucket, a slash, and the name of the object or its prefix. In v1: spec.store.path."
                  awsSecret:
                    type: string
                    description: "Name of the Secret with the credentials. In v1: spec.store.secret."
                  endpoint:
                    type: string
                    description: "URL of the store. In v1: spec.store.endpoint."
                  forcePathStyle:
                    type: boolean
                    description: "Whether to use path-style instead of virtual-hosted-style URLs. Default: false."
                  s3Bucket:
                    type: string
                    description: "Bucket, in releases 0.5 and 0.6."
                  prefix:
                    type: string
                    description: "Prefix of the object's name, in releases 0.5 and 0.6."
                description: "Amazon S3 or a compatible store. In v1: spec.store."
              abs:
                type: object
                properties:
                  path:
                    type: string
                    description: "Container, a slash, and the name of the object or its prefix. In v1: spec.store.path."
                  absSecret:
                    type: string
                    description: "Name of the Secret with the credentials. In v1: spec.store.secret."
                  absContainer:
                    type: string
                    description: "Container, in releases 0.5 and 0.6."
                description: "Azure Blob Storage. In v1: spec.store."
              gcs:
                type: object
                properties:
                  path:
                    type: string
                    description: "Bucket, a slash, and the name of the object or its prefix. In v1: spec.store.path."
                  gcpSecret:
                    type: string
                    description: "Name of the Secret with the credentials. In v1: spec.store.secret."
                description: "Google Cloud Storage. In v1: spec.store."
              oss:
                type: object
                properties:
                  path:
                    type: string
                    description: "Bucket, a slash, and the name of the object or its prefix. In v1: spec.store.path."
                  ossSecret:
                    type: string
                    description: "Name of the Secret with the credentials. In v1: spec.store.secret."
                  endpoint:
                    type: string
                    description: "URL of the store. In v1: spec.store.endpoint."
                description: "Alibaba Cloud Object Storage Service. In v1: spec.store."
              etcdCluster:
                type: object
                properties:
                  name:
                    type: string
                    description: "Name of the EtcdCluster. In v1: spec.cluster."
                description: "The cluster to restore. In v1: spec.cluster."
              clusterSpec:
                x-kubernetes-preserve-unknown-fields: true
                description: "Spec of the restored cluster, in releases 0.5 and 0.6."
              backupSpec:
                x-kubernetes-preserve-unknown-fields: true
                description: "The backup's spec, in releases 0.5 and 0.6."
            x-kubernetes-preserve-unknown-fields: true
          status:
            type: object
            description: "The result of the restore, in the form of the CoreOS operator."
            properties:
              succeeded:
                type: boolean
                description: "Whether the restore succeeded."
              reason:
                type: string
                description: "Why the restore failed."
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
            x-kubernetes-preserve-unknown-fields: true
    subresources:
      status: {}
  conversion:
    strategy: Webhook
    webhook:
      clientConfig:
        service:
          namespace: etcd-operator
          name: etcd-operator-webhook
          path: "/convert"
          port: 443
      conversionReviewVersions:
      - v1
