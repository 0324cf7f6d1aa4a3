package io.operatorlib.testing.neighbours;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Neighbour;
import io.operatorlib.testing.neighbours.Apps.Spec;
import io.operatorlib.testing.neighbours.Apps.Status;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** For each neighbour an operator with a mistake that only shows beside it, and the same operator without the mistake. */
final class Mistakes {
    /** @param report what the first line of the failure says */
    record Example(String report, Function<Boolean, ChaosScenario<SimCluster>> scenario) {}

    private Mistakes() {}

    static Example beside(Neighbour neighbour) {
        return switch (neighbour) {
            case SECOND_RESOURCE ->
                new Example(
                        "the operator deleted configmaps default/web-settings, which belongs to apps.zoo.operatorlib.io default/web",
                        Mistakes::prunesByLabel);
            case LONGEST_NAME -> new Example("a common name has at most 64 characters", Mistakes::assumesShortNames);
            case OTHER_CONTROLLER ->
                new Example(
                        "the operator removed data.sim-neighbour from configmaps default/web-settings",
                        Mistakes::removesUnknownKeys);
            case SIDECAR ->
                new Example(
                        "the operator changed spec.containers[sim-neighbour-proxy] of pods default/web-0",
                        Mistakes::upgradesTheFirstContainer);
            case REFUSAL ->
                new Example(
                        "has refused configmaps for 3 minutes, and no condition has its message", Mistakes::givesUp);
            case GARBAGE_COLLECTOR ->
                new Example("configmaps default/web-settings, which has no owner", Mistakes::forgetsTheOwner);
            case NEW_UID ->
                new Example(
                        "the operator overwrote the data of the orphan secrets default/web-password",
                        Mistakes::generatesThePasswordAgain);
            case UNRELATED_OBJECTS ->
                new Example("the operator deleted configmaps default/web-sim-neighbour-", Mistakes::prunesByPrefix);
            case LAGGING_STANDBY -> new Example("there are 2 secrets instead of 1", Mistakes::keepsItsOwnCache);
        };
    }

    private static Plan<Status> pruned(Plan<Status> plan, Observed<Spec, Status> seen, List<V1ConfigMap> candidates) {
        for (var map : candidates) {
            plan = Objects.equals(
                            seen.childMeta("settings").getName(),
                            map.getMetadata().getName())
                    ? plan
                    : plan.delete(map);
        }
        return plan;
    }

    /** Deletes outdated ConfigMaps by a label that the children of all apps have. */
    private static ChaosScenario<SimCluster> prunesByLabel(boolean repaired) {
        return Apps.scenario(
                "prunes by label",
                _ -> Apps.controller()
                        .watches(
                                Selection.of(V1ConfigMap.class).withLabel("managed-by", "apps"),
                                (app, map) -> app.meta()
                                        .namespace()
                                        .equals(map.getMetadata().getNamespace()))
                        .reconcile(seen -> pruned(
                                Apps.reported(seen)
                                        .apply(Apps.settings(
                                                seen, seen.childMeta("settings").putLabelsItem("managed-by", "apps"))),
                                seen,
                                repaired ? seen.owned(V1ConfigMap.class) : seen.watched(V1ConfigMap.class))));
    }

    /** Takes every ConfigMap without an owner whose name begins with the app's for one that an earlier release made. */
    private static ChaosScenario<SimCluster> prunesByPrefix(boolean repaired) {
        return Apps.scenario(
                "prunes by prefix",
                _ -> Apps.controller()
                        .watches(
                                V1ConfigMap.class,
                                (app, map) -> Objects.requireNonNull(
                                                map.getMetadata().getName())
                                        .startsWith(app.meta().name() + "-"))
                        .reconcile(seen -> pruned(
                                Apps.withSettings(seen),
                                seen,
                                repaired ? seen.owned(V1ConfigMap.class) : seen.watched(V1ConfigMap.class))));
    }

    /** Puts the app's name into a certificate, whose library refuses long ones. */
    private static ChaosScenario<SimCluster> assumesShortNames(boolean repaired) {
        return Apps.scenario(
                "assumes short names",
                _ -> Apps.controller().reconcile(seen -> {
                    String commonName = (repaired ? "app" : seen.meta().name()) + "."
                            + seen.meta().namespace() + ".svc";
                    if (commonName.length() > 64) {
                        throw new IllegalArgumentException("a common name has at most 64 characters");
                    }
                    return Apps.reported(seen)
                            .apply(Apps.settings(seen, seen.childMeta("settings"))
                                    .putDataItem("subject", commonName));
                }));
    }

    /** Removes the keys that it does not know, where applying would remove only its own. */
    private static ChaosScenario<SimCluster> removesUnknownKeys(boolean repaired) {
        return Apps.scenario(
                "removes unknown keys",
                _ -> Apps.controller().reconcile(seen -> {
                    var plan = Apps.withSettings(seen);
                    for (var map : repaired ? List.<V1ConfigMap>of() : seen.owned(V1ConfigMap.class)) {
                        var unknown = new TreeMap<String, @Nullable String>();
                        map.getData().keySet().forEach(key -> unknown.put(key, null));
                        unknown.remove("image");
                        plan = plan.patch(map, Map.of("data", unknown));
                    }
                    return plan;
                }));
    }

