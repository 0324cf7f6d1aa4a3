package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Durations;
import io.operatorlib.internal.json.Json;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates settings in the form of the scenario file. The command line is translated into the same form. */
public final class ScenarioReader {
    private static final List<String> KEYS = List.of(
            "command",
            "env",
            "setup",
            "steps",
            "programs",
            "faults",
            "pairs",
            "repeat",
            "ignore",
            "quiet",
            "patience",
            "timeout",
            "parallel",
            "apiServer");

    private static final Duration QUIET = Duration.ofSeconds(2);

    /** Longer than the retry delay of 60 seconds that kopf and many operators use. */
    private static final Duration PATIENCE = Duration.ofSeconds(65);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration MAX_WAIT = Duration.ofHours(24);

    /** Runs mostly wait, so memory limits their number. */
    private static final int PARALLEL = 16;

    /** Each kube-apiserver takes several hundred megabytes. */
    private static final int PARALLEL_REAL = 4;

    /** A machine has loopback ranges for this many local clusters. */
    private static final int MAX_PARALLEL = 64;

    /** This many runs take hours. */
    private static final int MAX_RUNS = 10_000;

    private final JsonObject settings;
    private final Path directory;
    private final Map<String, String> environment;

    /**
     * @param directory the base of relative paths
     * @param environment the variables of this process
     */
    public ScenarioReader(JsonObject settings, Path directory, Map<String, String> environment) {
        this.settings = settings;
        this.directory = directory;
        this.environment = environment;
    }

    /** @throws CannotTestException for the first setting that is wrong */
    public Scenario read() {
        for (String key : settings.keySet()) {
            if (!KEYS.contains(key)) {
                throw new CannotTestException("unknown setting '" + key + "'; use " + String.join(", ", KEYS));
            }
        }
        var programs = new LinkedHashMap<String, Path>();
        map("programs").forEach((image, program) -> programs.put(image, executable(program)));
        Path assets = assets();
        return new Scenario(
                command(),
                map("env"),
                directory.toAbsolutePath(),
                texts("setup").stream()
                        .flatMap(path -> Manifest.read(directory.resolve(path)).stream())
                        .toList(),
                steps(),
                programs,
                faults(),
                number("pairs", 0, 0, MAX_RUNS),
                number("repeat", 0, 0, MAX_RUNS),
                texts("ignore").stream().map(Ignore::parse).toList(),
                waits(),
                number("parallel", assets == null ? PARALLEL : PARALLEL_REAL, 1, MAX_PARALLEL),
                assets);
    }

    private List<String> command() {
        var command = new ArrayList<>(texts("command"));
        if (command.isEmpty()) {
            throw new CannotTestException(
                    "name the operator's command, for example: crash-test ./bin/manager --crd crds --apply db.yaml");
        }
        command.set(0, executable(command.get(0)).toString());
        return List.copyOf(command);
    }

    private Path executable(String name) {
        String search = map("env").getOrDefault("PATH", environment.getOrDefault("PATH", ""));
        return Stream.of(name.contains("/") ? new String[] {""} : search.split(File.pathSeparator))
                .map(folder -> directory.resolve(folder).resolve(name).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> new CannotTestException(
                        "'" + name + "' is not an executable file" + (name.contains("/") ? "" : " on PATH")
                                + (name.matches(".*\\.ya?ml")
                                        ? "; give a scenario file with --file"
                                        : name.contains(" ") ? "; give each argument separately" : "")));
    }

    private List<Scenario.Step> steps() {
        var steps = new ArrayList<Scenario.Step>();
        for (JsonElement item : list("steps")) {
            if (!(item instanceof JsonObject step) || step.size() != 1 || !(step.has("apply") || step.has("delete"))) {
                throw wrong("each step", "'apply: PATH' or 'delete: PATH'", item);
            }
            String action = step.has("delete") ? "delete" : "apply";
            String path = text(action, step.get(action));
            steps.add(new Scenario.Step(step.has("delete"), path, Manifest.read(directory.resolve(path))));
        }
        if (steps.isEmpty()) {
            throw new CannotTestException("there is no step; add --apply FILE, or 'steps' in the scenario file");
        }
        return List.copyOf(steps);
    }

