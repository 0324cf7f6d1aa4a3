package io.operatorlib.crashtest.internal.process;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.isolation.Namespaces;
import io.operatorlib.crashtest.internal.isolation.Relay;
import io.operatorlib.crashtest.internal.isolation.RootFolder;
import io.operatorlib.crashtest.internal.isolation.Sandbox;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Installation;
import io.operatorlib.crashtest.internal.scenario.Launch;
import io.operatorlib.crashtest.internal.scenario.OperatorContainer;
import io.operatorlib.crashtest.internal.scenario.ServingCertificate;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.kubelet.ContainerException;
import io.operatorlib.testing.cluster.kubelet.Volume;
import io.operatorlib.testing.cluster.kubelet.internal.ContainerInputs;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a pod gives the operator: arguments, variables, volumes, an account and a network. Without namespaces, paths in
 * arguments and variables lead to the volumes instead. Only {@link #connect} may be called by other threads.
 */
public final class OperatorPod implements Closeable {
    /** Where controller-runtime looks by default. */
    public static final Path DEFAULT_CERTIFICATES = Path.of("/tmp/k8s-webhook-server/serving-certs");

    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final String ADDRESS = "127.0.0.1";
    private static final int HTTPS = 443;

    /** An argument, or its part after an equals sign, that may be a path. */
    private static final Pattern PATH = Pattern.compile("(^|(?<==))(?=[^=]*[./])[\\w./-]+$");

    private final Launch launch;
    private final Installation installation;
    private final Path folder;
    private final RootFolder root;
    private final JsonObject server;
    private final Supplier<String> token;
    private JsonObject container = new JsonObject();
    private String name = "operator";
    private @Nullable ContainerInputs inputs;
    private volatile @Nullable Sandbox sandbox;
    private boolean opened;

    /** @param kubeconfig names the API server and its CA */
    public OperatorPod(Launch launch, Path folder, String kubeconfig, Supplier<String> token) {
        this.launch = launch;
        this.installation = launch.installation();
        this.folder = folder;
        this.root = new RootFolder(folder.resolve("root"));
        this.server = Json.object(
                Json.objects(YamlReader.KUBECTL.first(kubeconfig).orElseThrow(), "clusters")
                        .get(0),
                "cluster");
        this.token = token;
    }

    /** Takes the place of a container in a simulated pod. */
    public void standFor(OperatorContainer operator, JsonObject simulated, KubeApi api) {
        // a container without limits is told the capacity of its node
        container = Json.merged(
                        Json.parse("{\"resources\": {\"limits\": {\"cpu\": \"%s\", \"memory\": \"256Gi\"}}}"
                                .formatted(Runtime.getRuntime().availableProcessors())),
                        operator.container())
                .getAsJsonObject()
                .deepCopy();
        var variables = new JsonArray();
        launch.environment()
                .forEach((key, value) ->
                        variables.add(new Gson().toJsonTree(Map.of("name", key, "value", value.replace("$", "$$")))));
        Json.objects(container, "env").stream()
                .filter(variable -> !launch.environment().containsKey(Json.text(variable, "name")))
                .forEach(variables::add);
        container.add("env", variables);
        var volumes = new JsonArray();
        operator.volumes().stream()
                .filter(volume -> !volume.has("persistentVolumeClaim")
                        && !operator.mountPaths(volume)
                                .contains(ACCOUNT.toString().replace(File.separatorChar, '/')))
                .forEach(volumes::add);
        Json.object(simulated, "spec").add("volumes", volumes);
        name = Json.key(simulated).name();
        inputs = new ContainerInputs(api, simulated, LocalCluster.NODE, ADDRESS);
    }

    /** Creates the files and, if this machine allows it, the namespaces. */
    public void open() throws IOException {
        opened = true;
        try {
            mountVolumes();
        } catch (ContainerException e) {
            throw lacking(e);
        }
        if (root.mounts().stream().noneMatch(DEFAULT_CERTIFICATES::startsWith)) {
            ServingCertificate certificate = installation.certificate();
            mount(DEFAULT_CERTIFICATES, certificate == null || inputs != null ? Map.of() : certificate.files());
        }
        byte[] authority = Base64.getDecoder().decode(Json.text(server, "certificate-authority-data"));
        mount(
                ACCOUNT,
                Map.of(
                        "token", token.get(),
                        "namespace", installation.namespace(),
                        "ca.crt", new String(authority, StandardCharsets.US_ASCII)));
        Optional<Namespaces> namespaces = launch.namespaces().get();
        if (namespaces.isPresent()) {
            Map<Integer, Integer> ports = launch.ownNetwork() ? prepareNetwork() : Map.of();
            root.showHost(neededPaths());
            sandbox = new Sandbox(namespaces.get(), root, folder.resolve("net"), ports);
        }
    }

    private Map<Integer, Integer> prepareNetwork() throws IOException {
        String machine =
                Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).get(0);
        mount(
                Path.of("/etc/hosts"),
                Map.of(
                        "",
                        String.join(
                                " ",
                                ADDRESS,
                                "localhost",
                                machine,
                                name,
                                "kubernetes.default kubernetes.default.svc kubernetes.default.svc.cluster.local\n")));
        var ports = new HashMap<>(Map.of(apiPort(), apiPort()));
        if (!installation.listensOn(HTTPS)) {
            ports.put(HTTPS, apiPort());
        }
        launch.hostPorts().forEach(port -> ports.put(port, port));
        return ports;
    }

    private List<Path> neededPaths() {
        return Stream.of(
                        launch.command(),
                        launch.environment().values(),
                        List.of(folder.toString(), launch.directory().toString()))
                .flatMap(Collection::stream)
                .flatMap(text -> Stream.of(text.split("[=:]")))
                .filter(text -> text.startsWith("/"))
                .map(Path::of)
                .flatMap(path -> Stream.of(path, RootFolder.resolved(path)))
                .toList();
    }

    private int apiPort() {
        return URI.create(Json.text(server, "server")).getPort();
    }

    boolean opened() {
        return opened;
    }

    /** Brings the mounted Secrets and ConfigMaps up to date. */
    public void refresh() throws IOException {
        try {
            mountVolumes();
        } catch (ContainerException _) {
            // a kubelet also keeps the last content
        }
    }

    private void mountVolumes() throws IOException {
        List<Volume> volumes = inputs == null ? List.of() : inputs.volumes();
        for (JsonObject mount : Json.objects(container, "volumeMounts")) {
            Path path = Path.of("/").resolve(Json.text(mount, "mountPath")).normalize();
            String part = Json.text(mount, "subPath");
            var files = new HashMap<String, Volume.FileContent>();
            for (Volume volume : volumes) {
                if (volume instanceof Volume.Files source && volume.name().equals(Json.text(mount, "name"))) {
                    source.files().forEach((file, content) -> {
                        if (part.isEmpty() || Path.of(file).startsWith(part)) {
                            files.put(Path.of(part).relativize(Path.of(file)).toString(), content);
                        }
                    });
                }
            }
            if (!path.startsWith(ACCOUNT)) {
                root.mount(path, files);
            }
        }
    }

    private void mount(Path path, Map<String, String> texts) throws IOException {
        var files = new HashMap<String, Volume.FileContent>();
        texts.forEach((file, text) -> files.put(file, new Volume.FileContent(text, 0600)));
        root.mount(path, files);
    }

    /** The variables that the pod adds to the user's. */
    Map<String, String> variables() {
        var variables = new HashMap<String, String>();
        if (inputs != null) {
            variables.put("HOSTNAME", name);
            try {
                variables.putAll(inputs.variables(container));
            } catch (ContainerException e) {
                throw lacking(e);
            }
            variables.keySet().removeAll(Set.of("PATH", "JAVA_HOME")); // these describe the image
            variables.replaceAll((_, value) -> located(value));
        }
        if (sandbox != null) {
            variables.put("KUBERNETES_SERVICE_HOST", ADDRESS);
            variables.put("KUBERNETES_SERVICE_PORT", Integer.toString(apiPort()));
            variables.put("KUBERNETES_SERVICE_PORT_HTTPS", Integer.toString(apiPort()));
        }
        return variables;
    }

    /** The whole command line. The user's own options come last, so that they override those of the manifest. */
    List<String> command(List<String> own, Map<String, String> variables) throws IOException {
        Sandbox box = sandbox;
        var line = new ArrayList<>(box == null ? List.of() : box.prefix(launch.directory()));
        List<String> starter = OperatorContainer.starter(own);
        line.addAll(starter);
        OperatorContainer operator = installation.operator();
        if (operator != null) {
            operator.arguments(starter).forEach(word -> line.add(located(ContainerInputs.expanded(word, variables))));
        }
        own.stream().skip(starter.size()).map(this::located).forEach(line::add);
        return line;
    }

    /** Corrects a path into a volume that is relative to the image's working directory, or that has no sandbox. */
    private String located(String text) {
        Matcher found = PATH.matcher(text);
        if (!found.find() || (sandbox != null && found.group().startsWith("/"))) {
            return text;
        }
        Path path = Path.of("/")
                .resolve(Json.text(container, "workingDir"))
                .resolve(found.group())
                .normalize();
        if (root.mounts().stream().noneMatch(path::startsWith) || !Files.exists(root.locate(path))) {
            return text;
        }
        return text.substring(0, found.start()) + (sandbox == null ? root.locate(path) : path);
    }

    Path temporaryFolder(Path parent) throws IOException {
        return root.temporaryFolder(parent);
    }

    /** Connects to a port of the operator. */
    public SocketChannel connect(int port) throws IOException {
        Sandbox box = sandbox;
        if (box == null && launch.ownNetwork()) {
            throw new IOException("the operator has not started yet");
        }
        return box == null ? SocketChannel.open(Relay.loopback(port)) : box.connect(port);
    }

    private CannotTestException lacking(ContainerException e) {
        return new CannotTestException(
                "the container " + installation.operator() + " cannot start: " + e.getMessage()
                        + ". Give what is missing with --setup, in the namespace " + installation.namespace() + ".",
                e);
    }

    @Override
    public void close() throws IOException {
        Sandbox box = sandbox;
        if (box != null) {
            box.close();
        }
    }
}
