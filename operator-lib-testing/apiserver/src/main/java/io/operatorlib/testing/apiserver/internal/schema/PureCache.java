package io.operatorlib.testing.apiserver.internal.schema;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Keeps the last results of a pure function. Tests start thousands of servers with the same definitions in one process, and
 * compiling their rules takes longer than all else that such a server does.
 *
 * @param <V> immutable
 */
public final class PureCache<V> {
    /** More than the definitions of any test; beyond that, the eldest are computed again. */
    private static final int MAX_ENTRIES = 200;

    private final Map<String, V> results = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
            return size() > MAX_ENTRIES;
        }
    };

    /** The result for an argument, which is computed outside of any lock. */
    public V get(String argument, Supplier<V> function) {
        synchronized (results) {
            V known = results.get(argument);
            if (known != null) {
                return known;
            }
        }
        V computed = function.get();
        synchronized (results) {
            results.put(argument, computed);
        }
        return computed;
    }
}
