package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.LoggedRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Invariant R1: a member is taken down only after the last one has come back. */
class RolloutChecksTest {
    private final Sim sim = Sim.seeded(1);
    private final TestCluster cluster = new TestCluster(sim, TestCluster.shippedRole()).withStorage();
    private final EtcdModel model = cluster.model();
    private final RolloutChecks checks = new RolloutChecks(cluster.kubernetes(), model);
    private final String first;
    private final String second;

    RolloutChecksTest() {
        cluster.createOnVolumes(3);
        cluster.converges(3);
        List<EtcdProcess> followers = model.running(process -> !process.leads);
        first = followers.get(0).flags.name();
        second = followers.get(1).flags.name();
    }

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void aSecondMemberBeforeTheFirstIsBackIsAViolation() {
        takeDown(first);
        assertThatThrownBy(() -> takeDown(second)).hasMessageContaining("R1: " + second);
    }

    /** Seed 3755 of etcd-upgraded: a partition began while the request for the second member was under way. */
    @Test
    void aFailureThatTheOperatorCannotHaveSeenIsNoViolation() {
        takeDownBringBackAndPause(first);
        takeDown(second);
        assertThat(model.violations()).isEmpty();
    }

    @Test
    void aFailureThatTheOperatorCouldHaveSeenIsAViolation() {
        takeDownBringBackAndPause(first);
        sim.pass(Duration.ofSeconds(6));
        assertThatThrownBy(() -> takeDown(second)).hasMessageContaining("R1: " + second);
    }

    private void takeDownBringBackAndPause(String member) {
        takeDown(member);
        EtcdProcess former = processes(member).get(0);
        model.kill(former);
        cluster.eventually(
                TestCluster.CONVERGED,
                member + " serves again",
                () -> processes(member).stream().anyMatch(process -> process != former && model.canRead(process)));
        sim.pass(Duration.ofSeconds(1));
        model.pause(processes(member).get(0));
    }

    private List<EtcdProcess> processes(String member) {
        return model.running(process -> process.flags.name().equals(member));
    }

    /** Shows the checks, and only them, the deletion of a pod whose claim has another template. */
    private void takeDown(String member) {
        String claim = TestCluster.CLAIMS + "/" + member;
        String template = Json.text(
                cluster.kubernetes().get(claim).orElseThrow(), "metadata", "annotations", Annotations.TEMPLATE);
        annotate(claim, "another");
        checks.check(
                new LoggedRequest(0, "operator", "delete", "", "pods", "", "default", member, 200, true, ""),
                Set.of(first, second));
        annotate(claim, template);
    }

    private void annotate(String claim, String template) {
        var annotations = Map.of("annotations", Map.of(Annotations.TEMPLATE, template));
        cluster.kubernetes().patch(claim, new Gson().toJson(Map.of("metadata", annotations)));
    }
}
