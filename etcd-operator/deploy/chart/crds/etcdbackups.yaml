apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackups.etcd.database.coreos.com
  annotations:
    operatorlib.io/release: "0.8.0-SNAPSHOT"
    operatorlib.io/schema-revision: "3"
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  group: etcd.database.coreos.com
  names:
    kind: EtcdBackup
    listKind: EtcdBackupList
    plural: etcdbackups
    singular: etcdbackup
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        description: "An on-demand or scheduled backup of an etcd cluster."
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            description: "An on-demand or scheduled backup of an etcd cluster."
            properties:
              cluster:
                type: string
                description: "Name of the EtcdCluster, in the namespace of this resource."
              endpoints:
                type: array
                items:
                  type: string
                description: "Client URLs of an etcd cluster that the operator does not manage. If endpoints is set, the field cluster is optional and only names the folder of the snapshots."
              clientTlsSecret:
                type: string
                description: "Name of a Secret with the keys etcd-client.crt, etcd-client.key and etcd-client-ca.crt. Default: the cluster's client certificate."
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
                description: "The object store for the snapshots. Set either this or volume."
              schedule:
                type: object
                properties:
                  intervalSeconds:
                    type: integer
                    format: int64
                    description: "Seconds between snapshots, rounded down to an interval that cron can express, but at least a minute. Set either this or cron."
                    minimum: 1
                  keep:
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    description: "Number of snapshots to keep. The newest verified one is always kept. Default: all."
                  cron:
                    type: string
                    description: "Five-field cron expression, for example 30 4 * * * for 04:30 daily. A time that daylight saving skips is missed that day."
                    maxLength: 256
                  timeZone:
                    type: string
                    description: "Time zone of cron, for example Europe/Berlin. Default: Etc/UTC."
                    maxLength: 64
                  suspend:
                    type: boolean
                    description: "Whether to suspend the schedule. A running backup finishes. Default: false."
                  maxAgeDays:
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    description: "Maximum age in days of the snapshots that the field keep does not cover, such as snapshots from before a restore or an upgrade. Older snapshots are deleted, unless they belong to another EtcdBackup that still exists. Default: never."
                  continuous:
                    type: boolean
                    description: "Whether to also store every change between snapshots, for a restore to a time or a revision. Only for an EtcdCluster. Default: false."
                description: "How often snapshots are taken. Default: once."
              timeoutSeconds:
                type: integer
                format: int64
                description: "Timeout of each attempt, in seconds. Default: 3600."
                minimum: 0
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
                description: "The volume for the snapshots. Set either this or store."
              serviceAccountName:
                type: string
                description: "ServiceAccount of backup pods, for example for workload identity. Default: one that the operator creates, without permissions."
                maxLength: 253
              userSecret:
                type: string
                description: "Name of a Secret with the keys username and password. The user needs the root role. Default: the cluster's userSecret."
                maxLength: 253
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
                description: "Overrides for backup pods, which inherit most of the cluster's pod settings."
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
                description: "Encrypts snapshots and changes with age before they are stored. Default: no encryption."
              compression:
                type: string
                description: "Compression of the stored files: gzip or none. Default: none."
                pattern: "^$|^(gzip|none)$"
          status:
            type: object
            description: "The observed state of the backups."
            properties:
              snapshot:
                type: object
                properties:
                  key:
                    type: string
                    description: "Name of the object in the bucket, or of the file on the volume."
                  sizeBytes:
                    type: integer
                    format: int64
                    description: "Size in bytes."
                  revision:
                    type: integer
                    format: int64
                    description: "Revision of etcd's data in the snapshot."
                  sha256:
                    type: string
                    description: "SHA-256 of the snapshot, in hexadecimal."
                  version:
                    type: string
                    description: "Version of etcd that the snapshot is from."
                  takenAt:
                    type: string
                    format: date-time
                    description: "When the snapshot was taken."
                  verified:
                    type: boolean
                    description: "Whether the snapshot was read back from the store, and has the same content as the cluster at its revision."
                  verification:
                    type: string
                    description: "How the snapshot was verified, or why it was not."
                required:
                - key
                - verified
                description: "The most recent snapshot, if any."
              lastVerified:
                type: string
                format: date-time
                description: "When the last verified snapshot was taken."
              cron:
                type: string
                description: "The CronJob's schedule. Absent for an on-demand backup."
              job:
                type: string
                description: "Name of the most recent Job."
              phase:
                type: string
                description: "One of Working, Waiting, Suspended or Failing. See the Ready condition for details."
              encryption:
                type: object
                properties:
                  keys:
                    type: array
                    items:
                      type: string
                    description: "The keys that decrypt the most recent snapshot."
                  neededKeys:
                    type: array
                    items:
                      type: string
                    description: "The keys that the kept snapshots need. Keep them in the Secret."
                  missingKeys:
                    type: array
                    items:
                      type: string
                    description: "The needed keys that the Secret lacks."
                description: "The public keys of the encrypted files."
              continuous:
                type: object
                properties:
                  periods:
                    type: array
                    items:
                      type: object
                      properties:
                        from:
                          type: string
                          format: date-time
                          description: "The earliest time. Absent if only revisions can be named."
                        until:
                          type: string
                          format: date-time
                          description: "The latest time. It is not updated while no client writes."
                        fromRevision:
                          type: integer
                          format: int64
                          description: "The earliest revision."
                        toRevision:
                          type: integer
                          format: int64
                          description: "The latest revision."
                      required:
                      - fromRevision
                      - toRevision
                    description: "The periods to which the cluster can be restored, oldest first."
                  lagSeconds:
                    type: integer
                    format: int64
                    description: "Seconds since the store last had all changes, rounded down to minutes. Absent if unknown."
                description: "The state of the continuous backup."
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
    - name: Schedule
      jsonPath: ".status.cron"
      type: string
    - name: Ready
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      type: string
    - name: Status
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      type: string
    - name: "Last verified"
      jsonPath: ".status.lastVerified"
      type: date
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
            description: "An on-demand or scheduled backup of an etcd cluster."
            properties:
              etcdEndpoints:
                type: array
                items:
                  type: string
                description: "Client URLs of the etcd cluster. In v1: spec.endpoints."
              storageType:
                type: string
                description: "S3, ABS, GCS or OSS. In v1: spec.store.type."
              backupPolicy:
                type: object
                properties:
                  timeoutInSecond:
                    type: integer
                    format: int64
                    description: "Timeout of each attempt, in seconds. Default: 3600."
                  backupIntervalInSecond:
                    type: integer
                    format: int64
                    description: "Time between two snapshots, in seconds; 0 for a single one. In v1: spec.schedule.intervalSeconds."
                  maxBackups:
                    type: integer
                    format: int32
                    minimum: -2147483648
                    maximum: 2147483647
                    description: "Number of snapshots to keep; 0 for all. In v1: spec.schedule.keep."
                description: "When snapshots are taken. In v1: spec.schedule and spec.timeoutSeconds."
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
              clientTLSSecret:
                type: string
                description: "Name of the Secret with the client certificate. In v1: spec.clientTlsSecret."
              clusterName:
                type: string
                description: "Name of the EtcdCluster, in releases 0.5 and 0.6. In v1: spec.cluster."
            x-kubernetes-preserve-unknown-fields: true
          status:
            type: object
            description: "The result of the last snapshot, in the form of the CoreOS operator."
            properties:
              succeeded:
                type: boolean
                description: "Whether the last snapshot succeeded."
              Reason:
                type: string
                description: "Why the last snapshot failed."
              etcdVersion:
                type: string
                description: "Version of etcd in the snapshot."
              etcdRevision:
                type: integer
                format: int64
                description: "Revision of etcd's database in the snapshot."
              lastSuccessDate:
                type: string
                description: "When the last snapshot succeeded."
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
