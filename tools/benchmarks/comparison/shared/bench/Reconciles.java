package bench;

import java.util.concurrent.atomic.AtomicLong;

/** Counts the calls of a reconciler, and prints their number for the driver, at most twice a second. */
final class Reconciles {
    private static final AtomicLong CALLS = new AtomicLong();

    private Reconciles() {}

    static void count() {
        if (CALLS.incrementAndGet() == 1) {
            Thread printer = new Thread(Reconciles::print);
            printer.setDaemon(true);
            printer.start();
        }
    }

    private static void print() {
        try {
            for (long printed = 0; ; ) {
                Thread.sleep(500);
                if (CALLS.get() != printed) {
                    printed = CALLS.get();
                    System.out.println("STAT reconciles=" + printed);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
