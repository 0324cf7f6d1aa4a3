package io.operatorlib.internal.engine.attempt;

import io.operatorlib.Outcome;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The outcome of each resource's last reconcile. One entry for each live resource that was reconciled. */
public final class LastOutcomes {
    private final Map<ResourceKey, Outcome> last = new HashMap<>();
    private final Map<String, Integer> failing = new HashMap<>(); // by reason
    private final Function<ResourceKey, SeenSecrets> secrets;

    public LastOutcomes(Function<ResourceKey, SeenSecrets> secrets) {
        this.secrets = secrets;
    }

    public synchronized Outcome of(ResourceKey key) {
        return last.getOrDefault(key, new Outcome.None());
    }

    /** The number of resources that fail for this reason. */
    public synchronized int failing(String reason) {
        return failing.getOrDefault(reason, 0);
    }

    public synchronized Outcome done(ResourceKey key) {
        var outcome = new Outcome.Done();
        put(key, outcome);
        return outcome;
    }

    /**
     * Stores a failure, without the values of Secrets. The same step with the same reason continues the failure before it, with its count and its
     * time; any other failure starts a new count.
     */
    public synchronized Outcome.Failed failed(ResourceKey key, Failure original, Instant now) {
        Failure failure = original.conceal(secrets.apply(key));
        Instant since = now;
        int times = 1;
        if (last.get(key) instanceof Outcome.Failed before
                && before.step().equals(failure.step().text())
                && before.reason().equals(failure.reason())) {
            since = before.since();
            times = Math.min(before.times(), Integer.MAX_VALUE - 1) + 1;
        }
        var outcome = failure.toOutcome(since, times);
        put(key, outcome);
        return outcome;
    }

    public synchronized void forget(ResourceKey key) {
        count(last.remove(key), -1);
    }

    private void put(ResourceKey key, Outcome outcome) {
        count(last.put(key, outcome), -1);
        count(outcome, 1);
    }

    private void count(@Nullable Outcome outcome, int difference) {
        if (outcome instanceof Outcome.Failed failed) {
            failing.merge(failed.reason(), difference, Integer::sum);
            failing.remove(failed.reason(), 0);
        }
    }
}
