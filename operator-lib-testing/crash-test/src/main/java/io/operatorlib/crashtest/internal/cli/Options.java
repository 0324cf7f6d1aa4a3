package io.operatorlib.crashtest.internal.cli;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.YamlFiles;
import io.operatorlib.internal.json.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options. They are translated into the settings of the scenario file, so that both are validated alike. */
@Command(
        name = "crash-test",
        sortOptions = false,
        usageHelpWidth = 100,
        mixinStandardHelpOptions = true,
        customSynopsis = {
            "crash-test [OPTION...] PROGRAM [-- ARGUMENT...]",
            "       crash-test [OPTION...] --file SCENARIO",
            "       crash-test api-server [OPTION...]"
        },
        description = "%nRuns a Kubernetes operator on throwaway clusters, injects a fault at each of its writes,"
                + " and reports the faults that leave a wrong state.%n",
        footer = {
            "%nExample:",
            "  crash-test ./bin/manager --install install.yaml \\",
            "    --apply db.yaml --wait 'Database/db condition=Ready' --delete db.yaml",
            "%nA scenario file with the key upgrade tests an upgrade from an earlier release instead.",
            "%nExit codes: 0 no wrong state, 1 wrong states, 2 the test could not be carried out."
        })
final class Options {
    private final JsonObject settings = new JsonObject();
    private final List<Map.Entry<String, String>> steps = new ArrayList<>();

    @Parameters(
            paramLabel = "PROGRAM",
            description =
                    "The operator. It gets KUBECONFIG. In arguments, {kubeconfig} is that file and {port} a free port.")
    List<String> command = new ArrayList<>();

    @Option(
            order = 1,
            names = {"-f", "--file"},
            paramLabel = "SCENARIO",
            description = "Read settings from a YAML file.")
    @Nullable
    Path file;

    @Option(
            order = 2,
            names = "--install",
            paramLabel = "PATH",
            description = "Run the operator as in this output of kustomize build or helm template.")
    List<String> install = new ArrayList<>();

    @Option(
            order = 24,
            names = "--host-port",
            paramLabel = "PORT",
            description = "Let the operator reach this port of localhost from its own network.")
    List<String> hostPorts = new ArrayList<>();

    @Option(
            order = 4,
            names = {"--crd", "--setup"},
            paramLabel = "PATH",
            description = "Apply a file or folder before the operator starts.")
    List<String> setup = new ArrayList<>();

    @Option(order = 8, names = "--env", paramLabel = "NAME=VALUE", description = "Set a variable for the operator.")
    Map<String, String> env = new LinkedHashMap<>();

    @Option(
            order = 9,
            names = "--program",
            paramLabel = "IMAGE=FILE",
            description = "Run a local program for an image. Other containers are simulated.")
    Map<String, String> programs = new LinkedHashMap<>();

    @Option(order = 11, names = "--only", paramLabel = "FAULT", description = "Replay a fault from a report.")
    List<String> only = new ArrayList<>();

    @Option(
            order = 15,
            names = "--ignore",
            paramLabel = "FIELD",
            description = "Do not compare status.field, Kind, or Kind/name:status.field.")
    List<String> ignore = new ArrayList<>();

    @Option(
            order = 22,
            names = "--report",
            paramLabel = "FOLDER",
            description = "Where the reports go (crash-test-report).")
    Path report = Path.of("crash-test-report");

    @Option(
            order = 5,
            names = "--apply",
            paramLabel = "PATH",
            description = "Add a step that applies a file or folder.")
    void apply(String path) {
        steps.add(Map.entry("apply", path));
    }

    @Option(order = 6, names = "--delete", paramLabel = "PATH", description = "Add a step that deletes its objects.")
    void delete(String path) {
        steps.add(Map.entry("delete", path));
    }

    @Option(
            order = 7,
            names = "--wait",
            paramLabel = "CONDITION",
            description = "Add a step that waits for a condition.")
    void await(String condition) {
        steps.add(Map.entry("wait", condition));
    }

    @Option(
            order = 12,
            names = "--attempts",
            paramLabel = "N",
            description = "With --only, repeat up to N times until the state is wrong (10).")
    void attempts(String count) {
        settings.addProperty("attempts", count);
    }

    @Option(
            order = 16,
            names = "--known",
            paramLabel = "FILE",
            description = "Accept the findings that this file lists.")
    void known(Path path) {
        settings.addProperty("known", path.toAbsolutePath().toString());
    }

    @Option(
            order = 10,
            names = "--faults",
            paramLabel = "KIND,...",
            description = "killed-after, killed-before, reply-lost, conflict, server-error, stale-watch,"
                    + " stale-restart, killed-then-deleted, missed-events, outage, or none (all).")
    void faults(String kinds) {
        settings.add("faults", Json.array(List.of(kinds.split(",", -1))));
    }

