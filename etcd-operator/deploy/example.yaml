# Three members, each with its data in its pod: one that loses its pod is replaced.
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: example
spec:
  size: 3
  version: 3.6.16
  # Keeps an hour of history. Without compaction, every write stays until the quota is reached.
  options:
    autoCompactionMode: periodic
    autoCompactionRetention: 1h
