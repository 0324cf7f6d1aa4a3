apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: shops.example.com
  managedFields:
  - manager: shop-operator
    operation: Apply
    apiVersion: apiextensions.k8s.io/v1
    time: '2030-01-01T00:00:00Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:group: {}
        f:names:
          f:kind: {}
          f:listKind: {}
          f:plural: {}
          f:singular: {}
        f:scope: {}
        f:versions: {}
  uid: b90a38a2-ad2d-463f-ada7-710a7e4e1ab9
  creationTimestamp: '2030-01-01T00:00:00Z'
  generation: 1
  finalizers:
  - customresourcecleanup.apiextensions.k8s.io
  resourceVersion: '27'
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
              source:
                type: string
              rotate:
                type: string
              dashboard:
                type: boolean
              hold:
                type: boolean
            required:
            - source
            - rotate
            - dashboard
            - hold
          status:
            type: object
            properties:
              imported:
                type: boolean
              conditions:
                type: array
                description: The observed state of this resource, one condition of each type.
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
                      description: What the condition is about, for example Ready.
                    status:
                      type: string
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      description: Whether the condition holds.
                    reason:
                      type: string
                      minLength: 1
                      maxLength: 1024
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      description: Why the condition has this status, in one word for programs.
                    message:
                      type: string
                      maxLength: 32768
                      description: Why the condition has this status, in words for people.
                    lastTransitionTime:
                      type: string
                      format: date-time
                      description: When the status last changed.
                    observedGeneration:
                      type: integer
                      format: int64
                      minimum: 0
                      description: The generation of the spec that the condition is about.
              observedGeneration:
                type: integer
                format: int64
                minimum: 0
                description: The generation of the spec that the conditions are about.
        required:
        - spec
    subresources:
      status: {}
  conversion:
    strategy: None
status:
  acceptedNames:
    kind: Shop
    listKind: ShopList
    plural: shops
    singular: shop
  conditions:
  - type: NamesAccepted
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:00Z'
    reason: NoConflicts
    message: no conflicts found
  - type: Established
    status: 'True'
    lastTransitionTime: '2030-01-01T00:00:00Z'
    reason: InitialNamesAccepted
    message: the initial names have been accepted
  storedVersions:
  - v1
