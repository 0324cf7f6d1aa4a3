package io.operatorlib.etcd.internal.restore;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.backup.shared.RefusedObject;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.restore.seed.RestoreAttempt;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to do for one {@code EtcdRestore}: it requests the restore from the controller of EtcdClusters, and reports how
 * that goes.
 *
 * <p><b>Guarantees.</b> There is at most one request, for one cluster. It is replaced if the spec is corrected before the cluster
 * has got the data, and never after that. It is created at first sight, because it records when the user has decided.
 */
public final class RestoreReconciler {
    static final String EXPIRED = "Expired";

    private static final String ENDED =
            ". The restore has ended, and the cluster has not been changed: to try again, edit"
                    + " the EtcdRestore, or delete it and create it again";

    /** A restore that the controller of clusters begins at the last moment is seen here within this time. */
    private static final Duration LAG = Duration.ofSeconds(30);

    private final Observed<RestoreSpec, RestoreStatus> seen;
    private final Optional<RestoreRequest> request;
    private final Optional<Progress> progress;

    private RestoreReconciler(Observed<RestoreSpec, RestoreStatus> seen) {
        this.seen = seen;
        this.request = seen.owned(RestoreRequest.class).stream().findFirst();
        this.progress = seen.watched(Progress.class).stream().findFirst();
    }

    public static Plan<RestoreStatus> plan(Observed<RestoreSpec, RestoreStatus> seen, Optional<String> operatorImage) {
        return new RestoreReconciler(seen).plan(operatorImage);
    }

    private Plan<RestoreStatus> plan(Optional<String> operatorImage) {
        var done = request.flatMap(RestoreRequest::done);
        if (done.isPresent()) {
            var undo = request.flatMap(RestoreRequest::undo);
            return request.flatMap(RestoreRequest::successor)
                    .map(next -> reportFailure(
                            status(done.get(), undo),
                            not(
                                    "Superseded",
                                    "this restore has replaced the data, and gave way to the EtcdRestore " + next
                                            + " before all members had joined")))
                    .orElseGet(() -> reportSuccess(done.get(), undo));
        }
        var current = findCurrent();
        if (current.filter(Restoration::isReplaced).isPresent()) {
            var undo = Optional.ofNullable(current.get().undo()).map(Undo::advice);
            return Plan.of(status(Objects.requireNonNull(current.get().source()), undo))
                    .condition(not(
                            "MembersJoin",
                            "the member " + current.get().seed()
                                    + " has got the restored data, and the other members join it"
                                    + clusterState().map(text -> "; " + text).orElse("")));
        }
        // the status is all that is left of a restore by the CoreOS operator
        var reported = seen.status().map(RestoreStatus::restored).or(this::appliedAsFinished);
        if (isFinished(seen.meta().uid()) || (request.isEmpty() && reported.isPresent())) {
            return reportSuccess(reported.orElse("a snapshot"), seen.status().map(RestoreStatus::undo));
        }
        var cluster = seen.watched(RestoredCluster.class).stream().findFirst();
        var obstacle = obstacle(cluster, operatorImage);
        String clusterUid = obstacle.isPresent() ? "" : cluster.orElseThrow().uid();
        if (request.isEmpty()) {
            var created = Objects.requireNonNullElse(seen.meta().creationTimestamp(), seen.now());
            return reportPending(obstacle.or(() -> RefusedObject.ready(seen, "EtcdRestore")), "the restore begins")
                    .create(RestoreRequest.configMap(seen, clusterUid, created));
        }
        var asked = request.get();
        boolean bound = !asked.clusterUid().isEmpty();
        if (bound
                && cluster.filter(any -> !any.uid().equals(asked.clusterUid())).isPresent()
                && asked.cluster().equals(seen.spec().cluster())) {
            return reportEarlierCluster(asked.cluster(), reported);
        }
        if (!asked.isMadeFor(seen)) {
            return reportPending(obstacle, "the restore begins again, because the spec was changed")
                    .delete(asked.named())
                    .create(RestoreRequest.configMap(seen, clusterUid, seen.now()));
        }
        if (asked.refusal().isPresent()) {
            return reportEnd(
                    asked.refusal().get().reason(), asked.refusal().get().message());
        }
        if (current.isPresent() && cluster.isPresent()) {
            return problem(cluster.get())
                    .filter(_ -> cluster.get().paused())
                    .or(asked::held)
                    .map(why -> reportWait("Restoring", why + since(asked) + ". The cluster has not been changed"))
                    .orElseGet(() -> reportProgress(current.get(), cluster.get()));
        }
        return awaitStart(
                asked,
                obstacle.or(() -> cluster.flatMap(RestoreReconciler::problem)
                        .map(text -> not("ClusterNotReady", text + since(asked)))),
                bound ? "" : clusterUid);
    }

