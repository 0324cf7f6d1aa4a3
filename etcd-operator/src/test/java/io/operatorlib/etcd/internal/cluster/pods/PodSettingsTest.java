package io.operatorlib.etcd.internal.cluster.pods;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.etcd.internal.restore.seed.SnapshotData;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What users can set in the pods of members and of restores, what they cannot, and which edits replace a pod. */
final class PodSettingsTest {
    private static final String TEMPLATE =
            "template: {spec: {serviceAccountName: etcd, securityContext: {runAsUser: 7},"
                    + " volumes: [{name: tmp, emptyDir: {}}], initContainers: [{name: warm, image: w}], containers: ["
                    + "{name: agent, image: a, volumeMounts: [{name: data, mountPath: '/data', readOnly: true}]},"
                    + "{name: etcd, env: [{name: GOGC, value: '50'}], securityContext: {runAsGroup: 8},"
                    + " volumeMounts: [{name: tmp, mountPath: '/tmp'}]}]}}";
    private static final String OWN_TLS = "tls: {clients: Required, secrets: {server: s, peer: p, client: c}}";

    private static ClusterSpec spec(String fields) {
        return Codec.SHARED.decode(ClusterSpec.class, Json.parse("{size: 3, version: '3.6.18', " + fields + "}"));
    }

    private static MemberTemplate template(String fields) {
        return MemberTemplate.of(spec(fields), Optional.empty());
    }

    /** The pod of a seed member, from a template and a source that were stored. */
    private static V1Pod pod(String fields) {
        var spec = spec(fields);
        var data = new SnapshotData(Optional.of("operator"), Instant.EPOCH);
        assertThat(SpecCheck.settingsProblem(spec).or(() -> data.problem(spec))).isEmpty();
        assertThat(data.matches(data.source(spec), spec)).isTrue();
        var seen = new ClusterFixture("{'size':3,'version':'3.6.18'}").seen();
        var stored = MemberTemplate.parse(template(fields).json());
        return new MemberPod(seen, BootstrapRecord.of(seen, List.of("db-a"), "t", stored, data.source(spec)), data)
                .seed("db-a");
    }

    private static V1Container etcd(V1Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(container -> container.getName().equals("etcd"))
                .findFirst()
                .orElseThrow();
    }

    private static JsonElement json(Object model) {
        return Codec.SHARED.encode(model);
    }

    @Test
    void theTemplateIsMergedOverTheOperatorsPod() {
        var pod = pod("pod: {" + TEMPLATE + "}");

        assertThat(pod.getSpec().getServiceAccountName()).isEqualTo("etcd");
        assertThat(pod.getSpec().getSecurityContext().getRunAsUser()).isEqualTo(7);
        assertThat(pod.getSpec().getSecurityContext().getRunAsNonRoot()).isTrue();
        assertThat(pod.getSpec().getContainers())
                .extracting(V1Container::getName)
                .containsExactly("agent", "etcd");
        assertThat(etcd(pod).getEnv()).extracting(V1EnvVar::getName).contains("GOGC", "POD_IP");
        assertThat(etcd(pod).getArgs()).isEqualTo(etcd(pod("paused: false")).getArgs());
        assertThat(pod.getMetadata().getAnnotations()).containsEntry(Containers.DEFAULT, "etcd");
        assertThat(PodView.of(pod).gated()).isTrue();
    }

    @Test
    void theIdsCanBeLeftToThePlatformAndAnEmptyContextChangesNothing() {
        assertThat(json(pod("pod: {ids: Platform}").getSpec().getSecurityContext()))
                .isEqualTo(Json.parse("{runAsNonRoot: true, fsGroupChangePolicy: OnRootMismatch,"
                        + " seccompProfile: {type: RuntimeDefault}}"));
        assertThat(pod("pod: {template: {spec: {securityContext: {}}}}")
                        .getSpec()
                        .getSecurityContext()
                        .getRunAsUser())
                .isEqualTo(65532);
    }

