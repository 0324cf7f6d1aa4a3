package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Operator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.OrdinaryUser;
import testsupport.Prerequisites;
import testsupport.Programs;
import testsupport.Slow;

/** The local cluster and the scripts that start it, without root or without isolation. */
@Slow
class RestrictedMachinesIT {
    /** Each command takes seconds on an idle machine. */
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    private static final String JAVA = "java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData ";

    /** The web server of the first tutorial, and a pod of a program. */
    private static final String OBJECTS = """
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {index.html: <h1>Hello</h1>}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8000}]}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: program}, spec: {containers: [{name: main, image: "mine:1"}]}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {
              volumes: [{name: page, configMap: {name: page}}],
              containers: [{name: httpd, image: "busybox:1.37", command: [httpd, -f, -p, "8000", -h, /www],
                readinessProbe: {httpGet: {port: 8000}}, volumeMounts: [{name: page, mountPath: /www}]}]}}
            """;

    private final Path folder;

    RestrictedMachinesIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @BeforeEach
    void requireNamespaces() throws Exception {
        String probe = run(List.of(), "PATH=$PATH:/usr/sbin; " + Restriction.NAMESPACES + " ip link set lo up");
        Prerequisites.require(probe.equals("[0]"), "user namespaces and the program ip: " + probe);
    }

    @ParameterizedTest
    @EnumSource
    void withoutIsolationThePageIsServedAndAProgramIsNotReportedAsRunning(Restriction restriction) throws Exception {
        Files.writeString(folder.resolve("objects.yaml"), OBJECTS);
        addProgram("kubectl", "exec '" + Programs.kubectl() + "' \"$@\"");

        String output = run(restriction.prefix(), JAVA + LocalClusterMain.class.getName() + """
                 --folder "it's mine" --java-image 'mine:*=Main' > cluster.log &
                cluster=$!
                await() { until grep -qs "$1" "$2"; do kill -0 $!; sleep 0.1; done; }
                await Ctrl-C cluster.log
                eval "$(grep export cluster.log)"
                kubectl wait --for=create serviceaccount/default
                kubectl create --validate=false -f objects.yaml
                kubectl wait --for=condition=Ready pod/web
                kubectl port-forward service/web 8888:80 > forward.log &
                await Forwarding forward.log
                curl -sS --noproxy '*' http://127.0.0.1:8888/
                kubectl wait --for=jsonpath='{..waiting.reason}'=CreateContainerError pod/program -o jsonpath='{..waiting.message}'
                kubectl exec web -- true || echo "exec has failed"
                kill $cluster; wait $cluster || true
                """);

        assertThat(output)
                .contains(
                        "<h1>Hello</h1>",
                        "the image runs a program",
                        "the container is simulated",
                        "exec has failed",
                        restriction.advice)
                .endsWith("[0]");
        assertThat(Files.readAllLines(folder.resolve("cluster.log")))
                .hasSize(5)
                .first()
                .asString()
                .startsWith("Containers are simulated")
                .contains(restriction.advice);
        assertThat(folder.resolve("it's mine")).doesNotExist();
    }

