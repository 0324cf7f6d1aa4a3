package compatibility.program;

import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/** A user's own implementation of the scheduler interface, on threads of the machine. */
final class MachineScheduler implements Scheduler {
    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public RandomGenerator random() {
        return ThreadLocalRandom.current();
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }

    @Override
    public Gate gate() {
        return new Openings();
    }

    @Override
    public Task fork(String name, Runnable body) {
        var thread = new Thread(body, name);
        thread.setDaemon(true);
        thread.start();
        return new Forked(thread);
    }

    @Override
    public void caught(String where, Throwable thrown) {
        System.err.println(where + ": " + thrown);
    }

    private record Forked(Thread thread) implements Task {
        @Override
        public void interrupt() {
            thread.interrupt();
        }

        @Override
        public boolean join(Duration atMost) throws InterruptedException {
            thread.join(Math.max(1, atMost.toMillis()));
            return !thread.isAlive();
        }
    }

    private static final class Openings implements Gate {
        private long count;

        @Override
        public synchronized long ticket() {
            return count;
        }

        @Override
        public synchronized void open() {
            count++;
            notifyAll();
        }

        @Override
        public synchronized boolean await(long ticket, Duration atMost) throws InterruptedException {
            long end = System.nanoTime() + atMost.toNanos();
            while (count == ticket) {
                long left = (end - System.nanoTime()) / 1_000_000;
                if (left <= 0) {
                    return false;
                }
                wait(left);
            }
            return true;
        }
    }
}
