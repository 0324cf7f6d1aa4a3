package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.Optional;
import java.util.Set;

/** The failures of writes that do not pass by themselves, whatever reason the API server or an admission webhook gives. */
public final class Refusals {
    /** A write that has failed so often in a row is not just in a race. */
    private static final int LASTING = 5;

    /** The reasons of a race, or of an API server that is away or busy. */
    private static final Set<String> PASSING = Set.of(
            "NoReply",
            "Conflict",
            "AlreadyExists",
            "TooManyRequests",
            "ServiceUnavailable",
            "Timeout",
            "ServerTimeout");

    private Refusals() {}

    /** Tells whether the last plan has tried a pod that the API server would refuse. */
    static boolean isOfDryRun(Observed<?, ?> seen) {
        return seen.lastOutcome() instanceof Outcome.Failed failed && failed.refused() && failed.dryRun();
    }

    /** The refusal of the pod or of the labels that the spec would give to a member; empty if there was none. */
    public static Optional<String> ofEdit(ClusterView view) {
        boolean ofPod = view.lastOutcome() instanceof Outcome.Failed failed
                && failed.cause() == Outcome.Cause.INVALID
                && view.inventory().pods().keySet().stream().anyMatch(pod -> failed.concerns("Pod", pod));
        return ofPod || isOfDryRun(view.seen()) ? describeLasting(view.seen()) : Optional.empty();
    }

    /** The refusal of the last plan, with what to do; empty if there was none, or if it may pass. */
    public static Optional<String> describeLasting(Observed<?, ?> seen) {
        if (!(seen.lastOutcome() instanceof Outcome.Failed failed)) {
            return Optional.empty();
        }
        // each attempt draws another name for a new member, so the failures of its objects are never counted up
        boolean lasts = failed.refused()
                || (failed.writes() && failed.times() >= LASTING)
                || (failed.creates() && !PASSING.contains(failed.reason()));
        if (!lasts) {
            return Optional.empty();
        }
        String text = MemberNames.mask(seen.meta().name(), failed.step() + ": " + failed.message());
        return Optional.of("the API server refuses " + text + advise(failed, seen.meta()));
    }

    private static String advise(Outcome.Failed failed, Meta cluster) {
        if (failed.creates("Pod") && failed.cause() == Outcome.Cause.FORBIDDEN) {
            return ". Set what a quota or a policy requires in spec.resources and spec.pod; on OpenShift, set"
                    + " spec.pod.ids to Platform";
        }
        boolean nameTaken = failed.cause() == Outcome.Cause.ALREADY_EXISTS
                && (failed.concerns("Secret", SecretNames.authority(cluster))
                        || failed.concerns("Secret", SecretNames.client(cluster.name())));
        return nameTaken
                ? ". If that Secret is one of your own, keep it: create the EtcdCluster with another name, or name your"
                        + " own certificates in spec.tls.secrets"
                : "";
    }
}
