package io.operatorlib.testing.internal.local;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The web server behind {@code httpd}, in a pod's process or in the cluster's JVM. It may use only classes of the JDK. */
public final class FileServer {
    private final Content content;
    private final Consumer<String> log;

    /** The files that are served. */
    public interface Content {
        /** The bytes at a relative path; empty if that is no file. */
        Optional<byte[]> read(String path) throws IOException;
    }

    /** The command line of {@code httpd}. */
    public record Arguments(int port, String folder, boolean verbose) {
        /** Empty if an argument is not supported, or {@code -f} is missing. */
        public static Optional<Arguments> parse(List<String> arguments) {
            String port = "80";
            String folder = "";
            for (var words = arguments.iterator(); words.hasNext(); ) {
                String word = words.next();
                if (word.equals("-p") && words.hasNext()) {
                    port = words.next();
                } else if (word.equals("-h") && words.hasNext()) {
                    folder = words.next();
                } else if (!word.equals("-f") && !word.equals("-v")) {
                    return Optional.empty();
                }
            }
            return arguments.contains("-f") && port.matches("\\d{1,5}")
                    ? Optional.of(new Arguments(Integer.parseInt(port), folder, arguments.contains("-v")))
                    : Optional.empty();
        }
    }

    private FileServer(Content content, Consumer<String> log) {
        this.content = content;
        this.log = log;
    }

    /** Serves until the caller stops the result. */
    public static HttpServer start(Content content, InetSocketAddress address, Consumer<String> log)
            throws IOException {
        var server = HttpServer.create(address, 0);
        server.createContext("/", new FileServer(content, log)::serve);
        server.start();
        return server;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String name = path.replaceAll("^/+|/+$", "");
            Optional<byte[]> file = content.read(name);
            if (file.isEmpty()) {
                name = name.isEmpty() ? "index.html" : name + "/index.html";
                file = content.read(name);
            }
            boolean read = List.of("GET", "HEAD").contains(exchange.getRequestMethod());
            int status = !read ? 501 : file.isPresent() ? 200 : 404;
            byte[] body = status == 200 ? file.orElseThrow() : page(status);
            exchange.getResponseHeaders().set("Content-Type", status == 200 ? type(name) : "text/html");
            boolean empty = exchange.getRequestMethod().equals("HEAD") || body.length == 0;
            exchange.sendResponseHeaders(status, empty ? -1 : body.length);
            if (!empty) {
                exchange.getResponseBody().write(body);
            }
            log.accept(exchange.getRemoteAddress() + ": url:" + path + " response:" + status);
        }
    }

    private static byte[] page(int status) {
        String text = status == 404 ? "404 Not Found" : "501 Not Implemented";
        return ("<h1>" + text + "</h1>\n").getBytes(StandardCharsets.UTF_8);
    }

    private static String type(String name) {
        String type = URLConnection.guessContentTypeFromName(name);
        return type == null ? "application/octet-stream" : type;
    }
}
