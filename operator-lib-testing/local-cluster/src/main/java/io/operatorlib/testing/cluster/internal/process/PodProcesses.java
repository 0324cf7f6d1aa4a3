package io.operatorlib.testing.cluster.internal.process;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.PodConnections;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/** Connects clients to the pods of a {@link ProcessRuntime}. */
public final class PodProcesses implements PodConnections {
    /** Pods have addresses of this machine: one that does not answer at once does not listen. */
    private static final Duration LONGEST_CONNECT = Duration.ofSeconds(5);

    private final ProcessRuntime runtime;

    public PodProcesses(ProcessRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public Process exec(JsonObject pod, String container, List<String> command, boolean terminal) throws IOException {
        return runtime.exec(Json.uid(pod), container, command, terminal);
    }

    @Override
    public Socket connect(JsonObject pod, int port) throws IOException {
        var socket = new Socket();
        try {
            InetSocketAddress inside = runtime.inside(Json.uid(pod), port);
            // inside a pod, both ends of a connection to loopback have the same address
            socket.bind(new InetSocketAddress(inside.getAddress(), 0));
            socket.connect(inside, (int) LONGEST_CONNECT.toMillis());
            socket.setTcpNoDelay(true);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
