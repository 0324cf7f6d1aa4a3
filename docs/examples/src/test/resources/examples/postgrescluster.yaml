apiVersion: postgres.operatorlib.io/v1beta1
kind: PostgresCluster
metadata:
  name: db
spec:
  instances: 3
  image: registry.example.com/postgres-instance:16
  storage:
    size: 8Gi
    storageClassName: fast
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 2Gi}
  pod:
    labels: {team: storage}
  parameters:
    work_mem: 16MB
  synchronous: true
  primary: db-1
  failover:
    leaseSeconds: 15
    maximumLagBytes: 16777216
  paused: false
---
# for a test: the data is lost with the pods, and a failover can lose commits
apiVersion: postgres.operatorlib.io/v1beta1
kind: PostgresCluster
metadata:
  name: scratch
spec:
  instances: 2
  storage:
    emptyDir: {}
  synchronous: false
