package io.operatorlib.testing.chaos;

import com.google.gson.JsonObject;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.internal.Invariants;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds objects that an operator creates for an owner that was deleted long ago. For one run. */
final class OrphanCheck {
    /** Longer than consecutive faults can keep an operator from seeing the deletion. */
    private static final Duration KNOWN = Duration.ofMinutes(5);

    private final Sim sim;
    private final SimCluster cluster;
    private final Map<String, Duration> deletions = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    private OrphanCheck(Sim sim, SimCluster cluster) {
        this.sim = sim;
        this.cluster = cluster;
    }

    /** Starts to check a cluster. */
    static void in(Sim sim, SimCluster cluster) {
        var owners = new OrphanCheck(sim, cluster);
        cluster.server().observe(owners::check);
        sim.always(Invariants.NO_ORPHANS, () -> {
            if (!owners.violations.isEmpty()) {
                throw new AssertionError(owners.violations.get(0));
            }
        });
    }

    private void check(LoggedRequest request) {
        if (request.verb().equals("delete") && request.changed()) {
            deletions.put(
                    request.qualifiedResource() + " " + request.namespace() + "/" + request.name(), sim.elapsed());
        }
        if (request.made() && cluster.isByOperator(request)) {
            object(request.qualifiedResource(), request.namespace(), request.name())
                    .map(made -> made.getAsJsonObject("metadata").getAsJsonArray("ownerReferences"))
                    .ifPresent(owners -> owners.forEach(owner -> checkOwner(request, owner.getAsJsonObject())));
        }
    }

    private void checkOwner(LoggedRequest request, JsonObject owner) {
        var name = owner.get("name").getAsString();
        var resource = cluster.server().served().stream()
                .filter(kind -> kind.apiVersion().equals(owner.get("apiVersion").getAsString())
                        && kind.kind().equals(owner.get("kind").getAsString()))
                .map(ServedKind::resource)
                .findFirst()
                .orElse("");
        boolean exists = object(resource, request.namespace(), name)
                .filter(there -> there.getAsJsonObject("metadata").get("uid").equals(owner.get("uid")))
                .isPresent();
        var deleted = deletions.getOrDefault(resource + " " + request.namespace() + "/" + name, Duration.ZERO);
        if (!exists && sim.elapsed().minus(deleted).compareTo(KNOWN) > 0) {
            violations.add(request.qualifiedResource() + " " + request.namespace() + "/" + request.name()
                    + " was created for " + owner.get("kind").getAsString() + " " + name + ", which does not exist");
        }
    }

    private Optional<JsonObject> object(String resource, String namespace, String name) {
        return cluster.server().served().stream()
                .filter(kind ->
                        kind.resource().equals(resource) && kind.version().equals(kind.storageVersion()))
                .findFirst()
                .flatMap(kind -> cluster.get((kind.group().isEmpty() ? "/api/" : "/apis/") + kind.apiVersion()
                        + (kind.namespaced() ? "/namespaces/" + namespace : "") + "/" + kind.plural() + "/" + name));
    }
}
