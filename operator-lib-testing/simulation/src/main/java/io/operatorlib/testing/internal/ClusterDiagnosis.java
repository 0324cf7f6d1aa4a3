package io.operatorlib.testing.internal;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.apiserver.ServedKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Describes a simulated cluster that did not reach the expected state. */
public final class ClusterDiagnosis {
    /** The most custom resources that a report names. */
    private static final int SHOWN = 3;

    private ClusterDiagnosis() {}

    /** The API path of all objects of a kind, in all namespaces. */
    public static String collection(ServedKind kind) {
        return (kind.group().isEmpty() ? "/api/" : "/apis/") + kind.apiVersion() + "/" + kind.plural();
    }

    /** Lines about the custom resources, and about a claim for which they wait although the cluster lacks its controllers. */
    public static String of(SimCluster cluster) {
        return of(cluster, /* neverWorked= */ false);
    }

    /** @param neverWorked whether the setup has not converged, and no error explains that. An expectation may then wait for a claim too */
    public static String of(SimCluster cluster, boolean neverWorked) {
        var resources = new ArrayList<String>();
        for (ServedKind kind : cluster.server().served()) {
            if (kind.custom() && kind.version().equals(kind.storageVersion())) {
                cluster.list(collection(kind))
                        .forEach(object -> resources.add(kind.kind() + " " + Json.key(object) + conditions(object)));
            }
        }
        var text = new StringBuilder();
        if (!resources.isEmpty()) {
            text.append("resources: " + resources.stream().limit(SHOWN).collect(Collectors.joining("; ")))
                    .append(resources.size() > SHOWN ? "; and " + (resources.size() - SHOWN) + " more\n" : "\n");
        }
        if (cluster.list("/apis/storage.k8s.io/v1/storageclasses").isEmpty()) {
            cluster.list("/api/v1/persistentvolumeclaims").stream()
                    .filter(claim -> !Json.text(claim, "status", "phase").equals("Bound"))
                    .filter(claim -> isAwaited(cluster, claim, resources, neverWorked))
                    .findFirst()
                    .ifPresent(claim -> text.append("advice: nothing binds or releases the PersistentVolumeClaim "
                            + Json.key(claim) + ". Call SimulatedStorage.addTo(cluster) in the scenario's setup\n"));
        }
        return LongNames.shortenIn(text.toString());
    }

    /** Simulated pods do not wait for their claims, so an unbound claim alone explains nothing. */
    private static boolean isAwaited(
            SimCluster cluster, JsonObject claim, List<String> resources, boolean neverWorked) {
        ResourceKey key = Json.key(claim);
        return resources.stream().anyMatch(resource -> Json.deleting(claim) || resource.contains(" " + key.name()))
                || (neverWorked && !SimInternals.isByWorkloads(cluster, "persistentvolumeclaims", key));
    }

    private static String conditions(JsonObject object) {
        List<String> notTrue = Json.objects(object, "status", "conditions").stream()
                .filter(condition -> !Json.text(condition, "status").equals("True"))
                .map(condition -> Json.text(condition, "type") + "=" + Json.text(condition, "status") + ": "
                        + Json.text(condition, "reason") + quote(Json.text(condition, "message")))
                .toList();
        return notTrue.isEmpty() ? "" : " " + notTrue;
    }

    private static String quote(String message) {
        return message.isEmpty() ? "" : " (" + message.replace('\n', ' ') + ")";
    }
}
