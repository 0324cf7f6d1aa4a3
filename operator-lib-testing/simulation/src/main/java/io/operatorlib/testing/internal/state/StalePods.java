package io.operatorlib.testing.internal.state;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The pods of a simulated run before each edit and at its end. A pod is stale if a value in one of its ConfigMaps or
 * Secrets has changed since its creation.
 *
 * <p>Under faults an operator can see two edits as one, and rightly skip a restart. So {@link Restarts} judges only the pods
 * that are stale at the end.
 */
public record StalePods(List<Moment> moments) {

    /** @param settings the values that it refers to, as they were at its creation */
    public record Pod(JsonObject object, Map<Field, String> settings) {}

    /** @param settings the present values of the ConfigMaps and Secrets of all pods so far */
    public record Moment(List<Pod> pods, Map<Field, String> settings) {
        private List<JsonObject> objects() {
            return pods.stream().map(Pod::object).toList();
        }

        private boolean isStale(Pod pod, Field setting) {
            return pod.settings.containsKey(setting)
                    && !Objects.equals(pod.settings.get(setting), settings.get(setting));
        }
    }

    private Moment end() {
        return moments.getLast();
    }

    /** For each value, the number of pods that have an older one at the end. */
    private Map<Field, Integer> countStale() {
        var counts = new TreeMap<Field, Integer>(Comparator.comparing(Field::toString));
        for (Pod pod : end().pods) {
            pod.settings.keySet().stream()
                    .filter(setting -> end().isStale(pod, setting))
                    .forEach(setting -> counts.merge(setting, 1, Integer::sum));
        }
        return counts;
    }

    /** The values for which more pods are stale than in another run. */
    public List<Field> staleUnlike(StalePods other) {
        Map<Field, Integer> usual = other.countStale();
        return countStale().entrySet().stream()
                .filter(one -> one.getValue() > usual.getOrDefault(one.getKey(), 0))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The lost restarts, compared with runs that have the same edits and come to rest after each. */
    public List<String> findLostRestarts(List<StalePods> faultFree) {
        var lost = new TreeSet<String>();
        for (Field setting : staleUnlike(faultFree.get(0))) {
            for (int edit = 0; edit < moments.size() - 1; edit++) {
                var usual = new ArrayList<Snapshot>();
                for (StalePods run : faultFree) {
                    usual.add(new Snapshot(
                            List.of(),
                            List.of(),
                            Set.of(),
                            Set.of(),
                            run.follow(setting, edit, run.moments.get(edit + 1))));
                }
                new Restarts(usual, List.of(), new RandomNames(usual))
                        .findLost(follow(setting, edit, end()))
                        .forEach(one -> lost.add("pods of " + one.field().object()
                                + " were not restarted after the change of " + setting));
            }
        }
        return List.copyOf(lost);
    }

    /** The pods before an edit whose value is out of date at a later moment, and all pods then. */
    private Restarts.Pods follow(Field setting, int edit, Moment later) {
        return new Restarts.Pods(
                moments.get(edit).pods.stream()
                        .filter(pod -> later.isStale(pod, setting))
                        .map(Pod::object)
                        .toList(),
                later.objects());
    }
}
