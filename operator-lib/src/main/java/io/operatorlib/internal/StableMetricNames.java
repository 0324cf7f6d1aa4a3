package io.operatorlib.internal;

import io.micrometer.core.instrument.Meter;
import io.micrometer.prometheusmetrics.PrometheusNamingConvention;
import org.jspecify.annotations.Nullable;

/**
 * Writes a colon in the name of a metric or a label as an underscore, as Micrometer 1.15 did. Micrometer 1.16 keeps the colon, which
 * would rename a program's series. It also quotes such a label, which the classic text format does not allow.
 */
final class StableMetricNames extends PrometheusNamingConvention {
    @Override
    public String name(String name, Meter.Type type, @Nullable String baseUnit) {
        return super.name(name.replace(':', '_'), type, baseUnit);
    }

    @Override
    public String tagKey(String key) {
        return super.tagKey(key.replace(':', '_'));
    }
}
