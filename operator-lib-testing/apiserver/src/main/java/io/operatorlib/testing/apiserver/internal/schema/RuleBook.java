package io.operatorlib.testing.apiserver.internal.schema;

import com.google.gson.JsonObject;

/** Provides the defaults and validation rules of kinds to an API server. */
public interface RuleBook {
    /** The rules of a built-in kind. Those of CustomResourceDefinition also validate schemas. */
    KindRules builtIn(String group, String version, String kind);

    /**
     * The rules of a custom kind.
     *
     * @param definition a valid CustomResourceDefinition
     * @param version the name of one of its versions
     */
    KindRules custom(JsonObject definition, String version);
}