    /**
     * The restore has not begun.
     *
     * @param clusterUid that of the cluster which the request can name from now on; empty if it stays as it is
     */
    private Plan<RestoreStatus> awaitStart(RestoreRequest asked, Optional<Condition> obstacle, String clusterUid) {
        var cause = progress.flatMap(Progress::current)
                .map(other -> "the restore begins when the EtcdRestore " + other.restore() + " has ended"
                        + (other.isReplaced() ? " or makes no progress" : ": wait for it, or delete it"))
                .or(asked::held)
                .or(this::clusterState);
        var plan = reportPending(
                obstacle, cause.orElse("the restore begins when the operator has observed the cluster") + since(asked));
        var end = asked.expiresAt().plus(LAG);
        if (seen.now().isBefore(end)) {
            return clusterUid.isEmpty()
                    ? plan.requeueAfter(Duration.between(seen.now(), end))
                    : plan.delete(asked.named()).create(RestoreRequest.configMap(seen, clusterUid, asked.declaredAt()));
        }
        return isRefusedAsWritten()
                ? plan
                : reportEnd(
                        EXPIRED,
                        "the restore has not begun within " + RestoreRequest.PATIENCE.toMinutes() + " minutes"
                                + obstacle.map(Condition::message)
                                        .or(asked::held)
                                        .map(why -> " (" + why + ")")
                                        .orElse(""));
    }

    private Optional<Restoration> findCurrent() {
        return progress.flatMap(Progress::current)
                .filter(found -> found.restoreUid().equals(seen.meta().uid()));
    }

    private static String since(RestoreRequest asked) {
        return "; waiting since " + asked.declaredAt().truncatedTo(ChronoUnit.SECONDS);
    }

    /** Why the cluster is not ready; empty if it is. */
    private Optional<String> clusterState() {
        return seen.watched(RestoredCluster.class).stream()
                .map(RestoredCluster::unready)
                // that message advises to create an EtcdRestore
                .map(unready ->
                        unready.reason().equals(Reason.QUORUM_LOST.code()) ? "it has no quorum" : unready.message())
                .filter(text -> !text.isEmpty())
                .map(RestoreRequest::ofCluster)
                .findFirst();
    }

    private boolean isRepeated() {
        String name = seen.meta().name();
        return isFinished(seen.spec().decision(name)) || isFinished(seen.spec().decisionWithoutClusterId(name));
    }

    private boolean isFinished(String uidOrDecision) {
        return progress.filter(known -> known.finished().contains(uidOrDecision))
                .isPresent();
    }

    /** The API server drops the status of a manifest that was exported from the CoreOS operator, and kubectl keeps a copy. */
    private Optional<String> appliedAsFinished() {
        try {
            return Optional.ofNullable(
                            seen.meta().annotations().get("kubectl.kubernetes.io/last-applied-configuration"))
                    .map(json -> new Gson().fromJson(json, Applied.class))
                    .map(Applied::status)
                    .filter(Applied.Status::succeeded)
                    .map(_ -> "a snapshot that was restored before this manifest was exported");
        } catch (JsonParseException _) {
            return Optional.empty();
        }
    }

    /** The part of a manifest of {@code v1beta2} that tells whether it has been carried out. */
    record Applied(@Nullable Status status) {
        record Status(boolean succeeded) {}
    }

    /** Why no cluster can be asked for this restore; empty if one can. */
    private Optional<Condition> obstacle(Optional<RestoredCluster> cluster, Optional<String> operatorImage) {
        var problem = seen.spec().problem();
        if (problem.isPresent()) {
            return Optional.of(not("SpecInvalid", problem.get()));
        }
        if (isRepeated()) {
            return Optional.of(not(
                    "AlreadyRestored",
                    "an EtcdRestore with this name and spec has been carried out for this cluster, so this one changes"
                            + " nothing: delete it, or, to restore again, create one with another name"));
        }
        if (cluster.isEmpty()) {
            return Optional.of(
                    not(
                            "ClusterMissing",
                            "there is no EtcdCluster " + seen.spec().cluster() + " in the namespace "
                                    + seen.meta().namespace()
                                    + ": correct spec.cluster, or create the cluster with spec.restoreFrom and delete this EtcdRestore"));
        }
        if (operatorImage.isEmpty()) {
            return Optional.of(not("OperatorImageUnknown", OperatorImage.UNKNOWN));
        }
        boolean resolved = request.filter(asked -> !asked.clusterUid().isEmpty() && asked.isMadeFor(seen))
                .isPresent();
        return resolved ? Optional.empty() : NamedBackup.findObstacle(seen);
    }

    /** Tells whether the restore cannot begin with this name and spec, however long it waits. */
    private boolean isRefusedAsWritten() {
        return isRepeated() || seen.spec().problem().isPresent();
    }

    private Plan<RestoreStatus> reportPending(Optional<Condition> obstacle, String otherwise) {
        var ready = obstacle.orElseGet(() -> not("Pending", otherwise));
        return isRefusedAsWritten()
                ? reportFailure(RestoreStatus.NONE, ready)
                : Plan.of(RestoreStatus.NONE).condition(ready);
    }

