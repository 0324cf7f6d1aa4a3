package io.operatorlib.internal.kube.config;

import java.io.File;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;

/**
 * Finds the cluster that kubectl would use: that of the files in {@code KUBECONFIG}, or else of {@code ~/.kube/config};
 * if they choose no context, that of the pod's service account.
 *
 * @param environment the environment variables
 * @param home the folders in which {@code .kube/config} is searched
 * @param serviceAccount the folder with the files of the service account
 * @param clients gives a builder with connections of its own at each call
 * @param clock the clock that credentials expire by
 * @param threads runs the renewal of credentials
 */
public record ClusterDiscovery(
        Map<String, String> environment,
        List<Path> home,
        Path serviceAccount,
        Supplier<OkHttpClient.Builder> clients,
        InstantSource clock,
        Executor threads) {

    /** A file on a network that is slower than this is a problem to report. */
    private static final Duration LONGEST_CHECK = Duration.ofMinutes(1);

    /** The discovery of this process. */
    public static ClusterDiscovery ofProcess(
            Supplier<OkHttpClient.Builder> clients, InstantSource clock, Executor threads) {
        Map<String, String> environment = System.getenv();
        return new ClusterDiscovery(
                environment,
                List.of(Path.of(environment.getOrDefault("HOME", "/")), Path.of(System.getProperty("user.home", "/"))),
                Path.of("/var/run/secrets/kubernetes.io/serviceaccount"),
                clients,
                clock,
                threads);
    }

    /**
     * The cluster of the environment.
     *
     * @throws IllegalStateException if there is none, or its settings cannot be used
     */
    public Connection find() {
        List<Path> files = files();
        Kubeconfig config = Kubeconfig.read(files);
        if (config.chosen()) {
            return connect(config.current());
        }
        Optional<ClusterSettings> pod = pod();
        if (pod.isPresent()) {
            return connect(pod.get());
        }
        throw config.source().isEmpty()
                ? new IllegalStateException("no cluster is configured: " + files + " do not exist, and this is no pod "
                        + "with a service account; set KUBECONFIG")
                : noContext(config);
    }

    /**
     * The cluster of a file's current context.
     *
     * @throws IllegalStateException if the file does not exist, or cannot be used
     */
    public Connection of(Path file) {
        Kubeconfig config = Kubeconfig.read(List.of(file));
        if (config.source().isEmpty()) {
            throw new IllegalStateException("the kubeconfig " + file + " does not exist");
        }
        if (!config.chosen()) {
            throw noContext(config);
        }
        return connect(config.current());
    }

    /**
     * The cluster of the current context in a text that a user has supplied.
     *
     * @throws IllegalStateException if {@link UntrustedKubeconfig} refuses the text
     */
    public Connection ofUntrusted(String kubeconfig) {
        return connect(UntrustedKubeconfig.read(kubeconfig));
    }

    private static IllegalStateException noContext(Kubeconfig config) {
        return new IllegalStateException("the kubeconfig " + config.source() + " cannot be used: current-context: is "
                + "missing"
                + (config.contexts().isEmpty()
                        ? ", and there are no contexts"
                        : "; choose one of " + config.contexts() + " with kubectl config use-context"));
    }

    private List<Path> files() {
        String named = environment.getOrDefault("KUBECONFIG", "");
        if (!named.isBlank()) {
            return Arrays.stream(named.split(File.pathSeparator))
                    .filter(name -> !name.isEmpty())
                    .map(Path::of)
                    .toList();
        }
        List<Path> usual = home.stream()
                .map(folder -> folder.resolve(".kube/config"))
                .distinct()
                .toList();
        return usual.stream().filter(Files::exists).findFirst().map(List::of).orElse(usual);
    }

    private Optional<ClusterSettings> pod() {
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "");
        Path token = serviceAccount.resolve("token");
        if (host.isEmpty() || port.isEmpty() || !Files.isRegularFile(token)) {
            return Optional.empty();
        }
        HttpUrl server = HttpUrl.get("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port);
        Path authorities = serviceAccount.resolve("ca.crt");
        return Optional.of(ClusterSettings.serviceAccount(
                server,
                Material.of("service account", token),
                Files.exists(authorities) ? Material.of("service account", authorities) : Material.NONE));
    }

    private Connection connect(ClusterSettings settings) {
        Optional<ProxyAddress> proxy = settings.proxy();
        // a pod reaches its API server directly; so does a JVM with a proxy of its own, which OkHttp uses
        if (proxy.isEmpty() && !settings.pod() && !proxyOfJvm(settings.server())) {
            proxy = new ProxyEnvironment(environment).proxy(settings.server());
        }
        var connection = new KubeconfigConnection(settings, proxy, clients, clock, threads);
        if (!settings.user().remote()) {
            check(connection);
        }
        return connection;
    }

    private static boolean proxyOfJvm(HttpUrl server) {
        ProxySelector selector = ProxySelector.getDefault();
        return selector != null
                && selector.select(server.uri()).stream().anyMatch(proxy -> proxy.type() != Proxy.Type.DIRECT);
    }

    /** Reads all files once, so that a wrong one is reported at the start. */
    private static void check(Connection connection) {
        try {
            connection.access(LONGEST_CHECK);
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the credentials were read", e);
        }
    }
}
