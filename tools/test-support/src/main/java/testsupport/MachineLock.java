package testsupport;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Keeps the tests of other modules from running beside integration and end-to-end tests. Maven builds modules in parallel,
 * and real servers miss their heartbeats when simulations use all cores. JUnit finds this class on the class path.
 */
public final class MachineLock implements LauncherSessionListener {
    /** The root POM sets it: {@code shared} for Surefire, {@code exclusive} for Failsafe. {@code none} takes no lock. */
    private static final String MODE = "operatorlib.tests.lock";

    private FileChannel locked;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        // cleared, because a test may open a session of its own
        String mode = System.clearProperty(MODE);
        if (mode == null || mode.equals("none")) {
            return;
        }
        try {
            Path file = Files.createDirectories(Checkout.file("target")).resolve("tests.lock");
            locked = FileChannel.open(file, CREATE, READ, WRITE);
            locked.lock(0, Long.MAX_VALUE, mode.equals("shared"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        try {
            if (locked != null) {
                locked.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
