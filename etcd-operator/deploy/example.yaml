# Three members, with volumes of the default StorageClass. They admit any client, so kubectl warns.
# production.yaml adds TLS, deletion protection and backups.
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: example
spec:
  size: 3
  version: 3.6.16
  storage:
    persistent:
      size: 8Gi
  # Keeps an hour of history. Without compaction, every write stays until the quota is reached.
  options:
    autoCompactionMode: periodic
    autoCompactionRetention: 1h
