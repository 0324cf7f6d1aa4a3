package io.operatorlib.internal.engine.monitor;

import io.operatorlib.spi.Scheduler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A scheduler that remembers which of its threads were ended by an uncaught exception, for example because the class path has
 * an older version of a library. It is used for threads without which the operator cannot work.
 */
public final class ThreadDeaths implements ForwardingScheduler {
    private final Scheduler scheduler;
    private final List<String> deaths = new CopyOnWriteArrayList<>();

    public ThreadDeaths(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** One line for each thread that has died; empty if there is none. */
    public List<String> deaths() {
        return List.copyOf(deaths);
    }

    @Override
    public Task fork(String name, Runnable body) {
        return scheduler.fork(name, () -> {
            try {
                body.run();
            } catch (RuntimeException | Error e) {
                deaths.add("the thread " + name + " has died, and the process has to be restarted: " + e);
                throw e;
            }
        });
    }

    @Override
    public Scheduler delegate() {
        return scheduler;
    }
}
