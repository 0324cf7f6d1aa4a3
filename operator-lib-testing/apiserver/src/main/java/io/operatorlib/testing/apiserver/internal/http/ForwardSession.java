package io.operatorlib.testing.apiserver.internal.http;

import io.operatorlib.testing.apiserver.Connection;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards ports of a pod to a client's WebSocket.
 *
 * <p><b>Flow:</b> for each connection on its side, the client opens two streams: one for errors, then one for data,
 * whose headers name the port. The thread that reads the WebSocket writes data to the pod; another thread per
 * connection reads the pod's replies.
 *
 * <p><b>Limits:</b> a pod that does not read blocks the client's other connections through this WebSocket.
 */
final class ForwardSession {
    static final String PROTOCOL = "SPDY/3.1+portforward.k8s.io";

    private static final Logger LOG = LoggerFactory.getLogger(ForwardSession.class);
    private static final int PART_BYTES = 16 * 1024;

    private final Connection.Allowed allowed;
    private final SpdyFrames frames;
    private final Map<String, Integer> errorStreams = new HashMap<>(); // by the client's request ID
    private final Map<Integer, Socket> sockets = new ConcurrentHashMap<>(); // by data stream

    private ForwardSession(Connection.Allowed allowed, SpdyFrames frames) {
        this.allowed = allowed;
        this.frames = frames;
    }

    /** Serves the connection until the client disconnects. */
    static void serve(Connection.Allowed allowed, HttpExchange exchange, String key) throws IOException {
        var session = new ForwardSession(allowed, new SpdyFrames(WebSocket.accept(exchange, key, PROTOCOL)));
        try {
            session.run();
        } finally {
            session.sockets.values().forEach(ForwardSession::close);
        }
    }

    private void run() throws IOException {
        for (var next = frames.next(); next.isPresent(); next = frames.next()) {
            switch (next.get()) {
                case SpdyFrames.Frame.Open open -> opened(open);
                case SpdyFrames.Frame.Data data -> write(data);
                case SpdyFrames.Frame.Reset(int stream) ->
                    Optional.ofNullable(sockets.remove(stream)).ifPresent(ForwardSession::close);
            }
        }
    }

    private void opened(SpdyFrames.Frame.Open open) throws IOException {
        frames.accept(open.stream());
        String request = open.headers().getOrDefault("requestid", "");
        if (open.headers().getOrDefault("streamtype", "").equals("error")) {
            errorStreams.put(request, open.stream());
            return;
        }
        Integer errors = errorStreams.remove(request);
        if (errors == null) {
            throw new IOException("a stream for data without one for errors");
        }
        int port = Integer.parseInt(open.headers().getOrDefault("port", "0"));
        try {
            Socket socket = allowed.pods().connect(allowed.pod(), port);
            sockets.put(open.stream(), socket);
            Thread.ofVirtual().name("port-forward").start(() -> tell(open.stream(), errors, socket));
        } catch (IOException e) {
            byte[] why = ("error forwarding port " + port + ": " + e.getMessage()).getBytes(StandardCharsets.UTF_8);
            frames.data(errors, why, why.length, true);
            frames.data(open.stream(), new byte[0], 0, true);
        }
    }

    private void write(SpdyFrames.Frame.Data data) {
        Socket socket = sockets.get(data.stream());
        if (socket == null) {
            return; // the end of an error stream, or data for a closed connection
        }
        try {
            socket.getOutputStream().write(data.bytes().array());
            if (data.last()) {
                socket.shutdownOutput();
            }
        } catch (IOException e) {
            LOG.debug("the pod closed its input reason={}", e.toString());
        }
    }

    private void tell(int stream, int errors, Socket socket) {
        byte[] part = new byte[PART_BYTES];
        try {
            var from = socket.getInputStream();
            for (int length = from.read(part); length >= 0; length = from.read(part)) {
                frames.data(stream, part, length, false);
            }
        } catch (IOException e) {
            LOG.debug("a forwarded connection broke reason={}", e.toString());
        }
        try {
            frames.data(errors, part, 0, true);
            frames.data(stream, part, 0, true);
        } catch (IOException e) {
            LOG.debug("the client disconnected reason={}", e.toString());
        }
        sockets.remove(stream);
        close(socket);
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("closing failed reason={}", e.toString());
        }
    }
}
