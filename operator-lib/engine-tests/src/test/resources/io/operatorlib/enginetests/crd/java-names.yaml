apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: sites.example.com
  annotations:
    operatorlib.io/schema-revision: "1"
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  group: example.com
  names:
    kind: Site
    listKind: SiteList
    plural: sites
    singular: site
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
              hostName:
                type: string
              host_name:
                type: string
                description: "Deprecated: use hostName."
          status:
            type: object
            properties:
              publicUrl:
                type: string
              public_url:
                type: string
                description: "Deprecated: use publicUrl."
              databaseId:
                type: string
              phase:
                type: string
                enum:
                - RUNNING
                - running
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
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: shops.example.com
  annotations:
    operatorlib.io/schema-revision: "1"
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  group: example.com
  names:
    kind: Shop
    listKind: ShopList
    plural: shops
    singular: shop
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
              hostName:
                type: string
              host_name:
                type: string
                description: "Deprecated: use hostName."
          status:
            type: object
            properties:
              publicUrl:
                type: string
              databaseId:
                type: string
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
