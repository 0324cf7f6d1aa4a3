apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackups.etcd.database.coreos.com
  annotations:
    operatorlib.io/release: "0.1.0-SNAPSHOT"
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
        description: "Snapshots of an etcd cluster: one, or one after the other on a schedule."
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            description: "The desired snapshots of an etcd cluster: one, or one after the other on a schedule."
            properties:
              cluster:
                type: string
                description: "Name of the EtcdCluster, in the namespace of this resource."
              endpoints:
                type: array
                items:
                  type: string
                description: "Client URLs of an etcd cluster that is not an EtcdCluster here, instead of cluster."
              clientTlsSecret:
                type: string
                description: "Name of the Secret with the client certificate that etcd requires, in the files etcd-client.crt, etcd-client.key and etcd-client-ca.crt."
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
                    description: "Type of the object store. S3: Amazon S3 or a compatible one. ABS: Azure Blob Storage. GCS: Google Cloud Storage. OSS: Alibaba Cloud."
                  path:
                    type: string
                    description: "Bucket or container, a slash, and the prefix of the objects' names, for example backups/db."
                  secret:
                    type: string
                    description: "Name of the Secret with the credentials. S3: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the files credentials and config of the AWS command line; default: the identity of the ServiceAccount. ABS: AZURE_STORAGE_CONNECTION_STRING, or AZURE_STORAGE_ACCOUNT with a key, a SAS token or a service principal. GCS: credentials.json, or an HMAC key as for S3. OSS: accessKeyID and accessKeySecret. A key ca.crt is trusted as a CA of the store."
                  endpoint:
                    type: string
                    description: "URL of the object store; with ABS, of the storage account. Default: that of the provider."
                  forcePathStyle:
                    type: boolean
                    description: "Whether the bucket is part of the URL's path rather than of its host name. Default: false."
                  region:
                    type: string
                    description: "Region of the bucket, for example eu-central-1. Default: that of the file config in the Secret, or us-east-1."
                    maxLength: 63
                  workloadIdentity:
                    type: boolean
                    description: "Whether ABS and GCS are used with the workload identity of the ServiceAccount, instead of credentials in the Secret. S3 needs no such field. Default: false."
                  ca:
                    type: object
                    properties:
                      configMap:
                        type: string
                        description: "Name of a ConfigMap with the certificates. Set either this or secret."
                        maxLength: 253
                      secret:
                        type: string
                        description: "Name of a Secret with the certificates. Pods get only the one key of it. Default: the Secret of the store."
                        maxLength: 253
                      key:
                        type: string
                        description: "The key with the certificates. Default: ca.crt."
                        maxLength: 253
                    description: "Private CAs of the store, in PEM. They are trusted besides the public ones."
                  proxy:
                    type: string
                    description: "URL of an HTTP proxy for the store and its identity provider, for example http://proxy:3128. Its user is in the Secret, as proxy-username and proxy-password. etcd is always reached directly. Default: the pod's variables HTTPS_PROXY and HTTP_PROXY."
                    maxLength: 300
                  noProxy:
                    type: string
                    description: "Hosts, domains and CIDR ranges that are reached without the proxy, with commas between them, as in NO_PROXY."
                    maxLength: 4096
                  serverSideEncryption:
                    type: string
                    description: "The encryption that S3 is asked for with each upload: AES256 for SSE-S3, aws:kms for SSE-KMS, or aws:kms:dsse. Default: aws:kms if kmsKeyId is set, otherwise that of the bucket."
                    maxLength: 63
                  kmsKeyId:
                    type: string
                    description: "ARN, ID or alias of the KMS key with which S3 encrypts the snapshots."
                    maxLength: 2048
                description: "The object store for the snapshots. Set either this or volume."
              schedule:
                type: object
                properties:
                  intervalSeconds:
                    type: integer
                    format: int64
                    description: "Time between two snapshots, in seconds. A CronJob takes them, so the time is rounded down to one that a cron expression can name, and is at least a minute. Set either this or cron."
                    minimum: 1
                  keep:
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    description: "Number of snapshots to keep. The newest verified one is always kept. Default: all."
                  cron:
                    type: string
                    description: "When snapshots are taken, as a cron expression with five fields, for example 30 4 * * * for half past four every night. A time that the change to summer time skips is missed that night."
                    maxLength: 256
                  timeZone:
                    type: string
                    description: "Time zone of cron, for example Europe/Berlin. Default: Etc/UTC."
                    maxLength: 64
                  suspend:
                    type: boolean
                    description: "Whether no further snapshots are taken. One that has begun is finished. Default: false."
                description: "How often snapshots are taken. Default: once."
              timeoutSeconds:
                type: integer
                format: int64
                description: "Maximum duration of one snapshot, in seconds."
                minimum: 0
              volume:
                type: object
                properties:
                  claimName:
                    type: string
                    description: "Name of a PersistentVolumeClaim in the namespace of this resource. A claim of ReadWriteOnce binds the pods that use it to the node of the volume."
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
                description: "Name of the ServiceAccount of the pods that take snapshots, for example one with a web identity for the object store. Default: one that the operator creates, without permissions."
                maxLength: 253
              userSecret:
                type: string
                description: "Name of the Secret with the user that etcd requires, in the keys username and password. The user needs the role root. Default: none, for a cluster without authentication."
                maxLength: 253
              pod:
                type: object
                properties:
                  labels:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Further labels."
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Further annotations."
                  imagePullSecrets:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                    description: "Further Secrets with which images are pulled, as in a pod."
                  ids:
                    type: string
                    enum:
                    - Fixed
                    - Platform
                    description: "Who chooses the user and the group. Fixed: both are 65532. Platform: the pod names none, as OpenShift requires. Default: as in the cluster."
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
                    description: "CPU and memory of the operator's snapshot program, as in a pod. It needs 384Mi. Default: derived from those of the cluster."
                  template:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    description: "A partial pod template, merged over the operator's as kubectl patch does it, for example for other tolerations or variables. The container of a backup is named snapshot; the init containers of a restore are fetch-snapshot, restore-snapshot and finish-restore."
                description: "Settings of the pods that take snapshots, besides those that they have from the cluster."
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
                    description: "SHA-256 of the snapshot, in hexadecimal digits."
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
                    description: "How that was found out, or why it could not be."
                required:
                - key
                - verified
                description: "The last snapshot that was stored. Missing before the first one."
              lastVerified:
                type: string
                format: date-time
                description: "When the last verified snapshot was taken."
              cron:
                type: string
                description: "The cron expression of the CronJob that takes the snapshots. Missing without a schedule."
              job:
                type: string
                description: "Name of the Job that last began, which has the log of the snapshot."
              phase:
                type: string
                description: "One of Working, Waiting, Suspended or Failing. The condition Ready gives the reason."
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
            description: "The desired snapshots of an etcd cluster, as the CoreOS operator defined them."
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
                    description: "Maximum duration of one snapshot, in seconds. In v1: spec.timeoutSeconds."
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
                    description: "Whether the bucket is part of the URL's path. In v1: spec.store.forcePathStyle."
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
