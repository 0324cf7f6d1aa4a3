package testsupport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The command lines of the real servers that tests start. A flag that the caller adds overrides the one from here. */
public final class Servers {
    public static final int S3_PORT = 7070;
    public static final String S3_KEY = "tester";
    public static final String S3_SECRET = "tester-secret";

    /** The variables with which a program gets access to {@link #startS3}. */
    public static final Map<String, String> S3_CREDENTIALS =
            Map.of("AWS_ACCESS_KEY_ID", S3_KEY, "AWS_SECRET_ACCESS_KEY", S3_SECRET);

    private Servers() {}

    /** An etcd with quick elections and without fsync. */
    public static Command etcd(Path program, List<String> flags) {
        return Command.of(program, flags, "--heartbeat-interval=50", "--election-timeout=500", "--unsafe-no-fsync");
    }

    /** The only member of a cluster, on the ports 2379 and 2380 of a host. */
    public static Command etcd(Path program, String name, String host, Path data) {
        return etcd(
                program,
                List.of(
                        "--name=" + name,
                        "--data-dir=" + data,
                        "--listen-peer-urls=http://" + host + ":2380",
                        "--initial-advertise-peer-urls=http://" + host + ":2380",
                        "--initial-cluster=" + name + "=http://" + host + ":2380",
                        "--listen-client-urls=http://" + host + ":2379",
                        "--advertise-client-urls=http://" + host + ":2379"));
    }

    /** A kube-controller-manager with some controllers, separated by commas. */
    public static Command controllerManager(Path kubeconfig, String controllers) {
        return Command.of(Programs.kubernetes().resolve("kube-controller-manager"), "--kubeconfig=" + kubeconfig)
                .with("--controllers=" + controllers, "--leader-elect=false", "--secure-port=0");
    }

    /** Starts versitygw, and waits until it listens. The buckets are in the subfolder {@code data}. */
    public static ChildProcess startS3(Path program, String host, Path folder, String... options) throws IOException {
        return Command.of(program, "--port=" + host + ":" + S3_PORT, "--access=" + S3_KEY, "--secret=" + S3_SECRET)
                .with("posix", "--sidecar=" + Files.createDirectories(folder.resolve("metadata")), options)
                .with(Files.createDirectories(folder.resolve("data")))
                .log(folder.resolve("log"))
                .start()
                .await(() -> listens(host, S3_PORT));
    }

    /** Tells whether a server accepts connections. */
    public static boolean listens(String host, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), 1000);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
