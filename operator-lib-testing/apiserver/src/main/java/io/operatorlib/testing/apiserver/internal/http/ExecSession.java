package io.operatorlib.testing.apiserver.internal.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Connection;
import io.operatorlib.testing.apiserver.internal.http.ExecChannels.Channel;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A command in a container, connected to a client over a WebSocket or SPDY.
 *
 * <p><b>Flow:</b> one thread forwards standard input, two more forward the command's output. When both outputs have
 * ended, the exit code is sent and the connection closed. If the client disconnects, the command is killed, unless the node
 * keeps abandoned commands. Then its input is closed, and its output is discarded.
 *
 * <p><b>Limits:</b> the terminal does not follow the size of the client's.
 */
public final class ExecSession {
    private static final Logger LOG = LoggerFactory.getLogger(ExecSession.class);

    private static final String V4 = "v4.channel.k8s.io";

    /** Lets a WebSocket close standard input. */
    private static final String V5 = "v5.channel.k8s.io";

    private static final String SPDY = "SPDY/3.1";
    private static final int PART_BYTES = 16 * 1024;

    /** The client gets this long to close first: closing with unread input resets the connection, and loses output. */
    private static final Duration LINGER = Duration.ofSeconds(2);

    private final ExecChannels client;
    private final Set<Channel> announced;
    private final Process process;
    private final boolean outlivesClient;

    private ExecSession(ExecChannels client, Set<Channel> announced, Process process, boolean outlivesClient) {
        this.outlivesClient = outlivesClient;
        this.client = client;
        this.announced = announced;
        this.process = process;
    }

    /** Returns an error that can be detected before the command starts. */
    public static Optional<JsonObject> refusal(JsonObject pod, HttpRequest request) {
        if (!request.repeated().containsKey("command")) {
            return Optional.of(ErrorStatus.badRequest("you must specify at least 1 command for the container"));
        }
        String container = container(pod, request);
        return containers(pod).contains(container)
                ? Optional.empty()
                : Optional.of(ErrorStatus.badRequest("container " + container + " is not valid for pod "
                        + Json.key(pod).name()));
    }

    private static List<String> containers(JsonObject pod) {
        return Stream.of("containers", "initContainers")
                .flatMap(list -> Json.objects(pod, "spec", list).stream())
                .map(each -> Json.text(each, "name"))
                .toList();
    }

    private static String container(JsonObject pod, HttpRequest request) {
        String named = request.query().getOrDefault("container", "");
        return named.isEmpty() ? containers(pod).get(0) : named;
    }

    /** Serves the connection until the command has ended, or returns an error if it cannot be upgraded. */
    public static Optional<JsonObject> serve(Connection.Allowed allowed, HttpExchange exchange) throws IOException {
        HttpRequest http = exchange.request();
        Optional<String> key = http.header("sec-websocket-key");
        Optional<String> protocol = offered(http, "sec-websocket-protocol", List.of(V5, V4));
        if (key.isPresent() && protocol.isPresent()) {
            start(allowed, http, new ExecChannels.OverWebSocket(WebSocket.accept(exchange, key.get(), protocol.get())));
        } else if (http.header("upgrade").filter(SPDY::equalsIgnoreCase).isPresent()
                && offered(http, "x-stream-protocol-version", List.of(V4)).isPresent()) {
            exchange.header("Upgrade", SPDY);
            exchange.header("X-Stream-Protocol-Version", V4);
            start(allowed, http, ExecChannels.OverSpdy.accept(new SpdyFrames(exchange.upgrade()), announced(http)));
        } else {
            return Optional.of(ErrorStatus.badRequest(
                    "exec needs a WebSocket with " + V4 + " or " + V5 + ", or " + SPDY + " with " + V4));
        }
        return Optional.empty();
    }

