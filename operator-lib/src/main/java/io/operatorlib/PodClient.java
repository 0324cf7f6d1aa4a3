package io.operatorlib;

/**
 * Runs commands in pods, and reads their logs. A poll gets one from {@link Controller#pollsPods}, and an action from
 * {@link ActionContext#pods}. Declare the permissions with {@link ControllerOptions#podClientMay}.
 *
 * <p>No command starts after this replica has lost the leadership. Nothing is retried. Output is decoded as UTF-8, and may have up to 4 MiB.
 */
public interface PodClient {
    /**
     * Runs a command, and waits until it has ended with exit code 0.
     *
     * @throws PodClientException in every other case
     */
    CommandResult exec(PodCommand command);

    /**
     * Reads the last lines of a container's log.
     *
     * @throws PodClientException if they cannot be read
     */
    String log(ResourceKey pod, String container, int lines);
}
