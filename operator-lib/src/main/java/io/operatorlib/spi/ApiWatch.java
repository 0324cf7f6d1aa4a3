package io.operatorlib.spi;

import java.time.Duration;

/**
 * An open watch: a stream of JSON lines. One thread reads. Any thread may close the watch, and the reader then gets
 * {@link Ended}.
 */
public interface ApiWatch extends AutoCloseable {
    /** The HTTP status code of the reply. The stream has events only if it is 200. */
    int status();

    /** The reply's body, a Kubernetes {@code Status} in JSON, if {@link #status()} is not 200; otherwise empty. */
    String refusal();

    /** Waits for the next line, at most for the given time. */
    Next next(Duration atMost) throws InterruptedException;

    @Override
    void close();

    /** The result of one read from the stream. */
    sealed interface Next {}

    /**
     * One line.
     *
     * @param json a watch event, without the line's end
     */
    record Line(String json) implements Next {}

    /** No line arrived in the given time. The stream is still open. */
    record Idle() implements Next {}

    /** The stream has ended, gracefully or not. The connection is closed. */
    record Ended() implements Next {}
}
