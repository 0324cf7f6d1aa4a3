package io.operatorlib.crashtest.internal.junit;

import com.google.common.base.Ascii;
import io.operatorlib.crashtest.internal.process.ThreadOutput;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.search.Runner;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/** The folder that gets the output of each run, as in {@code run-004-killed-after-patch-configmaps-a-in-step-1.log}. */
final class RunLogs implements AutoCloseable {
    /** An operator in a hot loop must not fill the disk. */
    private static final long MAX_BYTES = 16 << 20;

    /** Windows allows 260 characters for a whole path. */
    private static final int MAX_NAME = 80;

    private final AtomicInteger runs = new AtomicInteger();
    private final Path folder;
    private final ThreadOutput output;

    /** Deletes the logs of an earlier test. */
    RunLogs(Path folder, boolean echo) throws IOException {
        this.folder = Files.createDirectories(folder);
        try (var earlier = Files.newDirectoryStream(folder, "run-[0-9][0-9][0-9]*-*.log")) {
            for (Path file : earlier) {
                Files.deleteIfExists(file);
            }
        }
        output = ThreadOutput.open(echo);
    }

    Runner capture(Runner runner) {
        return plan -> {
            String faults = plan.faults().isEmpty() ? "no fault" : Fault.format(plan.faults());
            String name = Ascii.truncate(faults.replaceAll("\\W+", "-"), MAX_NAME, "");
            output.divert(new LogFile(
                    folder.resolve(String.format(Locale.ROOT, "run-%03d-%s.log", runs.incrementAndGet(), name))));
            try {
                return runner.play(plan);
            } finally {
                ThreadOutput.release();
            }
        };
    }

    @Override
    public void close() {
        output.close();
    }

    /** A file that is open only during a write, because threads of an operator can outlive their run. */
    private static final class LogFile extends OutputStream {
        private final Path path;
        private long size;

        LogFile(Path path) {
            this.path = path;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            if (size > MAX_BYTES) {
                return;
            }
            try (var file = new FileOutputStream(path.toFile(), true)) {
                file.write(bytes, offset, length);
                size += length;
                if (size > MAX_BYTES) {
                    file.write("\n--- crash-test omits the rest ---\n".getBytes(StandardCharsets.US_ASCII));
                }
            }
        }
    }
}
