package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.Ignore;
import io.operatorlib.testing.internal.state.Normalizer;
import io.operatorlib.testing.internal.state.ObjectId;
import io.operatorlib.testing.internal.state.Restarts;
import io.operatorlib.testing.internal.state.Snapshot;
import io.operatorlib.testing.internal.state.State;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The latest state of the cluster. It is read again only when the store's revision has changed. */
final class ClusterView {
    /** Creating one of these again does not bring back what it held. */
    private static final Set<String> HOLD_DATA = Set.of("PersistentVolumeClaim", "Secret");

    private final ClusterClient cluster;
    private final List<Ignore> ignored;
    private final Secrets secrets;
    private final Map<ObjectId, String> settledUids = new HashMap<>();
    private long revision = -1;
    private List<JsonObject> objects = List.of();
    private List<JsonObject> atStartOfStep = List.of();
    private List<JsonObject> pods = List.of();
    private List<JsonObject> podsAtStartOfStep = List.of();
    private State state = new State(Map.of());

    ClusterView(ClusterClient cluster, List<Ignore> ignored, Secrets secrets) {
        this.secrets = secrets;
        this.cluster = cluster;
        this.ignored = ignored;
    }

    /** Returns the fields that have changed since the last call. A heartbeat is no change. */
    List<Field> refresh() {
        long now = cluster.revision();
        if (now == revision) {
            return List.of();
        }
        revision = now;
        objects = cluster.objects();
        secrets.addObjects(objects);
        State before = state;
        state = Normalizer.normalize(objects, ignored);
        return Stream.concat(state.changesSince(before).stream(), refreshPods().stream())
                .toList();
    }

    /** Returns the pods from before the step that have just gone. A quick restart may show in no other field. */
    private List<Field> refreshPods() {
        Set<String> gone = pods.stream().map(Json::uid).collect(Collectors.toCollection(HashSet::new));
        List<JsonObject> all = Json.objects(cluster.get("/api/v1/pods"), "items");
        all.forEach(pod -> {
            pod.addProperty("apiVersion", "v1");
            pod.addProperty("kind", "Pod");
        });
        pods = all.stream().filter(pod -> Restarts.isFollowed(pod, ignored)).toList();
        pods.forEach(pod -> gone.remove(Json.uid(pod)));
        return podsAtStartOfStep.stream()
                .filter(pod -> gone.contains(Json.uid(pod)))
                .map(pod -> new Field(ObjectId.of(pod), ""))
                .toList();
    }

    /** Includes the kinds of new CRDs from the next refresh on. */
    void discover() {
        cluster.discover();
        revision = -1;
    }

    /** Marks the start of a step. It includes {@link #rememberIdentities}. */
    void beginStep() {
        atStartOfStep = objects;
        podsAtStartOfStep = pods;
        rememberIdentities();
    }

    /** From now on, snapshots tell which of the present claims and Secrets have been replaced. */
    void rememberIdentities() {
        settledUids.clear();
        objects.stream()
                .filter(object -> HOLD_DATA.contains(Json.text(object, "kind")))
                .forEach(object -> settledUids.put(ObjectId.of(object), Json.uid(object)));
    }

    Snapshot snapshot(Set<Field> changing) {
        return new Snapshot(
                objects,
                atStartOfStep,
                objects.stream()
                        .filter(object -> !settledUids
                                .getOrDefault(ObjectId.of(object), Json.uid(object))
                                .equals(Json.uid(object)))
                        .map(ObjectId::of)
                        .collect(Collectors.toSet()),
                changing,
                new Restarts.Pods(podsAtStartOfStep, pods));
    }
}
