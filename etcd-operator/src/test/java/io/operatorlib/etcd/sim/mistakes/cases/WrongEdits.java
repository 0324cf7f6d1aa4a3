package io.operatorlib.etcd.sim.mistakes.cases;

import static io.operatorlib.etcd.sim.mistakes.cases.WrongEdit.ofCluster;
import static io.operatorlib.etcd.sim.mistakes.cases.WrongEdit.ofMembers;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.stream.Stream;

/** The wrong edits. Each field of the spec needs one. Fields share an edit where the operator treats them as one setting. */
public final class WrongEdits {
    private static final String SCRIPT = "command: [sh, '-c', 'trap exit TERM; sleep 3600 & wait $!']";
    private static final String UNSCHEDULABLE = "Unschedulable|nodes are available";

    /** A real scheduler reports a claim without a volume. The test kit binds the pod, which then waits for the mount. */
    private static final String UNBOUND = "PersistentVolumeClaim|the volume ";

    /** It is wrong only for a cluster with more than 16 MiB of data. */
    static final WrongEdit SMALL_QUOTA = ofMembers(
                    "quota-below-data", Fate.EDIT_REFUSED, "options: {quotaBackendBytes: '%s'}", "16777216", "50331648")
            .namedBy("quotaBackendBytes");

    /** The edits that the API server stores. */
    public static final List<WrongEdit> STORED = Stream.of(ofEtcd(), ofPods(), ofAccess(), ofOperations())
            .flatMap(List::stream)
            .toList();

    /** The edits that the schema rejects. The operator never sees them, so the state of the cluster does not matter. */
    public static final List<JsonObject> REJECTED = Stream.of(
                    "size: 30",
                    "version: '3.6'",
                    "upgradePath: ['3.5']",
                    "options: {maxTxnOps: 0}",
                    "options: {snapshotCount: 1}",
                    "options: {heartbeatIntervalMillis: 1000}",
                    "options: {electionTimeoutMillis: 100}",
                    "scheduling: {antiAffinity: Always}",
                    "scheduling: {nodeGoneAfterSeconds: 5}",
                    "pod: {ids: Random}",
                    "legacyDefaults: 'yes'",
                    "tls: {clients: Required, peers: Members}",
                    "maintenance: {corruptionCheck: {intervalSeconds: 1}}")
            .map(fields -> Json.parse("{" + fields + "}"))
            .toList();

    private WrongEdits() {}

