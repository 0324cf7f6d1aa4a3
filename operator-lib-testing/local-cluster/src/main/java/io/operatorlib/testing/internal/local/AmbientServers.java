package io.operatorlib.testing.internal.local;

import com.google.common.net.HostAndPort;
import com.google.gson.JsonElement;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the API servers that a client with the default configuration may choose. */
final class AmbientServers {
    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    private AmbientServers() {}

    /** Those of the current contexts in {@code KUBECONFIG} and {@code ~/.kube/config}, and that of the pod. */
    static Set<HostAndPort> find(Map<String, String> environment, String userHome) {
        Stream<String> usual = Stream.of(environment.get("HOME"), environment.get("USERPROFILE"), userHome)
                .flatMap(Stream::ofNullable)
                .map(home -> home + "/.kube/config");
        List<JsonElement> files = Stream.concat(
                        Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator)), usual)
                .distinct()
                .flatMap(file -> read(file).stream())
                .toList();
        Set<String> contexts =
                files.stream().map(file -> Json.text(file, "current-context")).collect(Collectors.toSet());
        Set<String> clusters =
                lookUp(files, "contexts", contexts, "context", "cluster").collect(Collectors.toSet());
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        String pod = "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + environment.getOrDefault("KUBERNETES_SERVICE_PORT", "");
        return Stream.concat(lookUp(files, "clusters", clusters, "cluster", "server"), Stream.of(pod))
                .flatMap(server -> parse(server).stream())
                .collect(Collectors.toSet());
    }

    private static Stream<String> lookUp(List<JsonElement> files, String list, Set<String> names, String... path) {
        return files.stream()
                .flatMap(file -> Json.objects(file, list).stream())
                .filter(entry -> names.contains(Json.text(entry, "name")))
                .map(entry -> Json.text(entry, path));
    }

    private static Optional<JsonElement> read(String file) {
        try {
            return YamlReader.KUBECTL.first(YamlReader.text(Path.of(file)));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty(); // no client can use it either
        }
    }

    private static Optional<HostAndPort> parse(String server) {
        try {
            return addressOf(URI.create(server.contains("://") ? server : "https://" + server));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    static Optional<HostAndPort> addressOf(URI uri) {
        int port = uri.getPort() >= 0 ? uri.getPort() : "http".equals(uri.getScheme()) ? HTTP : HTTPS;
        return Optional.ofNullable(uri.getHost())
                .map(host -> HostAndPort.fromParts(host.toLowerCase(Locale.ROOT), port));
    }
}
