package io.operatorlib.postgres;

import static io.operatorlib.postgres.ClusterFixture.POSITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Condition;
import io.operatorlib.postgres.Decision.Create;
import io.operatorlib.postgres.Decision.Delete;
import io.operatorlib.postgres.Decision.Nothing;
import io.operatorlib.postgres.Decision.Reason;
import io.operatorlib.postgres.InstanceState.Role;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private final ClusterFixture cluster = new ClusterFixture();

    @Test
    void aClusterInItsDesiredStateIsNotChanged() {
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        assertThat(cluster.decide().reason()).isEqualTo(Reason.ALL_SERVING);
    }

    @Test
    void theFirstInstanceCreatesTheDataWhileTheOthersWait() {
        cluster.designation(_ -> Designation.first("db-1", Map.of()))
                .withoutPod("db-1")
                .withoutPod("db-2")
                .withoutPod("db-3");
        assertThat(cluster.decide().move()).isEqualTo(new Create(List.of("db-1")));
        cluster.pod("db-1", false);
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        cluster.state("db-1", state -> ClusterFixture.as(state, Role.PRIMARY));
        assertThat(cluster.updated().system()).isEqualTo(ClusterFixture.SYSTEM);
    }

    @Test
    void aPrimaryIsReplacedOnlyWhenTheLeaseIsFree() {
        cluster.withoutPod("db-1");
        assertThat(cluster.decide().move()).isEqualTo(new Create(List.of("db-1")));
        cluster.leaseFree();
        assertThat(cluster.updated().primary()).isIn("db-2", "db-3");
        assertThat(cluster.updated().epoch()).isEqualTo(2);
    }

    @Test
    void aPrimaryThatDoesNotAnswerButRenewsItsLeaseStays() {
        assertThat(cluster.unreachable("db-1").decide().move()).isEqualTo(new Nothing());
    }

    @Test
    void theReplicaThatReceivedMostOnTheLatestTimelineIsChosen() {
        cluster.unreachable("db-1").leaseFree();
        cluster.state("db-3", state -> ClusterFixture.at(state, 1, POSITION + 1, POSITION + 1));
        assertThat(cluster.updated().primary()).isEqualTo("db-3");
        cluster.state("db-2", state -> ClusterFixture.at(state, 2, POSITION - 5, POSITION - 5));
        assertThat(cluster.updated().primary()).isEqualTo("db-2");
    }

    @Test
    void aReplicaWhoseReplayIsPausedIsNotHealthy() {
        cluster.state("db-2", ClusterFixture::paused);
        var report = new ClusterReport(cluster.view(), cluster.decide());
        assertThat(report.ready())
                .isEqualTo(Condition.ready(true, "ReplicaNotStreaming", "db-2 is not healthy: its replay is paused"));
        assertThat(report.status().ready()).isEqualTo(2);
    }

    @Test
    void aPausedReplayDelaysNoChangeAndRefusesNoParameter() {
        cluster.state("db-2", ClusterFixture::paused).spec(ClusterFixture.preferred("db-3"));
        assertThat(cluster.decide().reason()).isEqualTo(Reason.SWITCHING_OVER);
        cluster.state("db-2", ClusterFixture::pending);
        assertThat(cluster.updated().restart()).isEqualTo("db-2");
        cluster.designation(designation -> designation.withRestart("db-2"));
        assertThat(new ClusterReport(cluster.view(), cluster.decide()).refusal())
                .isEmpty();
    }

    @Test
    void aReplicaWhoseReplayIsPausedIsChosenIfItHasReceivedMore() {
        cluster.unreachable("db-1").leaseFree().state("db-2", ClusterFixture::paused);
        assertThat(cluster.updated().primary()).isEqualTo("db-3");
        cluster.state("db-2", state -> ClusterFixture.at(state, 1, POSITION + 1, POSITION + 1));
        assertThat(cluster.updated().primary()).isEqualTo("db-2");
    }

    @Test
    void aReplicaBeyondTheMaximumLagIsNotPromoted() {
        cluster.unreachable("db-1").unreachable("db-3").leaseFree();
        cluster.state("db-2", state -> ClusterFixture.at(state, 1, POSITION, POSITION + (1L << 20) + 1));
        assertThat(cluster.decide().reason()).isEqualTo(Reason.REPLICAS_LAG);
        cluster.state("db-2", state -> ClusterFixture.at(state, 1, POSITION, POSITION + (1L << 20)));
        assertThat(cluster.updated().primary()).isEqualTo("db-2");
    }

    @Test
    void aReplicaWhoseLagIsUnknownIsPromotedOnlyWithAConsentForThisEpoch() {
        cluster.unreachable("db-1").leaseFree();
        List.of("db-2", "db-3")
                .forEach(name -> cluster.state(name, state -> ClusterFixture.at(state, 1, POSITION, -1)));
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        assertThat(cluster.decide().message()).contains("lag is unknown", "accept-loss=db-2.2");
        assertThat(cluster.consent("db-2.1").decide().move()).isEqualTo(new Nothing());
        assertThat(cluster.consent("db-2.2").updated().primary()).isEqualTo("db-2");
    }

    @Test
    void thePositionOfAPrimaryThatIsFarAheadIsRecordedOnceAndCountsAfterItsLoss() {
        cluster.state("db-1", state -> ClusterFixture.at(state, 1, POSITION + (50L << 20), 0));
        var recorded = cluster.updated();
        cluster.designation(_ -> recorded);
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());

        cluster.unreachable("db-1").leaseFree();

        assertThat(cluster.decide().reason()).isEqualTo(Reason.REPLICAS_LAG);
    }

    @Test
    void allMissingPodsAreCreatedTogether() {
        cluster.withoutPod("db-1").withoutPod("db-2").withoutPod("db-3");
        assertThat(cluster.decide().move()).isEqualTo(new Create(List.of("db-1", "db-2", "db-3")));
    }

    @Test
    void theChoiceCarriesTheTermInWhichTheLeaseWasFoundFree() {
        assertThat(cluster.unreachable("db-1").leaseFree().updated().term()).isEqualTo(1);
    }

    @Test
    void aReplicaWithDataOfAnotherClusterIsNotPromoted() {
        cluster.unreachable("db-1").unreachable("db-3").leaseFree();
        cluster.designation(designation -> designation.withSystem("another"));
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
    }

    @Test
    void aPrimaryThatLostItsDataIsReplacedAndDataIsNotCreatedAgain() {
        cluster.state("db-1", state -> ClusterFixture.unfit(ClusterFixture.as(state, Role.EMPTY), "its data is lost"));
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        assertThat(cluster.leaseFree().updated().primary()).isIn("db-2", "db-3");
        cluster.state("db-2", state -> ClusterFixture.as(state, Role.EMPTY))
                .state("db-3", state -> ClusterFixture.as(state, Role.EMPTY));
        assertThat(cluster.decide().reason()).isEqualTo(Reason.DATA_LOST);
    }

    @Test
    void withSynchronousReplicationAllStandbysAnswerBeforeOneIsChosen() {
        cluster.spec(ClusterFixture.synchronous())
                .designation(designation -> designation.withSynchronous(List.of("db-2", "db-3")));
        cluster.unreachable("db-1").unreachable("db-3").leaseFree();
        assertThat(cluster.decide().reason()).isEqualTo(Reason.STANDBY_SILENT);
        cluster.state("db-3", state -> ClusterFixture.free(ClusterFixture.at(state, 1, POSITION + 7, POSITION + 7)));
        assertThat(cluster.updated().primary()).isEqualTo("db-3");
        assertThat(cluster.updated().synchronous()).containsExactly("db-1", "db-2");
    }

    @Test
    void withSynchronousReplicationAStandbyThatHasNotReadItsOwnLogYetIsWaitedFor() {
        cluster.spec(ClusterFixture.synchronous())
                .designation(designation -> designation.withSynchronous(List.of("db-2", "db-3")));
        cluster.unreachable("db-1").leaseFree();
        cluster.state("db-3", state -> ClusterFixture.replaying(ClusterFixture.at(state, 1, POSITION - 9, 0)));
        assertThat(cluster.decide().reason()).isEqualTo(Reason.STANDBY_SILENT);
        cluster.state("db-3", state -> ClusterFixture.at(state, 1, POSITION + 9, 0));
        assertThat(cluster.updated().primary()).isEqualTo("db-3");
    }

    @Test
    void aReplicaThatHasNotReadItsOwnLogYetIsNotChosen() {
        cluster.unreachable("db-1").unreachable("db-3").leaseFree();
        cluster.state("db-2", ClusterFixture::replaying);
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
    }

    @Test
    void aStandbyWithoutDataOfTheLatestTimelineIsNotWaitedFor() {
        cluster.spec(ClusterFixture.synchronous())
                .designation(designation -> designation.withSynchronous(List.of("db-2", "db-3")));
        cluster.unreachable("db-1").leaseFree();
        cluster.state("db-2", state -> ClusterFixture.at(state, 2, POSITION, POSITION));
        cluster.state("db-3", state -> ClusterFixture.as(state, Role.STOPPED));
        assertThat(cluster.updated().primary()).isEqualTo("db-2");
        cluster.state("db-3", state -> ClusterFixture.at(state, 2, POSITION, POSITION));
        assertThat(cluster.decide().reason()).isEqualTo(Reason.STANDBY_SILENT);
        cluster.state("db-3", state -> ClusterFixture.as(state, Role.EMPTY));
        assertThat(cluster.updated().primary()).isEqualTo("db-2");
    }

    @Test
    void aFormerPrimaryOfAnEarlierEpochIsNotWaitedFor() {
        cluster.spec(ClusterFixture.synchronous())
                .designation(ClusterFixture.succeededBy("db-2", 1, POSITION))
                .designation(designation -> designation.withSynchronous(List.of("db-1", "db-3")));
        cluster.state("db-1", state -> ClusterFixture.as(state, Role.FORMER));
        cluster.state("db-2", state -> ClusterFixture.unfit(state, "another instance has led since"))
                .leaseFree();
        assertThat(cluster.updated().epoch()).isEqualTo(3);
    }

    @Test
    void withSynchronousReplicationAPrimaryWithTheOnlyCopyIsWaitedFor() {
        cluster.spec(ClusterFixture.synchronous())
                .designation(ClusterFixture.succeededBy("db-2", 1, POSITION + 1))
                .designation(designation -> designation.withSynchronous(List.of("db-1", "db-3")));
        cluster.state("db-1", state -> ClusterFixture.as(state, Role.EMPTY))
                .unreachable("db-2")
                .leaseFree();
        assertThat(cluster.decide().reason()).isEqualTo(Reason.STANDBY_SILENT);
        cluster.state("db-3", state -> ClusterFixture.free(ClusterFixture.at(state, 2, POSITION, POSITION)));
        assertThat(cluster.updated().primary()).isEqualTo("db-3");
    }

    @Test
    void aStandbyThatMayHaveTheOnlyCopyGetsANewPod() {
        cluster.spec(ClusterFixture.synchronous())
                .designation(designation -> designation.withSynchronous(List.of("db-2", "db-3")));
        cluster.unreachable("db-1").withoutPod("db-3").leaseFree();
        assertThat(cluster.decide().move()).isEqualTo(new Create(List.of("db-3")));
    }

    @Test
    void aReplicaIsNotChosenAgainBeforeItHasReadItsDesignation() {
        cluster.designation(ClusterFixture.succeededBy("db-2", 1, POSITION))
                .unreachable("db-1")
                .unreachable("db-3");
        cluster.state("db-2", state -> ClusterFixture.unfit(state, "another instance has led since"))
                .leaseFree();
        assertThat(cluster.updated().epoch()).isEqualTo(3);
        cluster.state("db-2", ClusterFixture::cutOff);
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
    }

    @Test
    void withSynchronousReplicationAReplicaThatIsAheadIsWaitedForWithoutAccessToTheApiServer() {
        cluster.spec(ClusterFixture.synchronous())
                .designation(designation -> designation.withSynchronous(List.of("db-2", "db-3")));
        cluster.unreachable("db-1").state("db-2", ClusterFixture::free);
        cluster.state("db-3", state -> ClusterFixture.cutOff(ClusterFixture.at(state, 1, POSITION + 1, POSITION + 1)));
        assertThat(cluster.decide().reason()).isEqualTo(Reason.STANDBY_SILENT);
    }

    @Test
    void aSwitchoverFirstRemovesThePrimaryAndThenDesignatesThePreferredOne() {
        cluster.spec(ClusterFixture.preferred("db-3"));
        assertThat(cluster.updated().primary()).isEmpty();
        cluster.designation(designation -> designation.handedTo(""))
                .state("db-1", state -> ClusterFixture.as(state, Role.FORMER))
                .leaseFree();
        assertThat(cluster.updated().primary()).isEqualTo("db-3");
    }

    @Test
    void aSwitchoverWaitsForThePreferredReplica() {
        cluster.spec(ClusterFixture.preferred("db-3")).designation(designation -> designation.handedTo(""));
        cluster.state("db-1", state -> ClusterFixture.as(state, Role.FORMER)).state("db-2", ClusterFixture::free);
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        cluster.state("db-3", ClusterFixture::cutOff);
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        cluster.state("db-3", ClusterFixture::free);
        assertThat(cluster.updated().primary()).isEqualTo("db-3");
        assertThat(cluster.unreachable("db-3").updated().primary()).isEqualTo("db-2");
    }

    @Test
    void aReplicaThatIsAheadIsWaitedForUnlessItCannotReachTheApiServer() {
        cluster.unreachable("db-1").state("db-2", ClusterFixture::free);
        cluster.state("db-3", state -> ClusterFixture.at(state, 1, POSITION + 1, POSITION + 1));
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        cluster.state("db-3", ClusterFixture::cutOff);
        assertThat(cluster.updated().primary()).isEqualTo("db-2");
    }

    @Test
    void aSwitchoverToAReplicaThatIsFarBehindWaits() {
        cluster.spec(ClusterFixture.preferred("db-3"))
                .state("db-3", state -> ClusterFixture.at(state, 1, POSITION, POSITION + (2L << 20)));
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
    }

    @Test
    void thePrimaryThatHandedOverReturnsIfNoReplicaCanTakeOver() {
        cluster.designation(designation -> designation.handedTo(""))
                .unreachable("db-2")
                .unreachable("db-3");
        cluster.state("db-1", state -> ClusterFixture.as(state, Role.FORMER)).leaseFree();
        assertThat(cluster.updated().primary()).isEqualTo("db-1");
        assertThat(cluster.updated().epoch()).isEqualTo(1);
    }

    @Test
    void instancesAreAddedOneAtATime() {
        cluster.spec(ClusterFixture.instances(5));
        assertThat(cluster.updated().members()).endsWith("db-4");
        cluster.designation(designation -> designation.withMember("db-4"));
        assertThat(cluster.decide().move()).isEqualTo(new Create(List.of("db-4")));
        cluster.pod("db-4", false);
        assertThat(cluster.decide().reason()).isEqualTo(Reason.REPLICA_NOT_STREAMING);
        cluster.state("db-4", state -> state);
        assertThat(cluster.updated().members()).endsWith("db-5");
    }

    @Test
    void thePrimaryIsNeverRemoved() {
        cluster.spec(ClusterFixture.instances(1));
        assertThat(cluster.updated().members()).containsExactly("db-1", "db-2");
        cluster.designation(designation -> designation.without("db-3"));
        assertThat(cluster.decide().move()).isEqualTo(new Delete("db-3"));
    }

    @Test
    void aSynchronousStandbyIsRemovedOnlyWhenNoCommitWaitsForItAndAnotherHasAsMuch() {
        cluster.spec(ClusterFixture.synchronous())
                .spec(ClusterFixture.instances(2))
                .designation(designation ->
                        designation.withSynchronous(List.of("db-2", "db-3")).without("db-3"));
        cluster.state("db-1", state -> ClusterFixture.waitingFor(state, "ANY 1 (\"db-2\",\"db-3\")"));
        cluster.state("db-2", state -> ClusterFixture.at(state, 1, POSITION - 1, POSITION));
        assertThat(cluster.updated().synchronous()).containsExactly("db-2");
        cluster.designation(designation -> designation.withSynchronous(List.of("db-2")));
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        cluster.state("db-1", state -> ClusterFixture.waitingFor(state, "ANY 1 (\"db-2\")"));
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        cluster.state("db-2", state -> ClusterFixture.at(state, 1, POSITION, POSITION));
        assertThat(cluster.decide().move()).isEqualTo(new Delete("db-3"));
    }

    @Test
    void aParameterThatNeedsARestartRestartsReplicasFirstAndThePrimaryLast() {
        var parameters = Map.of("shared_buffers", "64MB");
        cluster.spec(ClusterFixture.parameters(parameters));
        assertThat(cluster.updated().parameters()).isEqualTo(parameters);
        cluster.designation(designation -> designation.withParameters(parameters));
        List.of("db-1", "db-2", "db-3").forEach(name -> cluster.state(name, ClusterFixture::pending));
        assertThat(cluster.updated().restart()).isEqualTo("db-2");
        cluster.designation(designation -> designation.withRestart("db-2"));
        assertThat(cluster.decide().reason()).isEqualTo(Reason.RESTARTING_INSTANCE);
        cluster.unreachable("db-2")
                .state("db-2", state -> state)
                .unreachable("db-3")
                .state("db-3", state -> state);
        assertThat(cluster.updated().restart()).as("takes over the parameters").isEqualTo("db-1");
        cluster.designation(designation -> designation.withRestart("db-1"));
        assertThat(cluster.updated().primary()).as("one needs a restart").isEmpty();
    }

    @Test
    void aReplicaThatDoesNotStartWithAParameterGetsTheCorrectedOneAndNoOtherTriesBefore() {
        var wrong = Map.of("shared_buffers", "900TB");
        cluster.spec(ClusterFixture.parameters(wrong))
                .designation(designation -> designation.withParameters(wrong).withRestart("db-2"));
        cluster.state(
                        "db-2",
                        state -> ClusterFixture.unfit(ClusterFixture.as(state, Role.STOPPED), "it does not start"))
                .state("db-3", ClusterFixture::pending);
        assertThat(cluster.decide().move()).isEqualTo(new Nothing());
        assertThat(cluster.decide().message()).contains("db-2", "correct it");
        cluster.spec(ClusterFixture.parameters(Map.of()));
        assertThat(cluster.updated().parameters()).isEmpty();
        assertThat(cluster.updated().restart()).isEqualTo("db-2");
    }

    @Test
    void aPrimaryWithoutReplicasIsRestartedInPlace() {
        cluster.spec(ClusterFixture.instances(1))
                .designation(designation -> designation.without("db-2").without("db-3"));
        cluster.withoutPod("db-2").withoutPod("db-3").state("db-1", ClusterFixture::pending);
        assertThat(cluster.updated().restart()).isEqualTo("db-1");
    }

    @Test
    void aClusterWhosePrimaryRefusesClientsIsNotReady() {
        var refusing = new ClusterFixture().state("db-1", state -> ClusterFixture.unfit(state, "too many clients"));

        assertThat(new ClusterReport(refusing.view(), refusing.decide()).ready())
                .isEqualTo(Condition.ready(false, "ClientsRefused", "db-1: too many clients"));
    }
}
