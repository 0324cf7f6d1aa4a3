package io.operatorlib.etcd.internal.jobs.snapshot;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits until a new pod has its network. The proxy of a service mesh may start after the program, and a network policy may be
 * applied late; each further pod of the Job would lose the same race.
 */
final class NetworkWait {
    /** The longest wait. Without this variable, the program does not wait. */
    static final String VARIABLE = "NETWORK_WAIT_SECONDS";

    private static final Duration STEP = Duration.ofMillis(500);

    private NetworkWait() {}

    /** Returns when an endpoint accepts a connection, or when the time is over: the caller reports the cause then. */
    static void until(List<URI> endpoints, Map<String, String> environment) {
        String seconds = environment.getOrDefault(VARIABLE, "");
        long limit = seconds.matches("[0-9]{1,6}") ? Long.parseLong(seconds) : 0;
        long end = System.nanoTime() + Duration.ofSeconds(limit).toNanos();
        while (end - System.nanoTime() > 0
                && !Thread.currentThread().isInterrupted()
                && endpoints.stream().noneMatch(NetworkWait::accepts)) {
            LockSupport.parkNanos(STEP.toNanos());
        }
    }

    private static boolean accepts(URI endpoint) {
        if (endpoint.getHost() == null || endpoint.getPort() < 0) {
            return true; // nothing to wait for
        }
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), (int) STEP.toMillis());
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
