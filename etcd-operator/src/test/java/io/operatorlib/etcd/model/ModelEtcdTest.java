package io.operatorlib.etcd.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The contract on the model, which also records violated invariants. */
class ModelEtcdTest extends EtcdContract {
    private final ModelTestbed modelTestbed = new ModelTestbed(1);

    @Override
    EtcdTestbed openTestbed() {
        return modelTestbed;
    }

    @Override
    void writeLostThatTwoAcknowledged() {
        assertThat(modelTestbed.model().violations())
                .hasSize(2)
                .anyMatch(violation -> violation.startsWith("I12"))
                .anyMatch(violation -> violation.startsWith("acknowledged write lost"));
    }

    @Test
    void aLeaderThatWasPausedFollowsItsSuccessorEvenWithoutWrites() {
        var former = pausedLeader();
        var model = modelTestbed.model();
        model.resume(former);
        modelTestbed.await(SOON, "the former leader follows", () -> model.canRead(former));
    }

    @Test
    void aPausedLeaderOfAnOlderTermGetsNoFollowers() {
        var former = pausedLeader();
        var model = modelTestbed.model();
        long cluster = model.clusters().get(0);
        var next = model.leader(cluster).orElseThrow();
        model.pause(next);
        model.resume(former);
        modelTestbed.await(
                SOON,
                "there is a leader with a new term",
                () -> model.leader(cluster)
                        .filter(leader -> leader.dir.term() > next.dir.term())
                        .isPresent());
        model.resume(next);
        modelTestbed.await(
                SOON,
                "all three read by quorum",
                () -> model.running(model::canRead).size() == 3);
    }

    /** The paused former leader of three members, which have elected another one. */
    private EtcdProcess pausedLeader() {
        form(3);
        var model = modelTestbed.model();
        long cluster = model.clusters().get(0);
        var former = model.leader(cluster).orElseThrow();
        model.pause(former);
        modelTestbed.await(
                SOON,
                "another one leads",
                () -> model.leader(cluster).filter(leader -> leader != former).isPresent());
        return former;
    }
}
