package io.operatorlib.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LoggersTest {
    public static final class Program implements Runnable {
        @Override
        public void run() {
            Loggers.get(Program.class).debug("hidden");
            Loggers.get(Program.class).info("started operator={}", "sites", new IllegalStateException("why"));
        }
    }

    @Test
    void aProgramWithoutABackendLogsThroughTheJdk() throws Exception {
        var lines = new ArrayList<String>();
        var jdk = java.util.logging.Logger.getLogger(Program.class.getName());
        jdk.setFilter(line -> {
            lines.add(line.getLevel() + " " + line.getMessage() + " " + line.getThrown());
            return false;
        });
        URL[] path = Stream.of(Program.class, Loggers.class, LoggerFactory.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (var loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
            loader.loadClass(Program.class.getName())
                    .asSubclass(Runnable.class)
                    .getConstructor()
                    .newInstance()
                    .run();
        } finally {
            jdk.setFilter(null);
        }

        assertThat(lines).containsExactly("INFO started operator=sites java.lang.IllegalStateException: why");
    }

    @Test
    void aProgramWithABackendKeepsIt() {
        assertThat(Loggers.getVerbatim(LoggersTest.class)).isNotInstanceOf(JdkLogger.class);
    }
}