    @Option(order = 13, names = "--pairs", paramLabel = "N", description = "Also try up to N pairs of faults (0).")
    void pairs(String count) {
        settings.addProperty("pairs", count);
    }

    @Option(order = 14, names = "--repeat", paramLabel = "N", description = "Also check N runs without a fault (0).")
    void repeat(String count) {
        settings.addProperty("repeat", count);
    }

    @Option(
            order = 17,
            names = "--quiet",
            paramLabel = "TIME",
            description = "Idle time after which the operator has settled (2s).")
    void quiet(String time) {
        settings.addProperty("quiet", time);
    }

    @Option(
            order = 18,
            names = "--patience",
            paramLabel = "TIME",
            description = "Time for retries before a wrong state is reported (65s).")
    void patience(String time) {
        settings.addProperty("patience", time);
    }

    @Option(
            order = 19,
            names = "--timeout",
            paramLabel = "TIME",
            description = "Longest wait for the operator to start or settle (2m).")
    void timeout(String time) {
        settings.addProperty("timeout", time);
    }

    @Option(
            order = 20,
            names = "--parallel",
            paramLabel = "N",
            description = "Most runs at a time (16; 4 with a real API server).")
    void parallel(String count) {
        settings.addProperty("parallel", count);
    }

    @Option(
            order = 21,
            names = "--api-server",
            paramLabel = "WHICH",
            description = "built-in, or real: start kube-apiserver from KUBEBUILDER_ASSETS (built-in).")
    void apiServer(String which) {
        settings.addProperty("apiServer", which);
    }

    @Option(
            order = 3,
            names = "--container",
            paramLabel = "NAME",
            description = "Which Deployment, container or DEPLOYMENT/CONTAINER is the operator.")
    void container(String name) {
        settings.addProperty("container", name);
    }

    @Option(
            order = 23,
            names = "--network",
            paramLabel = "WHICH",
            description = "own: each copy of the operator has its own ports; or host (own with --install or webhooks).")
    void network(String which) {
        settings.addProperty("network", which);
    }

    @Option(
            order = 25,
            names = "--webhook-port",
            paramLabel = "PORT",
            description = "Where the operator serves webhooks (the Service's target port, or 9443).")
    void webhookPort(String port) {
        settings.addProperty("webhookPort", port);
    }

    @Option(order = 27, names = "--user-actions", description = "Also try what users do, such as deleting a child.")
    void userActions(boolean wanted) {
        settings.addProperty("userActions", wanted);
    }

    @Option(
            order = 28,
            names = "--prove-steps",
            description = "Has no effect: every step needs a wait that is false before it, or is a deletion.")
    void proveSteps(boolean wanted) {
        settings.addProperty("proveSteps", wanted);
    }

    /** Whether the command line has variables or arguments for the operator. */
    boolean passesValues() {
        return !env.isEmpty() || command.size() > 1;
    }

    /** The base of the settings' relative paths. */
    Path directory() {
        return file == null ? Path.of("") : file.resolveSibling("");
    }

    /** The file's settings, overridden by the options. */
    JsonObject merge() {
        JsonObject all = file == null ? fromArguments() : fromFile(file);
        settings.asMap().forEach(all::add);
        if (!install.isEmpty()) {
            all.add(
                    "install",
                    Json.array(install.stream()
                            .map(path -> Path.of(path).toAbsolutePath().toString())
                            .toList()));
        }
        // a setting of the wrong type stays as it is, for the reader to refuse
        if (all.asMap().computeIfAbsent("hostPorts", _ -> new JsonArray()) instanceof JsonArray list) {
            hostPorts.forEach(list::add);
        }
        if (all.asMap().computeIfAbsent("ignore", _ -> new JsonArray()) instanceof JsonArray list) {
            ignore.forEach(list::add);
        }
        if (all.asMap().computeIfAbsent("env", _ -> new JsonObject()) instanceof JsonObject map) {
            env.forEach(map::addProperty);
        }
        return all;
    }

    private JsonObject fromArguments() {
        return new Gson()
                .toJsonTree(Map.of(
                        "command",
                        command,
                        "setup",
                        setup,
                        "programs",
                        programs,
                        "steps",
                        steps.stream()
                                .map(step -> Map.of(step.getKey(), step.getValue()))
                                .toList()))
                .getAsJsonObject();
    }

    private JsonObject fromFile(Path path) {
        if (!command.isEmpty() || !setup.isEmpty() || !steps.isEmpty() || !programs.isEmpty()) {
            throw new CannotTestException(
                    "with --file, the command, the setup, the steps and the programs belong into the file");
        }
        List<JsonElement> documents = YamlFiles.read(path);
        if (documents.size() != 1 || !documents.get(0).isJsonObject()) {
            throw new CannotTestException(path + " must be one YAML document with the keys command, setup and steps");
        }
        return documents.get(0).getAsJsonObject();
    }
}