    @Test
    void aRestoreFollowsItsClusterAndHasItsOwnSettings() {
        var pod = pod("resources: {limits: {cpu: 2, memory: 1Gi}}, pod: {labels: {a: cluster, b: cluster}, " + TEMPLATE
                + "}, restoreFrom: {to: {latest: true}, volume: {claimName: v}, pod: {labels: {b: own, app: own}, template: {spec: {"
                + "initContainers: [{name: fetch-snapshot, env: [{name: A, value: b}]}]}}}}");
        var steps = pod.getSpec().getInitContainers();

        assertThat(steps).extracting(V1Container::getName).startsWith("warm").containsSequence(InitialData.STEPS);
        assertThat(steps.subList(1, 4)).allSatisfy(step -> {
            assertThat(json(step.getResources().getLimits())).isEqualTo(Json.parse("{cpu: '2', memory: 1Gi}"));
            assertThat(step.getSecurityContext().getRunAsGroup()).isEqualTo(8);
        });
        assertThat(steps.get(1).getEnv()).extracting(V1EnvVar::getName).contains("A");
        assertThat(pod.getSpec().getVolumes())
                .extracting(V1Volume::getName)
                .doesNotHaveDuplicates()
                .containsAll(steps.get(1).getVolumeMounts().stream()
                        .map(V1VolumeMount::getName)
                        .toList());
        assertThat(pod.getMetadata().getLabels())
                .containsEntry("a", "cluster")
                .containsEntry("b", "own")
                .containsEntry("app", "etcd");
        assertThat(pod.getMetadata().getAnnotations()).containsEntry("sidecar.istio.io/nativeSidecar", "true");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {}                                    | {}                           | {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 384Mi}}
            {limits: {cpu: 20m, memory: 128Mi}}   | {}                           | {requests: {cpu: 20m, memory: 384Mi}, limits: {cpu: 20m, memory: 384Mi}}
            {requests: {memory: 4Gi}}             | {}                           | {requests: {cpu: 100m, memory: 4Gi}, limits: {memory: 4Gi}}
            {limits: {cpu: 2}}                    | {limits: {memory: '0.5Gi'}}  | {limits: {memory: '536870912'}}
            """)
    void theProgramOfARestoreHasValidResourcesAndEnoughMemory(String cluster, String own, String expected) {
        var pod = pod("resources: " + cluster
                + ", restoreFrom: {to: {latest: true}, volume: {claimName: v}, pod: {resources: " + own + "}}");

        assertThat(json(pod.getSpec().getInitContainers().get(0).getResources()))
                .isEqualTo(Json.parse(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            container: []                                              | container is not a field: did you mean containers?
            hostname: a                                                | hostname cannot be set
            hostNetwork: true                                          | hostNetwork cannot be set
            restartPolicy: Never                                       | restartPolicy cannot be set
            nodeName: a                                                | nodeName cannot be set
            schedulingGates: [{name: a}]                               | schedulingGates cannot be set
            tolerations: [{key: a}]                                    | tolerations cannot be set: use spec.scheduling
            terminationGracePeriodSeconds: 1                           | terminationGracePeriodSeconds must be at least 30
            dnsPolicy: Default                                         | dnsPolicy cannot be Default
            $patch: replace                                            | $patch cannot be set
            volumes: [{$patch: replace}]                               | volumes.$patch cannot be set
            volumes: [{name: data, emptyDir: {}}]                      | volumes[data] cannot be set
            containers: [{name: etcd, $patch: delete}]                 | containers[etcd].$patch cannot be set
            containers: [{name: etcd, image: a}]                       | containers[etcd].image cannot be set
            containers: [{name: etcd, args: [a]}]                      | containers[etcd].args cannot be set
            containers: [{name: etcd, livenessProbe: {periodSeconds: 1}}] | containers[etcd].livenessProbe cannot be set
            containers: [{name: etcd, resources: {limits: {cpu: 1}}}]  | containers[etcd].resources cannot be set: use spec.resources
            containers: [{name: etcd, envFrom: [{prefix: A}]}]         | containers[etcd].envFrom cannot be set
            containers: [{name: etcd, env: [{name: ETCD_NAME}]}]       | containers[etcd].env[ETCD_NAME] is the flag name of etcd: the operator
            containers: [{name: etcd, env: [{name: ETCD_LOG_LEVEL}]}]  | containers[etcd].env[ETCD_LOG_LEVEL] is the flag log-level of etcd: set it in spec.options.flags
            containers: [{name: etcd, env: [{name: ETCD_CONFIG_FILE}]}] | containers[etcd].env[ETCD_CONFIG_FILE] is the flag config-file
            containers: [{name: etcd, volumeMounts: [{name: a, mountPath: '/var/lib/etcd/data'}]}] | containers[etcd].volumeMounts[/var/lib/etcd/data] cannot be set
            containers: [{name: etcd, volumeMounts: [{name: a, mountPath: '/a'}]}] | containers[etcd].volumeMounts[/a] needs the name of one of spec.volumes
            containers: [{name: etcd, env: [{name: JOIN_STATE}]}]      | containers[etcd].env[JOIN_STATE] cannot be set
            containers: [{name: ectd}]                                 | containers[ectd] is a new container, and needs an image
            containers: [{name: a, image: a, ports: [{containerPort: 2379}]}] | containers[a] has the port 2379
            containers: [{name: a, image: a, volumeMounts: [{name: data, mountPath: '/a'}]}] | containers[a] mounts the data while etcd runs
            initContainers: [{name: fetch-snapshot}]                   | initContainers[fetch-snapshot] is a new container
            """)
    void whatWouldBreakEtcdIsRefusedByName(String fields, String problem) {
        assertThat(SpecCheck.settingsProblem(spec("pod: {template: {spec: {" + fields + "}}}"))
                        .orElseThrow())
                .startsWith("spec.pod.template.spec." + problem);
    }

    @Test
    void aRunningClusterKeepsItsPodsWhileTheTemplateIsInvalid() {
        var cluster =
                new ClusterFixture("{'size':3,'version':'3.6.18'}").formed().known();
        var before = cluster.steps();
        cluster.edited("{'size':3,'version':'3.6.18','pod':{'template':{'spec':{'volume':[]}}}}");
        assertThat(cluster.steps()).isEqualTo(before);

        cluster.edited("{'size':3,'version':'3.6.18','pod':{'template':{'spec':{'volume':[{'name':'a'}]}}}}");
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("False EditRefused");
        assertThat(cluster.message("SpecAccepted")).contains("did you mean volumes?");
        assertThat(cluster.steps()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tls: {clients: Required}",
                OWN_TLS,
                "version: '3.5.30', storage: {persistent: {size: 1Gi}}, " + OWN_TLS
            })
    void everyFlagAndEveryVolumeOfTheOperatorIsRefused(String fields) {
        var pod = pod(fields);
        for (String argument : etcd(pod).getArgs()) {
            String flag = argument.substring(2, argument.indexOf('='));
            assertThat(SpecCheck.settingsProblem(spec("options: {flags: {" + flag + ": a}}"))
                            .orElseThrow())
                    .contains(flag + " cannot be set");
        }
        for (var volume : pod.getSpec().getVolumes()) {
            assertThat(SpecCheck.settingsProblem(
                            spec("pod: {template: {spec: {volumes: [{name: " + volume.getName() + "}]}}}")))
                    .isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "repository: ''",
                "image: ''",
                "image: '', repository: ''",
                "resources: {}",
                "scheduling: {}",
                "storage: {}",
                "scheduling: {affinity: {}, priorityClassName: '', tolerations: [], nodeSelector: {}}",
                "scheduling: {affinity: {nodeAffinity: {}, podAntiAffinity: {}}, antiAffinity: Preferred}",
                "options: {flags: {log-level: ''}}",
                "userSecret: '', upgradeBackup: ''",
                "restoreFrom: {}",
                "restoreFrom: {store: {path: ''}, volume: {claimName: ''}, snapshot: '', file: '', cluster: '', pod: {}}",
                "pod: {template: {}, labels: {}, imagePullSecrets: [{name: ''}]}"
            })
    void anEmptyValueIsNotSet(String fields) {
        assertThat(json(pod(fields).getSpec()))
                .isEqualTo(json(pod("paused: false").getSpec()));
        assertThat(MemberChange.between(template("paused: false"), template(fields)))
                .isEqualTo(MemberChange.NONE);
        assertThat(spec(fields).userSecret()).isNull();
        assertThat(spec(fields).upgradeBackup()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            restoreFrom: {snapshot: 'a.db'}                                    | are missing
            restoreFrom: {volume: {claimName: a}, store: {type: S3, path: a}}  | are both set
            restoreFrom: {volume: {claimName: a}, pod: {template: {spec: {hostname: a}}}} | spec.restoreFrom.pod.template.spec.hostname cannot
            """)
    void valuesThatAreSetAreStillChecked(String fields, String problem) {
        var spec = spec(fields);
        var data = new SnapshotData(Optional.empty(), Instant.EPOCH);

        assertThat(SpecCheck.settingsProblem(spec).or(() -> data.problem(spec)).orElseThrow())
                .contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            pod: {}                       | pod: {labels: {a: b}, ids: Fixed, template: {spec: {}}} | NONE
            pod: {}                       | pod: {ids: Platform}                                    | POD
            pod: {}                       | pod: {template: {spec: {serviceAccountName: a}}}        | POD
            pod: {}                       | options: {flags: {log-level: warn}}                     | POD
            options: {flags: {memory-mlock: 'true'}} | options: {flags: {experimental-memory-mlock: 'true'}} | NONE
            options: {flags: {log-level: warn}}      | version: '3.7.5', options: {flags: {log-level: warn}} | IMAGE
            version: '3.5.30', options: {flags: {memory-mlock: 'true'}} | options: {flags: {memory-mlock: 'true'}} | POD
            OWN_TLS                       | version: '3.7.5', OWN_TLS                               | POD
            OWN_TLS                       | version: '3.5.30', OWN_TLS                              | POD
            """)
    void anEditReplacesThePodIfThePodWouldDiffer(String before, String after, MemberChange change) {
        var has = MemberTemplate.parse(
                template(before.replace("OWN_TLS", OWN_TLS)).json());

        assertThat(MemberChange.between(has, template(after.replace("OWN_TLS", OWN_TLS))))
                .isEqualTo(change);
    }

    @Test
    void theTemplateOfAnEarlierReleaseMakesTheSameMembers() {
        var stored = MemberTemplate.parse(
                "{'version':'3.6.18','scheduling':{'priorityClassName':''},'pod':{'labels':{'a':'b'}}}");

        assertThat(stored.differences(
                        template("scheduling: {affinity: {}, priorityClassName: ''}, pod: {labels: {a: b}}")))
                .isEmpty();
    }
}