    /** Why the restore of a cluster does not begin. */
    private static Optional<String> problem(RestoredCluster cluster) {
        if (cluster.hibernated()) {
            return Optional.of("the cluster " + cluster.name() + " is hibernated: set its spec.size");
        }
        return cluster.paused()
                ? Optional.of("the cluster " + cluster.name() + " is paused: set its spec.paused to false")
                : RestoreSource.versionProblem(cluster.version())
                        .map(text -> "the EtcdCluster " + cluster.name() + ": " + text);
    }

    /** The old members serve, or have lost their quorum; the new member restores the data. */
    private Plan<RestoreStatus> reportProgress(Restoration restoration, RestoredCluster cluster) {
        var pod = seen.watched(PodView.class).stream()
                .filter(any -> any.name().equals(restoration.seed()))
                .findFirst();
        var failure = pod.map(RestoreAttempt::new).flatMap(RestoreAttempt::failure);
        if (failure.isPresent()) {
            return reportWait(failure.get().reason(), failure.get().message() + ". The cluster has not been changed");
        }
        if (pod.filter(PodView::ready).isPresent()
                && !cluster.failure().message().isEmpty()) {
            return reportWait(
                    cluster.failure().reason(),
                    "the member " + restoration.seed() + " has the data, and cannot replace the cluster: "
                            + cluster.failure().message());
        }
        var plan = reportWait(
                "Restoring",
                "the new member " + restoration.seed() + " restores the data; the cluster has not been changed");
        return pod.map(seed -> RestoreWarnings.addOfFetch(plan, seed)).orElse(plan);
    }

    /** @param restored the source, if the data was replaced before that cluster was deleted */
    private Plan<RestoreStatus> reportEarlierCluster(String cluster, Optional<String> restored) {
        if (restored.isEmpty()) {
            return reportFailure(
                    RestoreStatus.NONE,
                    not(
                            "ClusterReplaced",
                            "this restore was for an earlier EtcdCluster " + cluster
                                    + ": to restore the present one, create another EtcdRestore"));
        }
        return reportFailure(
                status(restored.get(), seen.status().map(RestoreStatus::undo)),
                not(
                        "ClusterReplaced",
                        "this restore had replaced the data of an earlier EtcdCluster " + cluster
                                + " when that was deleted. If the present one has taken its volumes back, it has the restored data, and an"
                                + " EtcdRestore with spec.undo: " + seen.meta().name()
                                + " brings back what was there before"));
    }

    private Plan<RestoreStatus> reportSuccess(String source, Optional<String> undo) {
        return Plan.of(status(source, undo))
                .condition(Condition.ready(
                        true,
                        "Restored",
                        "the cluster " + seen.spec().cluster() + " has the data of " + source
                                + findClients()
                                        .map(clients -> ". Now " + clients)
                                        .orElse("")));
    }

    private RestoreStatus status(String source, Optional<String> undo) {
        var reached = request.flatMap(RestoreRequest::reached)
                .or(() -> findCurrent().map(Restoration::reached))
                .or(() -> seen.status().map(RestoreStatus::restoredTo));
        return new RestoreStatus(
                source,
                reached.map(state -> "writes after revision " + state.revision())
                        .orElseGet(this::describeMissing),
                undo.orElse(null),
                reached.orElse(null),
                findClients().orElse(null));
    }

    private String describeMissing() {
        if (seen.spec().undo() != null) {
            return "writes since the EtcdRestore " + seen.spec().undo();
        }
        if (request.filter(RestoreRequest::hadQuorumAtStart).isPresent()) {
            return "writes that the member did not have when it was copied, including all writes during the restore";
        }
        return seen.spec().readsStore()
                ? "writes after the snapshot"
                : "writes that the member did not have, which may be the last ones before the quorum was lost";
    }

    private Optional<String> findClients() {
        return request.flatMap(RestoreRequest::clients)
                .or(() -> findCurrent().map(Restoration::clients))
                .or(() -> seen.status().map(RestoreStatus::clientsToRestart));
    }

    private static Plan<RestoreStatus> reportWait(String reason, String message) {
        return Plan.of(RestoreStatus.NONE).condition(not(reason, message));
    }

    /** A program can tell by the condition {@code Failed} that waiting is of no use. */
    private static Plan<RestoreStatus> reportFailure(RestoreStatus status, Condition ready) {
        return Plan.of(status)
                .condition(ready)
                .condition(Condition.of("Failed", true, ready.reason(), ready.message()));
    }

    private static Plan<RestoreStatus> reportEnd(String reason, String message) {
        return reportWait(reason, message + ENDED).condition(Condition.of("Failed", true, reason, message));
    }

    private static Condition not(String reason, String message) {
        return Condition.ready(false, reason, message);
    }
}
