package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.Sim;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import testsupport.Command;
import testsupport.Prerequisites;
import testsupport.Slow;

/** The same seed gives exactly the same events in every JVM. */
@Slow
class EtcdDeterminismIT {
    /** The home of another JDK for the comparison; by default, a Java 25 in the usual directory. */
    private static final String OTHER_JDK = "operatorlib.sim.otherJdk";

    private static final Path JDKS = Path.of("/usr/lib/jvm");

    @Test
    void aCrashWhileTheClusterGrowsGivesTheSameEventsInNewJvms() throws Exception {
        var here = Path.of(System.getProperty("java.home"));
        var first = digestIn(here, 7);
        assertThat(first).contains(" events, SHA-256 ");
        assertThat(digestIn(here, 7)).isEqualTo(first);
        assertThat(digestIn(here, 8)).isNotEqualTo(first);
    }

    @Test
    void anotherVersionOfJavaGivesTheSameEvents() throws Exception {
        var other = otherJdk();
        Prerequisites.require(other.isPresent(), "a Java 25 in " + JDKS + ", or another JDK in -D" + OTHER_JDK);
        assertThat(digestIn(other.orElseThrow(), 7)).isEqualTo(digestIn(Path.of(System.getProperty("java.home")), 7));
    }

    private static Optional<Path> otherJdk() throws IOException {
        var named = System.getProperty(OTHER_JDK);
        if (named != null) {
            return Optional.of(Path.of(named));
        }
        if (!Files.isDirectory(JDKS)) {
            return Optional.empty();
        }
        try (Stream<Path> jdks = Files.list(JDKS)) {
            return jdks.filter(jdk -> jdk.getFileName().toString().matches(".*-25-.*")
                            && Files.isExecutable(jdk.resolve("bin/java")))
                    .sorted()
                    .findFirst();
        }
    }

    private static String digestIn(Path jdk, long seed) {
        String out = Command.of(jdk.resolve("bin/java"), "-XX:TieredStopAtLevel=1")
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
