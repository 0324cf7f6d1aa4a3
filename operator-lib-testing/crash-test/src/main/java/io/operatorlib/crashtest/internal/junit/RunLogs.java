package io.operatorlib.crashtest.internal.junit;

import com.google.common.base.Ascii;
import io.operatorlib.crashtest.internal.process.ThreadOutput;
import io.operatorlib.crashtest.internal.run.Secrets;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.search.Runner;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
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
    private final Secrets secrets;
    private final boolean echo;
    private final ThreadOutput output;

    /**
     * Deletes the logs of an earlier test.
     *
     * @param echo whether the console gets each log too
     */
    RunLogs(Path folder, Secrets secrets, boolean echo) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.secrets = secrets;
        this.echo = echo;
        try (var earlier = Files.newDirectoryStream(folder, "run-[0-9][0-9][0-9]*-*.log")) {
            for (Path file : earlier) {
                Files.deleteIfExists(file);
            }
        }
        output = ThreadOutput.open();
    }

    Runner capture(Runner runner) {
        return plan -> {
            String faults = plan.faults().isEmpty() ? "no fault" : Fault.format(plan.faults());
            String name = Ascii.truncate(faults.replaceAll("\\W+", "-"), MAX_NAME, "");
            try (var log = new LogFile(
                    folder.resolve(String.format(Locale.ROOT, "run-%03d-%s.log", runs.incrementAndGet(), name)))) {
                output.divert(log);
                try {
                    return runner.play(plan);
                } finally {
                    ThreadOutput.release();
                }
            }
        };
    }

    @Override
    public void close() {
        output.close();
    }

    /**
     * The output of one run. It waits in a temporary file until the run ends, because an operator may print a password
     * before it writes the Secret. What threads print after the run is dropped. It uses streams, because a channel
     * fails after an interrupt.
     */
    private final class LogFile extends OutputStream {
        private final Path path;
        private final File pending = Files.createTempFile("crash-test", ".log").toFile();
        private final OutputStream stream = new FileOutputStream(pending);
        private long size;
        private boolean closed;

        LogFile(Path path) throws IOException {
            this.path = path;
            pending.deleteOnExit(); // after Ctrl-C, nobody closes it
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            if (closed || size > MAX_BYTES) {
                return;
            }
            stream.write(bytes, offset, length);
            size += length;
            if (size > MAX_BYTES) {
                stream.write("...\n--- crash-test omits the rest ---\n".getBytes(StandardCharsets.US_ASCII));
            }
        }

        @Override
        public void close() throws IOException {
            synchronized (this) {
                closed = true;
                stream.close();
            }
            try (var in = new FileInputStream(pending);
                    var out = new FileOutputStream(path.toFile())) {
                String text = secrets.conceal(new String(in.readAllBytes(), Charset.defaultCharset()));
                out.write(text.getBytes(Charset.defaultCharset()));
                if (echo) {
                    System.out.print("--- " + path.getFileName() + " ---\n" + text);
                }
            } finally {
                Files.deleteIfExists(pending.toPath());
            }
        }
    }
}
