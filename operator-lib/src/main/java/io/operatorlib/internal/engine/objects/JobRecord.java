package io.operatorlib.internal.engine.objects;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.formats.CleanupRecords;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.pods.JobRun;
import io.operatorlib.internal.pods.Revision;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The record that a Job without a rollout has succeeded with its spec. It has the format of a rollout's record, so it still counts when a
 * later release of the operator wraps the Job in a rollout.
 */
public final class JobRecord {
    /** On the Job, until its success is recorded: the value of the record and, after a comma, the TTL. The next plan may no longer have the Job. */
    public static final String PENDING = "operatorlib.io/pending-record";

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

    public String key() {
        return key;
    }

    public boolean isStored() {
        return read(key).filter(revision::is).isPresent() && !precedesCleanup();
    }

    /** Moves the TTL of the desired Job to {@link #PENDING} until its success is stored. Otherwise the Job could disappear unseen, and would run again. */
    public void withholdTtl() {
        if (isStored()) {
            return;
        }
        JsonElement ttl = Json.object(job.json(), "spec").remove("ttlSecondsAfterFinished");
        if (!from.meta().deleting()) {
            JsonObject annotations = Json.object(job.json(), "metadata", "annotations");
            annotations.addProperty(PENDING, revision.normal() + (ttl == null ? "" : "," + ttl));
            Json.object(job.json(), "metadata").add("annotations", annotations);
        }
    }

    /** The content of {@link #PENDING}. */
    public record Pending(String value, Optional<Long> ttl) {
        private static final Pattern FORMAT = Pattern.compile("([0-9a-f]+)(?:,([0-9]{1,10}))?");

        /** Empty if the Job has no such annotation, or a damaged one. */
        public static Optional<Pending> of(JsonObject job) {
            return Optional.of(FORMAT.matcher(Json.text(job, "metadata", "annotations", PENDING)))
                    .filter(Matcher::matches)
                    .map(text -> new Pending(
                            Objects.requireNonNull(text.group(1)),
                            Optional.ofNullable(text.group(2)).map(Long::valueOf)));
        }
    }

    public void forget() {
        objects.remember(attempt, key, null, from);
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
