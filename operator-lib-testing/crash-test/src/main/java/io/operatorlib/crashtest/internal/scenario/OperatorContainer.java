package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The container of an install manifest for which the user's program stands.
 *
 * @param workload its Deployment, StatefulSet or DaemonSet
 */
public record OperatorContainer(Manifest workload, JsonObject container) {
    private static final Set<String> SHELLS = Set.of("sh", "bash", "ash", "dash");

    /** @param choice a workload, a container, or both with a slash between; empty to guess */
    static OperatorContainer choose(List<Manifest> manifests, String choice, String program) {
        List<OperatorContainer> all = manifests.stream()
                .filter(Manifest::isWorkload)
                .flatMap(workload -> Json.objects(workload.object(), "spec", "template", "spec", "containers").stream()
                        .map(container -> new OperatorContainer(workload, container)))
                .toList();
        if (all.isEmpty()) {
            throw new CannotTestException("the install manifest has no Deployment, StatefulSet or DaemonSet with a"
                    + " container. Give the whole output of kustomize build or helm template, or use --setup.");
        }
        List<OperatorContainer> left = all.stream()
                .filter(each -> List.of("", each.toString(), each.name(), each.workload.name())
                        .contains(choice))
                .toList();
        left = narrow(left, each -> !each.name().equals("kube-rbac-proxy"));
        left = narrow(left, each -> each.isNamed(fileName(program)));
        left = narrow(left, OperatorContainer::mayBeDefault);
        if (left.size() != 1) {
            throw new CannotTestException((left.isEmpty()
                            ? "the install manifest has no container '" + choice + "'"
                            : "the install manifest has several containers")
                    + ". Choose the operator with --container: "
                    + all.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        }
        return left.get(0);
    }

    private static List<OperatorContainer> narrow(List<OperatorContainer> all, Predicate<OperatorContainer> hint) {
        return all.stream().anyMatch(hint) ? all.stream().filter(hint).toList() : all;
    }

    private boolean isNamed(String program) {
        return name().equals(program)
                || texts("command").limit(1).anyMatch(first -> fileName(first).equals(program));
    }

    private boolean mayBeDefault() {
        String named = Json.text(template(), "metadata", "annotations", "kubectl.kubernetes.io/default-container");
        return named.isEmpty() || named.equals(name());
    }

    public String name() {
        return Json.text(container, "name");
    }

    /** The pod template. */
    public JsonObject template() {
        return Json.object(workload.object(), "spec", "template");
    }

    String account() {
        return Stream.of("serviceAccountName", "serviceAccount")
                .map(field -> Json.text(template(), "spec", field))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("default");
    }

    /** The volumes that this container mounts. */
    public List<JsonObject> volumes() {
        return Json.objects(template(), "spec", "volumes").stream()
                .filter(volume -> !mountPaths(volume).isEmpty())
                .toList();
    }

    public List<String> mountPaths(JsonObject volume) {
        return Json.objects(container, "volumeMounts").stream()
                .filter(mount -> Json.text(mount, "name").equals(Json.text(volume, "name")))
                .map(mount -> Json.text(mount, "mountPath"))
                .toList();
    }

    /** Sidecars and init containers. */
    Stream<JsonObject> neighbours() {
        return Stream.of("initContainers", "containers")
                .flatMap(list -> Json.objects(template(), "spec", list).stream())
                .filter(other -> !other.equals(container));
    }

    boolean runsShellScript() {
        return texts("command").limit(1).anyMatch(first -> SHELLS.contains(fileName(first)))
                && line().stream().anyMatch(word -> word.matches("-[a-z]*c[a-z]*"));
    }

    /** The user's command without the options at its end. */
    public static List<String> starter(List<String> command) {
        int end = command.indexOf("-jar") + 1; // the options before it are the JVM's
        while (end < command.size() && !command.get(end).matches("(?s)--.+|-[a-z][\\w-]*=.*")) {
            end++;
        }
        return command.subList(0, end);
    }

    /**
     * The container's command line without the words that start the program.
     *
     * @param starter the user's words for that, such as {@code ./manager} or {@code java -jar operator.jar}
     */
    public List<String> arguments(List<String> starter) {
        if (runsShellScript()) {
            return List.of();
        }
        List<String> line = line();
        if (line.contains("-jar")) {
            return line.stream().skip(line.indexOf("-jar") + 2L).toList();
        }
        int commandWords = (int) texts("command").count();
        int separator = line.subList(0, commandWords).indexOf("--"); // as in: tini -- /manager
        int start = Math.min(line.size(), separator >= 0 ? separator + 2 : Math.min(1, commandWords));
        String last = fileName(starter.getLast());
        for (int i = Math.max(0, start - 1); i < line.size() && !line.get(i).startsWith("--"); i++) {
            boolean mayBeSubcommand = starter.size() == 1 && !line.get(i).contains("/");
            if (!mayBeSubcommand && fileName(line.get(i)).equals(last)) {
                return line.subList(i + 1, line.size());
            }
        }
        while (starter.size() > 1 && start < commandWords && !line.get(start).startsWith("--")) {
            start++;
        }
        // a script can also follow the options, as in: kopf run --standalone /src/handlers.py
        return line.stream()
                .skip(start)
                .filter(word -> starter.size() == 1
                        || word.startsWith("-")
                        || !fileName(word).equals(last))
                .toList();
    }

    private List<String> line() {
        return Stream.concat(texts("command"), texts("args")).toList();
    }

    private Stream<String> texts(String field) {
        return Json.list(container, field).stream().map(item -> Settings.text("each item of " + field, item));
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    @Override
    public String toString() {
        return workload.name() + "/" + name();
    }
}
