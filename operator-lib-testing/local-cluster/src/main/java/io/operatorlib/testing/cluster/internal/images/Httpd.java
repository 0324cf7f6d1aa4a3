package io.operatorlib.testing.cluster.internal.images;

import com.sun.net.httpserver.HttpServer;
import io.operatorlib.testing.internal.local.FileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A web server for the files of a folder: what {@code httpd} of busybox is, as far as a pod uses it. Where busybox
 * listens on all addresses, this listens on those of its pod, because the pods of a local cluster share the machine's
 * network.
 */
public final class Httpd {
    private static final String USAGE = """
            usage: httpd -f [-v] [-p PORT] [-h FOLDER]
              -f         stays in the foreground; a container's program has to
              -v         logs each request
              -p PORT    to listen on; 80 by default
              -h FOLDER  to serve; the current one by default
            """;

    private Httpd() {}

    /** Serves until the process is ended. */
    public static void main(String[] arguments) throws IOException {
        var parsed = FileServer.Arguments.parse(List.of(arguments));
        if (parsed.isEmpty()) {
            System.err.print(USAGE);
            System.exit(1);
        }
        var given = parsed.orElseThrow();
        Path folder = Path.of(given.folder());
        // first, so that port forwarding works as soon as a probe has passed
        start(folder, new InetSocketAddress("localhost", given.port()), given.verbose());
        // a pod's name leads to its address, by its own hosts file
        start(folder, new InetSocketAddress(InetAddress.getLocalHost(), given.port()), given.verbose());
    }

    static HttpServer start(Path folder, InetSocketAddress address, boolean verbose) throws IOException {
        Path root = folder.toRealPath();
        return FileServer.start(path -> read(root, path), address, verbose ? System.err::println : _ -> {});
    }

    private static Optional<byte[]> read(Path root, String path) throws IOException {
        Path file = root.resolve(path).normalize();
        // the files of a ConfigMap may be links; they stay within their folder
        return Files.isRegularFile(file) && file.toRealPath().startsWith(root)
                ? Optional.of(Files.readAllBytes(file))
                : Optional.empty();
    }
}
