package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.scenario.FaultKind;
import io.operatorlib.crashtest.internal.scenario.Installation;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.secrets.SecretValues;
import io.operatorlib.testing.apiproxy.ApiProxy;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values that no output of a test shows, because reports and logs get published. Thread-safe.
 *
 * <p>A <em>secret</em> is a value of a Secret in any manifest or run, the value of a variable that the test gives the
 * operator, or an argument of the operator that equals a variable of this process.
 *
 * <p><b>Limits.</b> A variable that is the path of a file stays readable. So does a value that is part of the name of an
 * object, a kind or a fault, because replays need those names.
 */
public final class Secrets {
    /** How the comparison of states shows the value of a Secret. That hash would confirm a guess. */
    private static final Pattern HASH = Pattern.compile("<secret with hash \\p{XDigit}+>");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(kubeconfig|port)}");
    private static final String IN_SECRET = "<secret>";

    private final SecretForms forms = new SecretForms();
    private final Set<String> names = new HashSet<>();
    private final Map<String, String> numbers = new HashMap<>();

    public Secrets() {
        Stream.of(FaultKind.values()).forEach(kind -> names.add(kind.toString()));
    }

    /** @param environment the variables of this process, in which CI systems pass their secrets */
    public synchronized void addScenario(Scenario scenario, Map<String, String> environment) {
        addVariables(scenario.launch().environment());
        for (String argument : scenario.launch().command().stream().skip(1).toList()) {
            environment.forEach((name, value) -> {
                if (argument.equals(value) || argument.endsWith("=" + value)) {
                    addVariable(name, value);
                }
            });
            SecretValues.findParts(argument).forEach(password -> forms.add(password, IN_SECRET));
        }
        Installation installation = scenario.launch().installation();
        Stream.concat(
                        Stream.of(installation.shipped(), installation.setup()),
                        scenario.steps().stream().map(step -> step.manifests()))
                .flatMap(List::stream)
                .forEach(manifest -> addObject(manifest.object()));
    }

    synchronized void addVariables(Map<String, String> variables) {
        variables.forEach(this::addVariable);
    }

    private void addVariable(String name, String value) {
        var file = new File(value);
        if (file.isAbsolute() && file.exists()) {
            return;
        }
        // the operator gets other text in the place of a placeholder
        for (String part : PLACEHOLDER.matcher(value).find() ? value.split("\\s+", -1) : new String[] {value}) {
            forms.add(part, "<value of " + name + ">");
        }
    }

    synchronized void addObjects(Collection<JsonObject> objects) {
        objects.forEach(this::addObject);
    }

    private void addObject(JsonObject object) {
        String kind = Json.text(object, "kind");
        names.add(kind);
        names.add(Json.text(object, "metadata", "namespace") + "/" + Json.text(object, "metadata", "name"));
        if (kind.equals("Secret")) {
            addData(object);
        }
    }

    /** Includes the values that the operator sends, which a fault may keep from being stored. */
    void record(ApiProxy proxy) {
        proxy.on(Calls::isWrite).before(call -> {
            JsonElement body = call.resource().equals("secrets")
                    ? RequestBodies.json(call.request().body())
                    : new JsonObject();
            addWrite(call.verb() + " " + call.resource() + "/" + call.subresource(), body);
        });
    }

    private synchronized void addWrite(String operation, JsonElement secret) {
        names.add(operation.toLowerCase(Locale.ROOT));
        addData(secret);
    }

    private void addData(JsonElement secret) {
        Json.object(secret, "stringData").asMap().values().forEach(value -> forms.add(Json.text(value), IN_SECRET));
        Json.object(secret, "data").asMap().values().forEach(value -> addEncoded(Json.text(value)));
    }

    private void addEncoded(String base64) {
        try {
            var value = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
            forms.add(value, IN_SECRET);
            if (value.contains("\uFFFD")) {
                forms.add(base64, IN_SECRET); // binary data, which the text has lost
            }
        } catch (IllegalArgumentException _) {
            forms.add(base64, IN_SECRET); // its author has forgotten to encode it
        }
    }

    /** Replaces each secret by a label, such as {@code <value of TOKEN>}. */
    public synchronized String conceal(String text) {
        return forms.replace(
                HASH.matcher(text)
                        .replaceAll(hash ->
                                numbers.computeIfAbsent(hash.group(), _ -> "<secret " + (numbers.size() + 1) + ">")),
                this::isInName,
                label -> label);
    }

    /** Replaces each secret by {@code *}, so that the result still matches the text. */
    public synchronized String toPattern(String text) {
        return forms.replace(text, this::isInName, _ -> "*");
    }

    private boolean isInName(String value) {
        return names.stream().anyMatch(name -> name.contains(value));
    }
}
