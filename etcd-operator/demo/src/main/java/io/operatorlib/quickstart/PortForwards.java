package io.operatorlib.quickstart;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reaches members through the API server, which works for any Kubernetes cluster: with {@code kubectl port-forward} to the pod
 * of each member.
 */
public final class PortForwards implements MemberAccess, AutoCloseable {
    private static final Pattern FORWARDING = Pattern.compile("Forwarding from (127\\.0\\.0\\.1:\\d+) -> .*");

    /** A kubectl. After its pod has gone, it ends only at the next connection. */
    private record Forward(Process process, Path log) {}

    private final List<String> kubectl;

    /** By the UID of the pod, because a member's next pod has the same name. */
    private final Map<String, Forward> forwards = new HashMap<>();

    private boolean closed;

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
        if (closed) {
            return Optional.empty();
        }
        String name = Json.text(pod, "metadata", "name");
        String uid = Json.text(pod, "metadata", "uid");
        try {
            Forward forward = forwards.get(uid);
            if (forward == null || !forward.process().isAlive()) {
                Path log = forward == null ? Files.createTempFile("port-forward", ".log") : forward.log();
                Files.writeString(log, "").toFile().deleteOnExit();
                var program =
                        new Subprocess().with(kubectl).with(List.of("port-forward", "pod/" + name, ":" + CLIENT_PORT));
                forward = new Forward(program.log(log).start(), log);
                forwards.put(uid, forward);
            }
            var address = FORWARDING.matcher(Subprocess.readLog(forward.log()));
            return address.find() ? Optional.of(MemberAccess.scheme(pod) + address.group(1)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the processes on this machine. */
    @Override
    public synchronized void close() {
        closed = true;
        forwards.values().forEach(forward -> Subprocess.kill(forward.process()));
    }
}
