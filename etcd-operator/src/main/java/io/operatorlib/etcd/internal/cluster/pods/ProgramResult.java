package io.operatorlib.etcd.internal.cluster.pods;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The result of a container that runs the operator's image, read from its termination message. The init containers of a member and
 * the Jobs of backups use the same format.
 */
public sealed interface ProgramResult {

    /** The snapshot is stored, in a store or on the volume of a member. */
    record Stored(
            String key,
            @Nullable Long sizeBytes,
            @Nullable Long revision,
            @Nullable String sha256,
            @Nullable String restoredTo,
            @Nullable Long provenRevision,
            @Nullable String version,
            @Nullable Instant takenAt,
            boolean verified,
            @Nullable String verification,
            @Nullable String warning,
            @Nullable String retentionFailure,
            List<String> keys,
            List<String> neededKeys,
            List<String> missingKeys)
            implements ProgramResult {}

    /**
     * There is no snapshot.
     *
     * @param reason one word in CamelCase
     * @param message with what to do
     */
    record Failed(String reason, String message) implements ProgramResult {}

    /** The reason of a failure that the program did not explain, for example because it ran out of memory. */
    String NO_RESULT = "SnapshotFailed";

    /** The rule of Kubernetes for reasons of conditions, without its punctuation. */
    Pattern REASON = Pattern.compile("[A-Za-z][A-Za-z0-9]{0,99}");

    /** A condition shows only the end of a long log. */
    int LONGEST_MESSAGE = 1_000;

    Gson GSON = new Gson();

    /** The fields of both results; a name that a later release adds is ignored. */
    record Line(
            @Nullable String key,
            @Nullable Long sizeBytes,
            @Nullable Long revision,
            @Nullable String sha256,
            @Nullable String restoredTo,
            @Nullable Long provenRevision,
            @Nullable String version,
            @Nullable String takenAt,
            @Nullable Boolean verified,
            @Nullable String verification,
            @Nullable String warning,
            @Nullable String retentionFailure,
            @Nullable List<String> keys,
            @Nullable List<String> neededKeys,
            @Nullable List<String> missingKeys,
            @Nullable String reason,
            @Nullable String message) {}

    /** Reads a termination message: the last line that is a result counts, since the text may be the end of the log. */
    static ProgramResult read(String text) {
        var lines = text.strip().lines().toList();
        for (int i = lines.size() - 1; i >= 0; i--) {
            var result = line(lines.get(i).strip());
            if (result.isPresent()) {
                return result.get();
            }
        }
        String end = text.strip();
        return new Failed(
                NO_RESULT,
                end.isEmpty()
                        ? "the snapshot program ended without a result"
                        : end.substring(Math.max(0, end.length() - LONGEST_MESSAGE)));
    }

    private static Optional<ProgramResult> line(String text) {
        if (!text.startsWith("{")) {
            return Optional.empty();
        }
        Line line;
        try {
            line = GSON.fromJson(text, Line.class);
        } catch (JsonParseException _) {
            return Optional.empty();
        }
        if (line.key() != null) {
            return Optional.of(new Stored(
                    line.key(),
                    line.sizeBytes(),
                    line.revision(),
                    line.sha256(),
                    line.restoredTo(),
                    line.provenRevision(),
                    line.version(),
                    time(line.takenAt()),
                    Boolean.TRUE.equals(line.verified()),
                    line.verification(),
                    line.warning(),
                    line.retentionFailure(),
                    Objects.requireNonNullElse(line.keys(), List.of()),
                    Objects.requireNonNullElse(line.neededKeys(), List.of()),
                    Objects.requireNonNullElse(line.missingKeys(), List.of())));
        }
        String reason = line.reason();
        if (reason == null) {
            return Optional.empty();
        }
        return Optional.of(new Failed(
                REASON.matcher(reason).matches() ? reason : NO_RESULT,
                line.message() == null ? "the snapshot program gave no message" : line.message()));
    }

    private static @Nullable Instant time(@Nullable String text) {
        try {
            return text == null ? null : Instant.parse(text);
        } catch (DateTimeException _) {
            return null;
        }
    }
}
