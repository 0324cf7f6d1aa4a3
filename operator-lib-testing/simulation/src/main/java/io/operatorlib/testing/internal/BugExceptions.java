package io.operatorlib.testing.internal;

import io.operatorlib.testing.SimPorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells exceptions that reveal a bug of a program, such as a {@code NullPointerException}, from those that report what an
 * outside system answered.
 */
public final class BugExceptions {
    /** The packages of exceptions that no client throws because of a server's answer. */
    private static final Set<String> LANGUAGE = Set.of("java.lang", "java.util");

    /** The JDK's packages through which every network client goes. */
    private static final List<String> SOCKETS = List.of("java.net.", "sun.nio.ch.", "jdk.internal.net.");

    private BugExceptions() {}

    /** Whether an exception and all its causes are of these packages: none reports a request, a file or a socket. */
    public static boolean isOne(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            boolean language = LANGUAGE.contains(cause.getClass().getPackageName());
            boolean interrupted = cause instanceof InterruptedException;
            if (interrupted || (cause instanceof Exception && !language)) {
                return false;
            }
        }
        return true;
    }

    /** A line of advice if the exception comes from a real network client that bypasses the simulation; else empty. */
    public static String advice(Throwable thrown) {
        var classes = new ArrayList<String>();
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException) {
                Stream.of(cause.getStackTrace()).forEach(frame -> classes.add(frame.getClassName()));
            }
        }
        boolean network = classes.stream().anyMatch(name -> SOCKETS.stream().anyMatch(name::startsWith));
        return network && !classes.contains(SimPorts.class.getName())
                ? "advice: the operator uses a real network client. Give it a simulated one, or start a server in the"
                        + " fixture and make each request inside SimPorts.call or SimPorts.effect\n"
                : "";
    }

    /** The code position outside the JDK that threw an exception; empty if it is not known. */
    public static String place(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> !frame.getClassName().matches("(java|jdk|sun)[.].*"))
                .findFirst()
                .map(frame -> " at " + frame)
                .orElse("");
    }
}
