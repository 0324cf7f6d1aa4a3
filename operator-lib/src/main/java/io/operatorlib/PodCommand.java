package io.operatorlib;

import io.operatorlib.internal.kube.PodRequests;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * A command for {@link PodClient#exec}. An immutable value: each setting returns a new one.
 *
 * <pre>{@code
 * PodCommand.of(pod, "etcd", "etcdctl", "put", key).input(value)
 * }</pre>
 *
 * <p>No shell reads the arguments, so they need no quotes. They are part of the request's URL, which the cluster's audit log records. Pass secrets
 * as {@linkplain #input(String) input}.
 */
public final class PodCommand {
    /** About the time that a leader with the default Lease can count on. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Longer work belongs in a Job, which survives a restart of the operator. */
    private static final Duration LONGEST_TIMEOUT = Duration.ofHours(1);

    private final ResourceKey pod;
    private final String container;
    private final List<String> arguments;
    private final String input;
    private final Duration timeout;

    private PodCommand(ResourceKey pod, String container, List<String> arguments, String input, Duration timeout) {

        this.pod = pod;
        this.container = container;
        this.arguments = arguments;
        this.input = input;
        this.timeout = timeout;
    }

    /**
     * A command without input. The client waits for it for at most 10 seconds, unless you call {@link #waitAtMost}.
     *
     * @param arguments the program, and then each of its arguments
     * @throws IllegalArgumentException if a name is invalid, the program is missing, or an argument has a NUL character
     */
    public static PodCommand of(ResourceKey pod, String container, String... arguments) {
        PodRequests.checkNames(pod, container);
        List<String> all = List.of(arguments);
        if (all.isEmpty() || all.get(0).isBlank()) {
            throw new IllegalArgumentException("name the program after the container " + container);
        }
        if (all.stream().anyMatch(argument -> argument.indexOf(0) >= 0)) {
            throw new IllegalArgumentException("an argument cannot have a NUL character: pass the text as input");
        }
        return new PodCommand(pod, container, all, "", TIMEOUT);
    }

    /** The namespace and the name of the pod. */
    public ResourceKey pod() {
        return pod;
    }

    /** The name of the container. */
    public String container() {
        return container;
    }

    /** The program and its arguments. */
    public List<String> arguments() {
        return arguments;
    }

    /** Sends a text to the standard input as UTF-8, and then closes the input. */
    public PodCommand input(String text) {
        return new PodCommand(pod, container, arguments, Objects.requireNonNull(text, "input"), timeout);
    }

    /** The standard input; empty if there is none. */
    public String input() {
        return input;
    }

    /**
     * Sets how long to wait for the command. The wait ends earlier at the deadline of the poll or action, and when this replica loses its Lease.
     * Kubernetes cannot cancel the command, so it may then still be running.
     *
     * @throws IllegalArgumentException unless the time is positive, and at most one hour
     */
    public PodCommand waitAtMost(Duration time) {
        return new PodCommand(pod, container, arguments, input, checkTimeout(time));
    }

    /** The longest wait for the command. */
    public Duration timeout() {
        return timeout;
    }

    private static Duration checkTimeout(Duration time) {
        if (!time.isPositive() || time.compareTo(LONGEST_TIMEOUT) > 0) {
            throw new IllegalArgumentException(
                    "a command's timeout must be positive and at most one hour, not " + time);
        }
        return time;
    }

    /** The program and its container. The arguments and the input are left out, so that the text is safe to log. */
    @Override
    public String toString() {
        return arguments.get(0) + " in container " + container + " of pod " + pod;
    }
}
