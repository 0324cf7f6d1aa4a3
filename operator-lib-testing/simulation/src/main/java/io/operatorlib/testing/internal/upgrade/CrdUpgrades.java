package io.operatorlib.testing.internal.upgrade;

import static io.operatorlib.testing.internal.upgrade.UpgradeComparison.title;

import com.google.gson.JsonObject;
import io.operatorlib.crd.CrdChange;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.KindSchema;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out whether the CRDs of today's release replace the recorded ones. */
final class CrdUpgrades {
    private final KubeClient admin;
    private final StoredState state;
    private final List<JsonObject> todays;
    private final List<Disruption> refused = new ArrayList<>();

    /** Remembers the CRDs of a cluster in which today's release was installed from scratch. */
    CrdUpgrades(SimCluster cluster, StoredState state) {
        this.admin = new KubeClient(cluster.server().as(Caller.ADMIN));
        this.state = state;
        this.todays = state.objects().stream().filter(StoredState::isCrd).toList();
    }

    /** Applies the CRDs that the scenario has created in place of the operator, as a user does before an upgrade. */
    void applyGiven() {
        for (JsonObject crd : todays) {
            if (!state.isMadeByOperator(crd)) {
                findOutdated(crd).ifPresent(live -> {
                    refused.addAll(findBreaking(live, crd));
                    apply(crd)
                            .ifPresent(why -> refused.add(
                                    Disruption.refusedCrd(Json.key(crd).name(), "spec", why)));
                });
            }
        }
    }

    /** What is refused, after the operator has had the time to register its CRDs. */
    List<Disruption> findRefused() {
        var outdated = new ArrayList<Disruption>();
        for (JsonObject fresh : todays) {
            JsonObject crd = keepHubConditions(fresh);
            findOutdated(crd).ifPresent(live -> {
                refused.addAll(findBreaking(live, crd));
                FieldChanges.between(live, crd, "spec")
                        .keySet()
                        .forEach(field -> outdated.add(Disruption.refusedCrd(
                                Json.key(crd).name(),
                                field,
                                "the operator keeps the recorded CRD: is its own revision higher?")));
            });
        }
        // an operator does not get to the CRDs after a refused one
        return refused.isEmpty() ? outdated : refused.stream().distinct().toList();
    }

    /** Applies the refused CRDs, as users are told to, so that the rest of the upgrade is tested. Returns the failures. */
    List<String> applyRefused() {
        return todays.stream()
                .flatMap(crd -> apply(crd).map(why -> "the API server refuses " + title(crd) + ": " + why).stream())
                .toList();
    }

    /** An operator that has moved the hub leaves the conditions of the former one as they were. */
    private JsonObject keepHubConditions(JsonObject crd) {
        var installed =
                new CrdManifest(admin.find(CrdManifest.KIND, Json.key(crd)).orElse(crd));
        var expected = new CrdManifest(crd.deepCopy());
        for (String version : expected.versions()) {
            if (KindSchema.losesHubConditions(installed.schema(version), expected.schema(version))) {
                KindSchema.addHubConditions(expected.schema(version));
            }
        }
        return expected.json();
    }

    private Optional<JsonObject> findOutdated(JsonObject crd) {
        return admin.find(CrdManifest.KIND, Json.key(crd))
                .filter(live -> !FieldChanges.between(live, crd, "spec").isEmpty());
    }

    private static List<Disruption> findBreaking(JsonObject live, JsonObject crd) {
        return CrdCompatibility.between(live.toString(), crd.toString()).changes(CrdChange.Impact.BREAKING).stream()
                .map(change -> Disruption.refusedCrd(Json.key(crd).name(), change.where(), change.what()))
                .toList();
    }

    /** Returns the API server's objection, if it has one. */
    private Optional<String> apply(JsonObject crd) {
        try {
            findOutdated(crd).ifPresent(live -> {
                Json.object(live, "metadata").add("annotations", Json.object(crd, "metadata", "annotations"));
                admin.replace(CrdManifest.KIND, Json.key(crd), Json.with(live, "spec", crd.get("spec")), "user");
            });
            return Optional.empty();
        } catch (ApiException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
