package io.operatorlib.internal.engine.polls;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.operatorlib.ExternalState;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredPoll;
import io.operatorlib.internal.engine.observe.Polled;
import io.operatorlib.internal.engine.polls.ExternalStateTable.Slot;
import io.operatorlib.internal.log.Loggers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/** Logs and counts the polls of one controller. Of a resource's failures in a row, only the first is logged. */
public final class PollMonitor {
    private static final Logger LOG = Loggers.get(PollMonitor.class);

    private final MeterRegistry meters;
    private final Tags controller;
    private final boolean expectsFailures;

    private final Map<Class<?>, Set<ResourceKey>> failing = new HashMap<>();
    private final List<Gauge> gauges = new ArrayList<>();

    public PollMonitor(Declarations<?, ?> polling, MeterRegistry meters, boolean expectsFailures) {

        this.meters = meters;
        this.controller = Tags.of("controller", polling.kind().kind().toLowerCase(Locale.ROOT));
        this.expectsFailures = expectsFailures;
        for (DeclaredPoll<?, ?> poll : polling.polls()) {
            Set<ResourceKey> resources = ConcurrentHashMap.newKeySet();
            failing.put(poll.type(), resources);
            counter(poll.type(), "error"); // a rate needs the zero before the first failure
            gauges.add(Gauge.builder("operatorlib.polls.failing", () -> expectsFailures ? 0 : resources.size())
                    .tags(controller.and("type", poll.type().getSimpleName()))
                    .register(meters));
        }
    }

    void ended(Slot slot, Polled result) {
        counter(slot.type(), result.isError() ? "error" : "success").increment();
        Set<ResourceKey> resources = Objects.requireNonNull(failing.get(slot.type()));
        String state = slot.type().getSimpleName();
        if (!result.isError()) {
            if (resources.remove(slot.key()) && !expectsFailures) {
                LOG.info("a poll succeeds again object={} state={}", slot.key(), state);
            }
        } else if (resources.add(slot.key()) && result.state() instanceof ExternalState.Unknown<?> unknown) {
            String line = "a poll has failed object={} state={} problem=\"{}\"";
            Throwable thrown = result.cause() == null ? null : result.cause().exception();
            if (expectsFailures) {
                LOG.debug(line, slot.key(), state, unknown.reason());
            } else {
                LOG.warn(line, slot.key(), state, unknown.reason(), thrown);
            }
        }
    }

    private Counter counter(Class<?> type, String result) {
        return Counter.builder("operatorlib.polls")
                .tags(controller.and("type", type.getSimpleName(), "result", result))
                .register(meters);
    }

    void forget(ResourceKey resource) {
        failing.values().forEach(resources -> resources.remove(resource));
    }

    /** Removes the gauges. The counters continue with the next leadership term. */
    void close() {
        gauges.forEach(meters::remove);
    }
}
