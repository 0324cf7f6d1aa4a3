package testsupport;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherFactory;

class EndChildProcessesIT {
    @Test
    void aChildEndsWithTheJvmOfTheTests() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process tests =
                new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), Tests.class.getName()).start();
        var child =
                ProcessHandle.of(Long.parseLong(tests.inputReader().readLine())).orElseThrow();
        try {
            tests.destroy();
            child.onExit().get(1, TimeUnit.MINUTES);
        } finally {
            child.destroyForcibly();
        }
    }

    /** A JVM in the middle of a test. */
    static final class Tests {
        public static void main(String[] args) throws IOException, InterruptedException {
            LauncherFactory.openSession().getLauncher();
            Process child = new ProcessBuilder("sleep", "300").start();
            System.out.println(child.pid());
            child.waitFor();
        }
    }
}
