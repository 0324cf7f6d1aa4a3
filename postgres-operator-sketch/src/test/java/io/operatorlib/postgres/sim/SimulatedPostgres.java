package io.operatorlib.postgres.sim;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.postgres.PostgresOperator;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedStorage;
import io.operatorlib.testing.cluster.kubelet.Kubelet;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings;
import java.util.List;
import java.util.Optional;

/**
 * The fixture of {@link PostgresChecksTest}: a simulated cluster in which the operator runs with its generated roles. A kubelet runs the
 * real agent of each pod on a model of PostgreSQL, to which clients keep writing.
 */
record SimulatedPostgres(SimCluster kubernetes, PostgresModel model) {
    static final String CLUSTER = "/apis/postgres.operatorlib.io/v1beta1/namespaces/default/postgresclusters/db";
    private static final String ROLE = "postgres.operatorlib.io/role";

    static SimulatedPostgres in(Sim sim) {
        var model = new PostgresModel(sim, /* clients= */ true);
        var instances = new ModelInstances(sim, model);
        var kubernetes = SimCluster.running(sim, ports -> PostgresOperator.installed(instances.asking(ports)));
        var runtime = instances.createRuntime(kubernetes);
        var node = KubeletSettings.ofNode("node").events(false);
        kubernetes.program("kubelet", ports -> new Kubelet(ports.kubeApi(), ports.scheduler(), runtime, node).run());
        SimulatedStorage.addTo(kubernetes);
        sim.describing(() -> "violations: " + model.violations() + "\nservers: " + model.servers());
        return new SimulatedPostgres(kubernetes, model);
    }

    /** The model notices, for example, a lost commit, and two servers that accept writes. */
    boolean isSafe() {
        return model.violations().isEmpty();
    }

    /**
     * Tells whether the declared number of servers run the declared image, whether commits wait for a replica as declared, and
     * whether clients reach the primary by its label.
     */
    boolean servesAsDeclared() {
        Optional<JsonObject> spec = kubernetes
                .get(CLUSTER)
                .filter(cluster -> SimCluster.holds(cluster, "Ready"))
                .map(cluster -> cluster.getAsJsonObject("spec"));
        if (spec.isEmpty() || model.primary().isEmpty()) {
            return false;
        }
        List<V1Pod> pods = model.servers().stream()
                .filter(ModelServer::running)
                .flatMap(server -> kubernetes.get(V1Pod.class, server.name).stream())
                .toList();
        String image = spec.get().get("image").getAsString();
        boolean waitsForReplica = !model.primary().get().waitsFor().isEmpty();
        boolean mustWait = new JsonPrimitive(true).equals(spec.get().get("synchronous")) && pods.size() > 1;
        return model.writes() > 0
                && waitsForReplica == mustWait
                && pods.size() == spec.get().get("instances").getAsInt()
                && pods.stream()
                        .allMatch(pod -> image.equals(
                                pod.getSpec().getContainers().get(0).getImage()))
                && pods.stream()
                        .filter(pod ->
                                "primary".equals(pod.getMetadata().getLabels().get(ROLE)))
                        .map(pod -> pod.getMetadata().getName())
                        .toList()
                        .equals(List.of(model.primary().get().name));
    }
}
