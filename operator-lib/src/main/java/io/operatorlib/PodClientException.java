package io.operatorlib;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a {@link PodClient}. The message appears in the log and in the resource's conditions. It names the program and the container, but no
 * argument, input or output.
 */
public final class PodClientException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** What is known about the command, or about the request for a log. */
    public enum Reason {
        /** The command has ended with an exit code other than 0. A command that is killed with its container has the code 137. */
        COMMAND_FAILED,
        /** Nothing has started, for example because the pod, the container or the permission is missing. */
        REQUEST_REFUSED,
        /** The time was over, the connection broke, or the node reported an error. The command may have run, and may still be running. */
        RESULT_UNKNOWN,
        /** The client stopped reading after 4 MiB. The command may still be running. */
        OUTPUT_TOO_LARGE
    }

    private final Reason reason;
    private final transient @Nullable CommandResult result;

    /** An exception with the result of a failed command; for the other reasons the result is null. */
    public PodClientException(Reason reason, String message, @Nullable CommandResult result) {
        super(message);
        this.reason = reason;
        this.result = result;
    }

    /** What is known. If an action fails, the condition {@code Reconciled} has this reason in CamelCase. */
    public Reason reason() {
        return reason;
    }

    /** The exit code and the output, if the reason is {@link Reason#COMMAND_FAILED}. */
    public Optional<CommandResult> result() {
        return Optional.ofNullable(result);
    }
}
