package io.operatorlib.etcd.sim;

import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.model.ModelContainerRuntime;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.util.Set;

/** Faults of single members: of their processes, pods, volumes and nodes. */
public final class MemberFaults {
    /** What the controller of taints says of pods on a node that does not answer. */
    private static final String NODE_GONE = """
            {"status": {"conditions": [{"type": "DisruptionTarget", "status": "True", "reason": "DeletionByTaintManager",
                "message": "the node does not answer"}]}}""";

    private final Sim sim;
    private final SimCluster kubernetes;
    private final EtcdModel model;
    private final ModelContainerRuntime runtime;
    private final ClusterState state;

    MemberFaults(Sim sim, SimCluster kubernetes, EtcdModel model, ModelContainerRuntime runtime, ClusterState state) {
        this.sim = sim;
        this.kubernetes = kubernetes;
        this.model = model;
        this.runtime = runtime;
        this.state = state;
    }

    /** A process dies; its data stays. */
    void killProcess(boolean leader) {
        model.kill(choose(leader));
    }

    /** A pod is deleted, and with its emptyDir the member's data; the member is removed in the end. */
    public void losePod(boolean leader) {
        var name = choose(leader).flags.name();
        kubernetes.delete(TestCluster.PODS + "/" + name);
        isRemoved(name);
    }

    /** A pod is deleted; its volume is not. */
    void deletePod(boolean leader) {
        kubernetes.delete(TestCluster.PODS + "/" + choose(leader).flags.name());
    }

    /** A disk is gone, and the pod that used it; the member is removed in the end. */
    void loseVolume(boolean leader) {
        var member = choose(leader);
        loseVolume(member);
        isRemoved(member.flags.name());
    }

    /** A member's disk is gone, and the pod that used it. */
    void loseVolume(EtcdProcess member) {
        var name = member.flags.name();
        var volume = kubernetes
                .get(TestCluster.CLAIMS + "/" + name)
                .orElseThrow()
                .getAsJsonObject("spec")
                .get("volumeName")
                .getAsString();
        kubernetes.delete(TestCluster.VOLUMES + "/" + volume);
        // by force: it is in use
        kubernetes.patch(TestCluster.VOLUMES + "/" + volume, "{\"metadata\":{\"finalizers\":null}}");
        runtime.containers().deleteVolume("/volumes/" + volume);
        model.kill(member);
        kubernetes.delete(TestCluster.PODS + "/" + name);
    }

    /** The content of a member's volume is deleted, and its process dies over that. Its claim and its pod stay. */
    public void emptyVolume(EtcdProcess member) {
        var claim = kubernetes.get(TestCluster.CLAIMS + "/" + member.flags.name());
        runtime.containers().deleteVolume("/volumes/" + Json.text(claim.orElseThrow(), "spec", "volumeName"));
        model.kill(member);
    }

    /** A member's data is an older copy from now on, which lacks so many of the newest entries; it dies over that. */
    String setBack(boolean leader, int entries) {
        var member = choose(leader);
        setBack(member, entries);
        return member.flags.name();
    }

    /** A member's disk is a copy that lacks so many entries. */
    void setBack(EtcdProcess member, int entries) {
        model.kill(member);
        member.dir.setBack(member.dir.length() - entries);
    }

    /** The node of a member is gone, and its pod has been deleted for that. */
    public void loseNode(EtcdProcess member) {
        var pod = TestCluster.PODS + "/" + member.flags.name();
        runtime.vanishes(member);
        kubernetes.patch(pod + "/status", NODE_GONE);
        kubernetes.delete(pod);
    }

    /** Somebody deletes a claim, and the pod that uses it; it goes when the pod does. */
    void deleteClaim(String member) {
        kubernetes.delete(TestCluster.CLAIMS + "/" + member);
        kubernetes.delete(TestCluster.PODS + "/" + member);
    }

    /** Somebody deletes the claims of all members, and leaves their pods. Returns the members. */
    public Set<String> deleteAllClaims() {
        var members = state.listed();
        members.forEach(member -> kubernetes.delete(TestCluster.CLAIMS + "/" + member));
        return members;
    }

    private void isRemoved(String name) {
        sim.eventually(
                TestCluster.CONVERGED,
                name + " is removed",
                () -> !state.listed().isEmpty() && !state.listed().contains(name));
    }

    private EtcdProcess choose(boolean leader) {
        var leading = model.leader(state.newest()).orElseThrow();
        return leader
                ? leading
                : model.running(process -> process != leading).stream()
                        .min((one, other) -> one.flags.name().compareTo(other.flags.name()))
                        .orElseThrow();
    }
}
