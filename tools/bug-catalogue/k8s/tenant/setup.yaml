apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: tenants.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: tenants, singular: tenant, kind: Tenant}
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
              required: [plan, contactSecret]
              properties: {plan: {type: string}, contactSecret: {type: string}}
            status: {type: object, properties: {account: {type: integer}, plan: {type: string}}}
---
apiVersion: v1
kind: Secret
metadata: {name: contact}
stringData: {address: team@example.com}
