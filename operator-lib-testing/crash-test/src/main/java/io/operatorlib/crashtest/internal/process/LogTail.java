package io.operatorlib.crashtest.internal.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.function.BooleanSupplier;

/** Passes on the output of an operator in this JVM, and keeps its end for the report. Thread-safe. */
final class LogTail {
    private final StringBuilder tail = new StringBuilder();
    private final OutputStream whole;

    LogTail(OutputStream whole) {
        this.whole = whole;
    }

    /** Adds a line of crash-test. */
    void add(String line) {
        keep(line + "\n");
        try {
            whole.write((line + "\n").getBytes(Charset.defaultCharset()));
        } catch (IOException _) {
            // the report still has the line
        }
    }

    /** The stream of one start. The report omits what it prints when it is dead: a killed process would print nothing. */
    OutputStream openStream(BooleanSupplier dead) {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (!dead.getAsBoolean()) {
                    keep(new String(bytes, offset, length, Charset.defaultCharset()));
                }
                whole.write(bytes, offset, length);
            }
        };
    }

    private synchronized void keep(String text) {
        tail.append(text);
        if (tail.length() > OperatorProcess.LOG_BYTES) {
            tail.replace(0, tail.length() - OperatorProcess.LOG_BYTES, "...");
        }
    }

    synchronized String text() {
        return tail.toString();
    }
}
