# Together, these clusters set every field of the spec. Only db runs: the other fields exclude its own, or need other systems.
apiVersion: v1
kind: Secret
metadata: {name: root}
stringData: {username: root, password: for-this-test}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata: {name: db}
spec:
  size: 1
  version: ETCD_VERSION
  repository: mirror.example/etcd
  storage: {persistent: {size: 1Gi, retention: Delete}}
  resources: {requests: {cpu: 10m}, limits: {memory: 1Gi}}
  scheduling:
    antiAffinity: Preferred
    tolerations: [{key: dedicated, operator: Exists}]
    topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]
    nodeGoneAfterSeconds: 600
  options:
    quotaBackendBytes: 256Mi
    maxRequestBytes: 2Mi
    maxTxnOps: 256
    snapshotCount: 5000
    heartbeatIntervalMillis: 150
    electionTimeoutMillis: 1500
    autoCompactionMode: periodic
    autoCompactionRetention: 30m
    flags: {log-level: warn}
  pod:
    labels: {team: storage}
    annotations: {note: kept}
    imagePullSecrets: [{name: mirror}]
    ids: Fixed
    template: {spec: {containers: [{name: etcd, env: [{name: GOGC, value: "90"}]}]}}
  upgradePath: [3.5.21]
  tls: {clients: Required, requireClientCertificate: true, extraNames: [db.example.com], clusterDomain: cluster.local, peers: MembersOnly}
  userSecret: root
  authentication:
    enabled: true
    users: [{name: shop, secret: root, permissions: [{prefix: /shop/, access: ReadWrite}]}]
  clientService:
    type: LoadBalancer
    labels: {team: storage}
    annotations: {note: kept}
    nodePort: 30379
    loadBalancerSourceRanges: [192.0.2.0/24]
  deletionProtection: true
  disruptionBudget: {enabled: true, maxUnavailable: 1}
  maintenance:
    defragmentation:
      automatic: true
      minimumGain: 100Mi
      window: {start: "22:30", end: "23:30", days: [Friday], timeZone: Europe/Berlin}
    compactWhenFull: true
    requests: {defragmentAt: "2020-01-01T00:00:00Z", restartAt: "2020-01-01T00:00:00Z", moveLeaderAt: "2020-01-01T00:00:00Z"}
    corruptionCheck: {enabled: true, intervalSeconds: 1800, replace: false}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata: {name: from-store}
spec:
  paused: true
  size: 3
  version: ETCD_VERSION
  image: mirror.example/etcd:vETCD_VERSION
  storage: {emptyDir: {sizeLimit: 4Gi}}
  scheduling:
    nodeSelector: {pool: storage}
    affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}
    priorityClassName: high
  tls: {clients: Optional, secrets: {server: server, peer: peer, client: client, layout: CertManager}, updates: Validated}
  upgradeBackup: nightly
  maintenance: {requests: {moveLeaderTo: from-store-abcde, replaceMember: from-store-fghij}}
  restoreFrom:
    store:
      type: S3
      path: backups/db
      secret: store
      endpoint: https://store.invalid
      forcePathStyle: true
      region: eu-central-1
      workloadIdentity: false
      ca: {configMap: ca, secret: ca, key: ca.pem}
      proxy: http://proxy.invalid:3128
      noProxy: .invalid
      serverSideEncryption: aws:kms
      kmsKeyId: alias/backups
    cluster: shop/db
    snapshot: 20301224T023000.000Z-5f0c91ab.db
    serviceAccountName: restore
    optional: false
    requireMarker: false
    encryption: {secret: backup-keys}
    to: {time: "2030-12-24T14:07:30Z", revision: 7, latest: false, acceptUnproven: true}
    pod:
      labels: {team: storage}
      annotations: {note: kept}
      imagePullSecrets: [{name: mirror}]
      ids: Platform
      resources: {limits: {memory: 1Gi}}
      template: {spec: {priorityClassName: high}}
---
apiVersion: etcd.database.coreos.com/v1
kind: EtcdCluster
metadata: {name: from-volume}
spec:
  paused: true
  options: {signedTokens: true}
  size: 3
  version: ETCD_VERSION
  storage: {persistent: {size: 8Gi, storageClassName: fast, labels: {team: storage}, annotations: {note: kept}}}
  legacy: {pod: {busyboxImage: busybox}}
  legacyDefaults: false
  restoreFrom: {volume: {claimName: backups, path: etcd}, file: 2030/db.snapshot}
