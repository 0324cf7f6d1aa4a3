package io.operatorlib.testing.contract;

import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Contract tests for implementations of the Kubernetes API: requests with the recorded responses of a real kube-apiserver. An
 * implementation must give the same responses. Times, UIDs, resource versions and addresses may differ, but must be equal
 * wherever the recorded ones are equal.
 *
 * <p>The responses are those of Kubernetes 1.37. A server that reports the version 1.34 or 1.38 must give that version's responses.
 *
 * <p>A subclass provides the API to test. The responses are stored in resources next to this class; a subclass for a real
 * server can record them again.
 */
public abstract class KubeApiContract {
    static final List<String> SCRIPTS = List.of(
            "writes",
            "patches",
            "apply",
            "deletion",
            "lists",
            "watches",
            "custom",
            "subresources",
            "access",
            "builtin",
            "workloads",
            "checked",
            "refused",
            "definitions");

    /** Waits between two requests. */
    @FunctionalInterface
    public interface Waiting {
        /** Waits for that time. */
        void pause(Duration time) throws InterruptedException;
    }

    /** The API to test, with the permissions of an administrator. */
    protected abstract KubeApi api();

    /** How to wait, in the time of this server. */
    protected abstract Waiting waiting();

    /** The namespace for a script. Its name must not have been used in an earlier run. */
    protected String namespace(String script) {
        return "contract-" + script;
    }

    /**
     * Called after a script with its responses. A subclass that records them stores them here.
     *
     * @param answers the script with the new responses, as in its file
     */
    protected void answered(String script, String answers) throws IOException {}

    /** Whether responses are recorded, so that differences are no errors. */
    protected boolean recording() {
        return false;
    }

    /**
     * The cases in which this implementation is known to differ, each with the reason. A listed case that does not differ is
     * an error, too, so that the list stays correct.
     */
    protected Map<String, String> differences() throws IOException {
        return Map.of();
    }

    /** The known differences of the in-process API server. */
    public static Map<String, String> differencesOfTheDouble() throws IOException {
        var differences = new TreeMap<String, String>();
        for (String line : lines("differences.txt")) {
            int bar = line.indexOf(" | ");
            if (bar > 0) {
                differences.put(line.substring(0, bar), line.substring(bar + 3));
            }
        }
        return differences;
    }

    @TestFactory
    @Execution(ExecutionMode.SAME_THREAD)
    Stream<DynamicContainer> answersAsKubernetesDoes() throws IOException {
        var containers = new ArrayList<DynamicContainer>();
        List<Script.Case> ofVersion = readCasesOfVersion();
        for (String name : SCRIPTS) {
            containers.add(
                    DynamicContainer.dynamicContainer(name, tests(read(name).replaceCases(ofVersion))));
        }
        return containers.stream();
    }

    /** The cases that the server's version answers otherwise than 1.37. */
    private List<Script.Case> readCasesOfVersion() throws IOException {
        try (ApiResponse response = api().send(ApiRequest.of(ApiRequest.Method.GET, "/version"))) {
            String reported = response.ok() ? Json.text(Json.parse(response.text()), "gitVersion") : "";
            for (String version : List.of("1.34", "1.38")) {
                if (reported.startsWith("v" + version + ".")) {
                    return read("answers-of-" + version).cases();
                }
            }
            return List.of();
        }
    }

    private Stream<DynamicTest> tests(Script script) {
        var run = new ScriptRun(api(), namespace(script.name()), waiting());
        var answers = new ArrayList<Script.Case>();
        Stream<DynamicTest> begin = Stream.of(DynamicTest.dynamicTest("(create the namespace)", run::begin));
        Stream<DynamicTest> cases = script.cases().stream()
                .map(one -> DynamicTest.dynamicTest(one.sentence(), () -> {
                    Script.Case now = run.run(one);
                    answers.add(now);
                    if (answers.size() == script.cases().size()) {
                        answered(script.name(), new Script(script.name(), answers).text());
                    }
                    check(one.sentence(), ScriptRun.difference(one, now));
                }));
        return Stream.concat(begin, cases);
    }

    private void check(String sentence, Optional<String> difference) throws IOException {
        boolean known = differences().containsKey(sentence);
        if (recording() || difference.isPresent() == known) {
            return;
        }
        throw new AssertionError(
                known
                        ? sentence + ": does not differ any more, so remove it from the known differences"
                        : sentence + ": " + difference.orElse(""));
    }

    private static Script read(String name) throws IOException {
        return Script.parse(name, lines(name + ".contract"));
    }

    private static List<String> lines(String file) throws IOException {
        try (InputStream in = KubeApiContract.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IOException("the resource " + file + " of the contract is missing");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }
}
