package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reports a schedule or a continuous backup that has stopped because the spec omits its field, for example after a revert. Such a
 * backup is still ready, so nothing else would show the difference.
 *
 * <p><b>Flow.</b> The spec omits the field, and its CronJob or uploader still exists → an annotation of the EtcdBackup names the field →
 * that object is deleted → the condition stays until the spec states the field again, or the user removes the annotation.
 */
public final class StoppedBackups {
    private static final String NOTE = EtcdCluster.GROUP + "/stopped";
    private static final String CONDITION = "BackupStopped";
    private static final String SCHEDULE = "spec.schedule";
    private static final String CONTINUOUS = "spec.schedule.continuous";

    private StoppedBackups() {}

    /** Writes the annotation before the steps of a plan, and adds the condition. */
    public static Plan<BackupStatus> addNoteAndCondition(
            Observed<BackupSpec, BackupStatus> seen, Plan<BackupStatus> plan) {
        String noted = seen.meta().annotations().get(NOTE);
        String field = findOmitted(seen, noted);
        var none = Plan.<BackupStatus>withoutStatus();
        var whole = Objects.equals(field, noted)
                ? plan
                : none.independently(none.patch(
                                Ownership.toObject(seen.meta()),
                                Map.of("metadata", Map.of("annotations", Collections.singletonMap(NOTE, field)))))
                        .and(plan);
        if (field == null || plan.status() == null) {
            return whole;
        }
        String message = field + " was removed, so "
                + (field.equals(SCHEDULE)
                        ? "this backup takes only one snapshot"
                        : "the changes between snapshots are no longer stored")
                + ". Put it back into the manifest. If that is meant, run: kubectl -n "
                + seen.meta().namespace() + " annotate etcdbackup "
                + seen.meta().name() + " " + NOTE + "-";
        return whole.condition(Condition.of(CONDITION, true, "FieldOmitted", message))
                .warningEvent(CONDITION, message);
    }

    private static @Nullable String findOmitted(Observed<BackupSpec, BackupStatus> seen, @Nullable String noted) {
        var schedule = seen.spec().schedule();
        if (schedule == null) {
            return noted != null || !seen.owned(V1CronJob.class).isEmpty() ? SCHEDULE : null;
        }
        // a suspended backup has no uploader, but its status still has the periods
        boolean wasContinuous = CONTINUOUS.equals(noted)
                || seen.owned(V1ConfigMap.class, BackupNames.uploader(seen.meta()))
                        .isPresent()
                || seen.status().map(BackupStatus::continuous).isPresent();
        return schedule.continuous() == null && wasContinuous ? CONTINUOUS : null;
    }
}
