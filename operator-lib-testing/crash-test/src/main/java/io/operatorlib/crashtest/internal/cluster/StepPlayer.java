package io.operatorlib.crashtest.internal.cluster;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Manifest;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.crashtest.internal.scenario.Target;
import io.operatorlib.crashtest.internal.scenario.Wait;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.testing.cluster.LocalNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Carries out the steps of a scenario, and checks their waits. */
public final class StepPlayer {
    /** An error names this many objects, which fit on a screen. */
    private static final int MAX_LISTED = 20;

    private final ClusterClient client;
    private final LocalNode node;
    private final JobEndings jobs;

    public StepPlayer(TestCluster cluster) {
        this.client = cluster.client();
        this.node = cluster.node();
        this.jobs = new JobEndings(client, node.simulatedContainers());
    }

    /**
     * Carries out the action. It may be called again after a refusal.
     *
     * @throws CannotTestException if the API server refuses the step, or if its target does not exist
     */
    public void act(Step step) throws InterruptedException {
        try {
            switch (step.action()) {
                case APPLY -> {
                    for (Manifest manifest : step.manifests()) {
                        client.apply(manifest);
                    }
                }
                case DELETE -> step.manifests().forEach(client::delete);
                case FAIL_JOB -> targets(step, JobEndings::obstacle).forEach(jobs::fail);
                case COMPLETE_JOB -> targets(step, JobEndings::obstacle).forEach(jobs::complete);
                case UNREADY_POD -> keepUnready(step, true);
                case READY_POD -> keepUnready(step, false);
                case DELETE_CHILD -> {
                    KindRef kind = kind(step.target());
                    for (JsonObject child : targets(step, _ -> Optional.empty())) {
                        client.sendIfFound(ApiRequest.of(Method.DELETE, kind.path(Json.key(child)))
                                .with("propagationPolicy", "Background"));
                    }
                }
            }
        } catch (ApiException e) {
            throw new CannotTestException("the API server refused '" + step.describe() + "': " + e.status(), e);
        }
    }

    /**
     * The waits of the step that do not hold now, as the user wrote them.
     *
     * @throws CannotTestException if the first of them names a kind that does not exist
     */
    public List<String> unmet(Step step) {
        return List.copyOf(mismatches(step).keySet());
    }

    /** What is there instead, for example {@code Gadget/default/a has status.phase=Failed}. */
    public String explain(Step step) {
        return String.join("; ", mismatches(step).values());
    }

    /** The objects that a wait names: none if their kind does not exist yet, and no list if they cannot be read. */
    public Optional<List<JsonObject>> read(Wait wait) {
        Target target = wait.target();
        if (known(target).isEmpty()) {
            client.discover();
        }
        try {
            return Optional.of(known(target).isEmpty() ? List.of() : matching(target, list(kind(target))));
        } catch (ApiException _) {
            return Optional.empty();
        }
    }

    /** Describes each object of a {@code delete} step that is not known to be absent. */
    public List<String> undeleted(Step step) {
        var left = new ArrayList<String>();
        for (Manifest manifest : step.deletes() ? step.manifests() : List.<Manifest>of()) {
            try {
                client.read(manifest).ifPresent(object -> left.add(name(object) + " " + Wait.describePresence(object)));
            } catch (ApiException e) {
                left.add(manifest + " cannot be read: " + e.status());
            }
        }
        return left;
    }

    private Map<String, String> mismatches(Step step) {
        var mismatches = new LinkedHashMap<String, String>();
        for (Wait wait : step.waits()) {
            if (!mismatches.isEmpty() && known(wait.target()).isEmpty()) {
                // an earlier wait may be for the CRD
                mismatches.put(wait.text(), "there is no kind " + wait.target().kind());
            } else {
                mismatch(wait).ifPresent(instead -> mismatches.put(wait.text(), instead));
            }
        }
        return mismatches;
    }

    private Optional<String> mismatch(Wait wait) {
        KindRef kind = kind(wait.target());
        List<JsonObject> all;
        try {
            all = list(kind);
        } catch (ApiException e) { // for example while the operator's conversion webhook is down
            return Optional.of(wait.target() + " cannot be read: " + e.status());
        }
        List<JsonObject> objects = matching(wait.target(), all);
        if (wait.holds(objects)) {
            return Optional.empty();
        }
        if (objects.isEmpty()) {
            return Optional.of(missing(wait.target(), kind, all));
        }
        return Optional.of(described(objects, wait::mismatch));
    }

