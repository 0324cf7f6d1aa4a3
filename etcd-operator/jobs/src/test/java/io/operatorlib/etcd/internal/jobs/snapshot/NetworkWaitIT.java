package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The snapshot program in a pod whose proxy starts after it. */
@Timeout(120)
class NetworkWaitIT {
    @Test
    void itWaitsUntilAnEndpointAcceptsOrItsTimeIsOver() throws Exception {
        var loopback = InetAddress.getLoopbackAddress();
        CompletableFuture<Void> wait;
        int port;
        try (var refusing = new Socket()) { // holds a port without listening
            refusing.bind(new InetSocketAddress(loopback, 0));
            port = refusing.getLocalPort();
            var endpoints = List.of(URI.create("http://127.0.0.1:" + port));
            wait = CompletableFuture.runAsync(() -> NetworkWait.until(endpoints, Map.of(NetworkWait.VARIABLE, "600")));

            NetworkWait.until(endpoints, Map.of());
            NetworkWait.until(endpoints, Map.of(NetworkWait.VARIABLE, "1"));
            assertThatThrownBy(() -> wait.get(1, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        }
        try (var proxy = new ServerSocket(port, 1, loopback)) {
            wait.get();
            assertThat(proxy.isClosed()).isFalse();
        }
    }
}
