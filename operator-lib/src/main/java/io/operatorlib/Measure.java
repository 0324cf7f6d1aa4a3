package io.operatorlib;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The value of a gauge about one resource; see {@link Controller#gauges}.
 *
 * <pre>{@code
 * controller.gauges(shop -> List.of(Measure.of("shop.orders.open", shop.status().openOrders())))
 * }</pre>
 *
 * @param name in words with dots between them, for example {@code shop.orders.open}
 * @param value as it is now
 * @param tags besides the resource's namespace and name; their values are few and known beforehand
 */
public record Measure(String name, double value, Map<String, String> tags) {
    public Measure {
        tags = Collections.unmodifiableMap(new TreeMap<>(tags));
    }

    /** A value without further tags. */
    public static Measure of(String name, double value) {
        return new Measure(name, value, Map.of());
    }

    /** 1 for true, 0 for false. */
    public static Measure of(String name, boolean so) {
        return of(name, so ? 1 : 0);
    }

    /** This value with one more tag. */
    public Measure tag(String key, String is) {
        var more = new TreeMap<>(tags);
        more.put(key, is);
        return new Measure(name, value, more);
    }
}
