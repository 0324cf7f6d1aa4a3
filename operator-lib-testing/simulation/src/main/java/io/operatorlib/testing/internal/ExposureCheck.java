package io.operatorlib.testing.internal;

import com.google.gson.JsonObject;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.Flattener;
import io.operatorlib.testing.internal.state.ObjectId;
import java.util.ArrayList;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds generated values that an operator writes to another object than a Secret, however briefly. For one run. */
public final class ExposureCheck {
    private ExposureCheck() {}

    /**
     * Starts to check a cluster.
     *
     * @param excluded is asked with the resource in the place of an object's kind
     */
    public static void in(Sim sim, SimCluster cluster, Predicate<Field> excluded) {
        GeneratedValues values = SimInternals.journal(sim).generated();
        var violations = new ArrayList<String>();
        values.observeCopies(object -> {
            ObjectId id = identify(cluster, object);
            var sources = new TreeMap<String, String>();
            Flattener.simulated(id, object)
                    .forEach((path, value) -> values.findSource(path + " " + value.original())
                            .ifPresent(source -> sources.put(path, source)));
            if (sources.isEmpty()) {
                // it is in a field that is not compared, such as a text that begins with a time
                values.findSource(object.toString()).ifPresent(source -> sources.put("", source));
            }
            sources.forEach((path, source) -> {
                if (!excluded.test(new Field(id, path))) {
                    violations.add("the value " + source + " was written to " + new Field(id, path));
                }
            });
        });
        sim.always(Invariants.NO_EXPOSED_VALUES, () -> {
            if (!violations.isEmpty()) {
                throw new AssertionError(
                        values.conceal(violations.get(0))
                                + "\nadvice: refer to the Secret instead. If the value is not confidential, use ChaosScenario.ignoreField");
            }
        });
    }

    private static ObjectId identify(SimCluster cluster, JsonObject object) {
        ObjectId id = ObjectId.of(object);
        String resource = cluster.server().served().stream()
                .filter(kind -> kind.group().equals(id.group()) && kind.kind().equals(id.kind()))
                .map(ServedKind::resource)
                .findFirst()
                .orElse(id.kind());
        return new ObjectId(id.group(), resource, id.namespace(), id.name(), 1);
    }
}
