package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.testing.cluster.kubelet.Container;
import io.operatorlib.testing.cluster.kubelet.ContainerException;
import io.operatorlib.testing.cluster.kubelet.Sandbox;
import io.operatorlib.testing.cluster.kubelet.Volume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatedWebServersTest {
    private final SimulatedWebServers servers = new SimulatedWebServers();

    @AfterEach
    void stop() {
        servers.close();
    }

    private void mount(String page) {
        var files = Map.of(
                "site/index.html", new Volume.FileContent(page, 0644), "secret", new Volume.FileContent("", 0644));
        servers.prepare(new Sandbox("pod", "default", "web", "", "web", List.of(Volume.Files.of("page", files))));
    }

    private void start(String command) {
        var mounts = List.of(new Container.Mount("page", "/www/", "", true));
        var user = new Container.User(Optional.empty(), Optional.empty());
        servers.start(new Container(
                "id",
                "pod",
                "web",
                0,
                "busybox:1",
                List.of(command.split(" ")),
                Map.of(),
                "/www",
                mounts,
                user,
                false));
    }

    private String get(String path) throws IOException {
        try (var socket = servers.connect("pod", 80)) {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theCurrentContentOfTheFolderIsServedAndNothingElse() throws IOException {
        mount("first");
        start("/bin/httpd -f -h site");
        assertThat(get("/")).endsWith("first");
        mount("second");
        assertThat(get("/index.html")).endsWith("second");
        assertThat(get("/../secret")).startsWith("HTTP/1.1 404");
    }

    @Test
    void onlyThePortOfARunningContainerIsReached() {
        start("httpd -f -p 81");
        assertThatThrownBy(() -> get("/")).hasMessageContaining("port 80");
        servers.stop("id");
        assertThat(servers.runsIn("pod")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"httpd", "httpd -f -p", "httpd -f -p x", "httpd -f -c file"})
    void unsupportedArgumentsFailTheContainer(String command) {
        assertThatThrownBy(() -> start(command)).isInstanceOf(ContainerException.class);
    }
}
