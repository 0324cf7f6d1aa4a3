package testsupport;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Kills the processes that tests have started when their JVM exits. If Maven is stopped, Surefire ends that JVM in the
 * middle of a test, whose own cleanup never runs. JUnit finds this class on the class path.
 */
public final class EndChildProcesses implements LauncherSessionListener {
    private static final Duration PAUSE = Duration.ofMillis(10);

    /** Five seconds: Surefire halts a JVM that has not exited after thirty. */
    private static final int ROUNDS = 500;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Runtime.getRuntime().addShutdownHook(new Thread(EndChildProcesses::kill, "end-child-processes"));
    }

    // until none is left: the tests still run, and the next one may start further processes
    static void kill() {
        for (int round = 0; round < ROUNDS; round++) {
            var processes = ProcessHandle.current().descendants().toList();
            if (processes.isEmpty()) {
                return;
            }
            processes.forEach(ProcessHandle::destroyForcibly);
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }
}
