package io.operatorlib.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Test;

/** Fails if a newer Micrometer would rename or drop the series of a program's own meters. */
class PrometheusNamesTest {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @Test
    void aColonInTheNameOfAMetricOrALabelBecomesAnUnderscore() {
        Gauge.builder("shop:orders.open", () -> 3).tag("cloud:zone", "eu:1").register(registry);

        assertThat(registry.scrape()).contains("shop_orders_open{cloud_zone=\"eu:1\"} 3.0");
    }

    @Test
    void twoMetersWithOneNameInPrometheusBothKeepTheirSeries() {
        registry.counter("shop.orders", "zone", "eu").increment();
        registry.counter("shop_orders", "zone", "us").increment(2);

        assertThat(registry.scrape())
                .contains("shop_orders_total{zone=\"eu\"} 1.0", "shop_orders_total{zone=\"us\"} 2.0");
    }
}
