package io.operatorlib.quickstart;

import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reaches members through the API server, which works for any Kubernetes cluster: with {@code kubectl port-forward} to the pod
 * of each member.
 */
public final class PortForwards implements MemberAccess, AutoCloseable {
    private static final Pattern FORWARDING = Pattern.compile("Forwarding from (127\\.0\\.0\\.1:\\d+) -> .*");
    private static final long RETRY_MILLIS = 300;

    private final List<String> kubectl;
    private final Map<String, Forward> forwards = new HashMap<>();

    /**
     * Access to the members in a namespace.
     *
     * @param kubectl the program
     */
    public PortForwards(Path kubectl, Path kubeconfig, String namespace) {
        this.kubectl = List.of(kubectl.toString(), "--kubeconfig", kubeconfig.toString(), "--namespace", namespace);
    }

    @Override
    public synchronized Optional<String> clientUrl(JsonObject pod) {
        String name = pod.getAsJsonObject("metadata").get("name").getAsString();
        var forward = forwards.computeIfAbsent(name, any -> new Forward(kubectl, name));
        return Optional.ofNullable(forward.address).map(address -> "http://" + address);
    }

    /** Stops the processes on this machine. */
    @Override
    public synchronized void close() {
        forwards.values().forEach(Forward::close);
        forwards.clear();
    }

    /** A local process that forwards a port to a member. It ends when the member's container does, and is started again. */
    private static final class Forward {
        private final List<String> command;
        private volatile @Nullable String address;
        private volatile @Nullable Process process;
        private volatile boolean closed;

        Forward(List<String> kubectl, String pod) {
            command = new ArrayList<>(kubectl);
            command.addAll(List.of("port-forward", "pod/" + pod, ":" + CLIENT_PORT));
            var thread = new Thread(this::run, "port-forward-" + pod);
            thread.setDaemon(true);
            thread.start();
        }

        private void run() {
            try {
                while (!closed) {
                    forward();
                    address = null;
                    Thread.sleep(RETRY_MILLIS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException e) {
                closed = true; // there is no kubectl
            }
        }

        private void forward() throws IOException {
            var started = new ProcessBuilder(command).redirectErrorStream(true).start();
            process = started;
            if (closed) {
                started.destroy();
            }
            try (var output =
                    new BufferedReader(new InputStreamReader(started.getInputStream(), StandardCharsets.UTF_8))) {
                output.lines().forEach(this::readLine);
            }
        }

        private void readLine(String line) {
            var forwarding = FORWARDING.matcher(line);
            if (forwarding.matches()) {
                address = forwarding.group(1);
            }
        }

        void close() {
            closed = true;
            var running = process;
            if (running != null) {
                running.destroy();
            }
        }
    }
}
