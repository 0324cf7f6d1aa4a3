package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.FailedSteps;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.Reason;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the conditions of a cluster tell its users. */
final class ClusterConditionsTest {
    private static final String THREE = "{'size':3,'version':'3.6.18'}";

    @ParameterizedTest
    @ValueSource(strings = {"3.4.3", "3.4.21", "3.5.3", "v3.5.5"})
    void aVersionBelowTheMinimumForProductionIsRefused(String version) {
        var cluster = new ClusterFixture("{'size':3,'version':'" + version + "'}");
        assertThat(Planned.steps(cluster.plan())).isEmpty();
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("False SpecInvalid");
        assertThat(cluster.message("Ready")).contains("spec.version is " + version, "choose 3.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.22", "3.5.6", "3.6.0", "v3.7.5"})
    void aVersionForProductionIsAccepted(String version) {
        assertThat(new ClusterFixture("{'size':3,'version':'" + version + "'}").reason("SpecAccepted"))
                .isEqualTo("True Accepted");
    }

    @Test
    void aRunningClusterOfAnOldVersionIsReportedAndNotChanged() {
        var cluster =
                new ClusterFixture("{'size':3,'version':'3.5.3'}").formed().known();
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
        assertThat(cluster.reason("SettingsSafe")).isEqualTo("False UnsafeSettings");
        assertThat(cluster.message("SettingsSafe")).contains("version is 3.5.3", "3.5.6 or later");
        cluster.pods.remove("db-a");
        cluster.known();
        assertThat(cluster.steps()).as("it is repaired as any other").isNotEmpty();
        assertThat(new ClusterFixture(THREE).formed().known().reason("SettingsSafe"))
                .isEqualTo("False WeaknessNotStated");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.6.11", "3.7.5"})
    void aMemberThatRunsAnotherReleaseThanDeclaredIsReportedAndNotChanged(String release) {
        var cluster = new ClusterFixture(THREE).formed();
        var steps = cluster.known().steps();
        cluster.releases.put("db-b", release);
        assertThat(cluster.known().reason("Ready")).isEqualTo("False WrongVersion");
        assertThat(cluster.message("Ready")).contains("db-b runs etcd " + release);
        assertThat(cluster.steps()).isEqualTo(steps);
    }

    @Test
    void anInvalidEditOfARunningClusterDoesNotKeepTheOperatorFromRepairingIt() {
        var cluster = new ClusterFixture(THREE).formed();
        cluster.pods.remove("db-a");
        cluster.known().edited("{'size':3,'version':'3.5.3'}");
        assertThat(cluster.steps()).isNotEmpty();
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("False EditRefused");
    }

    @Test
    void aMemberWithANewPodDoesNotServeByTheAnswerOfItsFormerOne() {
        var cluster = new ClusterFixture(THREE).formed().known();
        Objects.requireNonNull(cluster.pods.get("db-a")).setStatus(null);
        assertThat(cluster.reason("Ready")).isEqualTo("False MemberSilent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"32Mi", "128Mi"})
    void aClusterStartsWithALargeLimitOfRequests(String limit) {
        var cluster = new ClusterFixture("{'size':3,'version':'3.6.18','options':{'maxRequestBytes':'" + limit + "'}}");
        assertThat(Planned.steps(cluster.plan())).isNotEmpty();
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("True Accepted");
    }

    @Test
    void noClusterOfEtcd34StartsWithRequestsThatItCannotReadFromItsLog() {
        String spec = "{'size':3,'version':'3.4.37','options':{'maxRequestBytes':'%s'}}";
        assertThat(new ClusterFixture(spec.formatted("9Mi")).reason("SpecAccepted"))
                .isEqualTo("True Accepted");

        var cluster = new ClusterFixture(spec.formatted("10Mi"));
        assertThat(Planned.steps(cluster.plan())).isEmpty();
        assertThat(cluster.message("SpecAccepted")).contains("at most 9Mi, or upgrade to 3.5");
    }

    @Test
    void aClusterOfEtcd34ThatRunsWithSuchRequestsGoesOnAndIsReported() {
        var cluster = new ClusterFixture("{'size':3,'version':'3.4.37','options':{'maxRequestBytes':'16Mi'}}")
                .formed()
                .known();
        assertThat(cluster.reason("SettingsSafe")).isEqualTo("False UnsafeSettings");
        assertThat(cluster.reason("Available")).startsWith("True");
        assertThat(Planned.steps(cluster.plan())).noneMatch(Planned.Delete.class::isInstance);
    }

    @Test
    void aTimeIsNoNumberOfRevisions() {
        var cluster = new ClusterFixture("{'size':3,'version':'3.6.18','options':"
                + "{'autoCompactionMode':'revision','autoCompactionRetention':'30m'}}");
        assertThat(Planned.steps(cluster.plan())).isEmpty();
        assertThat(cluster.message("SpecAccepted"))
                .contains("spec.options.autoCompactionRetention is 30m", "number of revisions", "periodic");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'quotaBackendBytes':5",
                "'quotaBackendBytes':'4Ki'",
                "'maxRequestBytes':'1Gi'",
                "'maxRequestBytes':'129Mi'"
            })
    void sizesThatEtcdCannotUseAreRefused(String option) {
        var cluster = new ClusterFixture("{'size':3,'version':'3.6.18','options':{" + option + "}}");
        assertThat(Planned.steps(cluster.plan())).isEmpty();
        assertThat(cluster.message("SpecAccepted")).contains("Bytes is ", "must be at least");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'options':{'quotaBackendBytes':4294967296}            | 'options':{'quotaBackendBytes':'4Gi'}
            'version':'v3.6.18'                                   | 'version':'3.6.18'
            'version':'3.6.18','image':'quay.io/coreos/etcd:v3.6.18' | 'version':'v3.6.18'
            'version':'3.6.18','repository':'quay.io/coreos/etcd' | 'version':'3.6.18','options':{}
            'storage':{'persistent':{'size':'1Gi'}}               | 'storage':{'persistent':{'size':'1024Mi','retention':'Delete'}}
            'storage':{'emptyDir':{}}                             | 'version':'3.6.18'
            'resources':{'limits':{'cpu':'1','memory':'1Gi'}}     | 'resources':{'limits':{'memory':'1024Mi','cpu':'1000m'}}
            'scheduling':{'nodeSelector':{'a':'1','b':'2'}}       | 'scheduling':{'nodeSelector':{'b':'2','a':'1'},'antiAffinity':'Preferred'}
            'scheduling':{'tolerations':[{'key':'a'},{'key':'b'}]} | 'scheduling':{'tolerations':[{'key':'b'},{'operator':'Equal','key':'a'}]}
            'options':{'maxTxnOps':128,'heartbeatIntervalMillis':100} | 'scheduling':{'nodeGoneAfterSeconds':300}
            'options':{'autoCompactionMode':'periodic','autoCompactionRetention':'1'} | 'options':{'autoCompactionMode':'periodic','autoCompactionRetention':'60m'}
            """)
    void anEditThatSaysTheSameInOtherWordsIsNoEdit(String one, String other) {
        assertThat(edited(one, other).reason("SpecAccepted")).isEqualTo("True Accepted");
        assertThat(edited(other, one).reason("SpecAccepted")).isEqualTo("True Accepted");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'version':'3.6.18'                              | 'version':'3.6.15'
            'version':'3.6.18'                              | 'image':'example.com/etcd:v3.6.18'
            'options':{'maxTxnOps':128}                     | 'options':{'maxTxnOps':129}
            'scheduling':{'tolerations':[{'key':'a'}]}      | 'scheduling':{'tolerations':[{'key':'b'}]}
            'options':{'autoCompactionMode':'revision','autoCompactionRetention':'1'} | 'options':{'autoCompactionMode':'revision','autoCompactionRetention':'3600'}
            """)
    void anEditThatChangesSomethingIsCarriedOut(String one, String other) {
        var cluster = edited(one, other);
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("True Accepted");
        assertThat(cluster.reason("Ready")).isNotEqualTo("True AllServing");
        assertThat(cluster.reason("Progressing")).startsWith("True");
    }

    private static ClusterFixture edited(String one, String other) {
        return new ClusterFixture(spec(one)).formed().known().edited(spec(other));
    }

    private static String spec(String fields) {
        return "{'size':3," + (fields.contains("'version'") ? "" : "'version':'3.6.18',") + fields + "}";
    }

    @Test
    void refusedPodsAreReportedInReadyAndAsAnEvent() {
        var cluster = new ClusterFixture(THREE);
        cluster.lastOutcome = FailedSteps.of(
                        plan -> plan.create(new V1Pod().metadata(FailedSteps.named("db-x2x4z"))),
                        "Forbidden",
                        "pods \"db-x2x4z\" is forbidden: exceeded quota: small")
                .repeated(2, Instant.EPOCH);
        assertThat(cluster.reason("Ready")).isEqualTo("False ObjectRefused");
        assertThat(cluster.message("Ready"))
                .as("without the name, which each attempt draws again")
                .contains("pods \"db-*\" is forbidden: exceeded quota: small");
        assertThat(cluster.plan().events().toString()).contains("ObjectRefused");
        assertThat(cluster.steps()).as("it tries again").hasSize(4);
        cluster.formed().known();
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
    }

    @Test
    void enabledAuthenticationIsNamed() {
        var cluster = new ClusterFixture(THREE).formed();
        cluster.failsWith(EtcdException.Reason.AUTHENTICATION, EtcdException.AUTHENTICATION);
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False " + Reason.AUTHENTICATION_ENABLED.code());
        assertThat(cluster.message("Ready")).contains("spec.userSecret");
        assertThat(cluster.reason("Available")).isEqualTo("True QuorumServes");
    }

    @Test
    void anElectionIsNoUnreachableCluster() {
        var cluster = new ClusterFixture(THREE).formed();
        ClusterFixture.SEEDS.forEach(cluster::notReady);
        cluster.failsWith(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER);
        assertThat(cluster.reason("Ready")).isEqualTo("False LeaderUnsettled");
        assertThat(cluster.reason("Available")).isEqualTo("False LeaderUnsettled");
        cluster.failsWith(EtcdException.Reason.NO_ANSWER, EtcdException.NO_LEADER); // the text does not count
        assertThat(cluster.reason("Ready")).isEqualTo("False EtcdUnreachable");
    }
}
