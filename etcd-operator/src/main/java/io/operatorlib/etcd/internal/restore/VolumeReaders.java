package io.operatorlib.etcd.internal.restore;

import com.google.gson.JsonParseException;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import io.operatorlib.etcd.internal.cluster.steps.Disruption;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The pods that tell how far the volumes of members have got, each on the node of its volume.
 *
 * @param naming gives the name of the pod for that of a claim
 */
record VolumeReaders(RestoreTarget target, RestoreRequest request, UnaryOperator<String> naming) {
    /** Between two pods that read the same volume. */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    /**
     * The result of {@code snapshot inspect}.
     *
     * @param revision 0 for a volume without data
     * @param applied the Raft index up to which the database has the log
     * @param logged the Raft index of the last request in the log
     */
    record Reading(long revision, long applied, long logged) {
        static final Comparator<Reading> PROGRESS =
                Comparator.comparingLong(Reading::revision).thenComparingLong(Reading::applied);
    }

    String name(String claim) {
        return naming.apply(claim);
    }

    Optional<Reading> reading(String claim) {
        try {
            return target.pod(name(claim)).stream()
                    .flatMap(pod -> pod.restoreSteps().stream())
                    .filter(PodView.RestoreStep::complete)
                    .findFirst()
                    .map(step -> ProgramResult.GSON.fromJson(step.result(), Reading.class));
        } catch (JsonParseException _) {
            return Optional.empty(); // another pod reads it again
        }
    }

    boolean isBeingRead(String claim) {
        return target.pod(name(claim)).stream()
                .filter(pod -> !pod.terminating())
                .flatMap(pod -> pod.restoreSteps().stream())
                .anyMatch(PodView.RestoreStep::running);
    }

    String whyUnread(String claim) {
        return "the volume " + claim
                + target.pod(name(claim))
                        .flatMap(PodView::trouble)
                        .or(() -> target.writeFailure(name(claim)))
                        .map(why -> " cannot be read: " + why)
                        .orElse(" is being read");
    }

    /** Creates the pod that reads a volume, or deletes one that has failed or has outdated settings. */
    Plan<ClusterStatus> read(String claim, Function<RestoreSource, RestoringMember> member) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        var pod = target.pod(name(claim)).orElse(null);
        if (pod == null) {
            return plan.create(member.apply(source(claim)).reader(name(claim)));
        }
        boolean current = !pod.madeAt().plusSeconds(1).isBefore(request.declaredAt())
                && pod.template()
                        .filter(made -> made.differingFields(RestoringMember.ofReader(target.template()))
                                .isEmpty())
                        .isPresent();
        if (pod.terminating() || (current && !pod.ended())) {
            return plan;
        }
        var due = pod.madeAt().plus(PAUSE);
        return target.view().now().isBefore(due)
                ? target.lookAgainAt(due)
                : Disruption.deleteIdlePod(plan, target.view(), pod);
    }

    RestoreSource source(String claim) {
        var spec = request.spec();
        return new RestoreSource(
                null,
                new SnapshotVolume(claim, null),
                null,
                null,
                Undo.DATABASE,
                spec.serviceAccountName(),
                null,
                spec.pod(),
                null,
                spec.encryption(),
                null);
    }
}
