package io.operatorlib.internal.engine.monitor;

import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;

/** A scheduler that passes every call that it does not override to another one. */
public interface ForwardingScheduler extends Scheduler {
    Scheduler delegate();

    @Override
    default Instant now() {
        return delegate().now();
    }

    @Override
    default long nanoTime() {
        return delegate().nanoTime();
    }

    @Override
    default RandomGenerator random() {
        return delegate().random();
    }

    @Override
    default void sleep(Duration time) throws InterruptedException {
        delegate().sleep(time);
    }

    @Override
    default Gate gate() {
        return delegate().gate();
    }

    @Override
    default Task fork(String name, Runnable body) {
        return delegate().fork(name, body);
    }

    @Override
    default void caught(String where, Throwable thrown) {
        delegate().caught(where, thrown);
    }

    @Override
    default void externalStateChanged(String what) {
        delegate().externalStateChanged(what);
    }
}
