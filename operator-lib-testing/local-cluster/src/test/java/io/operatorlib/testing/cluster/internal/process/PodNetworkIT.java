package io.operatorlib.testing.cluster.internal.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.cluster.kubelet.Container;
import io.operatorlib.testing.cluster.kubelet.HostEntry;
import io.operatorlib.testing.cluster.kubelet.Sandbox;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;

/** Ports that programs in pods open, and how {@code kubectl port-forward} reaches them. */
class PodNetworkIT {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** Listens on each address and port that is given, and answers with its name. */
    static final class Listener {
        private Listener() {}

        public static void main(String[] arguments) throws IOException {
            for (String place : List.of(arguments).subList(1, arguments.length)) {
                int colon = place.lastIndexOf(':');
                var host = InetAddress.getByName(place.substring(0, colon));
                var socket = new ServerSocket(Integer.parseInt(place.substring(colon + 1)), 5, host);
                new Thread(() -> answer(socket, arguments[0])).start();
            }
        }

        private static void answer(ServerSocket server, String name) {
            try {
                while (true) {
                    try (Socket socket = server.accept()) {
                        socket.getOutputStream().write(name.getBytes(StandardCharsets.UTF_8));
                    }
                }
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Test
    void aPortForwardEndsAtLoopbackInsideThePod(@TempDir Path folder) throws Exception {
        var image = LocalImage.java(
                "listener", System.getProperty("java.class.path"), Listener.class.getName(), "-Xmx32m", "-Xshare:auto");
        try (var disks = Disks.unlimited();
                var runtime = new ProcessRuntime(folder, ImageCatalog.of(image), disks)) {
            start(runtime, image, "a", "127.127.0.1", "0.0.0.0:8091", "localhost:8092", "127.127.0.1:8093");
            start(runtime, image, "b", "127.127.0.2", "[::]:8091", "localhost:8092");
            var pods = new PodProcesses(runtime);
            for (String pod : List.of("a", "b")) {
                assertThat(answer(pods, pod, 8091))
                        .as("listens on all addresses")
                        .isEqualTo(pod);
                assertThat(answer(pods, pod, 8092)).as("listens on localhost").isEqualTo(pod);
            }
            assertThatThrownBy(() -> pods.connect(pod("a"), 8093))
                    .as("listens on the pod's address only")
                    .isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void onlyAddressesThatStandForAllAreReplaced() {
        var network = new PodNetwork("127.127.0.1");
        assertThat(network.translated("--listen=http://0.0.0.0:80,http://[::]:81"))
                .isEqualTo("--listen=http://127.127.0.1:80,http://127.127.0.1:81");
        for (String other : List.of("--allow=0.0.0.0/0", "10.0.0.0:80", "http://[fe80::]:80", "::1", "0.0.0.0")) {
            assertThat(network.translated(other)).isEqualTo(other);
        }
        assertThat(network.translated(new HostEntry("127.0.0.1", List.of("localhost")))
                        .line())
                .isEqualTo("127.127.64.1 localhost");
    }

    @Test
    void podsWithIpv6AddressesHaveALoopbackAddressOfTheirOwnToo() {
        var network = new PodNetwork("fd00:10:244::5");
        assertThat(network.translated("--listen=http://0.0.0.0:80")).isEqualTo("--listen=http://[fd00:10:244::5]:80");
        assertThat(network.translated(new HostEntry("127.0.0.1", List.of("localhost")))
                        .line())
                .isEqualTo("fd00:10:245::5 localhost");
    }

    private static JsonObject pod(String uid) {
        return Json.parse("{\"metadata\": {\"uid\": \"" + uid + "\"}}");
    }

    private static void start(ProcessRuntime runtime, LocalImage image, String uid, String address, String... places) {
        runtime.prepare(new Sandbox(uid, "default", uid, address, uid, List.of()));
        var command = new java.util.ArrayList<>(image.entrypoint());
        command.add(uid);
        command.addAll(List.of(places));
        var user = new Container.User(Optional.empty(), Optional.empty());
        runtime.start(new Container(
                uid + ".main.0", uid, "main", 0, "listener", command, Map.of(), "", List.of(), user, false));
    }

    /** Connects again until the program has started. */
    private static String answer(PodProcesses pods, String uid, int port) {
        var refusal = new AtomicReference<ConnectException>();
        return Await.within(DEADLINE).showing(refusal::get).untilPresent(uid + " answers", () -> {
            try (Socket socket = pods.connect(pod(uid), port)) {
                return Optional.of(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            } catch (ConnectException e) {
                refusal.set(e);
                return Optional.empty();
            }
        });
    }
}
