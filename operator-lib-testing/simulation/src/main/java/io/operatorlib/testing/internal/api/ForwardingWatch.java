package io.operatorlib.testing.internal.api;

import io.operatorlib.spi.ApiWatch;

/** A watch that wraps another one. A subclass decides what comes next. */
public abstract class ForwardingWatch implements ApiWatch {
    /** The wrapped watch. */
    protected final ApiWatch watch;

    /** Wraps a watch. */
    protected ForwardingWatch(ApiWatch watch) {
        this.watch = watch;
    }

    @Override
    public int status() {
        return watch.status();
    }

    @Override
    public String refusal() {
        return watch.refusal();
    }

    @Override
    public void close() {
        watch.close();
    }
}
