package testsupport;

import static testsupport.Prerequisites.require;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The outside programs that tests run. The scripts in {@code tools} find them, and fetch or build them the first time.
 * Each method ends the test as {@link Prerequisites} does if its program is not available.
 */
public final class Programs {
    /** The result of each command, so that a failed download is not repeated for every test. */
    private static final Map<List<String>, Found> FOUND = new ConcurrentHashMap<>();

    private record Found(List<Path> paths, String errors) {}

    private Programs() {}

    /** The folder with the etcd that {@code ./quickstart} uses. */
    public static Path etcd() {
        return find("etcd", "etcd-binaries").get(0);
    }

    /** The folder with an etcd of a minor version, for example 5 for 3.5. */
    public static Path etcd(int minor) {
        return find("etcd 3." + minor, "etcd-binaries", "--minor", "3." + minor).get(0);
    }

    /** The folder of {@link #etcd()}, and one with the minor version before or after it. */
    public static List<Path> etcdPair() {
        List<Path> pair = find("etcd", "etcd-binaries", "--pair");
        require(pair.size() == 2, "two consecutive minor versions of etcd: run tools/etcd-binaries --minor 3.N");
        return pair;
    }

    /** The program etcdctl, which the folders of etcd need not have. */
    public static Path etcdctl() {
        return find("etcdctl", "etcdctl-program").get(0);
    }

    /** A small application with etcd's Go client. */
    public static Path goClient() {
        return find("an application with etcd's Go client", "programs/go-client-program")
                .get(0);
    }

    /** The folder with kube-apiserver, its etcd, kube-controller-manager and kubectl. */
    public static Path kubernetes() {
        return find("kube-apiserver", "kubernetes-binaries").get(0);
    }

    /** The kubectl of {@link #kubernetes()}. */
    public static Path kubectl() {
        Path kubectl = kubernetes().resolve("kubectl");
        require(Files.isExecutable(kubectl), kubectl.toString());
        return kubectl;
    }

    /** The folder with the programs of PostgreSQL. */
    public static Path postgres() {
        return find("PostgreSQL", "postgres-binaries").get(0);
    }

    /** The program versitygw. */
    public static Path s3Server() {
        return find("an S3 server", "programs/s3-server").get(0);
    }

    /** The program azurite-blob, an emulator of Azure Blob Storage. */
    public static Path azureServer() {
        return find("Azurite", "programs/azure-server").get(0);
    }

    /** The program fake-gcs-server, an emulator of Google Cloud Storage. */
    public static Path gcsServer() {
        return find("fake-gcs-server", "programs/gcs-server").get(0);
    }

    /** The program moto_server, an emulator of AWS. */
    public static Path motoServer() {
        return find("moto", "programs/moto-server").get(0);
    }

    /** The program prometheus. */
    public static Path prometheus() {
        return find("Prometheus", "programs/prometheus-program", "prometheus").get(0);
    }

    /** The program promtool, which tests the rules of Prometheus. */
    public static Path promtool() {
        return find("promtool", "programs/prometheus-program", "promtool").get(0);
    }

    /** The program helm. */
    public static Path helm() {
        return find("helm", "programs/conda-program", "helm").get(0);
    }

    /** The program helm of version 4. */
    public static Path helm4() {
        return find("Helm 4", "programs/conda-program", "helm4").get(0);
    }

    /** The program argocd, which also contains the servers of Argo CD. */
    public static Path argoCd() {
        return find("Argo CD", "programs/conda-program", "argocd").get(0);
    }

    /** The program redis-server, which Argo CD needs as its cache. */
    public static Path redis() {
        return find("Redis", "programs/conda-program", "redis-server").get(0);
    }

    /** The program valkey-server of the minor version 9.0 or 9.1. */
    public static Path valkey(String minor) {
        return find("Valkey " + minor, "programs/conda-program", "valkey-" + minor)
                .get(0);
    }

    /** The first of these programs that is on the {@code PATH}. */
    public static Path onPath(String... names) {
        Optional<Path> program = Stream.of(names)
                .flatMap(name -> Stream.of(
                                System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                        .map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
        require(program.isPresent(), String.join(" or ", names) + " on the PATH");
        return program.orElseThrow();
    }

    static List<Path> find(String program, String script, String... options) {
        var command = new ArrayList<>(List.of(Checkout.file("tools/" + script).toString()));
        command.addAll(List.of(options));
        Found found = FOUND.computeIfAbsent(command, Programs::run);
        require(!found.paths().isEmpty(), program + ", which tools/" + script + " did not find:\n" + found.errors());
        return found.paths();
    }

    /** Synchronized, because two scripts must not fill the same cache at once. */
    private static synchronized Found run(List<String> command) {
        var script = Command.of(command).input("").separateErrors().run();
        List<Path> paths =
                script.exitCode() == 0 ? script.output().lines().map(Path::of).toList() : List.of();
        return new Found(paths, script.errors().strip());
    }
}