    private static void start(Connection.Allowed allowed, HttpRequest http, ExecChannels client) throws IOException {
        List<String> command = http.repeated().getOrDefault("command", List.of());
        Process process;
        try {
            process = allowed.pods().exec(allowed.pod(), container(allowed.pod(), http), command, flag(http, "tty"));
        } catch (IOException e) {
            end(client, ErrorStatus.internal("unable to upgrade connection: " + e.getMessage()));
            return;
        }
        try {
            new ExecSession(client, announced(http), process, allowed.pods().keepsAbandonedCommands()).run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
    }

    private static Set<Channel> announced(HttpRequest http) {
        var channels = EnumSet.of(Channel.ERROR);
        Stream.of(Channel.STDIN, Channel.STDOUT, Channel.STDERR)
                .filter(channel -> flag(http, channel.word()))
                .forEach(channels::add);
        if (flag(http, "tty")) {
            channels.remove(Channel.STDERR);
            channels.add(Channel.RESIZE);
        }
        return channels;
    }

    /** Clients write {@code true}, {@code True} or {@code 1}. */
    private static boolean flag(HttpRequest http, String name) {
        return !http.query().getOrDefault(name, "0").matches("(?i)0|false");
    }

    private void run() throws IOException, InterruptedException {
        if (!announced.contains(Channel.STDIN)) {
            process.getOutputStream().close();
        }
        Thread in = thread("exec-in", this::listen);
        Thread out = thread("exec-out", () -> tell(Channel.STDOUT, process.getInputStream()));
        Thread err = thread("exec-err", () -> tell(Channel.STDERR, process.getErrorStream()));
        out.join();
        err.join();
        end(client, status(process.waitFor()));
        in.join(LINGER.toMillis());
    }

    private static void end(ExecChannels client, JsonObject status) throws IOException {
        byte[] text = status.toString().getBytes(StandardCharsets.UTF_8);
        client.send(Channel.ERROR, text, text.length);
        client.end();
    }

    /** Not virtual, because a thread that waits for a pipe of the process would block its carrier. */
    private static Thread thread(String name, Runnable body) {
        return Thread.ofPlatform().daemon().name(name).start(body);
    }

    private void listen() {
        try {
            for (var message = client.receive(); message.isPresent(); message = client.receive()) {
                take(message.get());
            }
        } catch (IOException e) {
            LOG.debug("the client disconnected reason={}", e.toString());
        }
        abandon(process.getOutputStream());
    }

    /** @param release keeps the command from waiting for the client */
    private void abandon(Closeable release) {
        if (!outlivesClient) {
            process.destroyForcibly();
            return;
        }
        try {
            release.close();
        } catch (IOException e) {
            LOG.debug("an abandoned command has ended reason={}", e.toString());
        }
    }

    private void take(ExecChannels.Input input) {
        OutputStream in = process.getOutputStream();
        try {
            Channels.newChannel(in).write(input.bytes());
            in.flush();
            if (input.last()) {
                in.close();
            }
        } catch (IOException e) {
            LOG.debug("the command closed its input reason={}", e.toString());
        }
    }

    private void tell(Channel channel, InputStream from) {
        byte[] part = new byte[PART_BYTES];
        try {
            for (int length = from.read(part); length >= 0; length = from.read(part)) {
                if (announced.contains(channel)) {
                    client.send(channel, part, length);
                }
            }
        } catch (IOException e) {
            LOG.debug("output ended reason={}", e.toString());
            abandon(() -> from.transferTo(OutputStream.nullOutputStream()));
        }
    }

    private static JsonObject status(int code) {
        if (code == 0) {
            return JsonParser.parseString("{\"metadata\":{},\"status\":\"Success\"}")
                    .getAsJsonObject();
        }
        var cause = new JsonObject();
        cause.addProperty("reason", "ExitCode");
        cause.addProperty("message", String.valueOf(code));
        var causes = new JsonArray();
        causes.add(cause);
        var details = new JsonObject();
        details.add("causes", causes);
        var status = new JsonObject();
        status.add("metadata", new JsonObject());
        status.addProperty("status", "Failure");
        status.addProperty("reason", "NonZeroExitCode");
        status.addProperty("message", "command terminated with non-zero exit code: exit status " + code);
        status.add("details", details);
        return status;
    }

    /** The first protocol in a header that is one of the known ones. */
    static Optional<String> offered(HttpRequest http, String header, List<String> known) {
        return http.headers().getOrDefault(header, List.of()).stream()
                .flatMap(line -> Stream.of(line.split(" *, *")))
                .filter(known::contains)
                .findFirst();
    }
}
