package io.operatorlib.etcd.internal.cluster.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.operatorlib.ExternalState;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.earlier.RefusedEdits;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The steps that an edit of a running cluster causes. The simulation checks whole rollouts. */
final class ClusterRolloutTest {
    private static final String OLD = "{'size':3,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}";
    private static final String NEW = "{'size':3,'version':'3.7.5','storage':{'persistent':{'size':'1Gi'}}}";

    private static ClusterFixture running() {
        return new ClusterFixture(OLD).formed().known();
    }

    /** A cluster as the first releases of the operator have stored it. */
    private static ClusterFixture ofFirstFormat() {
        var cluster = running();
        V1ConfigMap map = cluster.maps.get(0);
        var data = new TreeMap<>(Objects.requireNonNull(map.getData()));
        data.remove("format");
        map.data(data).getMetadata().getAnnotations().remove(BootstrapRecord.CLUSTER_VERSION);
        return cluster;
    }

    private static void record(ClusterFixture cluster, String annotation, String value) {
        cluster.maps.get(0).getMetadata().putAnnotationsItem(annotation, value);
    }

    @Test
    void theOtherMembersAreProtectedBeforeTheFirstOneRestarts() {
        var cluster = running().edited(NEW);
        assertThat(cluster.steps()).containsExactly("try db-a");
        assertThat(cluster.reason("Ready")).isEqualTo("False RollingOut");
        assertThat(Objects.requireNonNull(
                                Objects.requireNonNull(cluster.plan().status()).rollout())
                        .path())
                .containsExactly("3.7.5");
    }

    @Test
    void theStatusShowsTheProgressAlsoWhileEtcdDoesNotAnswer() {
        var cluster = running().edited(NEW);
        cluster.failsWith(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER);
        assertThat(Objects.requireNonNull(
                                Objects.requireNonNull(cluster.plan().status()).rollout())
                        .progress())
                .isEqualTo("3.7.5: 0/3");
    }

    @Test
    void aLaterReleaseOfTheOperatorRestartsNoMember() {
        var cluster = ofFirstFormat();
        assertThat(cluster.steps())
                .singleElement()
                .asString()
                .contains("cluster-version=3.6")
                .doesNotContain("refused");
        record(cluster, BootstrapRecord.CLUSTER_VERSION, "3.6");
        assertThat(cluster.steps()).singleElement().asString().contains("patch db-latch", "storage-edits=true");
        record(cluster, BootstrapRecord.STORAGE_EDITS, "true");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
    }

    @Test
    void editsThatAnEarlierReleaseHasRefusedAreCarriedOutOnlyWhenTheyAreConfirmed() {
        var cluster = ofFirstFormat().edited(NEW);
        assertThat(cluster.steps()).singleElement().asString().contains("cluster-version=3.6", "refused-generation=1");
        record(cluster, BootstrapRecord.CLUSTER_VERSION, "3.6");
        record(cluster, BootstrapRecord.REFUSED, "1");
        record(cluster, BootstrapRecord.STORAGE_EDITS, "true");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("False EditRefused");
        cluster.generation = 2;
        assertThat(cluster.reason("Ready")).isEqualTo("False RollingOut");
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("True Accepted");
    }

    @Test
    void aRefusedEditIsConfirmedByItsNameAndNotByAnotherEdit() {
        var cluster = ofFirstFormat().edited(NEW);
        assertThat(cluster.steps()).singleElement().asString().contains("refused-edits=version");
        record(cluster, BootstrapRecord.CLUSTER_VERSION, "3.6");
        record(cluster, BootstrapRecord.REFUSED, "1");
        record(cluster, RefusedEdits.FIELDS, "version");
        record(cluster, BootstrapRecord.STORAGE_EDITS, "true");
        cluster.generation = 2;
        cluster.annotations.put(RefusedEdits.CONFIRM, "storage");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.message("SpecAccepted")).endsWith("--overwrite " + RefusedEdits.CONFIRM + "=version");
        cluster.annotations.put(RefusedEdits.CONFIRM, "storage, spec.version");
        assertThat(cluster.reason("Ready")).isEqualTo("False RollingOut");
        assertThat(cluster.steps()).anyMatch(step -> step.contains("refused-edits=null"));
    }

    @Test
    void aRevertEndsTheRefusalOfAnEdit() {
        var cluster = running();
        record(cluster, BootstrapRecord.REFUSED, "1");
        record(cluster, RefusedEdits.FIELDS, "version");
        assertThat(cluster.steps())
                .singleElement()
                .asString()
                .contains("refused-edits=null", "refused-generation=null");
    }

    /** An earlier release recorded 3.0, which etcd shows until it has heard the versions of all members. */
    @Test
    void noMemberIsChangedBeforeEtcdHasDecidedTheClusterVersion() {
        var cluster = running().edited(NEW);
        record(cluster, BootstrapRecord.CLUSTER_VERSION, "3.0");
        cluster.version = ExternalState.unknown("there is no cluster version yet: 3.0.0");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False RollingOut");
    }

    @Test
    void noMemberStartsANewVersionWhileADowngradeIsUnfinished() {
        var cluster = running().edited(NEW);
        cluster.version = ExternalState.known(new ClusterVersion(6, true));
        assertThat(cluster.steps()).containsExactly("CancelDowngrade");
    }

    @Test
    void oneMinorVersionBackBeginsWithEtcdsOwnPreparation() {
        var cluster = running().edited(OLD.replace("3.6.18", "3.5.37"));
        assertThat(cluster.steps()).containsExactly("EnableDowngrade[3.5]");
        cluster.version = ExternalState.known(new ClusterVersion(6, true));
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False Downgrading");
    }

    @Test
    void aMemberThatCannotPullItsImageCountsAsUpdated() {
        var cluster = running().edited(NEW);
        var pod = ClusterFixture.running(
                new MemberPod(cluster.seen(), cluster.record(), cluster.view().declared(), ClusterFixture.INITIAL_DATA)
                        .restored("db-a"));
        cluster.pods.remove("db-a");
        cluster.known().pods.put("db-a", pod);
        pod.getStatus().getConditions().get(0).setStatus("False");
        var waiting = new V1ContainerState().waiting(new V1ContainerStateWaiting().reason("ImagePullBackOff"));
        pod.getStatus()
                .addContainerStatusesItem(new V1ContainerStatus().name("etcd").state(waiting));

        var status = Objects.requireNonNull(cluster.plan().status());
        assertThat(Objects.requireNonNull(status.rollout()).progress()).isEqualTo("3.7.5: 1/3");
    }
}
