package testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs each of the nested classes in a JVM of its own, with a deadline of three seconds. */
class DeadlinesIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(classes = {WaitsInConstructor.class, WaitsInDynamicTest.class, ReadsFromProcess.class})
    void aHangingTestFailsAndItsStackIsKept(Class<?> tests) throws Exception {
        assertThat(run(tests, 0)).contains(tests.getName(), "exceeded its deadline of 3 s", "passed=0 failed=1");
        try (var reports = Files.list(folder.resolve(Deadlines.REPORTS))) {
            assertThat(reports.findFirst().orElseThrow()).content().contains(tests.getName() + ".");
        }
    }

    @Test
    void theJvmIsHaltedIfNothingElseEndsATest() throws Exception {
        assertThat(run(IgnoresInterrupts.class, 1)).contains("[method:waits()] does not end");
    }

    @Test
    void aClassAndATestWithItsOwnTimeoutMayOutlastTheDefault() throws Exception {
        assertThat(run(TakesLong.class, 0)).contains("passed=3 failed=0").doesNotContain("deadline");
    }

    private String run(Class<?> tests, int exitCode) {
        return Command.java(DeadlinesIT.class, "-D" + Deadlines.SECONDS + "=3")
                .with(tests.getName())
                .in(folder)
                .run(Duration.ofMinutes(2))
                .expect(exitCode);
    }

    public static void main(String[] arguments) {
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request().selectors(selectClass(arguments[0]));
        LauncherFactory.create().execute(request.build(), listener);
        var summary = listener.getSummary();
        System.out.println("passed=" + summary.getTestsSucceededCount() + " failed=" + summary.getTotalFailureCount());
    }

    static class WaitsInConstructor {
        WaitsInConstructor() throws InterruptedException {
            new Semaphore(0).acquire();
        }

        @Test
        void isNotReached() {}
    }

    static class WaitsInDynamicTest {
        @TestFactory
        List<DynamicTest> tests() {
            return List.of(DynamicTest.dynamicTest("waits", () -> new Semaphore(0).acquire()));
        }
    }

    static class ReadsFromProcess {
        @Test
        void reads() throws Exception {
            int first =
                    new ProcessBuilder("sleep", "300").start().getInputStream().read();
            assertThat(first).isNotNegative();
        }
    }

    static class IgnoresInterrupts {
        @Test
        void waits() {
            new Semaphore(0).acquireUninterruptibly();
        }
    }

    static class TakesLong {
        @RepeatedTest(2)
        void isQuick() {}

        @Test
        @Timeout(60)
        void isSlow() throws InterruptedException {
            Thread.sleep(4_000);
        }
    }
}
