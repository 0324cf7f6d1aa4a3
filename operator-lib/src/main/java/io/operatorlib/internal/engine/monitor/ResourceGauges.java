package io.operatorlib.internal.engine.monitor;

import com.google.common.util.concurrent.AtomicDouble;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.operatorlib.Measure;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.log.Loggers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * The gauges that a controller defines for its resources. Each shows the last value of a live resource; the gauges of a
 * resource that no longer exists are removed.
 *
 * <p><b>Limits.</b> {@link #MOST} gauges for each resource; further ones are not shown.
 */
public final class ResourceGauges<S, T> {
    private static final Logger LOG = Loggers.get(ResourceGauges.class);

    /** More than a dashboard shows. A thousand resources make 32,000 series, which one Prometheus server can scrape. */
    private static final int MOST = 32;

    @SuppressWarnings("UnnecessaryLambda") // its identity tells that a controller has no gauges
    private final Function<Resource<S, T>, List<Measure>> measures;

    private final MeterRegistry meters;
    private final Map<ResourceKey, Map<Series, Shown>> all = new HashMap<>();
    private final Map<ResourceKey, Plan.Note> warnings = new ConcurrentHashMap<>();

    public ResourceGauges(Function<Resource<S, T>, List<Measure>> measures, MeterRegistry meters) {
        this.measures = measures;
        this.meters = meters;
    }

    private record Series(String name, Map<String, String> tags) {}

    private record Shown(Gauge gauge, AtomicDouble value) {}

    /**
     * Replaces the gauges of a resource by its current values. If these cannot be computed, it has none, and a Warning Event
     * is due. Its plan is carried out all the same: metrics must not stop a resource.
     */
    public void show(Resource<S, T> resource) {
        try {
            show(resource, List.copyOf(measures.apply(resource)));
            warnings.remove(resource.key());
        } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
            LOG.warn("the gauges of a resource could not be computed object={}", resource.key(), e);
            forget(resource.key());
            warnings.put(resource.key(), new Plan.Note(true, "GaugesFailed", "the gauges cannot be computed: " + e));
        }
    }

    /** The Event about the last {@link #show} of a resource; empty unless that has failed. */
    public Optional<Plan.Note> warning(ResourceKey key) {
        return Optional.ofNullable(warnings.get(key));
    }

    private void show(Resource<S, T> resource, List<Measure> now) {
        synchronized (all) {
            var before = all.remove(resource.key());
            var after = new HashMap<Series, Shown>();
            for (Measure measure : now.subList(0, Math.min(MOST, now.size()))) {
                var series = new Series(measure.name(), measure.tags());
                var known = before == null ? null : before.remove(series);
                var shown = known == null ? register(resource.key(), series) : known;
                shown.value.set(measure.value());
                after.put(series, shown);
            }
            if (before != null) {
                remove(before);
            }
            if (!after.isEmpty()) {
                all.put(resource.key(), after);
            }
        }
    }

    private Shown register(ResourceKey key, Series series) {
        var tags = Tags.of("namespace", key.namespace(), "name", key.name());
        for (var tag : series.tags().entrySet()) {
            tags = tags.and(tag.getKey(), tag.getValue());
        }
        var value = new AtomicDouble();
        return new Shown(Gauge.builder(series.name(), value::get).tags(tags).register(meters), value);
    }

    /** Removes the gauges of a resource that no longer exists. */
    public void forget(ResourceKey key) {
        warnings.remove(key);
        synchronized (all) {
            var shown = all.remove(key);
            if (shown != null) {
                remove(shown);
            }
        }
    }

    /** Removes all gauges. */
    public void close() {
        synchronized (all) {
            all.values().forEach(this::remove);
            all.clear();
        }
    }

    private void remove(Map<Series, Shown> shown) {
        shown.values().forEach(one -> meters.remove(one.gauge));
    }
}
