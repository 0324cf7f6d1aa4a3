package io.operatorlib.internal.engine.objects;

import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.formats.CleanupRecords;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.pods.JobRun;
import io.operatorlib.internal.pods.Revision;
import java.util.Optional;

/**
 * The record that a Job without a rollout has succeeded with its spec. It has the format of a rollout's record, so it still counts when a
 * later release of the operator wraps the Job in a rollout.
 */
public final class JobRecord {
    private final ObjectWriter objects;
    private final ReconcileAttempt attempt;
    private final Snapshot<?, ?> from;
    private final DesiredObject job;
    private final String key;
    private final Revision revision;

    public JobRecord(ObjectWriter objects, ReconcileAttempt attempt, DesiredObject job, Snapshot<?, ?> from) {
        this.objects = objects;
        this.attempt = attempt;
        this.from = from;
        this.job = job;
        this.key = objects.keyOf(JobRun.SUCCESS, job.target().key(), from);
        this.revision = Revision.ofJob(job.json());
    }

    public boolean isStored() {
        return read(key).filter(revision::is).isPresent() && !precedesCleanup();
    }

    /** Removes the TTL from the desired Job until its success is stored. Otherwise the Job could disappear unseen, and would run again. */
    public void withholdTtl() {
        if (!isStored()) {
            Json.object(job.json(), "spec").remove("ttlSecondsAfterFinished");
        }
    }

    public void store() {
        boolean renews = precedesCleanup();
        objects.remember(attempt, key, revision.normal(), from);
        if (renews) {
            objects.remember(
                    attempt, CleanupRecords.keyOfRenewal(key), from.meta().uid(), from);
        }
    }

    /** Removes the record of another spec, whose work this Job may be undoing. Tells whether there was one. */
    public boolean forgetOtherSpec() {
        return read(key).filter(hash -> !revision.is(hash)).isPresent() && objects.remember(attempt, key, null, from);
    }

    private boolean precedesCleanup() {
        return CleanupRecords.isEarlier(key, from.meta(), this::read);
    }

    private Optional<String> read(String name) {
        return objects.remembered(attempt, name, from);
    }
}
