apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdclusters.etcd.database.coreos.com
  annotations:
    operatorlib.io/release: "0.1.0-SNAPSHOT"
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
            description: "The desired state of an etcd cluster. Everything can be changed at any time: the operator changes one member after the other, and the cluster serves meanwhile."
            properties:
              size:
                type: integer
                format: int32
                minimum: 0
                maximum: 7
                description: "Number of voting members, 1 to 7. Choose an odd number: an even one tolerates no more failures than the odd one below it. 0 hibernates the cluster: all pods are deleted and the volumes are kept, so it needs storage.persistent. Can be changed at any time."
              version:
                type: string
                description: "Version of etcd, with all three numbers, for example 3.6.16. The oldest are 3.4.22 and 3.5.6. A running cluster is upgraded by one minor version at a time."
                maxLength: 32
                x-kubernetes-validations:
                - rule: "self.matches('^v?3[.]([4-9]|[1-9][0-9])[.](0|[1-9][0-9]*)$')"
                  message: "must be an etcd release from 3.4.0 on, with all three numbers, such as 3.6.16"
                - rule: "!self.matches('^v?3[.]5[.][0-2]$')"
                  message: "etcd 3.5.0 to 3.5.2 may corrupt its data: choose a later version"
              repository:
                type: string
                description: "Image name without its tag; the tag is v followed by the version. Default: quay.io/coreos/etcd."
                maxLength: 253
              image:
                type: string
                description: "Complete image name with its tag or digest, instead of repository. It must contain the etcd release that version names."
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
                    description: "Data is kept in the pod. A member that loses its pod loses its data and is replaced by a new one."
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
                        description: "Name of the StorageClass. As in a claim, an empty name selects volumes without a class. Default: the default class of the Kubernetes cluster."
                        maxLength: 253
                      retention:
                        type: string
                        enum:
                        - Delete
                        - Retain
                        description: "What happens to a volume when its member is removed or the cluster is deleted. Delete: it is deleted, too. Retain: it is kept. The next EtcdCluster of the same name takes back the volumes of the last members. Can be changed at any time, and restarts no member. Default: Delete."
                    required:
                    - size
                    description: "Each member has a PersistentVolumeClaim. A member that loses its pod gets a new one on the same volume."
                x-kubernetes-validations:
                - rule: "!(has(self.emptyDir) && has(self.persistent))"
                  message: "set emptyDir or persistent, not both"
                description: "Where members keep their data: either emptyDir or persistent. A larger size expands the volumes. Any other change, except of the retention, replaces one member after the other. Default: emptyDir."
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
                description: "CPU and memory of each member's container, as in a pod."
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
                    description: "How strongly members of one cluster avoid running on the same node. None: not at all. Preferred: where possible. Required: a member waits for a node without another one. Preferred and Required also prefer different zones. Default: Preferred."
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
                    description: "Affinity rules for the members' pods, as in a pod, instead of antiAffinity."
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
                    description: "Taints that members tolerate, as in a pod. The operator adds tolerations for unreachable and not-ready nodes that last nodeGoneAfterSeconds."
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
                    description: "How members are spread over zones or other topology domains, as in a pod."
                  priorityClassName:
                    type: string
                    description: "Name of the PriorityClass of the members' pods. Default: the default class of the Kubernetes cluster."
                    maxLength: 253
                  nodeGoneAfterSeconds:
                    type: integer
                    format: int32
                    minimum: 10
                    maximum: 86400
                    description: "Seconds after which an unreachable node counts as lost, with the data on it; a member that kept its data there is replaced. A node that reboots should be back earlier. Default: 300."
                x-kubernetes-validations:
                - rule: "has(self.affinity) && !has(self.affinity.nodeAffinity) && !has(self.affinity.podAffinity) && !has(self.affinity.podAntiAffinity) || (!(has(self.affinity) && has(self.antiAffinity)))"
                  message: "affinity replaces antiAffinity: set only one of them"
                description: "On which nodes members run, and when an unreachable node counts as lost."
              options:
                type: object
                properties:
                  quotaBackendBytes:
                    pattern: "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?[0-9]{1,3}))?$"
                    description: "Maximum size of the database: a number of bytes, or a quantity such as 4Gi; at least 16Mi. When it is reached, etcd raises the alarm NOSPACE and refuses writes. etcd advises at most 8 GiB. Default: 2147483648 (2 GiB)."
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
                    description: "Maximum size of a client's request: a number of bytes, or a quantity such as 2Mi; 1Ki to 16Mi. Default: 1572864 (1.5 MiB)."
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
                    description: "Time between two heartbeats of the leader, in milliseconds. It should be about the round-trip time between members. Default: 100."
                  electionTimeoutMillis:
                    type: integer
                    format: int32
                    minimum: 50
                    maximum: 50000
                    description: "Time without a heartbeat after which a member starts an election, in milliseconds. It must be at least five heartbeat intervals, and should be ten round-trip times between members. Default: 1000."
                  autoCompactionMode:
                    type: string
                    enum:
                    - periodic
                    - revision
                    description: "How etcd compacts its history automatically: periodic keeps the history of a time, revision keeps a number of revisions. It must be set together with autoCompactionRetention. Default: no automatic compaction."
                  autoCompactionRetention:
                    type: string
                    description: "How much history etcd keeps when it compacts automatically. With periodic: a time such as 30m, or a number of hours. With revision: a number of revisions. Default: no automatic compaction."
                    maxLength: 32
                    x-kubernetes-validations:
                    - rule: "self == '' || (self.matches('^[0-9]+(h|m|s)?$'))"
                      message: "must be a number of revisions or hours, or a time such as 30m"
                  flags:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Further flags of etcd with their values, by their names without dashes, for example log-level: debug. Each member gets a flag with or without experimental-, as its version spells it. Flags that the version lacks, or that the operator sets, are refused."
                x-kubernetes-validations:
                - rule: "!has(self.electionTimeoutMillis) || self.electionTimeoutMillis >= 5 * (has(self.heartbeatIntervalMillis) ? self.heartbeatIntervalMillis : 100)"
                  message: "the election timeout must be at least five heartbeat intervals"
                  fieldPath: ".electionTimeoutMillis"
                - rule: "!has(self.heartbeatIntervalMillis) || has(self.electionTimeoutMillis) || self.heartbeatIntervalMillis <= 200"
                  message: "a heartbeat interval above 200 ms needs an election timeout of at least five times as much"
                  fieldPath: ".heartbeatIntervalMillis"
                - rule: "!has(self.autoCompactionMode) && has(self.autoCompactionRetention) && self.autoCompactionRetention == '' || (has(self.autoCompactionMode) == has(self.autoCompactionRetention))"
                  message: "autoCompactionMode and autoCompactionRetention must be set together"
                description: "Settings of etcd itself."
              pod:
                type: object
                properties:
                  labels:
                    type: object
                    additionalProperties:
                      type: string
                    description: "Labels of the members' pods, for example for network policies and cost reports. The labels app, etcd_cluster and etcd_node, and those of etcd.database.coreos.com, are set by the operator."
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
                    description: "Secrets with which the image is pulled from a private registry, as in a pod."
                  ids:
                    type: string
                    enum:
                    - Fixed
                    - Platform
                    description: "Who chooses the user and the group of the pods. Fixed: both are 65532, unless template has others. Platform: the pods name none, as OpenShift requires. Default: Fixed."
                  template:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    description: "A partial pod template, merged over the operator's as kubectl patch does it: for a security context, a ServiceAccount, variables, volumes, sidecars and init containers. The container of etcd is named etcd."
                description: "Additional settings of the members' pods. The pods of backups and restores follow them."
              upgradePath:
                type: array
                items:
                  type: string
                  maxLength: 32
                  pattern: "^v?3[.]([4-9]|[1-9][0-9])[.](0|[1-9][0-9]*)$"
                description: "Releases through which an upgrade passes, for example 3.5.35, instead of those that the operator chooses for the minor versions between the current one and version."
                maxItems: 20
              legacy:
                x-kubernetes-preserve-unknown-fields: true
                description: "Settings from a v1beta2 manifest of the CoreOS operator that have no field in v1. While one of them is not supported, the operator does not touch the cluster; remove the setting here to go without it."
              paused:
                type: boolean
                description: "If true, the operator changes nothing in this cluster and only reports its state. Can be changed at any time. Default: false."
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
                    description: "The object store with the snapshot, as in the EtcdBackup. Set either this or volume."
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
                    description: "The volume with the snapshot, as in the EtcdBackup. Set either this or store."
                  cluster:
                    type: string
                    description: "The cluster whose snapshot it is: its name, or its namespace, a slash and its name. Default: the name and the namespace of this cluster."
                    maxLength: 317
                    pattern: "^$|^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*$"
                  snapshot:
                    type: string
                    description: "Name of the snapshot, for example 20301224T023000.000Z.db. Default: the newest one, if the choice is evident."
                    maxLength: 253
                    pattern: "^$|^[0-9A-Za-z.-]+[.]db$"
                  file:
                    type: string
                    description: "Path of a snapshot that another program stored, such as etcdctl snapshot save, below the path of the store or the volume. It is checked by the hash at its end only."
                    maxLength: 1024
                    x-kubernetes-validations:
                    - rule: "!self.startsWith('/') && !self.contains('..')"
                      message: "must be a path below that of the store or the volume, such as 2030/db.snapshot"
                  serviceAccountName:
                    type: string
                    description: "Name of the ServiceAccount with a web identity for the object store. Only the pod that restores the snapshot has it. Default: the one of the namespace."
                    maxLength: 253
                  optional:
                    type: boolean
                    description: "Whether the cluster starts empty if there is no snapshot of it at all. It never does so if the store cannot be read. Not with snapshot or file. Default: false."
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
                    description: "Settings of the pod that restores the snapshot, besides those of the cluster."
                x-kubernetes-validations:
                - rule: "has(self.snapshot) && self.snapshot == '' || has(self.file) && self.file == '' || (!has(self.snapshot) || !has(self.file))"
                  message: "set either snapshot or file, not both"
                description: "The snapshot with whose data the cluster starts. It is only read when the cluster is created: once it has started, changes have no effect. Default: the cluster starts empty."
              tls:
                type: object
                properties:
                  clients:
                    type: string
                    enum:
                    - Optional
                    - Required
                    description: "Which connections clients may open. Required: only encrypted ones. Optional: also plain text, on the same port, until all clients have been changed to TLS. Members always encrypt the connections between them."
                  secrets:
                    type: object
                    properties:
                      server:
                        type: string
                        description: "Name of the Secret with the certificate that members show to clients. It must be valid for *.NAME.NAMESPACE.svc and NAME-client.NAMESPACE.svc, and for servers and clients."
                        maxLength: 253
                      peer:
                        type: string
                        description: "Name of the Secret with the certificate that members show to each other. Default: the same."
                        maxLength: 253
                      client:
                        type: string
                        description: "Name of the Secret with the certificate with which the operator and its backups ask etcd."
                        maxLength: 253
                      layout:
                        type: string
                        enum:
                        - CertManager
                        - CoreOS
                        description: "Names of the files in the Secrets. CertManager: tls.crt, tls.key and ca.crt. CoreOS: those that the CoreOS operator requires, such as server.crt, server.key and server-ca.crt. Default: CertManager."
                    description: "Secrets with certificates from elsewhere, for example from cert-manager. Default: the operator issues certificates and renews them; the Secret NAME-client has one for applications."
                  requireClientCertificate:
                    type: boolean
                    description: "If false, members encrypt the connections of clients and ask for no certificate, so that only passwords tell clients apart. Default: true."
                  extraNames:
                    type: array
                    items:
                      type: string
                      maxLength: 254
                    description: "Further DNS names and IP addresses at which clients reach the members, for example those of a load balancer. The operator adds them to the certificates that it issues, and checks that the one in secrets.server has them. Default: none."
                    maxItems: 64
                  clusterDomain:
                    type: string
                    description: "DNS domain of the Kubernetes cluster, for the full names in the certificates that the operator issues. Default: cluster.local."
                    maxLength: 253
                  peers:
                    type: string
                    description: "MembersOnly changes the members whose peer port still accepts the certificates of applications, one after the other; the condition PeersRestricted names them. Default: they are repaired when they get a new pod for another reason."
                    pattern: "^(MembersOnly)?$"
                required:
                - clients
                description: "Encryption of the connections of clients and between members. Can be changed at any time. Default: plain text."
              userSecret:
                type: string
                description: "Name of the Secret with the user with which the operator asks etcd, in the keys username and password. The user needs the role root. Default: none, for a cluster without authentication."
                maxLength: 253
              upgradeBackup:
                type: string
                description: "Name of an EtcdBackup of this cluster. A change of version begins only after a new snapshot has been stored with its settings and verified. Default: no snapshot is taken."
                maxLength: 253
              authentication:
                type: object
                properties:
                  enabled:
                    type: boolean
                    description: "Whether etcd refuses clients without a user. With false, the users are created and not needed yet, so that applications can be changed first."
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
                          description: "Name of the Secret with its password, in the key password. Default: none, for clients that have the name of the user as the common name of their certificate."
                          maxLength: 253
                        permissions:
                          type: array
                          items:
                            type: object
                            properties:
                              prefix:
                                type: string
                                description: "The beginning of the keys, for example /shop/. An empty text stands for all keys."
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
                          description: "The keys that it may use. Default: none."
                          maxItems: 32
                      required:
                      - name
                    description: "The users of applications. A user that is removed here is deleted in etcd. Default: none."
                    maxItems: 64
                required:
                - enabled
                description: "The users of etcd and their rights. Needs userSecret with the user root, and etcd 3.5 or later. Default: the operator changes no user, and turns authentication neither on nor off."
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
                    description: "Labels of the Service. The labels app and etcd_cluster, and those of etcd.database.coreos.com, are set by the operator."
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
                    description: "Ranges of the addresses that the load balancer accepts, for example 10.0.0.0/8. Default: all."
                    maxItems: 64
                description: "Settings of the Service NAME-client, through which clients reach the cluster."
              deletionProtection:
                type: boolean
                description: "If true, the data outlives a deletion of the EtcdCluster: its members and volumes are kept, and the next EtcdCluster of the same name takes them back. With the admission policy of the operator, the deletion is refused. Can be changed at any time. Default: false."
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
                    description: "Number of members that node drains may evict at the same time. It must leave a quorum, but a cluster of one or two members on volumes may have 1, and is then down during a drain. While members are changed, none is evicted. Default: as many as leave a quorum."
                description: "How many members node drains may evict. Default: as many as leave a quorum, so none of a cluster of one or two members."
              maintenance:
                type: object
                properties:
                  defragmentation:
                    type: object
                    properties:
                      automatic:
                        type: boolean
                        description: "Whether the operator defragments members without a request. If false, it does not even do so to clear the alarm NOSPACE. Default: true."
                      minimumGain:
                        type: string
                        description: "Free space in a member's database from which it is defragmented, for example 500Mi. Default: a third of the database, and at least 100Mi. Near the quota, a tenth of the quota is enough."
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
                            description: "Time of day at which it closes. If that is not after start, it is on the next day."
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
                            description: "Days on which it opens. Default: every day."
                            maxItems: 7
                          timeZone:
                            type: string
                            description: "Time zone of start and end, for example Europe/Berlin. Default: Etc/UTC."
                            maxLength: 64
                        required:
                        - start
                        - end
                        description: "The time in which a defragmentation may begin. Requests and the alarm NOSPACE do not wait for it. Default: any time."
                    description: "When members give the free space in their databases back."
                  compactWhenFull:
                    type: boolean
                    description: "If true, the operator deletes all history when the alarm NOSPACE cannot be cleared otherwise. The present value of every key stays. Default: false."
                  requests:
                    type: object
                    properties:
                      defragmentAt:
                        type: string
                        description: "Defragments all members, one at a time, once this time has come, for example 2030-12-24T02:30:00Z. For another request, set a later time. A time before the creation of the EtcdCluster has no effect."
                        maxLength: 40
                        pattern: "^$|^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      restartAt:
                        type: string
                        description: "Gives all members new pods, one at a time, once this time has come. Members without volumes are replaced by new ones."
                        maxLength: 40
                        pattern: "^$|^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      moveLeaderAt:
                        type: string
                        description: "Makes another member the leader, once this time has come."
                        maxLength: 40
                        pattern: "^$|^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      moveLeaderTo:
                        type: string
                        description: "Name of the member that becomes the leader at moveLeaderAt. Default: any other member."
                        maxLength: 63
                      replaceMember:
                        type: string
                        description: "Name of a member that is replaced by a new one, with a new volume. Names are not used again, so this needs no time."
                        maxLength: 63
                    description: "Things to do once. A request may stay in the manifest: applying it again has no effect."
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
                        description: "Seconds between two comparisons. Each reads the whole database of every member. Default: 900."
                      replace:
                        type: boolean
                        description: "Whether a member that differs from a majority is replaced. If false, it is only reported and taken out of the client Service. Default: true."
                    description: "The regular comparison of the members' data, which finds a corrupt member."
                description: "Routine work on the running cluster: defragmentation, what to do when the quota is reached, and requests. Can be changed at any time, and restarts no member by itself."
            required:
            - version
            x-kubernetes-validations:
            - rule: "has(self.size)"
              message: "size is missing: set the number of members of the cluster"
              fieldPath: ".size"
            - rule: "!has(self.size) || self.size != 0 || (has(self.storage) && has(self.storage.persistent))"
              message: "size 0 stops all pods and keeps their volumes, and needs storage.persistent: without it all data would be lost"
              fieldPath: ".size"
            - rule: "has(self.image) && self.image == '' || has(self.repository) && self.repository == '' || (!has(self.image) || !has(self.repository))"
              message: "image replaces repository: set only one of them"
              fieldPath: ".image"
          status:
            type: object
            description: "The observed state of the cluster. While etcd does not answer, the fields that only etcd knows are missing."
            properties:
              phase:
                type: string
                description: "Summary in one word: Bootstrapping, Running, Changing, Degraded, Unknown, QuorumLost, Hibernated, Paused or Failed. The conditions give the reason."
              voters:
                type: integer
                format: int32
                description: "Number of voting members in etcd's member list."
              ready:
                type: integer
                format: int32
                description: "Number of voting members that answer."
              version:
                type: string
                description: "Lowest etcd version that a member runs."
              clusterId:
                type: string
                description: "etcd's ID of the cluster, in hexadecimal digits."
              leader:
                type: string
                description: "Name of the member that is the leader, which is also the name of its pod."
              clientService:
                type: string
                description: "Name of the Service through which clients reach the voting members, on port 2379."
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
                      description: "etcd's ID of the member, in hexadecimal digits. Missing if it is not in the member list."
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
                      description: "What is wrong with the member. Missing if nothing is."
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
                    description: "What changes, and on how many members it has, for example 3.5.35: 1/3 or tls: 0/3."
                  path:
                    type: array
                    items:
                      type: string
                    description: "The etcd versions that all members will run one after the other, up to the one in the spec."
                  updated:
                    type: integer
                    format: int32
                    description: "Number of members that have been changed in the current step."
                  message:
                    type: string
                    description: "What the next step waits for, or is."
                required:
                - progress
                - updated
                - message
                description: "The change of the members that is under way. Missing if they match the spec."
              certificateExpiry:
                type: string
                description: "Time at which the first certificate of the cluster expires, unless it is renewed before. Missing without certificates."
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
                    description: "Size of the keys and their history in the fullest database. A defragmentation frees the rest."
                  quotaBytes:
                    type: integer
                    format: int64
                    description: "Smallest quota of a member."
                  alarms:
                    type: array
                    items:
                      type: string
                    description: "The alarms that are raised: NOSPACE, CORRUPT. Either makes etcd refuse writes."
                required:
                - quotaBytes
                description: "The size of the database, its quota, and the alarms."
              corruptMembers:
                type: array
                items:
                  type: string
                description: "Names of the members whose data differs from that of a majority, or of all that were compared if there is no majority. Missing if no difference is known."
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
        x-kubernetes-validations:
        - rule: "self.metadata.name.size() <= 52 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          message: "metadata.name must be at most 52 characters, letters, digits and dashes, beginning with a letter: pods and Services are named after it"
    subresources:
      status: {}
      scale:
        specReplicasPath: ".spec.size"
        statusReplicasPath: ".status.voters"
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
