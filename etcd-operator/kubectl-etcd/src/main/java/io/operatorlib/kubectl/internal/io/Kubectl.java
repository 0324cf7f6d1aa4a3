package io.operatorlib.kubectl.internal.io;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Kubernetes API, reached by running kubectl. No shell is involved.
 *
 * @param flags those of the connection, each as one word
 * @param namespace empty for that of the context
 */
public record Kubectl(Host host, List<String> flags, String namespace) {
    public static final String MANAGER = "kubectl-etcd";

    /** The two forms in which kubectl prints the reason of the server's Status. */
    private static final Pattern REASON = Pattern.compile("(?m)^(?:Error from server \\((\\w+)\\)|The .* is invalid)");

    /** kubectl logs each failed attempt before it prints its error. */
    static final Pattern LOG_LINE = Pattern.compile("(?m)^[EWI]\\d{4} .*\\R");

    public Kubectl in(String other) {
        return new Kubectl(host, flags, other);
    }

    /** {@link Doc#NONE} if there is no such object. */
    public Doc get(String resource, String name) {
        return parse(run("get", resource + "/" + name, "--ignore-not-found", "--output=json"));
    }

    /** The oldest object is the first. */
    public List<Doc> list(String resource, String... selection) {
        return parse(call("", join(List.of("get", resource, "--output=json"), List.of(selection))))
                .list("items")
                .stream()
                .sorted(Comparator.comparing(item -> item.time("metadata.creationTimestamp")))
                .toList();
    }

    /** Fails on a field that the server does not know: an older CRD would drop it, and the object would mean something else. */
    public Doc create(Doc object, String... options) {
        return parse(call(
                object.toString(),
                join(
                        List.of(
                                "create",
                                "--filename=-",
                                "--validate=strict",
                                "--field-manager=" + MANAGER,
                                "--output=json"),
                        List.of(options))));
    }

    public Doc patch(String resource, String name, Doc patch, String... options) {
        return parse(call(
                "",
                join(
                        List.of(
                                "patch",
                                resource + "/" + name,
                                "--type=merge",
                                "--patch=" + patch,
                                "--field-manager=" + MANAGER,
                                "--output=json"),
                        List.of(options))));
    }

    public void delete(String resource, String name) {
        // a kuberc file can make kubectl ask
        call("y\n", List.of("delete", resource + "/" + name, "--ignore-not-found", "--wait=false"));
    }

    public String run(String... arguments) {
        return call("", List.of(arguments));
    }

    /** The whole command line for some arguments. */
    public List<String> command(List<String> arguments) {
        return join(join(List.of("kubectl"), allFlags()), arguments);
    }

    /** A command for the user to copy, for the same context and namespace. kubectl takes no flags before a plugin's name. */
    public String suggest(String... arguments) {
        var words = new ArrayList<>(List.of(arguments));
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), allFlags());
        return "kubectl " + words.stream().map(Text::quote).collect(Collectors.joining(" "));
    }

    private List<String> allFlags() {
        return namespace.isEmpty() ? flags : join(List.of("-n", namespace), flags);
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static Doc parse(String output) {
        var parsed = Doc.parse(output);
        if (!parsed.exists() && !output.isBlank()) {
            throw new Failure("kubectl has printed something other than JSON: check it with kubectl version -o json");
        }
        return parsed;
    }

    private String call(String input, List<String> arguments) {
        var result = host.run(command(arguments), input);
        if (result.exitCode() == 0) {
            return result.out();
        }
        String error = LOG_LINE.matcher(result.err()).replaceAll("").strip().replaceFirst("^error: ", "");
        var reason = REASON.matcher(error);
        throw new Failure(
                reason.find() ? Objects.requireNonNullElse(reason.group(1), "Invalid") : "",
                error.isEmpty() ? "kubectl has ended with the exit code " + result.exitCode() : error);
    }

    /** Tells whether this is the line that {@code kubectl exec} adds to the errors of a failed command. */
    public static boolean isExitNotice(String line) {
        return line.startsWith("command terminated");
    }
}
