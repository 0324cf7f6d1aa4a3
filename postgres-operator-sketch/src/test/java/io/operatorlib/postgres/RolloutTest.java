package io.operatorlib.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.postgres.Decision.ChangeImage;
import io.operatorlib.postgres.Decision.Nothing;
import io.operatorlib.postgres.Decision.Reason;
import io.operatorlib.postgres.Decision.Recreate;
import io.operatorlib.postgres.InstanceState.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutTest {
    private static final PodTemplate OLD = ClusterFixture.TEMPLATE;
    private static final PodTemplate NEW = ClusterFixture.template("postgres:15.9", OLD.leaseSeconds());
    private static final String PULL = "ImagePullBackOff: no such image";

    private final ClusterFixture cluster = new ClusterFixture();

    @Test
    void anotherImageReachesOneReplicaAfterAnotherAndThePrimaryAfterItHasHandedOver() {
        cluster.spec(ClusterFixture.image("postgres:15.9"));
        assertThat(cluster.decide().move()).isEqualTo(new ChangeImage("db-2"));
        assertThat(cluster.decide().message()).contains("0 of 3", "postgres:15.9");
        cluster.stuck("db-2", NEW, "").state("db-2", state -> state);
        assertThat(cluster.decide().move()).as("an older answer of db-2").isEqualTo(new Nothing());
        cluster.made("db-2", NEW);
        assertThat(cluster.decide().move()).isEqualTo(new ChangeImage("db-3"));
        cluster.made("db-3", NEW);
        assertThat(cluster.decide().reason()).isEqualTo(Reason.SWITCHING_OVER);
        assertThat(cluster.updated().primary()).isEmpty();
        cluster.designation(designation -> designation.handedTo(""))
                .state("db-1", state -> ClusterFixture.as(state, Role.FORMER))
                .leaseFree();
        assertThat(cluster.updated().primary()).isEqualTo("db-2");
    }

    @Test
    void aPreferredPrimaryThatHasToChangeIsNotPreferredUntilThen() {
        cluster.spec(ClusterFixture.preferred("db-1")).spec(ClusterFixture.image("postgres:15.9"));
        cluster.made("db-2", NEW).made("db-3", NEW);
        cluster.designation(designation -> designation.handedTo("")).leaseFree();
        cluster.state("db-1", state -> ClusterFixture.free(state));
        assertThat(cluster.updated().primary()).isEqualTo("db-2");
    }

    @Test
    void anImageThatDoesNotRunStaysAtOneInstanceAndItsCorrectionRepairsIt() {
        var wrong = ClusterFixture.template("postgres:15.99", OLD.leaseSeconds());
        cluster.spec(ClusterFixture.image("postgres:15.99")).stuck("db-2", wrong, PULL);
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        assertThat(cluster.decide().message()).contains(PULL, "correct it");
        cluster.spec(ClusterFixture.image("postgres:15.9"));
        assertThat(cluster.decide().move()).isEqualTo(new ChangeImage("db-2"));
        cluster.stuck("db-2", NEW, "");
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
    }

    @Test
    void anInstanceThatDoesNotAnswerKeepsAnImageThatOthersServeWith() {
        cluster.spec(ClusterFixture.image("postgres:15.9")).stuck("db-3", OLD, "");
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        cluster.stuck("db-3", OLD, PULL);
        assertThat(cluster.decide().move()).isEqualTo(new ChangeImage("db-3"));
    }

    @Test
    void aReplicaWhoseAgentIsLockedOutGetsTheNewImageAlthoughItsPodIsReady() {
        cluster.spec(ClusterFixture.image("postgres:15.9"));
        cluster.state(
                "db-3", state -> ClusterFixture.unfit(ClusterFixture.as(state, Role.STOPPED), "it does not start"));
        assertThat(cluster.decide().move()).isEqualTo(new ChangeImage("db-3"));
    }

    @Test
    void theFirstInstanceOfANewClusterGetsACorrectedImage() {
        cluster.designation(designation -> Designation.first("db-1", designation.parameters()))
                .withoutPod("db-2")
                .withoutPod("db-3")
                .stuck("db-1", ClusterFixture.template("postgres:wrong", OLD.leaseSeconds()), PULL);
        cluster.spec(ClusterFixture.image("postgres:15.9"));
        assertThat(cluster.decide().move()).isEqualTo(new ChangeImage("db-1"));
        assertThat(cluster.decide().reason()).isEqualTo(Reason.BOOTSTRAPPING);
    }

    @Test
    void anotherLeaseDurationReplacesThePodOnItsVolume() {
        cluster.onVolumes().spec(ClusterFixture.lease(20));
        assertThat(cluster.decide().move()).isEqualTo(new Recreate("db-2"));
    }

    @Test
    void withoutAVolumeANewInstanceJoinsBeforeTheOldOneLeaves() {
        cluster.spec(ClusterFixture.lease(20));
        assertThat(cluster.updated().members()).containsExactly("db-1", "db-2", "db-3", "db-4");
        cluster.designation(designation -> designation.withMember("db-4"))
                .made("db-4", ClusterFixture.template(null, 20))
                .state("db-4", state -> state);
        assertThat(cluster.updated().members()).containsExactly("db-1", "db-3", "db-4");
    }

    @Test
    void theOnlyInstanceIsNotDeletedWithItsData() {
        cluster.spec(ClusterFixture.instances(1)).spec(ClusterFixture.lease(20));
        List.of("db-2", "db-3")
                .forEach(name -> cluster.designation(designation -> designation.without(name))
                        .withoutPod(name));
        assertThat(cluster.updated().members()).containsExactly("db-1", "db-2");
        cluster.stuck("db-1", OLD, "CrashLoopBackOff: OOMKilled");
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
    }

    @Test
    void aSingleInstanceChangesInPlace() {
        cluster.spec(ClusterFixture.instances(1)).spec(ClusterFixture.image("postgres:15.9"));
        List.of("db-2", "db-3")
                .forEach(name -> cluster.designation(designation -> designation.without(name))
                        .withoutPod(name));
        assertThat(cluster.decide().move()).isEqualTo(new ChangeImage("db-1"));
    }
}