    /** What a JUnit test with real programs does. */
    static final class NeedsProcesses {
        public static void main(String[] arguments) {
            new ClusterTrial(Path.of("cluster")).close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_UTIL_LINUX", "ONE_LOOPBACK_ADDRESS"})
    void aTestWithProgramsFailsAndLeavesNoKubeconfig(Restriction restriction) throws Exception {
        assertThat(run(restriction.prefix(), JAVA + "'" + NeedsProcesses.class.getName() + "'"))
                .contains(restriction.advice)
                .endsWith("[1]");
        assertThat(folder.resolve("cluster")).isEmptyDirectory();
    }

    @ParameterizedTest
    @EnumSource
    void theScriptsNameTheRemedyBeforeTheyFetchOrBuild(Restriction restriction) throws Exception {
        assertScriptsRefuse(restriction.prefix(), restriction.advice);
    }

    @ParameterizedTest
    @CsvSource({"Darwin, needs Linux", "MINGW64_NT-10.0, WSL 2"})
    void onOtherSystemsTheScriptsNameAWayToLinux(String system, String advice) throws Exception {
        addProgram("uname", "echo " + system);
        assertScriptsRefuse(List.of(), advice);
    }

    /** Runs the command that follows the address, while it listens on the operator's port. */
    static final class HoldsPort {
        public static void main(String[] arguments) throws Exception {
            try (var socket = new ServerSocket()) {
                socket.bind(new InetSocketAddress(InetAddress.getByName(arguments[0]), Operator.HTTP_PORT));
                System.exit(new ProcessBuilder("sh", "-c", arguments[1])
                        .inheritIO()
                        .start()
                        .waitFor());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, ./quickstart, listens on port 8080",
        "127.0.0.1, ./quickstart, tools/etcd-binaries",
        "0.0.0.0, ./quickstart --pods 127.64.0.0/16, listens on port 8080",
        "0.0.0.0, ./quickstart --pods=fd00:10:244::/112, tools/etcd-binaries",
        "0.0.0.0, ./quickstart --pods fd00:10:244::/112, tools/etcd-binaries"
    })
    void theQuickstartStopsOnlyForAProgramThatHasThePortOfThePods(String address, String command, String message)
            throws Exception {
        copyScripts();
        addProgram("mvn", "true");
        addProgram("javac", "echo javac 25");

        assertThat(run(
                        Restriction.prefixWith(""),
                        JAVA + "'" + HoldsPort.class.getName() + "' " + address + " '" + command + "'"))
                .contains(message);
    }

    /** Leaves out the scripts that fetch and build. */
    private void copyScripts() throws IOException {
        Files.createDirectories(folder.resolve("tools/lib"));
        for (String script : List.of("tools/lib/system.sh", "quickstart", "local-cluster")) {
            Files.copy(Checkout.file(script), folder.resolve(script));
        }
    }

    private void assertScriptsRefuse(List<String> prefix, String advice) throws Exception {
        copyScripts();
        for (String script : List.of("quickstart", "local-cluster")) {
            assertThat(run(prefix, "./" + script))
                    .contains(advice, ".devcontainer")
                    .hasLineCount(4)
                    .endsWith("[1]");
        }
    }

    /** Prints the user of a container and of its probe, and the host name of a pod whose name is too long for one. */
    static final class PrintsHostname {
        public static void main(String[] arguments) {
            String name = "a".repeat(62) + "-too-long";
            try (var trial = new ClusterTrial(Path.of("my cluster"))) {
                trial.create(V1Pod.class, """
                        {metadata: {name: %s}, spec: {restartPolicy: Never,
                          securityContext: {runAsUser: 999, runAsGroup: 998},
                          containers: [{name: main, image: shell,
                            readinessProbe: {periodSeconds: 1, exec: {command: [sh, '-c', 'id -u > /tmp/probe']}},
                            command: [sh, '-c',
                              'until [ -s /tmp/probe ]; do sleep 0.1; done; id -u; id -g; cat /tmp/probe; uname -n; echo end']}]}}
                        """.formatted(name));
                System.out.print(trial.awaitLog(name, "end\n"));
            }
        }
    }

    @Test
    void aPodOfAnOrdinaryUserHasItsOwnUserAndHostname() throws Exception {
        var user = new OrdinaryUser(folder);
        var entries = new ArrayList<String>();
        for (String name : System.getProperty("java.class.path").split(":")) {
            Path entry = Path.of(name);
            entries.add(user.share(Objects.requireNonNull(entry.getParent()), "lib/" + entries.size()) + "/"
                    + entry.getFileName());
        }
        String command = JAVA + "-cp '" + String.join(":", entries) + "' '" + PrintsHostname.class.getName() + "'";

        assertThat(run(user.handOver(), command)).endsWith("999\n998\n999\n" + "a".repeat(62) + "\nend\n[0]");
    }

    private void addProgram(String name, String script) throws IOException {
        Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script).toFile().setExecutable(true);
    }

    /** The output of a script, and its exit code in brackets. */
    private String run(List<String> prefix, String script) {
        var shell = Command.of(prefix, "sh", "-ec", script)
                .in(folder)
                .log(folder.resolve("output"))
                .env("HOME", folder)
                .env("KUBECONFIG", folder.resolve("none"))
                .env("CLASSPATH", System.getProperty("java.class.path"))
                .env("PATH", folder + ":" + Command.JAVA.getParent() + ":" + System.getenv("PATH"))
                .run(DEADLINE);
        return shell.output() + "[" + shell.exitCode() + "]";
    }

    /** What a machine may lack, imitated in namespaces that only one command has. */
    enum Restriction {
        NO_UTIL_LINUX("util-linux", "mount --bind /dev/null \"$(command -v setpriv)\""),
        /** The limit belongs to the command's own user namespace. */
        NO_USER_NAMESPACES("sysctl -w user.max_user_namespaces=", """
            echo 0 > /proc/sys/user/max_user_namespaces
            mount -t tmpfs tmpfs /proc/sys/kernel
            set -- setpriv --bounding-set=-all "$@"
            """),
        /** As on Ubuntu 24.04: a new user namespace has no capabilities. Here it loses them because no user is mapped. */
        NO_CAPABILITIES("sysctl -w kernel.apparmor_restrict_unprivileged_userns=0", """
            mount -t tmpfs tmpfs /proc/sys/kernel
            echo 1 > /proc/sys/kernel/apparmor_restrict_unprivileged_userns
            cp "$(command -v unshare)" real-unshare
            printf '#!/bin/bash\\nexec "%s/real-unshare" "${@/--map-root-user/--user}"\\n' "$PWD" > wrapper
            chmod +x wrapper
            mount --bind wrapper "$(command -v unshare)"
            setpriv --bounding-set=-all unshare --user --map-root-user true
            set -- setpriv --bounding-set=-all "$@"
            """),
        ONE_LOOPBACK_ADDRESS("127.0.0.0/8", "ip address del 127.0.0.1/8 dev lo; ip address add 127.0.0.1/32 dev lo");

        /** A command behind these words has its own mounts and network. All of its processes end with it. */
        static final String NAMESPACES =
                "unshare --user --map-root-user --mount --net --pid --fork --kill-child --mount-proc";

        /** A part of the message that the user must get. */
        final String advice;

        private final String setup;

        Restriction(String advice, String setup) {
            this.advice = advice;
            this.setup = setup;
        }

        /** The words that precede a command. They may write files into its working directory. */
        List<String> prefix() {
            return prefixWith(setup);
        }

        static List<String> prefixWith(String setup) {
            var prefix = new ArrayList<>(List.of(NAMESPACES.split(" ")));
            prefix.addAll(
                    List.of("sh", "-ec", "PATH=$PATH:/usr/sbin; ip link set lo up\n" + setup + "\nexec \"$@\"", "sh"));
            return prefix;
        }
    }
}
