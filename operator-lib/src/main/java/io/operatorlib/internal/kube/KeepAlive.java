package io.operatorlib.internal.kube;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Looks after the connections of a client that watches. It has them checked at intervals, and keeps one open while nothing is sent, so
 * that the next write pays for no TLS handshake. The API server closes an idle connection, and those of watches cannot be shared.
 *
 * <p><b>Guarantees.</b> It pings only while a watch is open, so a client that is no longer used falls silent without being closed.
 */
final class KeepAlive {
    /** The first check opens the sentinel, which notices only later faults. It waits for the start, which needs the CPU. */
    private static final Duration FIRST = Duration.ofSeconds(2);

    /** Less than half of the time for which an idle connection lasts, because a request just after one check suppresses the next ping. */
    static final Duration INTERVAL = Duration.ofSeconds(15);

    private final BiConsumer<Duration, Runnable> later;
    private final Runnable ping;
    private final Runnable checkSilence;
    private final List<BooleanSupplier> watches = new ArrayList<>();
    private final AtomicBoolean used = new AtomicBoolean();

    /**
     * @param later runs a task after a time
     * @param ping sends a cheap request
     * @param checkSilence begins a {@link SilenceCheck}
     */
    KeepAlive(BiConsumer<Duration, Runnable> later, Runnable ping, Runnable checkSilence) {
        this.later = later;
        this.ping = ping;
        this.checkSilence = checkSilence;
    }

    void noteRequest() {
        used.set(true);
    }

    /** A request that got no reply in time is a reason for a check ahead of the interval. */
    void noteTimeout() {
        checkSilenceIfWatching();
    }

    private void checkSilenceIfWatching() {
        if (isWatching()) {
            checkSilence.run();
        }
    }

    private synchronized boolean isWatching() {
        return watches.stream().anyMatch(BooleanSupplier::getAsBoolean);
    }

    synchronized void noteWatch(BooleanSupplier isOpen) {
        if (watches.isEmpty()) {
            later.accept(FIRST, this::check);
        } else if (watches.removeIf(watch -> !watch.getAsBoolean())) {
            // What has ended a watch may have closed the sentinel too. One that is younger than the watches would miss
            // their silence.
            later.accept(FIRST, this::checkSilenceIfWatching);
        }
        watches.add(isOpen);
    }

    private void check() {
        synchronized (this) {
            watches.removeIf(watch -> !watch.getAsBoolean());
            if (watches.isEmpty()) {
                return;
            }
        }
        later.accept(INTERVAL, this::check);
        checkSilence.run();
        if (!used.getAndSet(false)) {
            ping.run();
        }
    }
}
