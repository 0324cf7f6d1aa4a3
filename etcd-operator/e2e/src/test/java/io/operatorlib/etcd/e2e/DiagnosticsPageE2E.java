package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.testing.internal.local.Kubectl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Programs;

/**
 * Runs the kubectl and curl commands of the troubleshooting page for any operator. The etcd operator stands in for the
 * page's site and wiki operators, and a free local port for 8080.
 */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
class DiagnosticsPageE2E {
    private static final Pattern COMMAND = Pattern.compile("(?<=```sh\n)(?!mvn )[^`]+|(?<=`)kubectl [^`]+");
    private static final String FORWARDING = "Forwarding from 127.0.0.1:";

    /** A part of each command's output, in the order of the page, without the port-forwards. */
    private static final List<String> OUTPUTS = List.of(
            "\"reason\":\"Reconciled\"",
            "REASON",
            "kind: EtcdCluster",
            "hello annotated",
            "ok\n",
            "holderIdentity: etcd-operator-",
            "last reconciled",
            "manager: ");

    private final SharedCluster shared;
    private final List<ChildProcess> forwards = new ArrayList<>();

    DiagnosticsPageE2E(SharedCluster shared) {
        this.shared = shared;
    }

    @Test
    void eachCommandShowsWhatThePageSays(@TempDir Path folder) throws IOException {
        Programs.onPath("curl");
        var kubectl = new Kubectl(Programs.kubectl(), shared.kubeconfig(), folder);
        shared.namespace("diagnostics")
                .apply(EtcdAdmin.plainCluster("hello", 1, shared.etcdVersion()) + "  paused: true\n");
        var commands = COMMAND.matcher(Files.readString(BuildOutput.file("docs/operations/troubleshooting.md"))
                .replace("site-operator", "etcd-operator")
                .replace("site hello", "-n diagnostics etcdcluster hello")
                .replace("wiki docs", "-n diagnostics etcdcluster hello")
                .replace("sites/default", "etcdclusters/diagnostics"));
        var outputs = OUTPUTS.iterator();
        String port = "not-forwarded";
        while (commands.find()) {
            if (commands.group().contains("port-forward")) {
                port = forward(kubectl, commands.group().replace(" 8080", " :8080"));
            } else {
                String command = commands.group().replace("8080", port);
                String expected = outputs.next();
                Await.until(command, () -> kubectl.run(command).text().contains(expected), () -> kubectl.run(command));
            }
        }
        assertThat(outputs).isExhausted();
    }

    /** Starts a script that ends with a port-forward, and returns the local port. */
    private String forward(Kubectl kubectl, String script) {
        var process = Command.of("sh", "-c", script.replaceAll("(?m)^kubectl", "exec kubectl"))
                .env("KUBECONFIG", kubectl.kubeconfig())
                .env("HOME", kubectl.folder())
                .env("PATH", kubectl.program().getParent() + ":" + System.getenv("PATH"))
                .start();
        forwards.add(process);
        String line = process.awaitLine("");
        assertThat(line).as(script).startsWith(FORWARDING);
        return line.substring(FORWARDING.length(), line.indexOf(" ->"));
    }

    @AfterEach
    void stopForwarding() {
        forwards.forEach(ChildProcess::close);
    }
}
