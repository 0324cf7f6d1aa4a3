package io.operatorlib.testing.apiserver.internal.cel;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import io.operatorlib.testing.apiserver.internal.schema.PureCache;
import io.operatorlib.testing.apiserver.internal.schema.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Evaluates the match conditions of admission webhooks. The variable {@code authorizer} is not supported. */
public final class MatchConditions {
    private static final PureCache<CelRuntime.Program> PROGRAMS = new PureCache<>();

    private MatchConditions() {}

    /**
     * Tells whether all expressions hold for the request of an AdmissionReview.
     *
     * @throws IllegalArgumentException if one cannot be evaluated, and no other one is false
     */
    public static boolean hold(List<String> expressions, JsonObject request) {
        Map<String, Object> variables = Map.of(
                "request",
                value(request),
                "object",
                value(request.get("object")),
                "oldObject",
                value(request.get("oldObject")));
        IllegalArgumentException failure = null;
        for (String expression : expressions) {
            try {
                if (Boolean.FALSE.equals(
                        PROGRAMS.get(expression, () -> compile(expression)).eval(variables))) {
                    return false;
                }
            } catch (CelEvaluationException | IllegalArgumentException e) {
                failure = new IllegalArgumentException(
                        "expression '" + expression + "' resulted in error: " + e.getMessage(), e);
            }
        }
        if (failure != null) {
            throw failure;
        }
        return true;
    }

    private static CelRuntime.Program compile(String expression) {
        var compiler = CelRule.language()
                .addVar("request", SimpleType.DYN)
                .addVar("object", SimpleType.DYN)
                .addVar("oldObject", SimpleType.DYN)
                .setResultType(SimpleType.BOOL)
                .build();
        try {
            return CelRule.RUNTIME.createProgram(compiler.compile(expression).getAst());
        } catch (CelValidationException | CelEvaluationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static Object value(JsonElement json) {
        if (json instanceof JsonObject object) {
            var fields = new LinkedHashMap<String, Object>();
            object.asMap().forEach((name, field) -> fields.put(name, value(field)));
            return fields;
        }
        return json instanceof JsonArray array
                ? array.asList().stream().map(MatchConditions::value).toList()
                : CelValues.of(Schema.UNKNOWN, json, false);
    }
}
