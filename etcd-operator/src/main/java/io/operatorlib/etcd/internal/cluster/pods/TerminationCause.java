package io.operatorlib.etcd.internal.cluster.pods;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cause for which a member's container terminated, from the end of etcd's log if Kubernetes shows it. */
final class TerminationCause {
    /** Reasons that Kubernetes gives when it does not know the cause. */
    private static final Set<String> NO_CAUSES = Set.of("Error", "Completed", "ContainerStatusUnknown");

    /** Kubernetes may cut the first line of the log: it is no valid JSON then, but the fields that are left are complete. */
    private static final Pattern FATAL = Pattern.compile("\":\"(fatal|panic)\"");

    private static final List<Pattern> CAUSE = Stream.of("msg", "error")
            .map(field -> Pattern.compile("\"" + field + "\":(\"(?:[^\"\\\\]|\\\\.)*\")"))
            .toList();

    private static final String PANIC = "panic: ";

    /** Keeps condition messages readable. */
    private static final int MAX_LENGTH = 300;

    /**
     * How etcd 3.4 to 3.7 exit without their data: in one of the checks of a first start, or when the leader knows of log entries
     * that the member has lost. All fatal errors have the same exit code. A stack trace may push the text of a panic out of the
     * termination message, so the function that panics counts, too.
     */
    private static final Pattern MISSING_DATA = Pattern.compile("has already been bootstrapped"
            + "|error validating peerURLs"
            + "|tocommit\\(\\d+\\) is out of range"
            + "|\\(\\*raftLog\\)\\.commitTo");

    /** How etcd exits at a first start if no other member answers it, or if its flags name no other member. */
    private static final String NO_PEER = "cannot fetch cluster info from peer urls";

    /** How etcd 3.6 exits if a release before 3.5.20 has recorded the promotion of members only in the v2 store. */
    private static final String STALE_LEARNERS = "too many learner members";

    private static final String STALE_LEARNERS_ADVICE =
            ". After an upgrade from 3.5, set spec.version back to the last 3.5,"
                    + " with spec.options.snapshotCount: 100. When that is rolled out, write to etcd 101 times, and upgrade again";

    private TerminationCause() {}

    /**
     * Tells whether etcd has found its data directory empty, or older than what the member has acknowledged.
     *
     * @param joining whether the member is new. With TLS, the other members refuse it until DNS has its name, which is no loss
     */
    static boolean isMissingData(V1ContainerStateTerminated ended, boolean joining) {
        return Objects.requireNonNullElse(ended.getMessage(), "")
                .lines()
                .filter(line -> !line.startsWith("{") || FATAL.matcher(line).find())
                .anyMatch(line -> MISSING_DATA.matcher(line).find() || (!joining && line.contains(NO_PEER)));
    }

    /** The cause, or an empty text if it is not known. */
    static String of(V1ContainerStateTerminated ended) {
        var lines = Objects.requireNonNullElse(ended.getMessage(), "").lines().toList();
        String reason = Objects.requireNonNullElse(ended.getReason(), "");
        return lines.stream()
                .flatMap(line -> cause(line).stream())
                .findFirst()
                .map(cause -> "etcd: " + cause.substring(0, Math.min(MAX_LENGTH, cause.length())))
                .map(cause -> cause.contains(STALE_LEARNERS) ? cause + STALE_LEARNERS_ADVICE : cause)
                .orElse(NO_CAUSES.contains(reason) ? "" : reason);
    }

    private static Optional<String> cause(String line) {
        if (line.startsWith(PANIC)) {
            return Optional.of(line.substring(PANIC.length()));
        }
        if (!FATAL.matcher(line).find()) {
            return Optional.empty();
        }
        return Optional.of(CAUSE.stream()
                        .flatMap(field -> field.matcher(line).results().limit(1))
                        .map(found -> new Gson().fromJson(found.group(1), String.class))
                        .collect(Collectors.joining(": ")))
                .filter(cause -> !cause.isEmpty());
    }
}