    /** Upgrades its pod in place, and takes the first container for its own. */
    private static ChaosScenario<SimCluster> upgradesTheFirstContainer(boolean repaired) {
        return Apps.scenario(
                "upgrades the first container",
                _ -> Controller.of(Apps.KIND).owns(V1Pod.class).reconcile(seen -> {
                    var pod = seen.owned(V1Pod.class).stream().findFirst();
                    if (pod.isEmpty()) {
                        return Apps.reported(seen)
                                .create(new V1Pod()
                                        .metadata(seen.childMeta("0"))
                                        .spec(Apps.template(seen).getSpec()));
                    }
                    String name = repaired
                            ? "app"
                            : pod.get().getSpec().getContainers().get(0).getName();
                    var container = Map.of("name", name, "image", seen.spec().image());
                    return Apps.reported(seen)
                            .patchItems(pod.get(), Map.of("spec", Map.of("containers", List.of(container))));
                }));
    }

    /** Goes on without its ConfigMap after some failures, and reports that all is well. */
    private static ChaosScenario<SimCluster> givesUp(boolean repaired) {
        return Apps.scenario("gives up", _ -> {
            var hopeless = new HashSet<String>();
            return Apps.controller().reconcile(seen -> {
                if (!repaired && seen.lastOutcome() instanceof Outcome.Failed failed && failed.times() >= 2) {
                    hopeless.add(seen.meta().uid());
                }
                return hopeless.contains(seen.meta().uid()) ? Apps.reported(seen) : Apps.withSettings(seen);
            });
        });
    }

    /** Builds the metadata of its child by hand. */
    private static ChaosScenario<SimCluster> forgetsTheOwner(boolean repaired) {
        return Apps.scenario(
                "forgets the owner",
                _ -> Apps.controller()
                        .reconcile(seen -> repaired
                                ? Apps.withSettings(seen)
                                : Apps.reported(seen)
                                        .apply(Apps.settings(
                                                seen,
                                                new V1ObjectMeta()
                                                        .name(seen.meta().name() + "-settings")))));
    }

    /** Generates a password whenever it owns none, although the Secret of a former app of that name has one. */
    private static ChaosScenario<SimCluster> generatesThePasswordAgain(boolean repaired) {
        return Apps.scenario(
                "generates the password again",
                _ -> Controller.of(Apps.KIND).owns(V1Secret.class).reconcile(seen -> {
                    if (!seen.owned(V1Secret.class).isEmpty()) {
                        return Apps.reported(seen);
                    }
                    var secret = new V1Secret()
                            .metadata(seen.childMeta("password"))
                            .putDataItem(
                                    "password", Long.toHexString(seen.nonce()).getBytes(StandardCharsets.UTF_8));
                    return repaired
                            ? Apps.reported(seen).create(secret)
                            : Apps.reported(seen).apply(secret);
                }));
    }

    /** Creates one Secret with a random name, and looks for it in a cache of its own, which a new leader does not renew. */
    private static ChaosScenario<SimCluster> keepsItsOwnCache(boolean repaired) {
        return Apps.replicated("keeps its own cache", ports -> {
            var served = new HashSet<String>();
            ports.scheduler().fork("own-informer", () -> followSecrets(ports, served));
            return Controller.of(Apps.KIND)
                    .watches(V1Secret.class, Mistakes::appOf)
                    .reconcile(seen -> {
                        boolean exists = repaired
                                ? !seen.watched(V1Secret.class).isEmpty()
                                : !served.add(seen.meta().uid());
                        var meta = seen.childMeta(Long.toHexString(seen.nonce()))
                                .putAnnotationsItem("app", seen.meta().name());
                        return exists
                                ? Apps.reported(seen)
                                : Apps.reported(seen).create(new V1Secret().metadata(meta));
                    });
        });
    }

    private static Set<ResourceKey> appOf(V1Secret secret) {
        var meta = secret.getMetadata();
        String app =
                meta.getAnnotations() == null ? null : meta.getAnnotations().get("app");
        return app == null ? Set.of() : Set.of(new ResourceKey(Objects.requireNonNull(meta.getNamespace()), app));
    }

    private static void followSecrets(SimPorts ports, Set<String> owners) {
        var request = ApiRequest.of(ApiRequest.Method.GET, "/api/v1/secrets").with("watch", "true");
        try (var watch = ports.kubeApi().watch(request)) {
            for (var next = watch.next(Duration.ofHours(1));
                    !(next instanceof ApiWatch.Ended);
                    next = watch.next(Duration.ofHours(1))) {
                if (next instanceof ApiWatch.Line line) {
                    Json.objects(Json.parse(line.json()), "object", "metadata", "ownerReferences")
                            .forEach(owner -> owners.add(Json.text(owner, "uid")));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
