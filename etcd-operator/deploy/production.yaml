# A cluster for production, with hourly backups. docs/etcd-operator/production.md explains the choices.
# Like every new cluster, it requires TLS and keeps an hour of history. Applications find their certificate in the Secret db-client.
# Before you apply it, name your bucket below, and create the Secret s3-credentials with the keys AWS_ACCESS_KEY_ID and
# AWS_SECRET_ACCESS_KEY.
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: db
spec:
  size: 3
  version: 3.6.18
  deletionProtection: true
  upgradeBackup: hourly
  storage:
    persistent:
      size: 8Gi
      # storageClassName: your class of SSDs
  resources:
    requests: {cpu: "1", memory: 4Gi}
    limits: {memory: 4Gi}
  options:
    # applications that log in with a password keep working after a restore; authentication.md has the drawbacks
    signedTokens: true
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdBackup
metadata:
  name: hourly
spec:
  cluster: db
  store:
    type: S3
    path: YOUR_BUCKET/etcd
    secret: s3-credentials
  schedule:
    cron: 17 * * * *
    keep: 48