    private Set<FaultKind> faults() {
        if (!settings.has("faults")) {
            return EnumSet.allOf(FaultKind.class);
        }
        var kinds = EnumSet.noneOf(FaultKind.class);
        texts("faults").stream().filter(name -> !name.equals("none")).forEach(name -> kinds.add(FaultKind.parse(name)));
        return kinds;
    }

    private Scenario.Waits waits() {
        var waits = new Scenario.Waits(
                duration("quiet", QUIET), duration("patience", PATIENCE), duration("timeout", TIMEOUT));
        if (waits.timeout().compareTo(waits.quiet().multipliedBy(4)) < 0) {
            throw new CannotTestException("timeout must be at least four times as long as quiet");
        }
        return waits;
    }

    private @Nullable Path assets() {
        JsonElement server = settings.get("apiServer");
        if (server == null || text("apiServer", server).equals("built-in")) {
            return null;
        }
        if (!server.getAsString().equals("real")) {
            throw wrong("the API server", "built-in or real", server);
        }
        String folder = environment.getOrDefault("KUBEBUILDER_ASSETS", "");
        if (folder.isEmpty()
                || !Stream.of("kube-apiserver", "etcd").allMatch(name -> Files.isExecutable(Path.of(folder, name)))) {
            throw new CannotTestException(
                    "set KUBEBUILDER_ASSETS to a folder with kube-apiserver and etcd; 'setup-envtest use -p path' prints one");
        }
        return Path.of(folder);
    }

    private Duration duration(String key, Duration fallback) {
        JsonElement value = settings.get(key);
        if (value == null) {
            return fallback;
        }
        String text = text(key, value);
        Duration time = text.matches("(\\d{1,5}(\\.\\d{1,3})?(ms|s|m|h)){1,4}") ? Durations.parse(text) : Duration.ZERO;
        if (time.isZero() || time.compareTo(MAX_WAIT) > 0) {
            throw wrong(key, "a duration such as 500ms, 5s or 2m, above 0 and up to 24h", value);
        }
        return time;
    }

    private int number(String key, int fallback, int least, int most) {
        JsonElement value = settings.get(key);
        if (value == null) {
            return fallback;
        }
        int number = text(key, value).matches("\\d{1,9}") ? value.getAsInt() : -1;
        if (number < least || number > most) {
            throw wrong(key, "a number from " + least + " to " + most, value);
        }
        return number;
    }

    private Map<String, String> map(String key) {
        JsonElement value = settings.get(key);
        if (value != null && !value.isJsonObject()) {
            throw wrong(key, "a map", value);
        }
        var map = new LinkedHashMap<String, String>();
        Json.object(settings, key).asMap().forEach((name, each) -> {
            if (!name.matches("[^=\\x00]+")) {
                throw wrong("each key of " + key, "a name without '='", new JsonPrimitive(name));
            }
            map.put(name, text(key + "." + name, each));
        });
        return map;
    }

    private List<JsonElement> list(String key) {
        JsonElement value = settings.get(key);
        if (value != null && !value.isJsonArray()) {
            throw wrong(key, "a list", value);
        }
        return Json.list(settings, key);
    }

    private List<String> texts(String key) {
        return list(key).stream().map(item -> text("each item of " + key, item)).toList();
    }

    private static String text(String what, JsonElement value) {
        if (!value.isJsonPrimitive() || value.getAsString().indexOf(0) >= 0) {
            throw wrong(what, "a string (put {placeholders} in quotes)", value);
        }
        return value.getAsString();
    }

    private static CannotTestException wrong(String what, String expected, JsonElement value) {
        return new CannotTestException(what + " must be " + expected + ", but is " + value);
    }
}
