# Three members that require TLS, keep their data on volumes of the default StorageClass, and keep an hour of history.
# Applications find their certificate in the Secret example-client. production.yaml adds resources and backups.
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: example
spec:
  size: 3
  version: 3.6.18
