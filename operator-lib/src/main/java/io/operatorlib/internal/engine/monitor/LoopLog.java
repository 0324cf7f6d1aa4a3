package io.operatorlib.internal.engine.monitor;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.ReconcileResult;
import io.operatorlib.internal.engine.write.RepeatedWrites;
import io.operatorlib.internal.log.Loggers;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.slf4j.Logger;

/** The log of one controller, with one line for each reconcile. */
public final class LoopLog {
    private static final Logger LOG = Loggers.get(LoopLog.class);

    private final String controller;

    public LoopLog(String controller) {
        this.controller = controller;
    }

    /** Logs a reconcile that did not fail: at level info if it changed something, else at level debug. */
    public void reconciled(ResourceKey key, ReconcileResult result, Duration took) {
        BiConsumer<String, Object[]> log = result.effects().isEmpty() ? LOG::debug : LOG::info;
        log.accept("reconciled controller={} object={} outcome={} plan={} effects={} ms={}", new Object[] {
            controller, key, result.end().word(), result.planned(), result.effects(), took.toMillis()
        });
    }

    public void failed(ResourceKey key, Failure why, ReconcileResult result, Duration took) {
        LOG.warn(
                "reconciled controller={} object={} outcome={} step=\"{}\" reason={} message=\"{}\" plan={} effects={}"
                        + " ms={}",
                controller,
                key,
                why.terminal() ? "failed_until_changed" : "failed",
                why.step(),
                why.reason(),
                why.message(),
                result.planned(),
                result.effects(),
                took.toMillis());
    }

    /** Logs that a resource is written again and again, and that its next reconcile is delayed for that reason. */
    public void repeats(ResourceKey key, ReconcileResult result, RepeatedWrites.Delay delay) {
        LOG.warn(
                "nothing but its own writes causes the reconciles of an object, and each repeats them: does its plan"
                        + " contain the time, a counter or a random value? The next one is delayed controller={} object={}"
                        + " effects={} status_fields={} delay_s={}",
                controller,
                key,
                result.effects(),
                delay.statusFields(),
                delay.time().toSeconds());
    }

    public void overdue(ReconcileAttempt attempt) {
        LOG.warn(
                "a reconcile has exceeded its deadline and is interrupted controller={} object={} step=\"{}\"",
                controller,
                attempt.key(),
                attempt.step());
    }

    public void hangs(ReconcileAttempt attempt, long hanging) {
        LOG.error(
                "a reconcile hangs and its thread is abandoned controller={} object={} step=\"{}\" abandoned={}",
                controller,
                attempt.key(),
                attempt.step(),
                hanging);
    }

    public void forgotten(ResourceKey key) {
        LOG.error("a resource was not queued and is queued again controller={} object={}", controller, key);
    }

    public void engineFailed(ResourceKey key, RuntimeException why) {
        LOG.error("the engine failed controller={} object={}", controller, key, why);
    }
}
