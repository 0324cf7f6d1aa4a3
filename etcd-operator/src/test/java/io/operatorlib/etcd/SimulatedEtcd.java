package io.operatorlib.etcd;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.model.ModelContainerRuntime;
import io.operatorlib.etcd.model.ModelEtcdClient;
import io.operatorlib.etcd.model.Writer;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.cluster.SimulatedStorage;
import io.operatorlib.testing.cluster.controllers.ClusterControllers;
import io.operatorlib.testing.cluster.kubelet.Kubelet;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings;
import java.util.List;
import java.util.Optional;

/**
 * The fixture of {@link EtcdChecksTest}: a simulated cluster in which the operator runs with its generated roles. A kubelet runs the
 * members' containers as processes of a model of etcd, to which a client keeps writing.
 */
record SimulatedEtcd(SimCluster kubernetes, EtcdModel model, ModelContainerRuntime runtime) {
    static final String CLUSTER = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdclusters/db";
    static final String BACKUP = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdbackups/db";
    private static final String CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims";

    static SimulatedEtcd in(Sim sim) {
        var model = new EtcdModel(sim.scheduler(), sim::changed);
        var runtime = new ModelContainerRuntime(model, sim.scheduler());
        var image = OperatorImage.named("model/etcd-operator:1");
        var kubernetes = SimCluster.running(
                sim,
                ports -> EtcdOperator.create(
                        new ModelEtcdClient(model, ports), image, /* readsNodes= */ false, /* servesV1beta2= */ true));
        var node = KubeletSettings.ofNode("node").events(false);
        kubernetes.program(
                "kubelet", ports -> new Kubelet(ports.kubeApi(), ports.scheduler(), runtime.containers(), node).run());
        kubernetes.program("jobs", ports -> ClusterControllers.ofJobs(ports.kubeApi(), ports.scheduler()));
        SimulatedStorage.addTo(kubernetes);
        sim.scheduler().fork("client", new Writer(sim, model)::run);
        sim.describing(() -> "violations: " + model.violations() + "\nprocesses: " + model.running(_ -> true));
        var fixture = new SimulatedEtcd(kubernetes, model, runtime);
        kubernetes.server().observe(fixture::checkDeletion);
        return fixture;
    }

    /** The operator may delete the pod of a voter only if a majority stays. One or two voters have no member to spare. */
    private void checkDeletion(LoggedRequest request) {
        boolean deletesPod =
                request.verb().equals("delete") && request.resource().equals("pods") && request.changed();
        if (!deletesPod || !kubernetes.isByOperator(request)) {
            return;
        }
        for (var deleted : model.running(process -> process.flags.name().equals(request.name()))) {
            var state = model.agreed(deleted.dir.clusterId());
            long voters = state.peers().stream().filter(peer -> !peer.learner()).count();
            long staying = model.running(deleted.dir.clusterId()).stream()
                    .filter(member -> state.votes(member.id()) && hasStayingPod(request.namespace(), member))
                    .count();
            if (state.votes(deleted.id()) && voters > 2 && staying <= voters / 2) {
                model.violation(
                        "the deletion of " + request.name() + " leaves " + staying + " of " + voters + " voters");
            }
        }
    }

    private boolean hasStayingPod(String namespace, EtcdProcess member) {
        return kubernetes
                .get(V1Pod.class, namespace + "/" + member.flags.name())
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .isPresent();
    }

    /** The model notices, for example, a lost write, and a change of the membership or a deletion that endangers the quorum. */
    boolean isSafe() {
        return model.violations().isEmpty();
    }

    /** Tells whether etcd itself has the members that the spec declares, each with a claim, and whether the status says so. */
    boolean servesAsDeclared() {
        Optional<JsonObject> cluster = findReady(CLUSTER);
        if (cluster.isEmpty()) {
            return false;
        }
        JsonObject spec = cluster.get().getAsJsonObject("spec");
        int size = spec.get("size").getAsInt();
        String version = spec.get("version").getAsString();
        String id = cluster.get().getAsJsonObject("status").get("clusterId").getAsString();
        List<EtcdProcess> members = model.running(Long.parseUnsignedLong(id, 16));
        return members.size() == size
                && countClaims() == size
                && members.stream()
                        .allMatch(member -> member.release.toString().equals(version)
                                && member.applied().peers().size() == size
                                && member.applied().votes(member.id())
                                && model.canRead(member));
    }

    /** A change to {@code emptyDir} keeps the former claims as retired ones, which belong to no member. */
    private long countClaims() {
        return kubernetes.list(CLAIMS).stream()
                .map(claim -> claim.getAsJsonObject("metadata").getAsJsonObject("labels"))
                .filter(labels -> labels != null && new JsonPrimitive("db").equals(labels.get("etcd_cluster")))
                .filter(labels -> !labels.has("etcd.database.coreos.com/retired"))
                .count();
    }

    /** Tells whether the store has the snapshot that the EtcdBackup reports. */
    boolean isBackedUp() {
        return findReady(BACKUP)
                .map(backup -> backup.getAsJsonObject("status").getAsJsonObject("snapshot"))
                .map(reported -> reported.get("key").getAsString())
                .filter(key -> runtime.snapshots().stored().stream()
                        .anyMatch(snapshot -> snapshot.key().equals(key)))
                .isPresent();
    }

    private Optional<JsonObject> findReady(String path) {
        return kubernetes.get(path).filter(resource -> SimCluster.holds(resource, "Ready"));
    }
}
