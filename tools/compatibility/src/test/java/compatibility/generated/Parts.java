package compatibility.generated;

import static compatibility.generated.App.EMPTY;
import static compatibility.generated.App.KEY_PREFIX;
import static compatibility.generated.App.isEdited;

import compatibility.generated.App.Call;
import compatibility.generated.App.Part;
import compatibility.generated.App.Spec;
import compatibility.generated.App.Status;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1RoleRef;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1SecretEnvSource;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The calls of {@link Plan} as parts and joins. Many parts act on the same Secret, so that a pair of them interacts. */
final class Parts {
    private static final Map<String, String> LABELS = Map.of("app", "a");

    private Parts() {}

    static void addTo(Vocabulary words) {
        words.joins.put("", (plan, part, seen) -> plan.and(part));
        words.joins.put("waiting:", (plan, part, seen) -> plan.when(false, part));
        words.joins.put("independent:", (plan, part, seen) -> plan.independently(part));
        words.joins.put("withdrawn:", (plan, part, seen) -> isEdited(seen) ? plan : plan.and(part));
        words.joins.put("cleanup:", (plan, part, seen) -> seen.deleting() ? plan.and(part) : plan);
        addWrites(words.parts);
        addRemovals(words.parts);
        addActions(words.parts);
    }

    private static void addWrites(Map<String, Part> parts) {
        parts.put(
                "apply",
                seen -> EMPTY.apply(
                        secret(seen).putDataItem("applied", new byte[seen.spec().version()])));
        parts.put(
                "create",
                seen -> findSecret(seen).isPresent()
                        ? EMPTY
                        : EMPTY.create(secret(seen).putDataItem("created", new byte[1])));
        parts.put(
                "patch",
                seen -> findSecret(seen)
                        .map(secret -> EMPTY.patch(secret, Map.of("data", Map.of("password", "AA=="))))
                        .orElse(EMPTY));
        parts.put("generate", seen -> EMPTY.generate(password(seen)));
        parts.put(
                "rotate",
                seen -> EMPTY.generate(
                        GeneratedSecret.of(new V1Secret().metadata(token(seen))).password("token")));
        parts.put(
                "invalid",
                seen -> EMPTY.apply(
                        new V1ConfigMap().metadata(seen.childMeta("invalid")).putDataItem("no key", "")));
        parts.put(
                "ownerless",
                seen -> EMPTY.apply(new V1ConfigMap()
                        .metadata(new V1ObjectMeta()
                                .namespace(seen.meta().namespace())
                                .name("shared"))
                        .putDataItem("version", "" + seen.spec().version())));
        parts.put("rollout", seen -> roll(Rollout.of(seen, statefulSet(seen))));
        parts.put("job", seen -> roll(Rollout.of(seen, job(seen))));
    }

    private static void addRemovals(Map<String, Part> parts) {
        parts.put("prune", seen -> EMPTY.prune());
        parts.put(
                "delete",
                seen -> findSecret(seen)
                        .filter(any -> isEdited(seen))
                        .map(EMPTY::delete)
                        .orElse(EMPTY));
        parts.put("keep", seen -> findFormerMap(seen).map(EMPTY::keep).orElse(EMPTY));
        parts.put(
                "disown",
                seen -> findFormerMap(seen)
                        .map(map -> EMPTY.patch(map, Map.of("metadata", Map.of("ownerReferences", List.of()))))
                        .orElse(EMPTY));
    }

    private static void addActions(Map<String, Part> parts) {
        String once = KEY_PREFIX + "once";
        parts.put("fail", seen -> EMPTY.run(new Call("fail", false)));
        parts.put(
                "once",
                seen -> seen.remembered(once).isPresent()
                        ? EMPTY
                        : EMPTY.run(new Call("once", true)).remember(once, "done"));
        parts.put(
                "remember",
                seen -> EMPTY.remember(KEY_PREFIX + "version", "" + seen.spec().version()));
        parts.put("unregister", seen -> seen.deleting() ? EMPTY.run(new Call("unregister", true)) : EMPTY);
        parts.put(
                "report",
                seen -> EMPTY.apply(new V1ConfigMap()
                        .metadata(seen.childMeta("report"))
                        .putDataItem(
                                "annotations",
                                seen.meta().annotations().keySet().stream()
                                        .sorted()
                                        .toList()
                                        .toString())
                        .putDataItem("secrets", "" + seen.owned(V1Secret.class).size())));
    }

    /** How every plan begins. The edit replaces one child and withdraws another, so that there is something to remove. */
    static Plan<Status> begin(Observed<Spec, Status> seen) {
        int version = seen.spec().version();
        Plan<Status> plan =
                Plan.of(new Status(version)).apply(new V1ConfigMap().metadata(seen.childMeta("map-" + version)));
        var role = new V1RoleRef()
                .apiGroup("rbac.authorization.k8s.io")
                .kind("Role")
                .name("reader");
        return isEdited(seen)
                ? plan
                : plan.apply(
                        new V1RoleBinding().metadata(seen.childMeta("reader")).roleRef(role));
    }

    static GeneratedSecret password(Observed<Spec, Status> seen) {
        return GeneratedSecret.of(secret(seen)).password("password");
    }

    private static Plan<Status> roll(Rollout rollout) {
        return EMPTY.apply(rollout).condition(rollout.readyCondition());
    }

    private static V1Secret secret(Observed<Spec, Status> seen) {
        return new V1Secret().metadata(seen.childMeta("secret"));
    }

    private static V1ObjectMeta token(Observed<Spec, Status> seen) {
        return seen.childMeta("token-" + seen.spec().version());
    }

    private static Optional<V1Secret> findSecret(Observed<Spec, Status> seen) {
        return seen.owned(V1Secret.class, seen.meta().name() + "-secret");
    }

    private static Optional<V1ConfigMap> findFormerMap(Observed<Spec, Status> seen) {
        return seen.owned(V1ConfigMap.class, seen.meta().name() + "-map-1").filter(any -> isEdited(seen));
    }

    /** The edit changes the pods, and leaves out an optional field. */
    private static V1StatefulSet statefulSet(Observed<Spec, Status> seen) {
        var set = Resources.statefulSet(seen.childMeta("set"), LABELS, 2, pods(seen, "Always"));
        set.getSpec()
                .replicas(isEdited(seen) ? null : 2)
                .addVolumeClaimTemplatesItem(
                        Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null));
        return set;
    }

    static V1Job job(Observed<Spec, Status> seen) {
        return new V1Job().metadata(seen.childMeta("job")).spec(new V1JobSpec().template(pods(seen, "Never")));
    }

    private static V1PodTemplateSpec pods(Observed<Spec, Status> seen, String restartPolicy) {
        var container =
                new V1Container().name("main").image("app:" + seen.spec().version());
        for (V1ObjectMeta secret : List.of(seen.childMeta("secret"), token(seen))) {
            container.addEnvFromItem(new V1EnvFromSource()
                    .secretRef(new V1SecretEnvSource().name(secret.getName()).optional(true)));
        }
        return new V1PodTemplateSpec()
                .spec(new V1PodSpec().restartPolicy(restartPolicy).addContainersItem(container));
    }
}
