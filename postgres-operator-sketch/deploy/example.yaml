apiVersion: postgres.operatorlib.io/v1beta1
kind: PostgresCluster
metadata:
  name: db
spec:
  instances: 3
  storage:
    size: 8Gi
