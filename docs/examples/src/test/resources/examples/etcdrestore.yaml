apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: after-the-fire
spec:
  cluster: db
  clusterId: "8e9e05c52164694d"
  store:
    type: S3
    path: backups/db
    secret: s3-credentials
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
  clusterId: "8e9e05c52164694d"
  volume:
    claimName: snapshots
    path: etcd/by-hand
  file: 2030/monday.db
  pod:
    labels: {team: backups}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: without-quorum
spec:
  cluster: db
  clusterId: "8e9e05c52164694d"
  member: db-x2x4z
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: false-alarm
spec:
  cluster: db
  clusterId: "8e9e05c52164694d"
  undo: after-the-fire
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: from-a-backup
spec:
  cluster: db
  clusterId: "8e9e05c52164694d"
  backup: nightly
  to: {latest: true}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: from-the-best-volume
spec:
  cluster: db
  clusterId: "8e9e05c52164694d"
  bestVolume: true
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: to-time
spec:
  cluster: db
  clusterId: "8e9e05c52164694d"
  backup: nightly
  encryption: {secret: backup-keys}
  to: {time: "2030-12-24T14:07:30Z"}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: to-revision
spec:
  cluster: db
  clusterId: "8e9e05c52164694d"
  backup: nightly
  encryption: {secret: backup-keys}
  to: {revision: 48213}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdRestore
metadata:
  name: to-latest
spec:
  cluster: db
  clusterId: "8e9e05c52164694d"
  backup: nightly
  encryption: {secret: backup-keys}
  to: {latest: true, acceptUnproven: false}
