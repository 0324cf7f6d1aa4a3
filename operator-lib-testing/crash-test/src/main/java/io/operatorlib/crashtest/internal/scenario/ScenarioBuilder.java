package io.operatorlib.crashtest.internal.scenario;

import com.google.common.collect.MapMaker;
import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the scenario of a JUnit test. It is validated as a scenario file is. */
public final class ScenarioBuilder {
    private static final List<String> LISTS = List.of("only", "faults", "ignore", "exec", "runningJobs", "hostPorts");
    private static final List<String> VALUES = List.of(
            "quiet",
            "patience",
            "userActions",
            "timeout",
            "parallel",
            "pairs",
            "repeat",
            "attempts",
            "known",
            "report",
            "container",
            "network",
            "webhookPort",
            "verbose",
            "apiServer");

    /** Half of the command's default, because the operators share the test's heap. */
    private static final int PARALLEL = 8;

    /** The start of a JVM keeps a processor busy for seconds. With more of them, starts run into the timeout. */
    private static final int PROCESSES_PER_CPU = 2;

    /** Null for an operator that is a process. */
    private final @Nullable JavaCode<AutoCloseable> start;

    private final Map<String, JavaCode<String>> variables = new LinkedHashMap<>();
    private final List<Callable<?>> fixtures = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final JsonObject settings = new JsonObject();
    private List<List<Fault>> only = List.of();
    private @Nullable Path report;
    private boolean verbose;

    public ScenarioBuilder(JavaCode<AutoCloseable> start) {
        this.start = start;
    }

    public ScenarioBuilder(List<String> command) {
        if (command.isEmpty()) {
            throw new CannotTestException("name the operator's program, as in ofCommand(\"bin/operator\")");
        }
        this.start = null;
        settings.add("command", Json.array(command));
        settings.add("env", new JsonObject());
    }

    public boolean startsProcess() {
        return start == null;
    }

    public void variable(String name, String value) {
        requireProcess("env");
        if (name.equals("KUBECONFIG")) {
            throw new CannotTestException("remove the variable KUBECONFIG: each run sets it to its own cluster");
        }
        variables.remove(name);
        settings.getAsJsonObject("env").addProperty(name, value);
    }

    public void variable(String name, JavaCode<String> value) {
        variable(name, ""); // so that the name is validated
        variables.put(name, value);
    }

    private void requireProcess(String what) {
        if (!startsProcess()) {
            throw new CannotTestException(what + " needs an operator that is a process; begin with ofJar or ofCommand");
        }
    }

    public static boolean isOption(String key) {
        return LISTS.contains(key) || VALUES.contains(key);
    }

    public void fixture(Callable<?> factory) {
        Set<Object> made = Collections.newSetFromMap(new MapMaker().weakKeys().makeMap()); // by identity
        fixtures.add(() -> {
            Object fixture = factory.call();
            if (fixture == null || !made.add(fixture)) {
                throw new CannotTestException("the factory of a fixture must create a new object for each run");
            }
            return fixture;
        });
    }

    public void addPath(String key, Path path) {
        settings.asMap()
                .computeIfAbsent(key, _ -> new JsonArray())
                .getAsJsonArray()
                .add(path.toString());
    }

    public void step(String action, String source) {
        if (action.equals("wait")) {
            waitFor(source);
            return;
        }
        JsonObject file = new Gson()
                .toJsonTree(Map.of("steps", List.of(Map.of(action, source))))
                .getAsJsonObject();
        steps.addAll(StepReader.read(new Settings(file, Path.of(""), Map.of())));
    }

    public void step(String name, JavaCode<?> code) {
        steps.add(new Step(Step.Action.APPLY, name, List.of(), List.of(), code, List.of()));
    }

    public void waitFor(String condition) {
        expect(Stream.of(Wait.parse(condition)), Stream.empty());
    }

    public void check(String name, JavaCode<?> code) {
        expect(Stream.empty(), Stream.of(new Step.Check(name, code)));
    }

    private void expect(Stream<Wait> waits, Stream<Step.Check> checks) {
        if (steps.isEmpty()) {
            throw new CannotTestException(
                    "a wait or a check states what the step before it expects; put it after a step");
        }
        Step last = steps.removeLast();
        steps.add(new Step(
                last.action(),
                last.source(),
                last.manifests(),
                Stream.concat(last.waits().stream(), waits).toList(),
                last.code(),
                Stream.concat(last.checks().stream(), checks).toList()));
    }

    public void set(String key, List<String> values) {
        if (!isOption(key)) {
            throw new CannotTestException(
                    "unknown option '" + key + "'; use " + String.join(", ", LISTS) + ", " + String.join(", ", VALUES));
        }
        if (VALUES.contains(key) && values.size() != 1) {
            throw new CannotTestException(key + " takes one value, but got " + values);
        }
        if (List.of("network", "hostPorts", "webhookPort").contains(key)) {
            requireProcess(key);
        }
        switch (key) {
            case "verbose" -> {
                if (!values.get(0).matches("true|false")) {
                    throw Settings.wrong(key, "true or false", new JsonPrimitive(values.get(0)));
                }
                verbose = Boolean.parseBoolean(values.get(0));
            }
            case "only" -> only = values.stream().map(Fault::parse).toList();
            case "report" -> report = Path.of(values.get(0));
            case "faults" ->
                settings.add(key, Json.array(List.of(String.join(",", values).split(", *", -1))));
            case "exec" -> settings.add(key, answers(values));
            default -> settings.add(key, LISTS.contains(key) ? Json.array(values) : new JsonPrimitive(values.get(0)));
        }
    }

    private static JsonArray answers(List<String> texts) {
        var answers = new JsonArray();
        try {
            texts.forEach(text -> YamlReader.VERBATIM.documents(text).forEach(answers::add));
        } catch (IllegalArgumentException e) {
            throw new CannotTestException(
                    "each value of exec must be YAML, such as {command: ls, stdout: a}: " + e.getMessage(), e);
        }
        return answers;
    }

    /** The trials to replay; empty for all. */
    public List<List<Fault>> only() {
        return only;
    }

    public boolean verbose() {
        return verbose;
    }

    public Optional<Path> report() {
        return Optional.ofNullable(report);
    }

    private Launch readLaunch(Settings all) {
        var test = new TestLaunch(List.copyOf(fixtures), Map.copyOf(variables));
        return start == null
                ? Launch.read(all, test)
                : Launch.read(all, test, new JvmLaunch(start, new ConcurrentSkipListSet<>()));
    }

    public Scenario build() {
        if (steps.isEmpty()) {
            throw new CannotTestException("there is no step; add one with apply or step");
        }
        JsonObject all = settings.deepCopy();
        if (startsProcess() && !fixtures.isEmpty() && !all.has("network")) {
            all.addProperty("network", "host"); // fixtures listen there
        }
        Launch launch = readLaunch(new Settings(all, Path.of(""), System.getenv()));
        if (!all.has("parallel") && !Json.text(all, "apiServer").equals("real") && launch.sideBySide()) {
            int processes = PROCESSES_PER_CPU * Runtime.getRuntime().availableProcessors();
            all.addProperty("parallel", startsProcess() ? Math.min(PARALLEL, processes) : PARALLEL);
        }
        Scenario scenario =
                new ScenarioReader(all, Path.of(""), System.getenv()).read(_ -> launch, _ -> List.copyOf(steps));
        scenario.requirePlaceFor(only);
        return scenario;
    }
}
