apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: on-volumes
spec:
  size: 3
  disruptionBudget:
    enabled: true
    maxUnavailable: 1
  version: 3.6.18
  repository: registry.example.com/etcd
  upgradePath: [3.5.33]
  paused: false
  deletionProtection: true
  storage:
    persistent:
      size: 8Gi
      storageClassName: fast
      retention: Retain
      labels: {team: shop}
      annotations: {example.com/cost-center: "42"}
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 2Gi}
  scheduling:
    antiAffinity: Required
    nodeSelector: {disk: ssd}
    tolerations:
      - {key: dedicated, operator: Equal, value: etcd, effect: NoSchedule}
    topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {etcd_cluster: on-volumes}}
    priorityClassName: databases
    nodeGoneAfterSeconds: 600
  pod:
    labels: {team: storage}
    annotations: {sidecar.istio.io/inject: "false"}
    imagePullSecrets: [{name: registry}]
    ids: Platform
    template:
      spec:
        serviceAccountName: etcd
        containers:
          - name: etcd
            env: [{name: GOGC, value: "50"}]
  options:
    quotaBackendBytes: 4Gi
    maxRequestBytes: 1572864
    maxTxnOps: 128
    snapshotCount: 10000
    heartbeatIntervalMillis: 100
    electionTimeoutMillis: 1000
    autoCompactionMode: periodic
    autoCompactionRetention: 1h
    signedTokens: true
    flags: {log-level: warn, corrupt-check-time: 4h}
  tls:
    clients: Required
    secrets: {server: db-members, peer: db-peers, client: db-operator, layout: CertManager}
    requireClientCertificate: true
    extraNames: [etcd.example.com, 192.0.2.7]
    clusterDomain: cluster.local
    peers: MembersOnly
    updates: Validated
  clientService:
    type: LoadBalancer
    labels: {team: storage}
    annotations: {external-dns.alpha.kubernetes.io/hostname: etcd.example.com}
    nodePort: 32379
    loadBalancerSourceRanges: [10.0.0.0/8]
  maintenance:
    defragmentation:
      automatic: true
      minimumGain: 500Mi
      window: {start: "22:30", end: "04:00", days: [Friday, Saturday], timeZone: Europe/Berlin}
    compactWhenFull: true
    corruptionCheck: {enabled: true, intervalSeconds: 3600, replace: true}
    requests:
      defragmentAt: "2030-12-24T02:30:00Z"
      restartAt: "2030-12-24T03:00:00Z"
      moveLeaderAt: "2030-12-24T03:30:00Z"
      moveLeaderTo: on-volumes-x2x4z
      replaceMember: on-volumes-b7kq9
  userSecret: etcd-root
  upgradeBackup: nightly
  authentication:
    enabled: true
    users:
      - name: shop
        secret: shop-etcd
        permissions:
          - {prefix: /shop/, access: ReadWrite}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: in-pods
spec:
  size: 3
  version: 3.6.18
  image: registry.example.com/etcd:v3.6.18-hardened
  legacyDefaults: false
  tls: {clients: Disabled}
  storage:
    emptyDir:
      sizeLimit: 4Gi
  scheduling:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
            - matchExpressions:
                - {key: disk, operator: In, values: [ssd]}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: restored
spec:
  size: 3
  version: 3.6.18
  tls: {clients: Required}
  restoreFrom:
    store:
      type: S3
      path: backups/etcd
      secret: s3-credentials
    cluster: shop/db
    snapshot: 20301224T023000.000Z.db
    optional: false
    requireMarker: true
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: restored-by-hand
spec:
  size: 3
  version: 3.6.18
  tls: {clients: Required}
  restoreFrom:
    volume:
      claimName: backups
      path: etcd
    file: 2030/by-hand.db
    pod:
      labels: {team: backups}
    serviceAccountName: with-access-to-the-bucket
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: with-google
spec:
  size: 3
  version: 3.6.18
  tls: {clients: Required}
  restoreFrom:
    serviceAccountName: backups
    store: {type: GCS, path: backups/etcd, workloadIdentity: true, ca: {secret: company-ca}}
    to: {latest: true}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: to-time
spec:
  size: 3
  version: 3.6.18
  tls: {clients: Required}
  restoreFrom:
    store: {type: S3, path: backups/etcd, secret: s3-credentials}
    encryption: {secret: backup-keys}
    to: {time: "2030-12-24T14:07:30Z"}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: to-revision
spec:
  size: 3
  version: 3.6.18
  tls: {clients: Required}
  restoreFrom:
    store: {type: S3, path: backups/etcd, secret: s3-credentials}
    encryption: {secret: backup-keys}
    to: {revision: 48213}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata:
  name: to-latest
spec:
  size: 3
  version: 3.6.18
  tls: {clients: Required}
  restoreFrom:
    store: {type: S3, path: backups/etcd, secret: s3-credentials}
    encryption: {secret: backup-keys}
    to: {latest: true, acceptUnproven: false}