    private void keepUnready(Step step, boolean unready) {
        for (JsonObject pod : targets(step, StepPlayer::notRunning)) {
            node.keepUnready(Json.key(pod).namespace(), Json.key(pod).name(), unready);
        }
    }

    private static Optional<String> notRunning(JsonObject pod) {
        String phase = Json.text(pod, "status", "phase");
        return phase.equals("Running") ? Optional.empty() : Optional.of("is " + phase);
    }

    /**
     * The objects on which the step acts: at least one.
     *
     * @param obstacle why it cannot act on an object
     */
    private List<JsonObject> targets(Step step, Function<JsonObject, Optional<String>> obstacle) {
        KindRef kind = kind(step.target());
        List<JsonObject> all = list(kind);
        List<JsonObject> objects = matching(step.target(), all);
        if (objects.isEmpty()) {
            throw cannot(step, missing(step.target(), kind, all));
        }
        List<JsonObject> fit = objects.stream()
                .filter(object -> obstacle.apply(object).isEmpty())
                .toList();
        if (fit.isEmpty()) {
            throw cannot(step, described(objects, obstacle));
        }
        return fit;
    }

    private static String described(List<JsonObject> objects, Function<JsonObject, Optional<String>> problem) {
        return listed(objects.stream()
                .flatMap(object -> problem.apply(object).map(text -> name(object) + " " + text).stream())
                .toList());
    }

    private static CannotTestException cannot(Step step, String why) {
        return new CannotTestException("cannot carry out '" + step.describe() + "': " + why);
    }

    private KindRef kind(Target target) {
        if (known(target).isEmpty()) {
            client.discover();
        }
        List<KindRef> kinds = known(target);
        if (kinds.isEmpty()) {
            List<String> custom = client.kinds().stream()
                    .filter(kind -> !builtIn(kind))
                    .map(KindRef::kind)
                    .toList();
            throw new CannotTestException(target + ": the API server has no kind " + target.kind()
                    + (custom.isEmpty() ? "" : "; the custom kinds are " + listed(custom)));
        }
        if (kinds.size() > 1 && !builtIn(kinds.get(0))) {
            throw new CannotTestException(target + ": several groups have this kind; write one of "
                    + listed(kinds.stream()
                            .map(kind -> kind.kind() + "." + kind.group())
                            .toList()));
        }
        return kinds.get(0);
    }

    /** The kinds that the target may mean. A built-in kind comes first, as with kubectl. */
    private List<KindRef> known(Target target) {
        return client.kinds().stream()
                .filter(target::isOf)
                .sorted((one, other) -> Boolean.compare(builtIn(other), builtIn(one)))
                .toList();
    }

    private static boolean builtIn(KindRef kind) {
        return !kind.group().contains(".") || kind.group().endsWith(".k8s.io");
    }

    private List<JsonObject> list(KindRef kind) {
        List<JsonObject> objects =
                Json.objects(client.sendIfFound(ApiRequest.of(Method.GET, kind.collection(""))), "items");
        objects.forEach(object -> object.addProperty("kind", kind.kind()));
        return objects;
    }

    private static List<JsonObject> matching(Target target, List<JsonObject> all) {
        return all.stream().filter(object -> target.matches(Json.key(object))).toList();
    }

    private static String missing(Target target, KindRef kind, List<JsonObject> all) {
        return "there is no " + target
                + (all.isEmpty()
                        ? ", and no other " + kind.kind()
                        : ", only " + listed(all.stream().map(StepPlayer::name).toList()));
    }

    private static String name(JsonObject object) {
        ResourceKey key = Json.key(object);
        return new Target(Json.text(object, "kind"), key.namespace(), key.name()).toString();
    }

    private static String listed(List<String> items) {
        return items.size() <= MAX_LISTED
                ? String.join(", ", items)
                : String.join(", ", items.subList(0, MAX_LISTED)) + " and " + (items.size() - MAX_LISTED) + " more";
    }
}
