apiVersion: etcd.database.coreos.com/v1
kind: EtcdBackup
metadata:
  name: nightly
spec:
  cluster: db
  store:
    type: S3
    path: backups/etcd
    secret: s3-credentials
    endpoint: https://s3.example.com
    region: eu-central-1
    forcePathStyle: true
    ca: {configMap: company-ca, key: bundle.pem}
    proxy: http://proxy.example.com:3128
    noProxy: .svc,10.0.0.0/8
    serverSideEncryption: aws:kms
    kmsKeyId: alias/etcd
  schedule:
    cron: 30 4 * * *
    timeZone: Europe/Berlin
    keep: 14
    maxAgeDays: 90
    suspend: false
    continuous: true
  encryption: {secret: backup-keys}
  compression: gzip
  timeoutSeconds: 600
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdBackup
metadata:
  name: hourly
spec:
  cluster: db
  volume:
    claimName: backups
    path: etcd
  schedule:
    intervalSeconds: 3600
  pod:
    labels: {team: backups}
    annotations: {linkerd.io/inject: disabled}
    imagePullSecrets: [{name: operator-registry}]
    ids: Platform
    resources:
      limits: {cpu: 500m, memory: 512Mi}
    template:
      spec:
        tolerations: [{key: backups, operator: Exists}]
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdBackup
metadata:
  name: of-another-etcd
spec:
  endpoints: ["https://etcd.example.com:2379"]
  clientTlsSecret: etcd-client
  userSecret: etcd-root
  store:
    type: S3
    path: backups/other
  serviceAccountName: with-access-to-the-bucket
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdBackup
metadata:
  name: with-google
spec:
  cluster: db
  serviceAccountName: backups
  store: {type: GCS, path: backups/etcd, workloadIdentity: true, ca: {secret: company-ca}}
