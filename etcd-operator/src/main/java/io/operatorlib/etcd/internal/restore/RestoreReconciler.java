package io.operatorlib.etcd.internal.restore;

import com.google.gson.Gson;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.backup.OperatorImage;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides what to do for one {@code EtcdRestore}: it requests the restore from the controller of EtcdClusters, and reports how
 * that goes.
 *
 * <p><b>Guarantees.</b> There is at most one request, for one cluster. It is replaced if the spec is corrected before the cluster
 * has got the data, and never after that.
 */
final class RestoreReconciler {
    private final Observed<RestoreSpec, RestoreStatus> seen;
    private final Optional<RestoreRequest> request;
    private final Optional<Progress> progress;

    private RestoreReconciler(Observed<RestoreSpec, RestoreStatus> seen) {
        this.seen = seen;
        this.request = seen.owned(RestoreRequest.class).stream().findFirst();
        this.progress = seen.watched(Progress.class).stream().findFirst();
    }

    static Plan<RestoreStatus> plan(Observed<RestoreSpec, RestoreStatus> seen, Optional<String> operatorImage) {
        return seen.deleting()
                ? Plan.withoutStatus() // the request is deleted with it, which ends a restore that has not replaced
                // the data
                : new RestoreReconciler(seen).plan(operatorImage);
    }

    private Plan<RestoreStatus> plan(Optional<String> operatorImage) {
        var done = request.flatMap(RestoreRequest::done);
        if (done.isPresent()) {
            return restored(done.get());
        }
        if (progress.filter(known -> known.finished().contains(seen.meta().uid()))
                .isPresent()) {
            return restored(seen.status().map(RestoreStatus::restored).orElse("a snapshot"));
        }
        var current = progress.flatMap(Progress::current)
                .filter(found -> found.restoreUid().equals(seen.meta().uid()));
        if (current.filter(Restoration::isReplaced).isPresent()) {
            return Plan.of(status(Objects.requireNonNull(current.get().source())))
                    .condition(not(
                            "MembersJoin",
                            "the member " + current.get().seed()
                                    + " serves the restored data, and the other members join it"));
        }
        var problem = seen.spec().problem();
        if (problem.isPresent()) {
            return waiting("SpecInvalid", problem.get());
        }
        String name = Objects.requireNonNull(seen.spec().cluster());
        var cluster = seen.watched(RestoredCluster.class).stream().findFirst();
        if (cluster.isEmpty()) {
            return waiting(
                    "ClusterMissing",
                    "there is no EtcdCluster " + name + " in the namespace "
                            + seen.meta().namespace() + ": create it, and it gets the data");
        }
        if (request.isEmpty()) {
            return requested(cluster.get(), operatorImage);
        }
        if (!request.get().clusterUid().equals(cluster.get().uid())) {
            return waiting(
                    "ClusterReplaced",
                    "this restore was for an earlier EtcdCluster " + name
                            + ": to restore the present one, create another EtcdRestore");
        }
        if (!same(request.get().spec(), seen.spec())) {
            return waiting("Restoring", "the restore begins again, because the spec was changed")
                    .delete(request.get().named());
        }
        return current.map(found -> restoring(found, cluster.get()))
                .orElseGet(() -> problem(cluster.get())
                        .map(text -> waiting("ClusterNotReady", text))
                        .orElseGet(() -> waiting(
                                "Pending",
                                "the restore begins when the operator has observed the cluster, and other restores have"
                                        + " ended")));
    }

    private Plan<RestoreStatus> requested(RestoredCluster cluster, Optional<String> operatorImage) {
        if (operatorImage.isEmpty()) {
            return waiting("OperatorImageUnknown", OperatorImage.UNKNOWN);
        }
        return waiting("Pending", "the restore begins").create(RestoreRequest.configMap(seen, cluster.uid()));
    }

    /** Why the restore of a cluster does not begin. */
    private static Optional<String> problem(RestoredCluster cluster) {
        if (cluster.hibernated()) {
            return Optional.of("the cluster " + cluster.name() + " is hibernated: set its spec.size");
        }
        return cluster.paused()
                ? Optional.of("the cluster " + cluster.name() + " is paused: set its spec.paused to false")
                : SeedRestore.problem(cluster.version()).map(text -> "the EtcdCluster " + cluster.name() + ": " + text);
    }

    /** The old members serve, or have lost their quorum; the new member restores the data. */
    private Plan<RestoreStatus> restoring(Restoration restoration, RestoredCluster cluster) {
        var pod = seen.watched(PodView.class).stream()
                .filter(any -> any.name().equals(restoration.seed()))
                .findFirst();
        var trouble = pod.flatMap(PodView::trouble);
        if (trouble.isPresent()) {
            return waiting(
                    pod.flatMap(PodView::restoreFailure).orElse("PodNotRunning"),
                    trouble.get() + ". The cluster has not been changed");
        }
        if (pod.filter(PodView::ready).isPresent()
                && !cluster.failure().message().isEmpty()) {
            return waiting(
                    cluster.failure().reason(),
                    "the member " + restoration.seed() + " has the data, and cannot replace the cluster: "
                            + cluster.failure().message());
        }
        return waiting(
                "Restoring",
                "the new member " + restoration.seed() + " restores the data; the cluster has not been changed");
    }

    private static boolean same(RestoreSpec one, RestoreSpec other) {
        var gson = new Gson();
        return gson.toJson(one).equals(gson.toJson(other));
    }

    private Plan<RestoreStatus> restored(String source) {
        return Plan.of(status(source))
                .condition(Condition.ready(
                        true, "Restored", "the cluster " + seen.spec().cluster() + " has the data of " + source));
    }

    private RestoreStatus status(String source) {
        return new RestoreStatus(
                source,
                seen.spec().member() == null
                        ? "writes after the snapshot"
                        : "writes that the member did not have, which may be the last ones before the quorum was lost");
    }

    private static Plan<RestoreStatus> waiting(String reason, String message) {
        return Plan.of(RestoreStatus.NONE).condition(not(reason, message));
    }

    private static Condition not(String reason, String message) {
        return Condition.ready(false, reason, message);
    }
}
