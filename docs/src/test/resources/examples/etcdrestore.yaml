apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: after-the-fire
spec:
  cluster: db
  store:
    type: S3
    path: backups/db
    secret: s3-credentials
    endpoint: https://s3.example.com
    forcePathStyle: true
    region: eu-central-1
  snapshotOf: shop/db
  snapshot: 20301224T023000.000Z.db
  serviceAccountName: backups
  keepVolumes: true
  keepPresentData: true
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: from-a-volume
spec:
  cluster: db
  volume:
    claimName: snapshots
    path: etcd/by-hand
  file: 2030/monday.db
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: without-quorum
spec:
  cluster: db
  member: db-x2x4z
