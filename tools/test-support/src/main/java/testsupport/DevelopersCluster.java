package testsupport;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands for the cluster of a developer's kubeconfig. It records the paths of its requests, and answers each with an empty object. */
public final class DevelopersCluster implements AutoCloseable {
    /** Where a client with the default configuration finds the kubeconfig. */
    public enum Place {
        VARIABLE,
        HOME
    }

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private final Path home;
    private final Place place;

    /** @param home an empty folder */
    public DevelopersCluster(Path home, Place place) throws IOException {
        this.home = home;
        this.place = place;
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI().getPath());
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, 2);
                exchange.getResponseBody().write(new byte[] {'{', '}'});
            }
        });
        server.start();
        Files.createDirectories(kubeconfig().getParent());
        Files.writeString(kubeconfig(), """
                apiVersion: v1
                kind: Config
                current-context: own
                contexts: [{name: own, context: {cluster: own, user: own}}]
                clusters: [{name: own, cluster: {server: "http://127.0.0.1:%d"}}]
                users: [{name: own, user: {}}]
                """.formatted(server.getAddress().getPort()));
    }

    public Path kubeconfig() {
        return home.resolve(place == Place.HOME ? ".kube/config" : "kubeconfig");
    }

    /** Makes this the only cluster that a JVM finds by itself. */
    public Command configure(Command java) {
        Command atHome = java.env("HOME", home)
                .env("JAVA_TOOL_OPTIONS", "\"-Duser.home=" + home + "\"")
                .removeEnv("KUBERNETES_SERVICE_HOST");
        return place == Place.HOME ? atHome.removeEnv("KUBECONFIG") : atHome.env("KUBECONFIG", kubeconfig());
    }

    public List<String> requests() {
        return List.copyOf(requests);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
