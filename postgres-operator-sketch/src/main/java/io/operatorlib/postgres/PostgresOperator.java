package io.operatorlib.postgres;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Lease;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Measure;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import io.operatorlib.agent.Agents;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.leader.LeaderElection;
import java.time.Duration;
import java.util.List;

/** The PostgreSQL operator: its controller, its installation and its program. */
public final class PostgresOperator {
    private static final String NAME = "postgres-operator";

    /** The polling interval during a change: each tenth of a second prolongs a failover. */
    private static final Duration CHANGING = Duration.ofMillis(150);

    /** The polling interval otherwise: within this time the operator notices that a primary does not answer. */
    private static final Duration STABLE = Duration.ofSeconds(1);

    private PostgresOperator() {}

    /** The operator with the given client of the instances. */
    public static Operator create(Asking instances) {
        return Operator.named(NAME)
                .crd(PostgresCluster.CRD)
                .controller(controller(instances))
                .options(ControllerOptions.of(PostgresCluster.KIND)
                        .expectsFailedPolls()
                        .keepsWhenRecreated(InstanceImage.REMEMBERED)
                        .keepsWhenRecreated(SuperuserPassword.REMEMBERED));
    }

    /** The operator as the manifest installs it: with leader election and the conversion webhook. */
    public static Operator installed(Asking instances) {
        return create(instances)
                .installation(PostgresInstallation.create())
                // the Lease of each cluster is created beforehand, so that it is deleted with its cluster
                .options(ControllerOptions.of(PostgresCluster.KIND).plansMay(V1Lease.class, "get", "create", "patch"))
                .leaderElection(LeaderElection.lease(NAME))
                .webhookServer(ConversionServer.behindService(NAME).converting(PostgresCluster.CONVERSION));
    }

    public static void main(String[] args) {
        var agents = new Agents(PostgresCluster.STATE_PORT);
        installed((addresses, revision, token) ->
                        new Instances(agents.ask(addresses, revision, InstanceState.class, token)))
                .run(args);
    }

    static Controller<ClusterSpec, PostgresStatus> controller(Asking instances) {
        return Controller.of(PostgresCluster.KIND)
                .owns(V1Pod.class)
                .owns(V1Service.class)
                .owns(V1PersistentVolumeClaim.class)
                .watches(V1PersistentVolumeClaim.class, Claims::findCluster)
                .owns(Selection.of(V1ConfigMap.class).withLabel("app", "postgres"))
                .owns(Selection.of(V1Secret.class).withLabel("app", "postgres"))
                .owns(Selection.of(V1ServiceAccount.class).withLabel("app", "postgres"))
                .owns(Selection.of(V1RoleBinding.class).withLabel("app", "postgres"))
                .serverPerResource()
                .polls(Instances.class, PostgresOperator::interval, new InstancePoller(instances)::poll)
                .gauges(PostgresOperator::measures)
                .reconcile(new PostgresReconciler());
    }

    private static Duration interval(Observed<ClusterSpec, PostgresStatus> seen) {
        var decision = PostgresReconciler.decide(seen, PostgresReconciler.view(seen));
        return decision.reason().settled() ? STABLE : CHANGING;
    }

    private static List<Measure> measures(Resource<ClusterSpec, PostgresStatus> cluster) {
        var status = cluster.status();
        return List.of(
                Measure.of("postgres.cluster.instances.desired", cluster.spec().instances()),
                Measure.of("postgres.cluster.instances.ready", status == null ? 0 : status.ready()),
                Measure.of("postgres.cluster.timeline", status == null ? 0 : status.timeline()));
    }
}
