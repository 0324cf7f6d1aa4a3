package io.operatorlib.postgres;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Lease;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Defaults;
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
import java.util.Optional;
import java.util.TreeMap;

/**
 * The PostgreSQL operator. A program that embeds it selects the {@link Defaults}, as {@link #main} does, because they also apply to the
 * controllers that the program adds.
 */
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
                .options(ControllerOptions.of(PostgresCluster.WHOLE).keepsWhenRecreated(InstanceImage.REMEMBERED));
    }

    /** The operator as the manifest installs it: with leader election and the conversion webhook. */
    public static Operator installed(Asking instances) {
        return create(instances)
                .installation(PostgresInstallation.create())
                // the Lease of each cluster is created beforehand, so that it is deleted with its cluster
                .options(ControllerOptions.of(PostgresCluster.WHOLE).plansMay(V1Lease.class, "get", "create", "patch"))
                .leaderElection(LeaderElection.lease(NAME))
                .webhookServer(ConversionServer.behindService(NAME).converting(PostgresCluster.WHOLE_CONVERSION));
    }

    public static void main(String[] args) {
        var agents = new Agents(PostgresCluster.STATE_PORT);
        installed((addresses, revision) -> new Instances(agents.ask(addresses, revision, InstanceState.class)))
                .defaults(Defaults.V0_3)
                .run(args);
    }

    static Controller<ClusterSpec, PostgresStatus> controller(Asking instances) {
        return Controller.of(PostgresCluster.WHOLE)
                .owns(V1Pod.class)
                .owns(V1Service.class)
                .owns(V1PersistentVolumeClaim.class)
                .owns(Selection.of(V1ConfigMap.class).withLabel("app", "postgres"))
                .owns(Selection.of(V1Secret.class).withLabel("app", "postgres"))
                .owns(Selection.of(V1ServiceAccount.class).withLabel("app", "postgres"))
                .owns(Selection.of(V1RoleBinding.class).withLabel("app", "postgres"))
                .polls(Instances.class, PostgresOperator::interval, seen -> observe(instances, seen))
                .gauges(PostgresOperator::measures)
                .reconcile(new PostgresReconciler());
    }

    private static Instances observe(Asking instances, Observed<ClusterSpec, PostgresStatus> seen)
            throws InterruptedException {
        var addresses = new TreeMap<String, String>();
        for (V1Pod pod : seen.owned(V1Pod.class)) {
            Optional.ofNullable(pod.getStatus())
                    .map(V1PodStatus::getPodIP)
                    .filter(address -> !address.isEmpty())
                    .ifPresent(address -> addresses.put(PostgresReconciler.instance(pod), address));
        }
        long revision =
                PostgresReconciler.designation(seen).map(Designation::revision).orElse(0L);
        return instances.ask(addresses, revision);
    }

    private static Duration interval(Observed<ClusterSpec, PostgresStatus> seen) {
        boolean stable = PostgresReconciler.designation(seen)
                .filter(designation ->
                        PostgresReconciler.decide(seen, designation).reason().settled())
                .isPresent();
        return stable ? STABLE : CHANGING;
    }

    private static List<Measure> measures(Resource<ClusterSpec, PostgresStatus> cluster) {
        var status = cluster.status();
        return List.of(
                Measure.of("postgres.cluster.instances.desired", cluster.spec().instances()),
                // the earlier name, which alerts may use
                Measure.of("postgres.cluster.instances.wished", cluster.spec().instances()),
                Measure.of("postgres.cluster.instances.ready", status == null ? 0 : status.ready()),
                Measure.of("postgres.cluster.timeline", status == null ? 0 : status.timeline()));
    }
}
