package io.operatorlib.testing.apiserver.internal.kinds;

import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.internal.builtin.BuiltInRules;
import io.operatorlib.testing.apiserver.internal.custom.CustomRules;
import io.operatorlib.testing.apiserver.internal.schema.KindRules;
import io.operatorlib.testing.apiserver.internal.schema.ModelSchemas;
import io.operatorlib.testing.apiserver.internal.schema.RuleBook;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Kubernetes' rules. Those of built-in kinds come from client-java's model classes and tables, those of custom kinds
 * from their definitions. Derived rules are cached, so several servers should share one instance.
 */
public final class KubernetesRules implements RuleBook {
    /** Enough for all definitions of a large test; the rules of a schema take about a megabyte. */
    private static final int DEFINITIONS = 64;

    /**
     * Shared by all servers of a process: compiling the rules of a definition takes a tenth of a second, which would
     * slow down simulations of a thousand servers.
     */
    private static final KubernetesRules SHARED = new KubernetesRules();

    private final ModelSchemas models = new ModelSchemas();
    private final Map<String, KindRules> builtIn = new ConcurrentHashMap<>();
    private final Map<JsonObject, KindRules> custom = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<JsonObject, KindRules> eldest) {
            return size() > DEFINITIONS;
        }
    };

    /** The default rules of all servers. */
    public static KubernetesRules shared() {
        return SHARED;
    }

    @Override
    public KindRules builtIn(String group, String version, String kind) {
        String name = group + "/" + version + "/" + kind;
        KindRules known = builtIn.get(name);
        if (known != null) {
            return known;
        }
        KindRules rules = BuiltInRules.of(group, version, kind, models);
        KindRules earlier = builtIn.putIfAbsent(name, rules);
        return earlier == null ? rules : earlier;
    }

    @Override
    public KindRules custom(JsonObject definition, String version) {
        var key = new JsonObject();
        key.add("spec", definition.get("spec"));
        key.addProperty("version", version);
        synchronized (custom) {
            KindRules known = custom.get(key);
            if (known == null) {
                known = CustomRules.of(definition, version, models);
                custom.put(key.deepCopy(), known);
            }
            return known;
        }
    }
}
