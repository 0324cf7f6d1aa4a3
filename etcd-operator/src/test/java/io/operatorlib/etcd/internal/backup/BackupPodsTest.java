package io.operatorlib.etcd.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pods of backups under policies and in a service mesh. */
final class BackupPodsTest {
    private static final String ONCE = "{'cluster':'db'," + BackupFixture.S3 + "}";

    private static V1PodTemplateSpec template(BackupFixture backup) {
        return backup.created().getSpec().getTemplate();
    }

    private static V1Pod pod(String json) {
        return Codec.SHARED.decode(V1Pod.class, Json.parse(json));
    }

    @Test
    void podsHaveLabelsForNetworkPoliciesAndNotThoseOfMembers() {
        assertThat(template(new BackupFixture(ONCE)).getMetadata().getLabels())
                .containsEntry("app.kubernetes.io/name", "etcd")
                .containsEntry("app.kubernetes.io/instance", "db")
                .containsEntry("app.kubernetes.io/component", "backup")
                .containsEntry("app", "etcd-backup")
                .hasSize(4);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: proxy, image: p}, {name: etcd-operator, image: o} | proxy | o
            {name: proxy, image: p}, {name: manager, image: o}       | manager | o
            {name: manager, image: o}                                | none  | o
            {name: proxy, image: p}, {name: manager, image: o}       | none  | ''
            """)
    void theOperatorsImageIsNeverThatOfASidecar(String containers, String marked, String image) {
        var pod = pod("{metadata: {annotations: {'kubectl.kubernetes.io/default-container': " + marked
                + "}}, spec: {containers: [" + containers + "]}}");

        assertThat(OperatorImage.Running.of(pod).image()).isEqualTo(image);
    }

    @Test
    void theEndOfASidecarIsNotTheResult() {
        var pod = BackupPod.of(pod("{status: {containerStatuses: [{name: proxy, state: {terminated: {message: bye}}},"
                + " {name: snapshot, state: {waiting: {reason: ContainerCreating}}}]}}"));

        assertThat(pod.ended()).isFalse();
        assertThat(pod.started()).isFalse();
    }

    private static final String PLACED = """
            {size: 3, resources: {limits: {cpu: 2, memory: 8Gi}},
             scheduling: {nodeSelector: {pool: db}, tolerations: [{key: db}], priorityClassName: high, affinity: {
               nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{}]}},
               podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: node}]}}},
             pod: {ids: Platform, imagePullSecrets: [{name: registry}],
               labels: {team: a, app: etcd, 'app.kubernetes.io/component': db},
               annotations: {mesh: 'no', 'container.apparmor.security.beta.kubernetes.io/etcd': a},
               template: {spec: {serviceAccountName: etcd, securityContext: {fsGroup: 7},
                 containers: [{name: agent, image: a}, {name: etcd, securityContext: {runAsUser: 8}}]}}}}""";

    private static String withPod(String pod) {
        return "{'cluster':'db'," + BackupFixture.S3 + ",'pod':" + pod + "}";
    }

    @Test
    void podsFollowWhatLetsTheMembersRunAndNothingOfEtcd() {
        var template = template(new BackupFixture(ONCE).cluster(PLACED));
        var spec = Codec.SHARED.encodeObject(template.getSpec());

        assertThat(template.getMetadata().getLabels())
                .containsEntry("team", "a")
                .containsEntry("app", "etcd-backup")
                .containsEntry("app.kubernetes.io/component", "backup");
        assertThat(template.getMetadata().getAnnotations())
                .containsEntry("mesh", "no")
                .containsEntry("sidecar.istio.io/nativeSidecar", "true")
                .noneSatisfy((key, _) -> assertThat(key).contains("apparmor"));
        assertThat(spec.asMap()).containsAllEntriesOf(Json.parse("""
                {nodeSelector: {pool: db}, tolerations: [{key: db}], priorityClassName: high,
                 imagePullSecrets: [{name: registry}], serviceAccountName: nightly-backup,
                 affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{}]}}},
                 securityContext: {runAsNonRoot: true, fsGroup: 7, fsGroupChangePolicy: OnRootMismatch,
                   seccompProfile: {type: RuntimeDefault}}}""").asMap());
        assertThat(template.getSpec().getContainers())
                .singleElement()
                .satisfies(program ->
                        assertThat(program.getSecurityContext().getRunAsUser()).isEqualTo(8));
    }

    @Test
    void theSettingsOfTheBackupComeLast() {
        var template = template(new BackupFixture(withPod("{labels: {team: b, app: b}, ids: Fixed, template: {spec: {"
                        + "tolerations: [{key: backups}], nodeSelector: {$patch: delete}}}}"))
                .cluster(PLACED));

        assertThat(template.getMetadata().getLabels())
                .containsEntry("team", "b")
                .containsEntry("app", "etcd-backup");
        assertThat(template.getSpec().getSecurityContext().getRunAsUser()).isEqualTo(65532);
        assertThat(template.getSpec().getTolerations().get(0).getKey()).isEqualTo("backups");
        assertThat(template.getSpec().getNodeSelector()).isNullOrEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                            | {} | {requests: {cpu: 50m, memory: 192Mi}, limits: {memory: 384Mi}}
            {limits: {cpu: 2, memory: 8Gi}}               | {} | {requests: {cpu: 50m, memory: 192Mi}, limits: {cpu: "2", memory: 384Mi}}
            {limits: {cpu: 20m, ephemeral-storage: 1Gi}}  | {} | {requests: {cpu: 20m, memory: 192Mi}, limits: {cpu: 20m, memory: 384Mi, ephemeral-storage: 1Gi}}
            {limits: {cpu: 4, memory: 8Gi}, requests: {cpu: 4, memory: 8Gi}} | {} | {requests: {cpu: "1", memory: 384Mi}, limits: {cpu: "1", memory: 384Mi}}
            {limits: {cpu: 2}}                            | {limits: {memory: 1Gi}} | {limits: {memory: 1Gi}}
            """)
    void theProgramNamesTheResourcesThatTheClusterNames(String cluster, String own, String expected) {
        var backup = new BackupFixture(withPod("{resources: " + own + "}")).cluster("{resources: " + cluster + "}");

        assertThat(Codec.SHARED.encode(
                        template(backup).getSpec().getContainers().get(0).getResources()))
                .isEqualTo(Json.parse(expected));
    }

    @ParameterizedTest
    @CsvSource({"16Mi, 384Mi", "52428800, 2000Mi", "32Gi, 384Mi"})
    void theProgramGetsMemoryForTheLargestRequestThatTheClusterAccepts(String request, String memory) {
        var backup = new BackupFixture(withPod("{}")).cluster("{options: {maxRequestBytes: " + request + "}}");

        assertThat(Codec.SHARED.encode(
                        template(backup).getSpec().getContainers().get(0).getResources()))
                .isEqualTo(Json.parse("{requests: {cpu: 50m, memory: 192Mi}, limits: {memory: " + memory + "}}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            containers: [{name: proxy, image: p}]      | containers[proxy] would keep the Job from ending
            containers: [{name: snapshot, args: [a]}]  | containers[snapshot].args cannot be set
            containers: [{name: etcd}]                 | containers[etcd] is a new container
            restartPolicy: OnFailure                   | restartPolicy cannot be set
            toleration: [{key: a}]                     | toleration is not a field
            """)
    void aTemplateThatWouldBreakTheJobIsRefused(String fields, String problem) {
        var backup = new BackupFixture(withPod("{template: {spec: {" + fields + "}}}"));

        assertThat(backup.ready()).startsWith("False SpecInvalid: spec.pod.template.spec." + problem);
        assertThat(Planned.steps(backup.plan())).isEmpty();
    }

    @Test
    void anInvalidTemplateOfTheClusterIsNamed() {
        assertThat(new BackupFixture(ONCE)
                        .cluster("{pod: {template: {sepc: {}}}}")
                        .ready())
                .contains("the EtcdCluster's spec.pod.template.sepc is not a field");
    }

    @Test
    void emptyValuesAreNotSet() {
        String schedule = "{'cluster':'db'," + BackupFixture.S3 + ",'schedule':{'intervalSeconds':3600";
        var empty = new BackupFixture(schedule + ",'cron':'','timeZone':''},'volume':{'claimName':''},"
                        + "'serviceAccountName':'','userSecret':'','clientTlsSecret':'','pod':{}}")
                .cluster("{size: 3, userSecret: ''}");

        assertThat(empty.created(V1CronJob.class).orElseThrow())
                .isEqualTo(new BackupFixture(schedule + "}}")
                        .created(V1CronJob.class)
                        .orElseThrow());
        assertThat(empty.created(V1ServiceAccount.class)).isPresent();
        assertThat(new BackupFixture(ONCE.replace("}}", "},'schedule':{}}")).created())
                .isEqualTo(new BackupFixture(ONCE).created());
    }

    /** Another name would take another snapshot when the operator is upgraded. */
    @Test
    void theJobOfAnEarlierReleaseKeepsItsName() {
        String hashed = "{'cluster':'db','endpoints':[],'store':{'type':'S3','path':'a','secret':'b'}}";

        assertThat(new Gson().toJson(Codec.SHARED.decode(BackupSpec.class, Json.parse(hashed))))
                .isEqualTo(hashed.replace('\'', '"'));
    }

    /** A Job whose program has ended ten seconds after the backup was made, beside a sidecar that runs. */
    private static BackupFixture outlived(String message, String spec) {
        var backup = new BackupFixture(ONCE).job("");
        var pod = pod("{metadata: {namespace: ns, name: p, uid: u, ownerReferences: [{controller: true, uid: '"
                + backup.jobs.get(0).uid() + "'}]}, spec: {" + spec + "}, status: {phase: Running, containerStatuses: ["
                + "{name: proxy, state: {running: {}}},"
                + "{name: snapshot, state: {terminated: {finishedAt: '2029-12-31T02:35:10Z'}}}]}}");
        pod.getStatus().getContainerStatuses().get(1).getState().getTerminated().message(message);
        backup.pods.add(BackupPod.of(pod));
        return backup;
    }

    @Test
    void aJobWhoseSidecarStaysIsEndedAfterItsSnapshotAndKeepsTheResult() {
        var backup = outlived(BackupFixture.STORED, "");
        var job = new BackupFixture(ONCE).created();
        var patch = (Planned.Patch) Planned.steps(backup.plan()).get(0);
        assertThat(patch.name()).isEqualTo(job.getMetadata().getName());
        assertThat(patch.patch().toString()).contains("activeDeadlineSeconds=1", BackupFixture.STORED);

        job.getMetadata()
                .annotations(new TreeMap<>(job.getMetadata().getAnnotations()))
                .putAnnotationsItem(BackupJob.RESULT, BackupFixture.STORED);
        backup.job(job, "Failed").pods.clear();
        assertThat(backup.ready()).startsWith("True SnapshotStored: the last snapshot is etcd/ns/db/");
        assertThat(Planned.steps(backup.plan())).isEmpty();
    }

    @Test
    void aSidecarHasAMomentToEndByItself() {
        var backup = outlived(BackupFixture.STORED, "");
        backup.age = Duration.ofSeconds(11);

        assertThat(Planned.steps(backup.plan())).isEmpty();
        assertThat(backup.plan().requeueAfter()).contains(Duration.ofSeconds(4));
    }

    @Test
    void aPodWhoseSidecarStaysAfterAFailureIsEndedOnceSoThatTheJobTriesAgain() {
        var patch = (Planned.Patch) Planned.steps(outlived("no", "").plan()).get(0);

        assertThat(patch.name()).isEqualTo("p");
        assertThat(Planned.steps(outlived("no", "activeDeadlineSeconds: 1").plan()))
                .isEmpty();
    }
}
