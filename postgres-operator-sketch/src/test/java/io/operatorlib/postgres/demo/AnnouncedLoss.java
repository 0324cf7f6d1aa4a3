package io.operatorlib.postgres.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/** What the status announced from time to time that an abrupt failover would lose. */
final class AnnouncedLoss implements AutoCloseable {
    private static final long LOOK_MILLIS = 100;

    private final PostgresAdmin admin;
    private final List<Loss> losses = Collections.synchronizedList(new ArrayList<>());
    private final Thread thread;
    private volatile boolean stopped;

    private record Loss(long nanos, String primary, long bytes) {}

    /** Begins to look. */
    AnnouncedLoss(PostgresAdmin admin) {
        this.admin = admin;
        thread = new Thread(this::look, "announced");
        thread.setDaemon(true);
        thread.start();
    }

    private void look() {
        try {
            while (!stopped) {
                admin.announcedLoss(Demo.NAME)
                        .ifPresent(bytes -> losses.add(new Loss(System.nanoTime(), admin.primary(Demo.NAME), bytes)));
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** The last word on a primary's loss at some time; empty where there was none. */
    OptionalLong of(String primary, LongPredicate when) {
        synchronized (losses) {
            return losses.stream()
                    .filter(loss -> loss.primary().equals(primary) && when.test(loss.nanos()))
                    .mapToLong(Loss::bytes)
                    .reduce((_, next) -> next);
        }
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join(Duration.ofSeconds(10).toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
