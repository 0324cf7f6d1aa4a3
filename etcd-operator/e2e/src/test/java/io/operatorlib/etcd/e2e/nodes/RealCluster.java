package io.operatorlib.etcd.e2e.nodes;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.KubeApis;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.InstalledRoles;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.OnCluster;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.internal.local.Kubectl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Programs;

/**
 * A real Kubernetes cluster of three nodes on this machine, with the images of the operator and etcd on every node, and an audit
 * log. The scripts in {@code tools/cluster} create it: {@code build}, {@code cluster} and {@code image}.
 */
@SuppressWarnings("InlineFormatString") // the templates would hide the code that uses them
public final class RealCluster implements AutoCloseable {
    static final int NODES = 3;

    /** The archive of the operator's image, in its module's directory. */
    static final String IMAGE = "target/etcd-operator-image.tar";

    /** Logs each request of the operator after its reply, and each watch when it starts. */
    private static final String AUDIT_POLICY = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules:
              - level: Metadata
                users: ["%s"]
              - level: None
            """;

    /**
     * Starts kube-apiserver with OwnerReferencesPermissionEnforcement, because the operator must have the right to set owners that
     * block deletion. There is no kube-proxy where the server runs, so it finds webhooks by the endpoints of their Services.
     */
    private static final String AUDITED = """
            #!/usr/bin/env bash
            exec '%s/kube-apiserver' "$@" --enable-admission-plugins OwnerReferencesPermissionEnforcement \\
              --enable-aggregator-routing \\
              --audit-policy-file '%s' --audit-log-path '%s' --audit-log-mode blocking
            """;

    /** The address of this machine in the network of the nodes, which pods reach. */
    public static final String MACHINE = "172.30.0.1";

    private final Path scripts;
    private final Path folder;
    private final Path audit;
    private final Path programs;
    private final KubeApi api;

    private RealCluster(Path scripts, Path folder) throws IOException {
        this.scripts = scripts;
        this.folder = folder;
        this.audit = folder.resolve("audit.log");
        this.programs = programs(Path.of(script(scripts.resolve("build"), "--where")));
        cluster("up", "--nodes", String.valueOf(NODES));
        this.api = KubeApis.fromKubeconfig(kubeconfig());
    }

    /**
     * Starts one.
     *
     * @param images archives
     */
    static RealCluster start(Path scripts, Path folder, Path... images) throws IOException {
        var cluster = new RealCluster(scripts, folder);
        cluster.load(images);
        return cluster;
    }

    /** Loads archives of images on every node. */
    public void load(Path... images) throws IOException {
        cluster("load", Stream.of(images).map(Path::toString).toArray(String[]::new));
    }

    /** The directory of the scripts that create the cluster. */
    public static Path scripts() {
        return Path.of(System.getProperty(
                "operatorlib.cluster.scripts", Checkout.file("tools/cluster").toString()));
    }

    /** Starts one with the etcd version of the example manifest, and installs the operator. */
    public static RealCluster withOperator(Path folder) throws IOException {
        Path operator = BuildOutput.file("etcd-operator");
        var cluster = start(
                scripts(),
                Files.createDirectory(folder.resolve("cluster")),
                operator.resolve(IMAGE),
                etcdImage(scripts(), folder, OnCluster.version(operator)));
        try {
            cluster.install(operator);
        } catch (IOException | RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    /** Installs the operator from the directory of its module. */
    void install(Path operator) throws IOException {
        var admin = new EtcdAdmin(api);
        admin.apply(Files.readString(operator.resolve("deploy/install.yaml")));
        Await.until("the operator is ready", () -> admin.operatorNodes().size() == admin.operatorReplicas());
    }

    /** Creates an archive of the etcd image, from the etcd that the scripts bring. */
    public static Path etcdImage(Path scripts, Path folder, String version) throws IOException {
        Path archive = folder.resolve("etcd-" + version + ".tar");
        String minor = version.substring(0, version.lastIndexOf('.'));
        String programs = script(scripts.resolve("build"), "--where-etcd", minor);
        String found = script(Path.of(programs, "etcd"), "--version");
        if (found.lines().noneMatch(("etcd Version: " + version)::equals)) {
            throw new IllegalStateException("the image needs etcd " + version + ", but " + programs
                    + " has another: name a folder with that version in ETCD_BIN_DIR\n" + found);
        }
        var arguments = new ArrayList<>(List.of("quay.io/coreos/etcd:v" + version, archive.toString()));
        arguments.add("/usr/local/bin/etcdctl=" + Programs.etcdctl());
        for (String name : List.of("etcd", "etcdutl")) {
            if (Files.exists(Path.of(programs, name))) {
                arguments.add("/usr/local/bin/" + name + "=" + Path.of(programs, name));
            }
        }
        script(scripts.resolve("image"), arguments.toArray(String[]::new));
        return archive;
    }

    /** Creates an archive of an image with this machine's busybox, for the kubectl sessions. */
    static Path busyboxImage(Path scripts, Path folder) throws IOException {
        Path archive = folder.resolve("busybox.tar");
        var arguments = new ArrayList<>(List.of("docker.io/library/busybox:1", archive.toString()));
        String program = output(Command.of("sh", "-c", "command -v busybox"));
        for (String name : List.of("sh", "echo", "cat", "sleep", "mkdir", "wc", "httpd")) {
            arguments.add("/bin/" + name + "=" + program);
        }
        script(scripts.resolve("image"), arguments.toArray(String[]::new));
        return archive;
    }

    Path kubeconfig() {
        return folder.resolve("kubeconfig");
    }

    Path kubectl() {
        return programs.resolve("kubectl");
    }

    /** Runs kubectl, which must succeed, and returns its output. */
    public String kubectl(String arguments) {
        var outcome = run(arguments);
        if (outcome.exitCode() != 0) {
            throw new AssertionError("kubectl " + arguments + ": " + outcome.transcript());
        }
        return outcome.text();
    }

    /** Runs kubectl in a shell, with the plugin of this checkout. */
    Kubectl.Outcome run(String arguments) {
        return new Kubectl(kubectl(), kubeconfig(), scratch())
                .run("PATH=\"$PATH\":'" + BuildOutput.file("etcd-operator/kubectl-etcd") + "'; kubectl " + arguments);
    }

    /** A folder for the files of a test. */
    Path scratch() {
        return Objects.requireNonNull(folder.getParent());
    }

    KubeApi admin() {
        return api;
    }

    /** Creates a namespace whose pods are reached at their own addresses. */
    public EtcdAdmin namespace(String name) {
        var admin = new EtcdAdmin(api, name);
        admin.open();
        return admin;
    }

    /** Stops a node with everything on it. */
    void stop(String node) throws IOException {
        cluster("stop-node", number(node));
    }

    /** Starts a stopped node again, with its disks. */
    void start(String node) throws IOException {
        cluster("start-node", number(node));
    }

    /** Disconnects a running node from the network. */
    public void cut(String node) throws IOException {
        cluster("cut", number(node));
    }

    public void join(String node) throws IOException {
        cluster("join", number(node));
    }

    /** The process ID of a node's kubelet, which the script lists after that of containerd. */
    long kubelet(String node) throws IOException {
        return Long.parseLong(
                Files.readAllLines(folder.resolve(node).resolve("pids")).get(1));
    }

    /** The requests of the operator, from the audit log. */
    List<LoggedRequest> operatorsRequests() throws IOException {
        try (var lines = Files.lines(audit)) {
            return lines.map(line -> JsonParser.parseString(line).getAsJsonObject())
                    .filter(event -> event.has("objectRef"))
                    .map(RealCluster::request)
                    .toList();
        }
    }

    private static LoggedRequest request(JsonObject event) {
        var object = event.getAsJsonObject("objectRef");
        return new LoggedRequest(
                0,
                event.getAsJsonObject("user").get("username").getAsString(),
                text(event, "verb"),
                text(object, "apiGroup"),
                text(object, "resource"),
                text(object, "subresource"),
                text(object, "namespace"),
                text(object, "name"),
                event.getAsJsonObject("responseStatus").get("code").getAsInt(),
                false,
                "");
    }

    private static String text(JsonObject object, String field) {
        return object.has(field) ? object.get(field).getAsString() : "";
    }

    /** The programs, with an API server that writes an audit log. */
    private Path programs(Path built) throws IOException {
        Path all = Files.createDirectory(folder.resolve("programs"));
        try (var files = Files.list(built)) {
            for (Path file : files.toList()) {
                Files.createSymbolicLink(all.resolve(file.getFileName()), file);
            }
        }
        Path policy =
                Files.writeString(folder.resolve("audit.yaml"), AUDIT_POLICY.formatted(InstalledRoles.OPERATOR.name()));
        replace(all.resolve("kube-apiserver"), AUDITED.formatted(built, policy, audit));
        return all;
    }

    private static void replace(Path program, String script) throws IOException {
        Files.delete(program);
        Files.writeString(program, script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String number(String node) {
        return node.replaceFirst("^node", "");
    }

    private void cluster(String verb, String... arguments) throws IOException {
        output(Command.of(scripts.resolve("cluster"), verb, folder, arguments).env("KUBEBUILDER_ASSETS", programs));
    }

    private static String script(Path script, String... arguments) throws IOException {
        return output(Command.of(script, arguments));
    }

    private static String output(Command script) {
        var ended = script.separateErrors().run();
        if (ended.exitCode() != 0) {
            throw new IllegalStateException(
                    script.words() + " ended with " + ended.exitCode() + ": " + ended.errors() + ended.output());
        }
        return ended.output().strip();
    }

    @Override
    public void close() throws IOException {
        cluster("down");
        Folders.delete(programs);
    }
}
