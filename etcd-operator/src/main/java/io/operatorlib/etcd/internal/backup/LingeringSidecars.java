package io.operatorlib.etcd.internal.backup;

import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import java.time.Duration;
import java.util.Map;

/**
 * Ends the pods of Jobs in which an injected sidecar outlives the snapshot program. Kubernetes would wait for it: a failure would
 * not be tried again, and a schedule would take no further snapshot.
 *
 * <p><b>Flow.</b> After a failure the pod gets a deadline, so that it fails and the Job makes the next one. After a success the Job
 * gets a deadline, since it would replace a pod that is ended. Kubernetes then deletes the pod, so the same write copies the result
 * to the Job.
 */
final class LingeringSidecars {

    /** Lets a sidecar end by itself. If it then fails, the Job would make another pod after ten seconds. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private static final Map<String, Integer> AT_ONCE = Map.of("activeDeadlineSeconds", 1);

    private LingeringSidecars() {}

    static Plan<BackupStatus> end(Observed<BackupSpec, BackupStatus> seen, Plan<BackupStatus> before) {
        var plan = Plan.<BackupStatus>withoutStatus();
        for (var pod : seen.watched(BackupPod.class)) {
            var job = seen.watched(BackupJob.class).stream()
                    .filter(any -> any.uid().equals(pod.job()) && !any.finished() && !any.terminating())
                    .findFirst();
            var outlived = pod.outlived();
            if (job.isEmpty() || outlived == null) {
                continue;
            }
            var due = outlived.since().plus(GRACE);
            if (seen.now().isBefore(due)) {
                plan = plan.and(Plan.<BackupStatus>withoutStatus().requeueAfter(Duration.between(seen.now(), due)));
            } else if (ProgramResult.read(pod.message()) instanceof ProgramResult.Stored) {
                var result = Map.of("annotations", Map.of(BackupJob.RESULT, pod.message()));
                plan = plan.patch(job.get().named(), Map.of("metadata", result, "spec", AT_ONCE));
            } else if (!outlived.ending()) {
                plan = plan.patch(pod.named(), Map.of("spec", AT_ONCE));
            }
        }
        return before.and(plan);
    }
}
