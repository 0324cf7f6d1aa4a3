package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.testing.internal.local.Kubectl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Programs;
import testsupport.Slow;

/**
 * Runs the session from which the troubleshooting page quotes, and compares the output of each command, while a client writes
 * without interruption. {@code -Ddocs.write=true} updates the session, and {@link TroubleshootingPageTest} compares the page with it.
 */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
@Slow
class TroubleshootingPageE2E {
    private static final Path SESSION = TroubleshootingPageTest.SESSION;
    private static final boolean WRITING = Boolean.getBoolean("docs.write");

    /** The etcd version in the session. */
    private static final String VERSION = "3.5.30";

    /** Elections take two seconds at worst; on a machine that is busy with other tests, a few times as long. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(15);

    private final SharedCluster shared;
    private final EtcdAdmin admin;
    private @Nullable LoadWriter writer;

    TroubleshootingPageE2E(SharedCluster shared) {
        this.shared = shared;
        this.admin = shared.namespace("default");
    }

    @Test
    void theSessionShowsTheActualOutput(@TempDir Path folder) throws Exception {
        Path program = Programs.kubectl();
        var kubectl = new Kubectl(program, shared.kubeconfig(), folder);
        var page = new ConsolePage(Files.readString(SESSION));
        var outputs = new ArrayList<String>();
        for (var step : page.steps()) {
            writes(step.command());
            outputs.add(output(kubectl, step));
        }
        if (WRITING) {
            Files.writeString(SESSION, page.with(outputs));
        } else {
            assertThat(page.steps()).hasSizeGreaterThan(40);
            assertThat(page.with(outputs)).isEqualTo(Files.readString(SESSION));
        }
    }

    /** Starts a client that writes to {@code db}, and stops it before most members are deleted. */
    private void writes(String command) throws InterruptedException {
        if (command.contains("SpecAccepted=false")) {
            var started = LoadWriter.paced("page/", () -> admin.endpoints("db"), admin.connect("db"));
            Await.until("it writes", () -> started.acknowledged() > 20);
            started.forgetGaps();
            writer = started;
        } else if (command.startsWith("kubectl delete $(")) {
            var running = Objects.requireNonNull(writer);
            long before = running.acknowledged();
            Await.until("it still writes", () -> running.acknowledged() > before + 20);
            var gap = running.longestGap();
            assertThat(running.stopAndCountLost()).isZero();
            assertThat(gap.length()).as(gap.toString()).isLessThan(LONGEST_GAP);
            assertThat(running.acknowledged()).isGreaterThan(100);
        }
    }

    /** The output of a command. A command that only reads is repeated until its output is as expected, or for a while. */
    private String output(Kubectl kubectl, ConsolePage.Step step) {
        var command = List.of("sh", "-c", step.command().replace(VERSION, shared.etcdVersion()));
        var last = new String[] {""};
        boolean looks = step.command().startsWith("kubectl get");
        if (looks && WRITING) {
            Await.pause(Duration.ofSeconds(4));
        }
        Await.within(Duration.ofSeconds(looks && !WRITING ? 30 : 0)).reached(() -> {
            last[0] = normalised(kubectl.run(command).text());
            return last[0].equals(step.output());
        });
        return last[0];
    }

    private String normalised(String text) {
        return text.replace(" from default namespace", "")
                .replace(shared.etcdVersion(), VERSION)
                // the cluster may have a second version for upgrades
                .replaceAll("(\\*/etcd:v[0-9.]+, )+(\\*/etcd:v[0-9.]+[0-9])", "*/etcd:v" + VERSION)
                .replaceAll("\\b(db|typo)-(?!latch)[a-z0-9]{5}\\b", "$1-xxxxx")
                .replaceAll("\\(index \\d+, revision \\d+\\)", "(index 240, revision 180)")
                .replaceAll("clusterId: \"[0-9a-f]+\"", "clusterId: \"709a21220302e857\"")
                .replaceAll("\\b10\\.96\\.\\d+\\.\\d+", "10.96.x.x")
                .replaceAll("(?m)([^ ]) +([0-9]+[smh])+$", "$1   1m")
                .replaceAll("(?m)^(NAME.*[^ ]) +AGE$", "$1   AGE")
                .replaceAll("(?m) +$", "")
                .strip();
    }
}
