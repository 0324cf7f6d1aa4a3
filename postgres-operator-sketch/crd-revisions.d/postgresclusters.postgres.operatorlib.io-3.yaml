apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: postgresclusters.postgres.operatorlib.io
  annotations:
    operatorlib.io/schema-revision: "3"
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
    operatorlib.io/accepted-narrowing: "2"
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
                    properties: {}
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
    strategy: Webhook
    webhook:
      clientConfig:
        service:
          namespace: default
          name: postgres-operator
          path: "/convert"
          port: 443
      conversionReviewVersions:
      - v1
