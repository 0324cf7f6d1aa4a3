apiVersion: example.com/v1
kind: Tenant
metadata: {name: a}
spec: {plan: large, contactSecret: contact}
