package io.operatorlib.crashtest.internal.upgrade;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Launch;
import io.operatorlib.crashtest.internal.scenario.Manifest;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.ScenarioReader;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.upgrade.ExpectedDisruptions;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A validated upgrade test.
 *
 * @param earlier the earlier release, with the scenario's steps
 * @param today today's release, with the steps that follow the upgrade
 * @param sameManifests whether both are installed from the same files
 */
public record Upgrade(Scenario earlier, Scenario today, ExpectedDisruptions expected, boolean sameManifests) {
    /** The key of the scenario file that makes it an upgrade test. */
    public static final String KEY = "upgrade";

    private static final List<String> KEYS = List.of("from", "then", "expect");
    private static final List<String> OF_A_RELEASE =
            Stream.concat(Launch.KEYS.stream(), Stream.of("setup")).toList();
    private static final List<String> OF_FAULTS = List.of("faults", "userActions", "pairs", "repeat", "attempts");

    /** @throws CannotTestException for the first setting that is wrong */
    public static Upgrade read(JsonObject settings, Path directory, Map<String, String> environment) {
        for (String key : OF_FAULTS) {
            if (settings.has(key)) {
                throw new CannotTestException("an upgrade test injects no faults; remove '" + key + "'");
            }
        }
        JsonObject upgrade = requireMap(KEY, settings.get(KEY), KEYS);
        JsonObject from = requireMap("upgrade.from", upgrade.get("from"), OF_A_RELEASE);
        JsonObject old = settings.deepCopy();
        from.asMap().forEach(old::add);
        if (old.equals(settings)) {
            throw new CannotTestException("upgrade.from is the same as today's release; give the earlier command");
        }
        if (new JsonArray().equals(from.get("install"))) {
            old.remove("install");
            old.remove("container");
        }
        if (Json.list(upgrade, "then").isEmpty()) {
            throw new CannotTestException("upgrade.then must list a step that shows that today's release works,"
                    + " such as 'then: [apply: more-replicas.yaml]'. Otherwise one that does nothing would pass.");
        }
        JsonObject now = settings.deepCopy();
        now.add("steps", upgrade.get("then"));
        Scenario today = readRelease("today's release", new ScenarioReader(now, directory, environment));
        Scenario earlier = readRelease("the earlier release", new ScenarioReader(old, directory, environment));
        requireTakeover(earlier.steps(), today.steps());
        return new Upgrade(
                earlier,
                today,
                readExpected(upgrade),
                Stream.of("install", "setup").allMatch(key -> Objects.equals(old.get(key), now.get(key))));
    }

    private static JsonObject requireMap(String name, @Nullable JsonElement value, List<String> keys) {
        if (!(value instanceof JsonObject map)) {
            throw new CannotTestException(name + " must be a map; its keys are " + String.join(", ", keys));
        }
        for (String key : map.keySet()) {
            if (!keys.contains(key)) {
                throw new CannotTestException(
                        "unknown setting '" + name + "." + key + "'; use " + String.join(", ", keys));
            }
        }
        return map;
    }

    private static Scenario readRelease(String name, ScenarioReader reader) {
        try {
            return reader.read();
        } catch (CannotTestException e) {
            throw new CannotTestException(name + ": " + e.getMessage(), e);
        }
    }

    /** Work on new resources alone would not show that today's release has taken over the old ones. */
    private static void requireTakeover(List<Step> before, List<Step> after) {
        var left = new HashSet<String>();
        for (Step step : before) {
            step.manifests().stream().map(Upgrade::identify).forEach(step.deletes() ? left::remove : left::add);
        }
        if (left.isEmpty() && before.stream().anyMatch(Step::deletes)) {
            throw new CannotTestException("the steps leave nothing to upgrade; remove the step that deletes");
        }
        if (!left.isEmpty()
                && after.stream()
                        .allMatch(step -> !step.manifests().isEmpty()
                                && step.manifests().stream()
                                        .map(Upgrade::identify)
                                        .noneMatch(left::contains))) {
            throw new CannotTestException(
                    "upgrade.then must change a resource from before the upgrade, such as " + Collections.min(left));
        }
    }

    private static String identify(Manifest manifest) {
        return manifest.kind() + " " + manifest.key("default");
    }

    private static ExpectedDisruptions readExpected(JsonObject upgrade) {
        List<JsonElement> items = Json.list(upgrade, "expect");
        if ((upgrade.has("expect") && !upgrade.get("expect").isJsonArray())
                || !items.stream().allMatch(JsonElement::isJsonPrimitive)) {
            throw new CannotTestException("upgrade.expect must be a list of strings; put one with a colon in quotes");
        }
        try {
            return new ExpectedDisruptions(
                    items.stream().map(JsonElement::getAsString).toList());
        } catch (IllegalArgumentException e) {
            throw new CannotTestException(String.valueOf(e.getMessage()), e);
        }
    }
}
