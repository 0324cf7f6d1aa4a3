package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import io.operatorlib.testing.apiserver.ServedKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What an operator does in a run without neighbours. The neighbours of its scenario are derived from that.
 *
 * @param resources the objects that it reconciles after the setup, one of each kind
 * @param resourceKinds the resources of all objects that it reconciles at any time
 * @param children what it has made by the end of the setup
 * @param writes the kinds of its writes of other objects than its resources, in the order of their first occurrence
 * @param unvalidated the built-in resources of those writes, of which the API server validates only the metadata
 * @param watched the resources that it lists or watches
 * @param runsPods whether any pod or pod template that runs without end was created
 * @param replicas how many of its processes run
 * @param phases the states after the setup and after each edit
 * @param dependencies what it needs besides its resources
 */
public record Survey(
        List<ObjectKey> resources,
        Set<String> resourceKinds,
        List<ObjectKey> children,
        List<Write> writes,
        List<String> unvalidated,
        Set<String> watched,
        boolean runsPods,
        int replicas,
        List<Phase> phases,
        Dependencies dependencies) {
    public static final Set<String> WORKLOADS = Set.of("deployments.apps", "statefulsets.apps", "daemonsets.apps");

    /** @param verb {@code created}, {@code changed} or {@code deleted} */
    public record Write(String verb, String resource) {
        public static Write of(History.Change change) {
            return new Write(change.verb(), change.id().resource());
        }
    }

    /** Runs a scenario to its end without neighbours. */
    public static Survey of(Stage stage) {
        var writes = new LinkedHashSet<Write>();
        var watched = new TreeSet<String>();
        var resources = new TreeMap<String, ObjectKey>();
        var kinds = new TreeSet<String>();
        var children = new ArrayList<ObjectKey>();
        var runsPods = new AtomicBoolean();
        var phases = new ArrayList<Phase>();
        var dependencies = new Dependencies.Recorder(stage);
        stage.cluster.server().observe(request -> {
            if (stage.cluster.isByOperator(request) && Set.of("list", "watch").contains(request.verb())) {
                watched.add(request.qualifiedResource());
            }
        });
        stage.history.listen(change -> {
            JsonObject after = change.after();
            if (change.byOperator()
                    && stage.history.isSetUp()
                    && change.request().subresource().isEmpty()) {
                writes.add(Write.of(change));
            }
            if (after != null && change.before() == null && stage.history.isSetUp()) {
                runsPods.compareAndSet(false, keepsPodsRunning(change.id().resource(), after));
            }
        });
        stage.play(() -> {
            stage.history.resources().forEach(id -> kinds.add(id.resource()));
            phases.add(Phase.of(stage));
            dependencies.endPhase();
            if (phases.size() == 1) {
                stage.history.resources().forEach(id -> resources.putIfAbsent(id.resource(), id));
                children.addAll(stage.history.children());
            }
        });
        writes.removeIf(write -> kinds.contains(write.resource()));
        var survey = new Survey(
                List.copyOf(resources.values()),
                kinds,
                children,
                List.copyOf(writes),
                listUnvalidated(stage, writes),
                watched,
                runsPods.get(),
                stage.sim.operators().size(),
                phases,
                dependencies.finish(watched));
        stage.scenario.finish();
        return survey;
    }

    private static List<String> listUnvalidated(Stage stage, Set<Write> writes) {
        return writes.stream()
                .flatMap(write -> stage.api.kind(write.resource()).stream())
                .filter(kind -> !ApiServerInternals.validates(stage.cluster.server(), kind))
                .map(ServedKind::resource)
                .distinct()
                .toList();
    }

    /** Whether a resource has a finalizer at some time. */
    public boolean hasCleanup() {
        return phases.stream()
                .flatMap(phase -> phase.resources().values().stream())
                .anyMatch(resource ->
                        !Json.list(resource, "metadata", "finalizers").isEmpty());
    }

    public static boolean keepsPodsRunning(String resource, JsonObject object) {
        return WORKLOADS.contains(resource)
                || (resource.equals("pods")
                        && Json.text(object, "spec", "restartPolicy").equals("Always"));
    }
}
