package io.operatorlib.testing.cluster;

import com.sun.net.httpserver.HttpServer;
import io.operatorlib.testing.cluster.kubelet.Container;
import io.operatorlib.testing.cluster.kubelet.ContainerException;
import io.operatorlib.testing.cluster.kubelet.Sandbox;
import io.operatorlib.testing.cluster.kubelet.Volume;
import io.operatorlib.testing.internal.local.FileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the command {@code httpd} of simulated containers inside this JVM, each on a free port of the loopback address.
 * Thread-safe.
 *
 * <p><b>Limits.</b> Only port forwarding reaches a server. It serves only volumes that are made from objects of the API.
 */
final class SimulatedWebServers implements AutoCloseable {
    private final Map<String, Sandbox> pods = new ConcurrentHashMap<>();
    private final Map<String, Server> byContainer = new ConcurrentHashMap<>();

    private record Server(String podUid, int containerPort, HttpServer http) {}

    void prepare(Sandbox pod) {
        pods.put(pod.uid(), pod);
    }

    /** Does nothing for a container with another command. */
    void start(Container container) {
        List<String> command = container.command();
        if (command.isEmpty() || !command.get(0).matches("(.*/)?httpd")) {
            return;
        }
        var arguments = FileServer.Arguments.parse(command.subList(1, command.size()))
                .orElseThrow(() -> new ContainerException(
                        "CreateContainerError", "httpd needs -f, and supports only -v, -p PORT and -h FOLDER"));
        String root = arguments.folder().startsWith("/")
                ? arguments.folder()
                : container.workingDir() + "/" + arguments.folder();
        try {
            HttpServer http = FileServer.start(
                    path -> read(container, normalize(root + "/" + path)),
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    _ -> {});
            byContainer.put(container.id(), new Server(container.podUid(), arguments.port(), http));
        } catch (IOException e) {
            throw new ContainerException("CreateContainerError", "httpd cannot listen: " + e);
        }
    }

    /** Reads from the innermost mount that contains the path. */
    private Optional<byte[]> read(Container container, String path) {
        return container.mounts().stream()
                .filter(mount -> (path + "/").startsWith(normalize(mount.path()) + "/"))
                .max(Comparator.comparingInt(mount -> normalize(mount.path()).length()))
                .map(mount -> {
                    String below = path.substring(normalize(mount.path()).length());
                    return files(container.podUid(), mount.volume()).get(normalize(mount.subPath() + below));
                })
                .map(file -> file.text().getBytes(StandardCharsets.ISO_8859_1));
    }

    private Map<String, Volume.FileContent> files(String podUid, String name) {
        Sandbox pod = pods.get(podUid);
        for (Volume volume : pod == null ? List.<Volume>of() : pod.volumes()) {
            if (volume instanceof Volume.Files source && source.name().equals(name)) {
                return source.files();
            }
        }
        return Map.of();
    }

    /** Keeps {@code ..}, which matches no file. So a request cannot leave the folder. */
    private static String normalize(String path) {
        return Stream.of(path.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/"));
    }

    boolean runsIn(String podUid) {
        return byContainer.values().stream().anyMatch(server -> server.podUid().equals(podUid));
    }

    Socket connect(String podUid, int port) throws IOException {
        for (Server server : byContainer.values()) {
            if (server.podUid().equals(podUid) && server.containerPort() == port) {
                return new Socket(
                        InetAddress.getLoopbackAddress(),
                        server.http().getAddress().getPort());
            }
        }
        throw new IOException("no container of the pod listens on port " + port);
    }

    void stop(String containerId) {
        Server server = byContainer.remove(containerId);
        if (server != null) {
            server.http().stop(0);
        }
    }

    void remove(String podUid) {
        pods.remove(podUid);
    }

    @Override
    public void close() {
        byContainer.keySet().forEach(this::stop);
    }
}
