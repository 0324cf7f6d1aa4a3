package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state to which a restore replays a continuous backup. Unlike other objects of a spec, an empty one is a mistake: it is what
 * remains of a mistyped field or of an unset variable.
 */
public record RestorePoint(
        @Description("A time with its zone, for example 2030-12-24T14:07:30Z. Later changes are left out.")
        @MaxLength(40)
        @Nullable
        String time,

        @Description("The last revision to restore.") @Nullable
        Long revision,

        @Description("Whether to restore all changes that were uploaded. Default: false.") @Nullable
        Boolean latest) {

    public static final String DESCRIPTION =
            "The state to restore from a continuous backup: set one of time, revision and latest."
                    + " The replay starts from snapshot, if that is set. Default: only a snapshot is restored.";

    public RestorePoint {
        time = EmptyValues.text(time);
        latest = Boolean.TRUE.equals(latest) ? latest : null; // false is the same decision
    }

    /**
     * Why it names no state, with what to write; empty if it names one.
     *
     * @param field the path of this object
     */
    Optional<String> problem(String field) {
        if (Stream.of(time, revision, latest).filter(Objects::nonNull).count() != 1) {
            return Optional.of(
                    field + " needs exactly one of time, revision and latest: true. To restore only a snapshot, remove "
                            + field);
        }
        if (revision != null && revision < 1) {
            return Optional.of(field + ".revision is " + revision + ": revisions begin with 1");
        }
        return time != null && findUtcTime().isEmpty()
                ? Optional.of(field + ".time is " + time + ": write a date, a time and its zone, such as"
                        + " 2030-12-24T14:07:30Z or 2030-12-24T15:07:30+01:00")
                : Optional.empty();
    }

    /** The value of {@code --to}. Only for an object without a problem. */
    public String argument() {
        if (latest != null) {
            return "latest";
        }
        return revision != null ? revision.toString() : findUtcTime().orElseThrow();
    }

    /** RFC 3339 allows a space after the date, and {@code date --rfc-3339} writes one. */
    private Optional<String> findUtcTime() {
        try {
            return Optional.ofNullable(time)
                    .map(text -> OffsetDateTime.parse(text.strip().replace(' ', 'T'))
                            .toInstant()
                            .toString());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
