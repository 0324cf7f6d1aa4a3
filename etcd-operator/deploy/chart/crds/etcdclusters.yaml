apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdclusters.etcd.database.coreos.com
  annotations:
    operatorlib.io/release: "0.8.0-SNAPSHOT"
    operatorlib.io/schema-revision: "7"
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  group: etcd.database.coreos.com
  names:
    kind: EtcdCluster
    listKind: EtcdClusterList
    plural: etcdclusters
    singular: etcdcluster
    shortNames:
    - etcd
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        description: "A cluster of etcd."
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            description: "The desired state of an etcd cluster. Changes are rolled out one member at a time."
            properties:
              size:
                type: integer
                format: int32
                minimum: 0
                maximum: 7
                description: "Number of voting members, preferably odd. 0 hibernates the cluster, which deletes its pods and requires storage.persistent."
              version:
                type: string
                description: "Full etcd version, for example 3.6.16. Changing it starts a rolling upgrade, which includes any intermediate minor versions."
                maxLength: 32
                x-kubernetes-validations:
                - rule: "self.matches('^v?3[.]([4-9]|[1-9][0-9])[.](0|[1-9][0-9]*)$')"
                  message: "must be an etcd release from 3.4.0 on, with all three numbers, such as 3.6.16"
                - rule: "!self.matches('^v?3[.]5[.][0-2]$')"
                  message: "etcd 3.5.0 to 3.5.2 may corrupt its data: choose a later version"
              repository:
                type: string
                description: "Image repository. The tag is v followed by the version. Default: quay.io/coreos/etcd."
                maxLength: 253
              image:
                type: string
                description: "Full image reference with a tag or digest. Its etcd must match version. Mutually exclusive with repository."
                maxLength: 512
              storage:
                type: object
                properties:
                  emptyDir:
                    type: object
                    properties:
                      sizeLimit:
                        type: string
                        description: "Maximum size of the data, for example 1Gi; a pod that exceeds it is evicted. Default: no limit."
                        maxLength: 32
                        x-kubernetes-validations:
                        - rule: "self == '' || (self.matches('^[0-9]+([.][0-9]+)?([KMGTP]i|[kMGTP])?$'))"
                          message: "must be a number of bytes, such as 8Gi"
                    description: "Stores the data in an emptyDir volume. A member that loses its pod loses its data and is replaced."
                  persistent:
                    type: object
                    properties:
                      size:
                        type: string
                        description: "Size of each volume, for example 8Gi."
                        maxLength: 32
                        x-kubernetes-validations:
                        - rule: "self.matches('^[0-9]+([.][0-9]+)?([KMGTP]i|[kMGTP])?$')"
                          message: "must be a number of bytes, such as 8Gi"
                      storageClassName:
                        type: string
                        description: "Name of the StorageClass. An empty string selects volumes without a class. Default: the default StorageClass."
                        maxLength: 253
                      retention:
                        type: string
                        enum:
                        - Delete
                        - Retain
                        description: "Whether a volume is deleted or retained when its member is removed or the cluster is deleted. A new EtcdCluster with the same name adopts the retained volumes. Can be changed at any time, without a restart. Default: the volumes outlive the cluster, and that of a removed member is deleted."
                      labels:
                        type: object
                        additionalProperties:
                          type: string
                        description: "Labels for the volume claims, also for existing ones. The keys app, etcd_cluster and etcd_node and the prefix etcd.database.coreos.com are reserved."
                      annotations:
                        type: object
                        additionalProperties:
                          type: string
                        description: "Annotations for the volume claims, also for existing ones. The prefixes of the operator and of Kubernetes' volume controllers are reserved."
                    required:
                    - size
                    description: "Stores the data in one PersistentVolumeClaim per member. A lost pod is recreated on the same volume."
                x-kubernetes-validations:
                - rule: "!(has(self.emptyDir) && has(self.persistent))"
                  message: "set emptyDir or persistent, not both"
                description: "Storage of the members: emptyDir or persistent. A larger size expands the volumes. A smaller size, another class or another kind of storage replaces the members one at a time. Default: for a new cluster, volumes of 8Gi in the default StorageClass; a running cluster keeps its storage."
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
                description: "Resource requests and limits of the etcd container."
              scheduling:
                type: object
                properties:
                  nodeSelector:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Labels that a node must have to run a member. Default: any node."
                  antiAffinity:
                    type: string
                    enum:
                    - None
                    - Preferred
                    - Required
                    description: "Pod anti-affinity between members. Preferred uses separate nodes where possible, and Required leaves a member pending until one is free. Both also prefer separate zones. Default: Preferred."
                  affinity:
                    type: object
                    properties:
                      nodeAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                preference:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchFields:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              required:
                              - preference
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: object
                            properties:
                              nodeSelectorTerms:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchFields:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                            required:
                            - nodeSelectorTerms
                      podAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                podAffinityTerm:
                                  type: object
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                    namespaces:
                                      type: array
                                      items:
                                        type: string
                                    topologyKey:
                                      type: string
                                  required:
                                  - topologyKey
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              required:
                              - podAffinityTerm
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                labelSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                namespaceSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                namespaces:
                                  type: array
                                  items:
                                    type: string
                                topologyKey:
                                  type: string
                              required:
                              - topologyKey
                      podAntiAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                podAffinityTerm:
                                  type: object
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                    namespaces:
                                      type: array
                                      items:
                                        type: string
                                    topologyKey:
                                      type: string
                                  required:
                                  - topologyKey
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              required:
                              - podAffinityTerm
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                labelSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                namespaceSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                namespaces:
                                  type: array
                                  items:
                                    type: string
                                topologyKey:
                                  type: string
                              required:
                              - topologyKey
                    description: "Affinity rules for member pods. Mutually exclusive with antiAffinity."
                  tolerations:
                    type: array
                    items:
                      type: object
                      properties:
                        effect:
                          type: string
                        key:
                          type: string
                        operator:
                          type: string
                        tolerationSeconds:
                          type: integer
                          format: int64
                        value:
                          type: string
                    description: "Tolerations for member pods. The operator adds tolerations of nodeGoneAfterSeconds for unreachable and not-ready nodes."
                  topologySpreadConstraints:
                    type: array
                    items:
                      type: object
                      properties:
                        labelSelector:
                          type: object
                          properties:
                            matchExpressions:
                              type: array
                              items:
                                type: object
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    type: array
                                    items:
                                      type: string
                                required:
                                - key
                                - operator
                            matchLabels:
                              type: object
                              additionalProperties:
                                type: string
                        matchLabelKeys:
                          type: array
                          items:
                            type: string
                        maxSkew:
                          type: integer
                          format: int32
                          minimum: -2147483648
                          maximum: 2147483647
                        minDomains:
                          type: integer
                          format: int32
                          minimum: -2147483648
                          maximum: 2147483647
                        nodeAffinityPolicy:
                          type: string
                        nodeTaintsPolicy:
                          type: string
                        topologyKey:
                          type: string
                        whenUnsatisfiable:
                          type: string
                      required:
                      - maxSkew
                      - topologyKey
                      - whenUnsatisfiable
                    description: "Topology spread constraints for member pods."
                  priorityClassName:
                    type: string
                    description: "PriorityClass of member pods. Default: the default PriorityClass."
                    maxLength: 253
                  nodeGoneAfterSeconds:
                    type: integer
                    format: int32
                    minimum: 10
                    maximum: 86400
                    description: "Seconds before an unreachable node is considered lost and its members are replaced. Allow enough time for a reboot. Default: 300."
                x-kubernetes-validations:
                - rule: "has(self.affinity) && !has(self.affinity.nodeAffinity) && !has(self.affinity.podAffinity) && !has(self.affinity.podAntiAffinity) || (!(has(self.affinity) && has(self.antiAffinity)))"
                  message: "affinity replaces antiAffinity: set only one of them"
                description: "Placement of member pods, and handling of node failures."
              options:
                type: object
                properties:
                  quotaBackendBytes:
                    pattern: "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?[0-9]{1,3}))?$"
                    description: "Maximum database size, for example 4Gi. At this size, etcd raises the NOSPACE alarm and rejects writes. The minimum is 16Mi, and etcd recommends at most 8Gi. Default: 2Gi."
                    x-kubernetes-preserve-unknown-fields: true
                    not:
                      enum:
                      - true
                      - false
                    minProperties: 1
                    maxProperties: 0
                    minItems: 1
                    maxItems: 0
                  maxRequestBytes:
                    pattern: "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?[0-9]{1,3}))?$"
                    description: "Maximum size of a client request, from 1Ki to 128Mi. Above 16Mi, backups and restores need more memory, and SettingsSafe is false. Default: 1.5Mi."
                    x-kubernetes-preserve-unknown-fields: true
                    not:
                      enum:
                      - true
                      - false
                    minProperties: 1
                    maxProperties: 0
                    minItems: 1
                    maxItems: 0
                  maxTxnOps:
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65536
                    description: "Maximum number of operations in one transaction. Default: 128."
                  snapshotCount:
                    type: integer
                    format: int64
                    description: "Number of committed transactions after which etcd writes a snapshot to disk and truncates its log. A higher number needs more memory, and gives slow members more time to catch up. Default: 10000."
                    minimum: 100
                  heartbeatIntervalMillis:
                    type: integer
                    format: int32
                    minimum: 10
                    maximum: 10000
                    description: "Heartbeat interval in milliseconds. It should be close to the round-trip time between members. Default: 100."
                  electionTimeoutMillis:
                    type: integer
                    format: int32
                    minimum: 50
                    maximum: 50000
                    description: "Election timeout in milliseconds. It must be at least five heartbeat intervals, and should be at least ten round-trip times. Default: 1000."
                  autoCompactionMode:
                    type: string
                    enum:
                    - periodic
                    - revision
                    description: "Whether automatic compaction retains history by age (periodic) or by number of revisions. Requires autoCompactionRetention. Default: a new cluster keeps an hour of history; a running cluster keeps what its members have."
                  autoCompactionRetention:
                    type: string
                    description: "History to retain: a duration such as 30m or a number of hours in periodic mode, or a number of revisions in revision mode. 0 turns compaction off, for clients that compact themselves."
                    maxLength: 32
                    x-kubernetes-validations:
                    - rule: "self == '' || (self.matches('^[0-9]+(h|m|s)?$'))"
                      message: "must be a number of revisions or hours, or a time such as 30m"
                  flags:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Additional etcd flags, without the leading dashes, for example log-level: debug. The experimental- prefix is added where the version needs it. Unknown flags and those that the operator manages are rejected."
                  signedTokens:
                    type: boolean
                    description: "Whether members sign their login tokens (JWT) with a key that the operator keeps. Clients with a password then keep working after a restore; otherwise they hang until they are restarted. Default: false."
                x-kubernetes-validations:
                - rule: "!has(self.electionTimeoutMillis) || self.electionTimeoutMillis >= 5 * (has(self.heartbeatIntervalMillis) ? self.heartbeatIntervalMillis : 100)"
                  message: "the election timeout must be at least five heartbeat intervals"
                  fieldPath: ".electionTimeoutMillis"
                - rule: "!has(self.heartbeatIntervalMillis) || has(self.electionTimeoutMillis) || self.heartbeatIntervalMillis <= 200"
                  message: "a heartbeat interval above 200 ms needs an election timeout of at least five times as much"
                  fieldPath: ".heartbeatIntervalMillis"
                - rule: "!has(self.autoCompactionMode) && has(self.autoCompactionRetention) && self.autoCompactionRetention == '' || (has(self.autoCompactionMode) == has(self.autoCompactionRetention))"
                  message: "autoCompactionMode and autoCompactionRetention must be set together"
                description: "Configuration of the etcd server."
              pod:
                type: object
                properties:
                  labels:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Labels for member pods. The keys app, etcd_cluster and etcd_node and the prefix etcd.database.coreos.com are reserved."
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Annotations of the members' pods, for example for monitoring and service meshes."
                  imagePullSecrets:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                    description: "Image pull secrets for a private registry."
                  ids:
                    type: string
                    enum:
                    - Fixed
                    - Platform
                    description: "User and group IDs. Fixed uses 65532, unless the template overrides it. Platform leaves them unset, as OpenShift requires. Default: Fixed, or Platform once OpenShift has refused a pod."
                  template:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    description: "Pod template overrides, applied as a strategic merge patch, for example to add environment variables, volumes or sidecars. The main container is named etcd."
                description: "Settings for member pods. Backup and restore pods inherit most of them."
              upgradePath:
                type: array
                items:
                  type: string
                  maxLength: 32
                  pattern: "^v?3[.]([4-9]|[1-9][0-9])[.](0|[1-9][0-9]*)$"
                description: "Intermediate versions to use in an upgrade, for example 3.5.35. Default: chosen by the operator."
                maxItems: 20
              legacy:
                x-kubernetes-preserve-unknown-fields: true
                description: "Settings from a CoreOS v1beta2 manifest that have no v1 field. The operator does not manage the cluster until you remove those that are unsupported."
              paused:
                type: boolean
                description: "If true, the operator only renews certificates and reports the state of this cluster. Can be changed at any time. Default: false."
              restoreFrom:
                type: object
                properties:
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
                    description: "The object store with the snapshot, as in the EtcdBackup. Set either this or volume."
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
                    description: "The volume with the snapshot, as in the EtcdBackup. Set either this or store."
                  cluster:
                    type: string
                    description: "Cluster that was backed up, as NAME or NAMESPACE/NAME. Default: this cluster."
                    maxLength: 317
                    pattern: "^$|^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*$"
                  snapshot:
                    type: string
                    description: "Name of the snapshot, for example 20301224T023000.000Z-5f0c91ab.db. Set this, file, to or optional."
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
                  optional:
                    type: boolean
                    description: "Whether to start empty if the store is readable and has no snapshot or change of the cluster, once you have confirmed that with the object NAMESPACE/NAME/start-empty below the path. The object is valid for a day. Otherwise the latest state is restored, with the changes of a continuous backup. Cannot be combined with snapshot, file, to.time or to.revision. Default: false."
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
                  requireMarker:
                    type: boolean
                    description: "Has no effect, because optional always needs the object start-empty."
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
                    description: "The keys of an encrypted backup, as in the EtcdBackup."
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
                x-kubernetes-validations:
                - rule: "has(self.snapshot) && self.snapshot == '' || has(self.file) && self.file == '' || (!has(self.snapshot) || !has(self.file))"
                  message: "set either snapshot or file, not both"
                description: "Snapshot to bootstrap the cluster from. It is ignored once the cluster has started. Default: the cluster starts empty."
              tls:
                type: object
                properties:
                  clients:
                    type: string
                    enum:
                    - Optional
                    - Required
                    - Disabled
                    description: "Whether clients must use TLS. Optional also accepts plain text on the same port, so that you can migrate clients. Peer traffic is encrypted in both cases. Disabled turns off TLS for clients and peers, and the other fields then have no effect."
                  secrets:
                    type: object
                    properties:
                      server:
                        type: string
                        description: "Name of the Secret with the server certificate. It must be valid for *.NAME.NAMESPACE.svc and NAME-client.NAMESPACE.svc, and allow server and client authentication."
                        maxLength: 253
                      peer:
                        type: string
                        description: "Name of the Secret with the peer certificate. Default: the server Secret."
                        maxLength: 253
                      client:
                        type: string
                        description: "Name of the Secret with the client certificate for the operator and its backups."
                        maxLength: 253
                      layout:
                        type: string
                        enum:
                        - CertManager
                        - CoreOS
                        description: "Key names in the Secrets: tls.crt, tls.key and ca.crt for CertManager; server.crt, server.key, server-ca.crt and so on for CoreOS. Default: CertManager."
                    description: "Secrets with your own certificates, for example from cert-manager. Default: the operator issues and renews certificates, including one for applications in the NAME-client Secret."
                  requireClientCertificate:
                    type: boolean
                    description: "Whether clients must present a certificate (mutual TLS). If false, only passwords identify clients. Default: true."
                  extraNames:
                    type: array
                    items:
                      type: string
                      maxLength: 254
                    description: "Additional DNS names and IP addresses (SANs), for example for a load balancer. The operator adds them to the certificates that it issues, or checks that secrets.server has them. Default: none."
                    maxItems: 64
                  clusterDomain:
                    type: string
                    description: "DNS domain of the Kubernetes cluster, used in issued certificates. Default: cluster.local."
                    maxLength: 253
                  peers:
                    type: string
                    description: "Has no effect, because the peer port accepts only members in any case."
                    pattern: "^(MembersOnly)?$"
                  updates:
                    type: string
                    description: "How changes of your Secrets reach the members. Validated: only after the operator has checked them, so a renewal needs a running operator. Direct: at once, and the operator puts the last valid certificates back if the new ones do not work. Default: Direct."
                    pattern: "^(Validated|Direct)?$"
                required:
                - clients
                description: "TLS for client and peer connections. Default: a new cluster requires TLS, with certificates from the operator; a running cluster keeps what its members have."
              userSecret:
                type: string
                description: "Name of a Secret with the keys username and password, which the operator uses to log in to etcd. The user needs the root role. Default: no login."
                maxLength: 253
              upgradeBackup:
                type: string
                description: "Name of an EtcdBackup of this cluster, used to take and verify a snapshot before each version change. Default: no snapshot is taken."
                maxLength: 253
              authentication:
                type: object
                properties:
                  enabled:
                    type: boolean
                    description: "Whether clients must authenticate. If false, the users are still created, so that you can update applications first. To turn authentication off, set false: removing spec.authentication leaves it on."
                  users:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                          description: "Name of the user in etcd."
                          maxLength: 63
                          pattern: "^[A-Za-z0-9][-A-Za-z0-9_.@]*$"
                        secret:
                          type: string
                          description: "Name of a Secret with the key password. Default: the user authenticates with a client certificate whose common name is the user name."
                          maxLength: 253
                        permissions:
                          type: array
                          items:
                            type: object
                            properties:
                              prefix:
                                type: string
                                description: "Key prefix, for example /shop/. An empty string matches all keys."
                                maxLength: 1024
                              access:
                                type: string
                                enum:
                                - Read
                                - Write
                                - ReadWrite
                                description: "What the user may do with these keys. Read includes watches, and Write includes deletions."
                            required:
                            - prefix
                            - access
                          description: "Key prefixes that the user can access. Default: none."
                          maxItems: 32
                      required:
                      - name
                    description: "Application users. Removing an entry deletes the user in etcd. Default: none."
                    maxItems: 64
                required:
                - enabled
                description: "Users and their permissions. Requires etcd 3.5 or later, and a userSecret for the root user. Default: the operator does not manage authentication."
              clientService:
                type: object
                properties:
                  type:
                    type: string
                    description: "Type of the Service: ClusterIP, NodePort or LoadBalancer. Default: ClusterIP."
                    pattern: "^(ClusterIP|NodePort|LoadBalancer)?$"
                  labels:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Labels for the Service. The keys app, etcd_cluster and etcd_node and the prefix etcd.database.coreos.com are reserved."
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Annotations of the Service, for example the settings of a load balancer."
                  nodePort:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 65535
                    description: "Port on each node, for the types NodePort and LoadBalancer. Default: Kubernetes chooses one."
                  loadBalancerSourceRanges:
                    type: array
                    items:
                      type: string
                      maxLength: 64
                    description: "Client CIDR ranges that the load balancer accepts, for example 10.0.0.0/8. Default: all."
                    maxItems: 64
                description: "Settings for the NAME-client Service."
              deletionProtection:
                type: boolean
                description: "Whether members and volumes are kept when the EtcdCluster is deleted, so that a new one with the same name can adopt them. If the admission policy is installed, the deletion is rejected. Default: false."
              disruptionBudget:
                type: object
                properties:
                  enabled:
                    type: boolean
                    description: "Whether the cluster has a PodDisruptionBudget. Without one, a node drain may evict any number of members, and those without volumes lose their data. Default: true."
                  maxUnavailable:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 2147483647
                    description: "Number of members that can be evicted at once, outside rollouts. A quorum must remain, but a cluster of one or two members with volumes can set 1 to accept downtime. Default: the most that preserves a quorum."
                description: "Settings for the PodDisruptionBudget. Default: evictions are allowed as long as a quorum remains."
              maintenance:
                type: object
                properties:
                  defragmentation:
                    type: object
                    properties:
                      automatic:
                        type: boolean
                        description: "Whether to defragment automatically, including to clear the NOSPACE alarm. Default: true."
                      minimumGain:
                        type: string
                        description: "Reclaimable space that triggers a defragmentation, for example 500Mi. Near the quota, a tenth of the quota is always enough. Default: a third of the database, and at least 100Mi."
                        maxLength: 32
                        pattern: "^$|^[0-9]+([.][0-9]+)?([KMGTP]i|[kMGTP])?$"
                      window:
                        type: object
                        properties:
                          start:
                            type: string
                            description: "Time of day at which the window opens, for example 22:30."
                            pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"
                          end:
                            type: string
                            description: "Time of day at which the window closes, on the next day unless it is later than start."
                            pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"
                          days:
                            type: array
                            items:
                              type: string
                              enum:
                              - Monday
                              - Tuesday
                              - Wednesday
                              - Thursday
                              - Friday
                              - Saturday
                              - Sunday
                            description: "Days on which the window opens, for example Friday. Default: every day."
                            maxItems: 7
                          timeZone:
                            type: string
                            description: "Time zone of start and end, for example Europe/Berlin. Default: Etc/UTC."
                            maxLength: 64
                        required:
                        - start
                        - end
                        description: "Maintenance window for starting a defragmentation. Requests and NOSPACE recovery ignore it. Default: any time."
                    description: "Automatic defragmentation, which returns free space to the file system."
                  compactWhenFull:
                    type: boolean
                    description: "Whether to compact all history when the NOSPACE alarm cannot be cleared otherwise. Current values are kept. Default: false."
                  requests:
                    type: object
                    properties:
                      defragmentAt:
                        type: string
                        description: "When to defragment all members, for example 2030-12-24T02:30:00Z. Set a later time to repeat it. Times before the EtcdCluster was created are ignored."
                        maxLength: 40
                        pattern: "^$|^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      restartAt:
                        type: string
                        description: "When to start a rolling restart. Members without volumes are replaced."
                        maxLength: 40
                        pattern: "^$|^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      moveLeaderAt:
                        type: string
                        description: "When to transfer the leadership to another member."
                        maxLength: 40
                        pattern: "^$|^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      moveLeaderTo:
                        type: string
                        description: "Name of the member that becomes the leader at moveLeaderAt. Default: any other member."
                        maxLength: 63
                      replaceMember:
                        type: string
                        description: "Name of a member to replace, together with its volume."
                        maxLength: 63
                    description: "On-demand operations. Each runs once, so it can stay in the manifest."
                  corruptionCheck:
                    type: object
                    properties:
                      enabled:
                        type: boolean
                        description: "Whether the operator compares the members. Default: true."
                      intervalSeconds:
                        type: integer
                        format: int32
                        minimum: 5
                        maximum: 2147483647
                        description: "Seconds between checks. Each check reads the whole database of every member. Default: 900."
                      replace:
                        type: boolean
                        description: "Whether to replace a corrupt member. If false, it is only reported and removed from the client Service. Default: true."
                    description: "Periodic comparison of the members' data to detect corruption."
                description: "Defragmentation, corruption checks and on-demand operations. Editing these settings restarts no member, unless you add a request that does."
              legacyDefaults:
                type: boolean
                description: "Set in a cluster that was written as v1beta2. If true, a new cluster has no TLS, volumes or compaction unless the spec asks for them. It has no effect on a running cluster. Default: false."
            required:
            - version
            x-kubernetes-validations:
            - rule: "has(self.size)"
              message: "size is missing: set the number of members of the cluster"
              fieldPath: ".size"
            - rule: "!has(self.storage) || !has(self.storage.emptyDir) || (!has(self.size) || self.size != 0 || (has(self.storage) && has(self.storage.persistent)))"
              message: "size 0 stops all pods and keeps their volumes, and needs storage.persistent: without it all data would be lost"
              fieldPath: ".size"
            - rule: "has(self.image) && self.image == '' || has(self.repository) && self.repository == '' || (!has(self.image) || !has(self.repository))"
              message: "image replaces repository: set only one of them"
              fieldPath: ".image"
          status:
            type: object
            description: "The observed state of the cluster. Fields that come from etcd are absent while it is unreachable."
            properties:
              phase:
                type: string
                description: "One of Bootstrapping, Running, Changing, Degraded, Unknown, QuorumLost, Hibernated, Paused or Failed. See the conditions for details."
              voters:
                type: integer
                format: int32
                description: "Number of voting members in etcd's member list."
              ready:
                type: integer
                format: int32
                description: "Number of healthy voting members."
              version:
                type: string
                description: "Lowest etcd version that a member runs."
              clusterId:
                type: string
                description: "The etcd cluster ID, in hexadecimal."
              leader:
                type: string
                description: "Member and pod name of the leader."
              clientService:
                type: string
                description: "Name of the client Service, which listens on port 2379."
              members:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      description: "Name of the member, which is also the name of its pod and its volume claim."
                    id:
                      type: string
                      description: "The etcd member ID, in hexadecimal. Absent if it is not in the member list."
                    role:
                      type: string
                      description: "Voter; Learner, which has no vote yet; None, if it is not in the member list; or Unknown, while etcd does not answer."
                    health:
                      type: string
                      description: "Serving; Silent, if it does not answer; Lost, if its data is lost; or Unknown."
                    version:
                      type: string
                      description: "etcd version that the member runs."
                    message:
                      type: string
                      description: "The member's problem, if any."
                    node:
                      type: string
                      description: "The node of the member's pod."
                    sizeBytes:
                      type: integer
                      format: int64
                      description: "Size of the member's database file, as precise as database.sizeBytes."
                  required:
                  - name
                  - role
                  - health
                description: "The members, and the pods and volumes of former members that still exist."
              rollout:
                type: object
                properties:
                  progress:
                    type: string
                    description: "The change and the number of updated members, for example 3.5.35: 1/3 or tls: 0/3."
                  path:
                    type: array
                    items:
                      type: string
                    description: "Remaining versions of the upgrade, in order."
                  updated:
                    type: integer
                    format: int32
                    description: "Number of members that have been changed in the current step."
                  message:
                    type: string
                    description: "The current step, or what it is waiting for."
                required:
                - progress
                - updated
                - message
                description: "The rollout in progress. Absent if all members match the spec."
              certificateExpiry:
                type: string
                description: "Earliest expiry of a certificate or CA. Absent without TLS."
              database:
                type: object
                properties:
                  sizeBytes:
                    type: integer
                    format: int64
                    description: "Size of the largest database file of a member, which counts against the quota. It is updated when it has changed by more than 2 % and 1 MiB."
                  sizeInUseBytes:
                    type: integer
                    format: int64
                    description: "Largest size in use (keys and history) of any member. Defragmentation frees the rest."
                  quotaBytes:
                    type: integer
                    format: int64
                    description: "Smallest quota of a member."
                  alarms:
                    type: array
                    items:
                      type: string
                    description: "Active alarms: NOSPACE or CORRUPT. Either makes etcd reject writes."
                required:
                - quotaBytes
                description: "The size of the database, its quota, and the alarms."
              corruptMembers:
                type: array
                items:
                  type: string
                description: "Members whose data differs from the majority, or all compared members if there is no majority."
              reason:
                type: string
                description: "The cause of the present state in one word, such as NoSpace or NodeUnreachable. It is the reason of the Ready condition, unless a more precise one is known."
              recovery:
                type: object
                properties:
                  member:
                    type: string
                    description: "Name of a surviving member. If the manifest sets bestVolume, the recovery may choose another member whose volume has newer data."
                  loses:
                    type: string
                    description: "The writes that the recovery may lose."
                  manifest:
                    type: string
                    description: "The EtcdRestore that recovers the cluster, as JSON for kubectl create."
                required:
                - member
                - loses
                - manifest
                description: "How to recover the cluster from a surviving member. Present only while the quorum is lost."
              selector:
                type: string
                description: "Label selector of the members' pods, for the scale subresource."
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
        - rule: "self.metadata.name.size() <= 52 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          message: "metadata.name must be at most 52 characters, letters, digits and dashes, beginning with a letter: pods and Services are named after it"
    subresources:
      status: {}
      scale:
        specReplicasPath: ".spec.size"
        statusReplicasPath: ".status.voters"
        labelSelectorPath: ".status.selector"
    additionalPrinterColumns:
    - name: Size
      jsonPath: ".spec.size"
      type: integer
    - name: Ready
      jsonPath: ".status.ready"
      type: integer
    - name: Version
      jsonPath: ".status.version"
      type: string
    - name: Rollout
      jsonPath: ".status.rollout.progress"
      type: string
    - name: Status
      jsonPath: ".status.phase"
      type: string
    - name: Available
      jsonPath: ".status.conditions[?(@.type==\"Available\")].status"
      type: string
    - name: Reason
      jsonPath: ".status.reason"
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
        description: "A cluster of etcd, as the CoreOS operator defined it."
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            description: "The desired state of an etcd cluster, as the CoreOS operator defined it. Each field names its successor in v1."
            properties:
              size:
                type: integer
                format: int32
                minimum: -2147483648
                maximum: 2147483647
                description: "Number of members. In v1: spec.size. 0 means that no size is set."
              repository:
                type: string
                description: "Image name without its tag. In v1: spec.repository."
              version:
                type: string
                description: "Version of etcd. In v1: spec.version. Default: 3.2.13."
              paused:
                type: boolean
                description: "Whether the operator leaves the cluster alone. In v1: spec.paused."
              pod:
                type: object
                properties:
                  labels:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Additional labels. In v1: spec.pod.labels."
                  nodeSelector:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Labels that a node must have. In v1: spec.scheduling.nodeSelector."
                  affinity:
                    type: object
                    properties:
                      nodeAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                preference:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchFields:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              required:
                              - preference
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: object
                            properties:
                              nodeSelectorTerms:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchFields:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                            required:
                            - nodeSelectorTerms
                      podAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                podAffinityTerm:
                                  type: object
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                    namespaces:
                                      type: array
                                      items:
                                        type: string
                                    topologyKey:
                                      type: string
                                  required:
                                  - topologyKey
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              required:
                              - podAffinityTerm
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                labelSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                namespaceSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                namespaces:
                                  type: array
                                  items:
                                    type: string
                                topologyKey:
                                  type: string
                              required:
                              - topologyKey
                      podAntiAffinity:
                        type: object
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                podAffinityTerm:
                                  type: object
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                            required:
                                            - key
                                            - operator
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                    namespaces:
                                      type: array
                                      items:
                                        type: string
                                    topologyKey:
                                      type: string
                                  required:
                                  - topologyKey
                                weight:
                                  type: integer
                                  format: int32
                                  minimum: -2147483648
                                  maximum: 2147483647
                              required:
                              - podAffinityTerm
                              - weight
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              properties:
                                labelSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                namespaceSelector:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                        required:
                                        - key
                                        - operator
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                namespaces:
                                  type: array
                                  items:
                                    type: string
                                topologyKey:
                                  type: string
                              required:
                              - topologyKey
                    description: "Affinity rules. In v1: spec.scheduling.affinity."
                  antiAffinity:
                    type: boolean
                    description: "Whether members never share a node. In v1: spec.scheduling.antiAffinity: Required."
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
                    description: "CPU and memory. In v1: spec.resources."
                  tolerations:
                    type: array
                    items:
                      type: object
                      properties:
                        effect:
                          type: string
                        key:
                          type: string
                        operator:
                          type: string
                        tolerationSeconds:
                          type: integer
                          format: int64
                        value:
                          type: string
                    description: "Tolerated taints. In v1: spec.scheduling.tolerations."
                  etcdEnv:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        value:
                          type: string
                        valueFrom:
                          type: object
                          properties:
                            configMapKeyRef:
                              type: object
                              properties:
                                key:
                                  type: string
                                name:
                                  type: string
                                optional:
                                  type: boolean
                              required:
                              - key
                            fieldRef:
                              type: object
                              properties:
                                apiVersion:
                                  type: string
                                fieldPath:
                                  type: string
                              required:
                              - fieldPath
                            fileKeyRef:
                              type: object
                              properties:
                                key:
                                  type: string
                                optional:
                                  type: boolean
                                path:
                                  type: string
                                volumeName:
                                  type: string
                              required:
                              - key
                              - path
                              - volumeName
                            resourceFieldRef:
                              type: object
                              properties:
                                containerName:
                                  type: string
                                divisor:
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
                                resource:
                                  type: string
                              required:
                              - resource
                            secretKeyRef:
                              type: object
                              properties:
                                key:
                                  type: string
                                name:
                                  type: string
                                optional:
                                  type: boolean
                              required:
                              - key
                      required:
                      - name
                    description: "Environment variables of etcd. In v1: spec.options; a variable without a field there is not supported, and kept in spec.legacy.pod."
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
                  persistentVolumeClaimSpec:
                    type: object
                    properties:
                      accessModes:
                        type: array
                        items:
                          type: string
                      dataSource:
                        type: object
                        properties:
                          apiGroup:
                            type: string
                          kind:
                            type: string
                          name:
                            type: string
                        required:
                        - kind
                        - name
                      dataSourceRef:
                        type: object
                        properties:
                          apiGroup:
                            type: string
                          kind:
                            type: string
                          name:
                            type: string
                          namespace:
                            type: string
                        required:
                        - kind
                        - name
                      resources:
                        type: object
                        properties:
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
                      selector:
                        type: object
                        properties:
                          matchExpressions:
                            type: array
                            items:
                              type: object
                              properties:
                                key:
                                  type: string
                                operator:
                                  type: string
                                values:
                                  type: array
                                  items:
                                    type: string
                              required:
                              - key
                              - operator
                          matchLabels:
                            type: object
                            additionalProperties:
                              type: string
                      storageClassName:
                        type: string
                      volumeAttributesClassName:
                        type: string
                      volumeMode:
                        type: string
                      volumeName:
                        type: string
                    description: "Volume claim of each member. In v1: spec.storage.persistent; a claim with settings that have no field there is not supported, and kept in spec.legacy.pod."
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Additional annotations. In v1: spec.pod.annotations."
                  busyboxImage:
                    type: string
                    description: "Image of the init container. Not needed any more."
                  securityContext:
                    type: object
                    properties:
                      appArmorProfile:
                        type: object
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                        required:
                        - type
                      fsGroup:
                        type: integer
                        format: int64
                      fsGroupChangePolicy:
                        type: string
                      runAsGroup:
                        type: integer
                        format: int64
                      runAsNonRoot:
                        type: boolean
                      runAsUser:
                        type: integer
                        format: int64
                      seLinuxChangePolicy:
                        type: string
                      seLinuxOptions:
                        type: object
                        properties:
                          level:
                            type: string
                          role:
                            type: string
                          type:
                            type: string
                          user:
                            type: string
                      seccompProfile:
                        type: object
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                        required:
                        - type
                      supplementalGroups:
                        type: array
                        items:
                          type: integer
                          format: int64
                      supplementalGroupsPolicy:
                        type: string
                      sysctls:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                          required:
                          - name
                          - value
                      windowsOptions:
                        type: object
                        properties:
                          gmsaCredentialSpec:
                            type: string
                          gmsaCredentialSpecName:
                            type: string
                          hostProcess:
                            type: boolean
                          runAsUserName:
                            type: string
                    description: "Security context of the pod. Not supported: in v1 it is kept in spec.legacy.pod."
                  DNSTimeoutInSecond:
                    type: integer
                    format: int64
                    description: "Time limit of the DNS check in the init container, in seconds. Not needed any more."
                  ClusterDomain:
                    type: string
                    description: "DNS domain of the Kubernetes cluster. Not needed any more."
                  pv:
                    type: object
                    properties:
                      volumeSizeInMB:
                        type: integer
                        format: int32
                        minimum: -2147483648
                        maximum: 2147483647
                        description: "Size in MiB. In v1: spec.storage.persistent.size."
                      storageClass:
                        type: string
                        description: "Name of the StorageClass. In v1: spec.storage.persistent.storageClassName."
                    description: "Volume of releases 0.5 and 0.6. In v1: spec.storage.persistent."
                  automountServiceAccountToken:
                    type: boolean
                    description: "Whether pods get a service account token. Not needed any more: they never do."
                description: "Settings of the members' pods. In v1: spec.scheduling, spec.resources, spec.storage and spec.options."
              TLS:
                x-kubernetes-preserve-unknown-fields: true
                description: "TLS certificates. In v1: spec.tls.secrets."
              baseImage:
                type: string
                description: "Image name of releases 0.5 and 0.6. In v1: spec.repository."
              backup:
                x-kubernetes-preserve-unknown-fields: true
                description: "Backups of releases 0.5 and 0.6. Not supported: in v1 it is kept in spec.legacy."
              restore:
                x-kubernetes-preserve-unknown-fields: true
                description: "Restore of releases 0.5 and 0.6. Not supported: in v1 it is kept in spec.legacy."
              selfHosted:
                x-kubernetes-preserve-unknown-fields: true
                description: "Self-hosted etcd of releases 0.5 and 0.6. Not supported: in v1 it is kept in spec.legacy."
            x-kubernetes-preserve-unknown-fields: true
          status:
            type: object
            description: "The observed state of the cluster, in the form of the CoreOS operator."
            properties:
              phase:
                type: string
                description: "Creating, Running or Failed."
              reason:
                type: string
                description: "Why the cluster failed."
              controlPaused:
                type: boolean
                description: "Whether the operator leaves the cluster alone."
              conditions:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      description: "Type of the condition."
                    status:
                      type: string
                      description: "True, False or Unknown."
                    lastUpdateTime:
                      type: string
                      description: "When the condition was last updated."
                    lastTransitionTime:
                      type: string
                      description: "When the status last changed."
                    reason:
                      type: string
                      description: "Reason of the last change, in one word."
                    message:
                      type: string
                      description: "Details of the last change."
                description: "Conditions, without the fields that Kubernetes' conventions require."
              size:
                type: integer
                format: int32
                description: "Number of voting members."
              serviceName:
                type: string
                description: "Name of the Service for clients."
              clientPort:
                type: integer
                format: int32
                description: "Port of the Service for clients."
              members:
                type: object
                properties:
                  ready:
                    type: array
                    items:
                      type: string
                    description: "Names of the pods that are ready."
                  unready:
                    type: array
                    items:
                      type: string
                    description: "Names of the pods that are not ready."
                description: "The members' pods."
              currentVersion:
                type: string
                description: "Version of etcd that runs."
              targetVersion:
                type: string
                description: "Version of etcd to which the cluster is being upgraded."
              observedGeneration:
                type: integer
                format: int64
                minimum: 0
                description: "The generation of the spec that the conditions are about."
            x-kubernetes-preserve-unknown-fields: true
        x-kubernetes-validations:
        - rule: "self.metadata.name.size() <= 52 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          message: "metadata.name must be at most 52 characters, letters, digits and dashes, beginning with a letter: pods and Services are named after it"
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
