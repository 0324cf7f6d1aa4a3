apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: bindings.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: bindings, singular: binding, kind: Binding}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [suffix, source]
              properties: {suffix: {type: string, pattern: "^[a-z0-9]{1,20}$"}, source: {type: string}}
            status: {type: object, properties: {phase: {type: string}, suffix: {type: string}}}
---
apiVersion: v1
kind: Secret
metadata: {name: source}
stringData: {token: example}
