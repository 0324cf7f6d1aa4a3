package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.Sim;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import testsupport.Command;
import testsupport.Slow;

/** The same seed gives exactly the same events in every JVM. */
@Slow
class EtcdDeterminismIT {
    @Test
    void aCrashWhileTheClusterGrowsGivesTheSameEventsInNewJvms() {
        var first = digestInNewJvm(7);
        assertThat(first).contains(" events, SHA-256 ");
        assertThat(digestInNewJvm(7)).isEqualTo(first);
        assertThat(digestInNewJvm(8)).isNotEqualTo(first);
    }

    private static String digestInNewJvm(long seed) {
        String out = Command.of(Command.JAVA, "-XX:TieredStopAtLevel=1")
                .with("-cp", System.getProperty("java.class.path"), Main.class.getName(), seed)
                .inheritErrors()
                .run()
                .successful();
        return out.lines().reduce((_, later) -> later).orElse("");
    }

    /** Prints the digest of one run's events. */
    static final class Main {
        private Main() {}

        public static void main(String[] args) throws NoSuchAlgorithmException {
            var digest = MessageDigest.getInstance("SHA-256");
            var events = new int[1];
            // the thirtieth write happens while the cluster grows
            var point = new CrashPoint(30, CrashPoint.Moment.AFTER, Duration.ofSeconds(1));
            try (var sim = Sim.crashing(Long.parseLong(args[0]), point, line -> {
                digest.update((line + "\n").getBytes(StandardCharsets.UTF_8));
                events[0]++;
            })) {
                var cluster = new TestCluster(sim, TestCluster.shippedRole());
                cluster.create(3);
                cluster.converges(3);
                cluster.resize(5);
                cluster.converges(5);
                cluster.isStable();
                if (sim.incarnations() != 2) {
                    throw new IllegalStateException("the operator was to crash once");
                }
            }
            System.out.println(events[0] + " events, SHA-256 " + HexFormat.of().formatHex(digest.digest()));
        }
    }
}