    private static List<WrongEdit> ofEtcd() {
        return List.of(
                ofCluster("size-one", Fate.APPLIED, "size: %s", "1", "3"),
                ofMembers("version-unsafe", Fate.EDIT_REFUSED, "version: '%s'", "3.5.4", "3.6.19"),
                ofMembers(
                        "repository-typo",
                        Fate.NEVER_STARTED,
                        "repository: '%s'",
                        "example.com/ectd",
                        "example.com/etcd"),
                ofMembers(
                        "image-typo",
                        Fate.NEVER_STARTED,
                        "image: '%s:v" + Case.VERSION + "'",
                        "example.com/ectd",
                        "example.com/etcd"),
                ofMembers(
                                "two-kinds-of-token",
                                Fate.EDIT_REFUSED,
                                "options: {signedTokens: true, flags: {auth-token: '%s'}}",
                                "simple",
                                "")
                        .namedBy("signedTokens"),
                ofMembers("flag-typo", Fate.EDIT_REFUSED, "options: {flags: {%s: warn}}", "log-levle", "log-level"),
                ofMembers(
                        "flag-value",
                        Fate.CRASHING,
                        "options: {flags: {cipher-suites: %s}}",
                        "ECDHE-RSA-AES128-GCM-SHA256",
                        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"),
                SMALL_QUOTA,
                ofMembers(
                                "request-size",
                                Fate.EDIT_REFUSED,
                                "options: {maxRequestBytes: '%s'}",
                                "2000000000",
                                "2097152")
                        .namedBy("maxRequestBytes"),
                ofMembers(
                                "compaction-mode",
                                Fate.EDIT_REFUSED,
                                "options: {autoCompactionMode: %s, autoCompactionRetention: 30m}",
                                "revision",
                                "periodic")
                        .withMarks("mode=revision", "mode=periodic")
                        .namedBy("autoCompactionRetention"),
                ofMembers(
                                "class-typo",
                                Fate.NEVER_SCHEDULED,
                                "storage: {persistent: {size: 1Gi, storageClassName: %s, retention: Delete}}",
                                "fsat",
                                Testbed.STORAGE_CLASS)
                        .namedBy("fsat|" + UNBOUND + "data"),
                ofMembers(
                                "storage-small",
                                Fate.EDIT_REFUSED,
                                "storage: {persistent: null, emptyDir: {sizeLimit: %s}}",
                                "7Mi",
                                "7Gi")
                        .namedBy("storage"),
                ofCluster(
                                "claim-label",
                                Fate.EDIT_REFUSED,
                                "storage: {persistent: {labels: {'%s': shop}, annotations: {'%s': shop}}}",
                                "cost center",
                                "cost-center")
                        .after("storage: {persistent: {size: 1Gi}}"));
    }

    private static List<WrongEdit> ofPods() {
        return List.of(
                ofMembers(
                        "request-above-limit",
                        Fate.POD_REFUSED,
                        "resources: {requests: {memory: %s}, limits: {memory: 1Gi}}",
                        "300Gi",
                        "300Mi"),
                ofMembers(
                        "label-invalid",
                        Fate.POD_REFUSED,
                        "pod: {labels: {team: '%s'}}",
                        "shop and web",
                        "shop-and-web"),
                ofMembers(
                        "annotation-invalid",
                        Fate.POD_REFUSED,
                        "pod: {annotations: {'%s': shop}}",
                        "cost center",
                        "cost-center"),
                ofMembers(
                        "priority-policy",
                        Fate.POD_REFUSED,
                        "scheduling: {priorityClassName: %s}",
                        PodPolicy.RESERVED_CLASS,
                        "system-cluster-critical"),
                ofCluster(
                                "node-typo",
                                Fate.NEVER_SCHEDULED,
                                "scheduling: {nodeSelector: {%s}}",
                                "'kubernetes.io/hostname': ndoe",
                                "'kubernetes.io/os': linux")
                        .withMarks("ndoe", "linux")
                        .namedBy(UNSCHEDULABLE),
                ofMembers("pool-typo", Fate.APPLIED, """
                    scheduling: {tolerations: [{key: %s, operator: Exists}],
                      topologySpreadConstraints: [{maxSkew: 1, topologyKey: %s, whenUnsatisfiable: ScheduleAnyway}],
                      affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
                        {weight: 1, preference: {matchExpressions: [{key: %s, operator: Exists}]}}]}}},
                    pod: {imagePullSecrets: [{name: %s}]}""", "db-polo", "db-pool"),
                ofCluster(
                                "template-reserved",
                                Fate.EDIT_REFUSED,
                                template("%s: true"),
                                "hostNetwork",
                                "shareProcessNamespace")
                        .withMarks("hostNetwork", "shareProcessNamespace"),
                ofMembers(
                        "mount-missing",
                        Fate.NEVER_STARTED,
                        template(
                                "volumes: [{name: extra, configMap: {name: %s}}], containers: [{name: etcd, volumeMounts: [{name: extra, mountPath: '/extra'}]}]"),
                        "tunnig",
                        Testbed.CONFIG_MAP),
                ofMembers(
                        "variable-missing",
                        Fate.NEVER_STARTED,
                        template(
                                "containers: [{name: etcd, env: [{name: GOGC, valueFrom: {configMapKeyRef: {name: %s, key: percent}}}]}]"),
                        "tunnig",
                        Testbed.CONFIG_MAP),
                sidecar("sidecar-typo", "image: 'registry.invalid/%s:1.37', " + SCRIPT, "busybux", "busybox"),
                sidecar("sidecar-crash", "image: 'busybox:1.37', " + SCRIPT.replace("sleep", "%s"), "slepe", "sleep"),
                sidecar(
                                "sidecar-probe",
                                "image: 'busybox:1.37', " + SCRIPT + "%s",
                                ", readinessProbe: {httpGet: {port: 9, path: '/helath'}}",
                                "")
                        .withMarks("helath", ""));
    }

    private static List<WrongEdit> ofAccess() {
        return List.of(
                ofCluster(
                                "tls-secret-missing",
                                Fate.NOT_SECURED,
                                "tls: {clients: Optional%s}",
                                ", secrets: {server: cetrs, peer: cetrs, client: cetrs, layout: CertManager}, updates: Validated",
                                "")
                        .withMarks("cetrs", "--cert-file")
                        .namedBy("cetrs"),
                ofCluster(
                        "tls-name-invalid",
                        Fate.EDIT_REFUSED,
                        "tls: {clients: Optional, requireClientCertificate: false, extraNames: ['%s'], clusterDomain: '%s'}",
                        "https://example.com",
                        "example.com"),
                ofCluster("login-missing", Fate.REPORTED, "userSecret: %s", "roto", Testbed.ROOT_SECRET),
                ofCluster(
                                "password-missing",
                                Fate.NOT_SECURED,
                                "authentication: {enabled: true, users: [{name: shop, secret: %s, permissions: [{prefix: shop, access: Read}]}]}",
                                "roto",
                                Testbed.ROOT_SECRET)
                        .after("userSecret: " + Testbed.ROOT_SECRET),
                ofCluster(
                                "service-type",
                                Fate.EDIT_REFUSED,
                                "clientService: {type: %s, nodePort: 32379, loadBalancerSourceRanges: ['10.0.0.0/8']}",
                                "ClusterIP",
                                "LoadBalancer")
                        .namedBy("clientService"),
                ofCluster(
                        "service-label",
                        Fate.REPORTED,
                        "clientService: {labels: {'%s': shop}, annotations: {'%s': shop}}",
                        "cost center",
                        "cost-center"));
    }

    private static List<WrongEdit> ofOperations() {
        return List.of(
                ofCluster("paused", Fate.PAUSED, "paused: %s", "true", "false").namedBy("paused"),
                ofCluster(
                        "legacy-field", Fate.EDIT_REFUSED, "legacy: {pod: {%s: any}}", "busyboxImgae", "busyboxImage"),
                ofCluster(
                                "budget-large",
                                Fate.EDIT_REFUSED,
                                "disruptionBudget: {enabled: true, maxUnavailable: %s}",
                                "3",
                                "0")
                        .namedBy("maxUnavailable"),
                ofCluster("backup-missing", Fate.REPORTED, "version: '3.6.19', upgradeBackup: '%s'", "nigthly", "")
                        .after("upgradeBackup: ''"), // a revert that omits the field would keep the name
                ofCluster(
                        "time-zone",
                        Fate.EDIT_REFUSED,
                        "maintenance: {defragmentation: {window: {start: '01:00', end: '02:00', days: [Sunday], timeZone: '%s'}}}",
                        "Europe/Berlni",
                        "Europe/Berlin"),
                ofCluster("switches", Fate.APPLIED, """
                    deletionProtection: %s, maintenance: {compactWhenFull: %s,
                      defragmentation: {automatic: %s, minimumGain: 1Ti}, corruptionCheck: {enabled: %s, replace: %s}}""", "false", "true"),
                ofCluster("request-typo", Fate.APPLIED, "maintenance: {requests: {%s}}", """
                    replaceMember: bd-0, moveLeaderTo: bd-0, moveLeaderAt: '2999-01-01T00:00:00Z',
                    restartAt: '2999-01-01T00:00:00Z', defragmentAt: '2999-01-01T00:00:00Z'""", ""),
                ofCluster("seed-store", Fate.NOT_RESTORED, "restoreFrom: {%s}", """
                    cluster: other, snapshot: 'other.db', optional: false, requireMarker: true, serviceAccountName: default,
                    store: {type: S3, path: 'other/etcd', secret: root, endpoint: 'https://store.invalid', forcePathStyle: true,
                      region: other, workloadIdentity: false, ca: {configMap: tuning, secret: '', key: percent},
                      proxy: 'http://proxy.invalid:3128', noProxy: other, serverSideEncryption: 'aws:kms', kmsKeyId: other}""", "")
                        .namedBy("(?i)snapshot"),
                ofCluster("seed-target", Fate.NOT_RESTORED, "restoreFrom: {%s}", """
                    volume: {claimName: backups}, encryption: {secret: keys},
                    to: {time: '2030-12-24T14:07:30Z', revision: 7, latest: true, acceptUnproven: true}""", "")
                        .namedBy("restoreFrom.to"),
                ofCluster("seed-volume", Fate.NOT_RESTORED, "restoreFrom: {%s}", """
                    volume: {claimName: bakcups, path: other}, file: other,
                    pod: {labels: {team: other}, annotations: {team: other}, imagePullSecrets: [{name: other}], ids: Platform,
                      resources: {limits: {memory: 1Gi}}, template: {spec: {shareProcessNamespace: true}}}""", "")
                        .namedBy("bakcups|" + UNBOUND + "snapshots"));
    }

    private static WrongEdit sidecar(String name, String fields, String wrong, String meant) {
        return ofMembers(
                        name, Fate.NEVER_READY, template("containers: [{name: shipper, " + fields + "}]"), wrong, meant)
                .namedBy("shipper");
    }

    private static String template(String fields) {
        return "pod: {template: {spec: {" + fields + "}}}";
    }
}
