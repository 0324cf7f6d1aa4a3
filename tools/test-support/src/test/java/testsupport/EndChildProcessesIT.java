package testsupport;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherFactory;

class EndChildProcessesIT {
    @Test
    void aChildEndsWithTheJvmOfTheTests() throws Exception {
        var tests = Command.java(Tests.class).separateErrors().start();
        var child = ProcessHandle.of(Long.parseLong(tests.awaitLine(""))).orElseThrow();
        try {
            tests.terminate();
            child.onExit().get(1, TimeUnit.MINUTES);
        } finally {
            child.destroyForcibly();
        }
    }

    /** A JVM in the middle of a test. */
    static final class Tests {
        public static void main(String[] args) throws InterruptedException {
            LauncherFactory.openSession().getLauncher();
            Process child = Command.of("sleep", 300).start().process();
            System.out.println(child.pid());
            child.waitFor();
        }
    }
}
