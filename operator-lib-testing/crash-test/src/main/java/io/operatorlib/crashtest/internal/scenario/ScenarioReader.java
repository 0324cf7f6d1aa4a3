package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.testing.internal.state.Ignore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates settings in the form of the scenario file. The command line is translated into the same form. */
public final class ScenarioReader {
    private static final List<String> KEYS = Stream.of(
                    Launch.KEYS,
                    List.of("setup", "steps", "proveSteps", "upgrade"),
                    Containers.KEYS,
                    List.of(
                            "faults",
                            "userActions",
                            "pairs",
                            "repeat",
                            "attempts",
                            "known",
                            "ignore",
                            "quiet",
                            "patience",
                            "timeout",
                            "parallel",
                            "apiServer"))
            .flatMap(List::stream)
            .toList();

    private static final Duration QUIET = Duration.ofSeconds(2);

    /** Longer than the retry delay of 60 seconds that kopf and many operators use. */
    private static final Duration PATIENCE = Duration.ofSeconds(65);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Runs mostly wait, so memory limits their number. */
    private static final int PARALLEL = 16;

    /** Each kube-apiserver takes several hundred megabytes. */
    private static final int PARALLEL_REAL = 4;

    /** A machine has loopback ranges for this many local clusters. */
    private static final int MAX_PARALLEL = 64;

    /** A race that hits one run in three then shows in 98 of 100 replays. */
    private static final int ATTEMPTS = 10;

    /** This many runs take hours. */
    private static final int MAX_RUNS = 10_000;

    private final Settings settings;

    /**
     * @param directory the base of relative paths
     * @param environment the variables of this process
     */
    public ScenarioReader(JsonObject settings, Path directory, Map<String, String> environment) {
        this.settings = new Settings(settings, directory, environment);
    }

    /** @throws CannotTestException for the first setting that is wrong */
    public Scenario read() {
        return read(Launch::read, StepReader::read);
    }

    Scenario read(Function<Settings, Launch> launchReader, Function<Settings, List<Step>> stepReader) {
        for (String key : settings.values().keySet()) {
            if (!KEYS.contains(key)) {
                throw new CannotTestException("unknown setting '" + key + "'; use " + String.join(", ", KEYS));
            }
        }
        Path assets = assets();
        Launch launch = launchReader.apply(settings);
        int parallel = assets == null ? PARALLEL : PARALLEL_REAL;
        List<Step> steps = stepReader.apply(settings);
        // the status of a kind that the steps apply or delete is the operator's to write
        Set<String> own = steps.stream()
                .flatMap(step -> step.manifests().stream())
                .map(Manifest::kind)
                .collect(Collectors.toSet());
        launch.installation().setup().stream()
                .filter(manifest -> own.contains(manifest.kind()))
                .forEach(manifest -> manifest.object().remove("status"));
        return new Scenario(
                launch,
                steps,
                true,
                Containers.read(settings),
                faults(),
                settings.number("pairs", 0, 0, MAX_RUNS),
                settings.number("repeat", 0, 0, MAX_RUNS),
                settings.number("attempts", ATTEMPTS, 1, MAX_RUNS),
                known(),
                settings.texts("ignore").stream().map(ScenarioReader::ignore).toList(),
                waits(),
                settings.number("parallel", launch.sideBySide() ? parallel : 1, 1, MAX_PARALLEL),
                assets);
    }

    private boolean flag(String key) {
        JsonElement value = settings.values().get(key);
        if (value != null && !Settings.text(key, value).matches("(?i)true|false")) {
            throw Settings.wrong(key, "true or false", value);
        }
        return value != null && value.getAsBoolean();
    }

    private List<KnownFinding> known() {
        JsonElement name = settings.values().get("known");
        if (name == null) {
            return List.of();
        }
        Path file = settings.directory().resolve(Settings.text("known", name));
        if (file.endsWith("findings.yaml") && Files.exists(file.resolveSibling("report.html"))) {
            throw new CannotTestException(
                    "each test overwrites " + file + "; copy its entries into a file of your own");
        }
        return KnownFinding.read(file);
    }

    private static Ignore ignore(String text) {
        try {
            return Ignore.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CannotTestException(String.valueOf(e.getMessage()), e);
        }
    }

    private Set<FaultKind> faults() {
        var kinds = EnumSet.allOf(FaultKind.class);
        kinds.removeIf(kind ->
                kind.isUserAction() ? !flag("userActions") : settings.values().has("faults"));
        settings.texts("faults").stream()
                .filter(name -> !name.equals("none"))
                .forEach(name -> kinds.add(FaultKind.parse(name)));
        return kinds;
    }

    private Scenario.Waits waits() {
        var waits = new Scenario.Waits(
                settings.duration("quiet", QUIET),
                settings.duration("patience", PATIENCE),
                settings.duration("timeout", TIMEOUT));
        if (waits.timeout().compareTo(waits.quiet().multipliedBy(4)) < 0) {
            throw new CannotTestException("timeout must be at least four times as long as quiet");
        }
        return waits;
    }

    private @Nullable Path assets() {
        JsonElement server = settings.values().get("apiServer");
        if (server == null || Settings.text("apiServer", server).equals("built-in")) {
            return null;
        }
        if (!server.getAsString().equals("real")) {
            throw Settings.wrong("the API server", "built-in or real", server);
        }
        String folder = settings.environment().getOrDefault("KUBEBUILDER_ASSETS", "");
        if (folder.isEmpty()
                || !Stream.of("kube-apiserver", "etcd").allMatch(name -> Files.isExecutable(Path.of(folder, name)))) {
            throw new CannotTestException(
                    "set KUBEBUILDER_ASSETS to a folder with kube-apiserver and etcd; 'setup-envtest use -p path' prints one");
        }
        return Path.of(folder);
    }
}
