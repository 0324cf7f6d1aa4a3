package testsupport;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.slf4j.LoggerFactory;

/**
 * Starts Logback before the first test. While one thread starts it, SLF4J gives the other threads a substitute, to which a test
 * cannot add an appender. JUnit finds this class on the class path.
 */
public final class StartLogging implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        // without a backend, SLF4J would print a warning
        if (StartLogging.class.getResource("/ch/qos/logback/classic/Logger.class") != null) {
            var _ = LoggerFactory.getILoggerFactory();
        }
    }
}
