package io.operatorlib.enginetests.engine.plan;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentStatus;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1JobStatus;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.ClaimMark;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.InMemoryObjects;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.SimulatedKind;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedStorage;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** A small operator for each statement of a plan. The only field of its spec is an argument of that statement. */
enum Statement {
    CREATE_AND_DELETE(V1ConfigMap.class),
    DRY_RUN_AND_DELETE_UNCHANGED(V1ConfigMap.class),
    DRY_RUN_WITHIN_QUOTA_AND_DELETE_IN_FOREGROUND(V1ConfigMap.class),
    PATCH_AND_LABEL(V1ConfigMap.class),
    PATCH_ITEMS(V1Deployment.class),
    APPLY(V1ConfigMap.class),
    PRUNE_AND_KEEP(V1ConfigMap.class),
    PRUNE_KIND(V1ConfigMap.class),
    TOGETHER_AND_INDEPENDENTLY(V1ConfigMap.class),
    WAIT_UNTIL(V1ConfigMap.class),
    ROLLOUT(V1Deployment.class),
    AUTOSCALED_AND_WAIT(V1Deployment.class),
    REPLACEABLE(V1StatefulSet.class),
    PLAIN_JOB(V1Job.class),
    JOB(V1Job.class),
    JOB_ONCE_PER(V1Job.class),
    JOB_ONCE_ON(V1Job.class, V1PersistentVolumeClaim.class),
    GENERATE(V1Secret.class),
    GENERATE_ROTATED(V1Secret.class),
    REMEMBER_AND_FORGET,
    RUN,
    RUN_ONCE,
    RUN_ONCE_AND_FORGET,
    RUN_ONCE_ON(V1PersistentVolumeClaim.class),
    APPLY_EXTERNAL,
    APPLY_WITH_PASSWORD(V1Secret.class),
    PRUNE_EXTERNAL,
    EVENTS_AND_REQUEUE;

    record Spec(int size) {}

    record Status(int size) {}

    record Resize(int size) implements ExternalAction {}

    record Queue(int size) {}

    private static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);
    private static final ExternalKind<Queue> QUEUE =
            ExternalKind.of("queue", Queue.class).holdsNoData();

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<Class<? extends KubernetesObject>> owned;

    @SafeVarargs
    @SuppressWarnings("varargs")
    Statement(Class<? extends KubernetesObject>... owned) {
        this.owned = List.of(owned);
    }

    /** It has no declaration that excuses anything. */
    ChaosScenario<SimCluster> scenario() {
        return ChaosScenario.ofFixture(name(), this::start, cluster -> cluster)
                .given(APP, "a", new Spec(1))
                .edit("grow", APP, "a", _ -> new Spec(2))
                .edit("grow again", APP, "a", _ -> new Spec(3))
                .eventually("the App is ready", cluster -> cluster.isReady(APP, "a"));
    }

    private SimCluster start(Sim sim) {
        var queues = SimulatedKind.of(sim, QUEUE, new InMemoryObjects<Queue>());
        var sizes = new HashMap<String, Integer>();
        var cluster = SimCluster.running(sim, ports -> build(ports, queues.client(ports), sizes));
        if (owned.stream().anyMatch(List.of(V1Deployment.class, V1StatefulSet.class, V1Job.class)::contains)) {
            SimulatedWorkloads.addTo(cluster);
        }
        if (owned.contains(V1PersistentVolumeClaim.class)) {
            SimulatedStorage.addTo(cluster);
        }
        return cluster;
    }

    private Operator build(SimPorts ports, ExternalClient<Queue> queues, Map<String, Integer> sizes) {
        var controller = Controller.of(APP).handles(Resize.class, (resize, seen, _) -> {
            var _ = ports.effect(
                    "resize " + seen.meta().uid(),
                    () -> sizes.put(seen.meta().uid(), resize.size()) == null,
                    () -> new UncheckedIOException(new IOException("no reply")));
        });
        for (Class<? extends KubernetesObject> type : owned) {
            controller = controller.owns(type);
        }
        if (this == RUN) {
            controller = controller.polls(
                    Queue.class,
                    Duration.ofMinutes(5),
                    seen -> ports.call(
                            "get " + seen.meta().uid(),
                            () -> new Queue(sizes.getOrDefault(seen.meta().uid(), 0))));
        }
        if (List.of(APPLY_EXTERNAL, APPLY_WITH_PASSWORD, PRUNE_EXTERNAL).contains(this)) {
            controller = controller.manages(
                    ExternalSystem.withUniqueKeys(APP, "example.com/queues", meta -> "east/" + meta.key())
                            .kind(QUEUE, queues));
        }
        return Operator.named("apps")
                .crd(Crd.hub(APP).rule("size(self.metadata.name) <= 49", "children are named after it"))
                .controller(controller.reconcile(this::reconcile));
    }

    private Plan<Status> reconcile(Observed<Spec, Status> seen) {
        int size = seen.spec().size();
        String text = String.valueOf(size);
        String queue = seen.meta().namespace() + "." + seen.meta().name() + ".";
        var plan = Plan.of(new Status(size)).condition(Condition.ready(true, "Done", ""));
        return switch (this) {
            case CREATE_AND_DELETE -> replace(seen, plan, plan::delete);
            case DRY_RUN_AND_DELETE_UNCHANGED ->
                replace(seen, plan, plan.dryRun(buildMap(seen, "map"))::deleteUnchanged);
            case DRY_RUN_WITHIN_QUOTA_AND_DELETE_IN_FOREGROUND ->
                replace(
                        seen,
                        plan,
                        old -> plan.dryRunWithinQuota(buildMap(seen, "map"))
                                .delete(old, DeletionPropagation.FOREGROUND));
            case PATCH_AND_LABEL ->
                findMap(seen)
                        .map(map -> plan.patch(map, Map.of("data", Map.of("size", text)))
                                .label(map, "size", text))
                        .orElseGet(() -> plan.create(buildMap(seen, "map")).waitUntil(false, "the map exists"));
            case PATCH_ITEMS -> patchImage(seen, plan);
            case APPLY -> plan.apply(buildMap(seen, "map"));
            case PRUNE_AND_KEEP ->
                plan.apply(buildMap(seen, "map-" + size))
                        .keep(buildMap(seen, "spare"))
                        .prune();
            case PRUNE_KIND -> plan.apply(buildMap(seen, "map-" + size)).prune(V1ConfigMap.class);
            case TOGETHER_AND_INDEPENDENTLY ->
                plan.apply(buildMap(seen, "one"))
                        .apply(buildMap(seen, "two"))
                        .together()
                        .independently(part -> part.apply(buildMap(seen, "three")));
            case WAIT_UNTIL ->
                plan.apply(buildMap(seen, "map"))
                        .waitUntil(
                                findMap(seen).filter(map -> hasSize(map, size)).isPresent(), "the map has the size")
                        .apply(buildMap(seen, "later"));
            case ROLLOUT -> follow(plan, Rollout.of(seen, buildDeployment(seen)));
            case AUTOSCALED_AND_WAIT -> {
                var web = Rollout.of(seen, buildDeployment(seen)).autoscaled();
                yield plan.applyAndWait(web).condition(web.readyCondition());
            }
            case REPLACEABLE -> {
                var set = Resources.statefulSet(
                        seen.childMeta("db"), Map.of("app", seen.meta().name()), 1, buildPod(seen, "Always"));
                set.getSpec().podManagementPolicy(size % 2 == 0 ? "Parallel" : "OrderedReady");
                yield follow(plan, Rollout.of(seen, set).replaceable());
            }
            case PLAIN_JOB -> applyPlainJob(seen, plan);
            case JOB -> follow(plan, Rollout.of(seen, buildJob(seen, "job")));
            case JOB_ONCE_PER ->
                follow(plan, Rollout.of(seen, buildJob(seen, "job")).oncePer(text));
            case JOB_ONCE_ON ->
                follow(
                        plan.apply(buildClaim(seen)),
                        Rollout.of(seen, buildJob(seen, "job")).onceOn(mark(seen), text));
            case GENERATE ->
                plan.generate(GeneratedSecret.of(buildSecret(seen).putStringDataItem("size", text))
                        .password("password"));
            case GENERATE_ROTATED ->
                plan.generate(GeneratedSecret.of(buildSecret(seen))
                        .password("password")
                        .rotatedPer(text));
            case REMEMBER_AND_FORGET ->
                size % 2 == 0
                        ? plan.remember("size", text).forget("odd")
                        : plan.remember("size", text).remember("odd", text);
            case RUN ->
                seen.externalState(Queue.class)
                        .known()
                        .map(found -> found.size() == size ? plan : plan.run(new Resize(size)))
                        .orElseGet(() -> plan.waitUntil(false, "the size is known"));
            case RUN_ONCE -> plan.runOnce("size", text, new Resize(size));
            case RUN_ONCE_AND_FORGET -> size > 2 ? plan.forget("size") : plan.runOnce("size", text, new Resize(size));
            case RUN_ONCE_ON -> plan.apply(buildClaim(seen)).runOnceOn(mark(seen), text, new Resize(size));
            case APPLY_EXTERNAL -> plan.apply(QUEUE, queue, new Queue(size));
            case APPLY_WITH_PASSWORD ->
                plan.generate(GeneratedSecret.of(buildSecret(seen))
                                .password("password")
                                .renewable())
                        .applyWithPassword(
                                QUEUE,
                                queue,
                                new Queue(size),
                                seen.childMeta("login").getName(),
                                "password");
            case PRUNE_EXTERNAL -> plan.apply(QUEUE, queue + size, new Queue(1)).prune(QUEUE);
            case EVENTS_AND_REQUEUE ->
                plan.event("Resized", text).warningEvent("Large", text).requeueAfter(Duration.ofMinutes(10L * size));
        };
    }

    private static Plan<Status> follow(Plan<Status> plan, Rollout rollout) {
        return plan.apply(rollout).condition(rollout.readyCondition());
    }

    private static Plan<Status> replace(
            Observed<Spec, Status> seen, Plan<Status> plan, Function<V1ConfigMap, Plan<Status>> delete) {
        return findMap(seen)
                .map(map -> hasSize(map, seen.spec().size())
                        ? plan
                        : delete.apply(map).waitUntil(false, "the former map is gone"))
                .orElseGet(() -> plan.create(buildMap(seen, "map")));
    }

    private static Plan<Status> patchImage(Observed<Spec, Status> seen, Plan<Status> plan) {
        var container = Map.of("name", "app", "image", "app:" + seen.spec().size());
        var patch = Map.of("spec", Map.of("template", Map.of("spec", Map.of("containers", List.of(container)))));
        Optional<V1Deployment> live = seen.owned(V1Deployment.class).stream().findFirst();
        boolean serves = live.map(V1Deployment::getStatus)
                        .map(V1DeploymentStatus::getReadyReplicas)
                        .orElse(0)
                > 0;
        return live.map(web -> plan.patchItems(web, patch))
                .orElseGet(() -> plan.create(buildDeployment(seen)))
                .condition(Condition.ready(serves, "Checked", ""));
    }

    private static Plan<Status> applyPlainJob(Observed<Spec, Status> seen, Plan<Status> plan) {
        V1Job job = buildJob(seen, "job-" + seen.spec().size());
        String name = Objects.requireNonNull(job.getMetadata().getName());
        Optional<V1Job> live = seen.owned(V1Job.class, name);
        boolean done = seen.remembered("done").equals(Optional.of(name)); // a finished Job may be gone
        int failures = live.map(V1Job::getStatus).map(V1JobStatus::getFailed).orElse(0);
        String message = "failed pods of the Job " + name + ": " + failures;
        return plan.apply(job).remember("done", name).prune().condition(Condition.ready(done, "Checked", message));
    }

    private static Optional<V1ConfigMap> findMap(Observed<Spec, Status> seen) {
        return seen.owned(V1ConfigMap.class, seen.childMeta("map").getName());
    }

    private static boolean hasSize(V1ConfigMap map, int size) {
        return String.valueOf(size).equals(map.getData().get("size"));
    }

    private static V1ConfigMap buildMap(Observed<Spec, Status> seen, String suffix) {
        return new V1ConfigMap()
                .metadata(seen.childMeta(suffix))
                .putDataItem("size", String.valueOf(seen.spec().size()));
    }

    private static V1Secret buildSecret(Observed<Spec, Status> seen) {
        return new V1Secret().metadata(seen.childMeta("login"));
    }

    private static V1PersistentVolumeClaim buildClaim(Observed<Spec, Status> seen) {
        return Resources.persistentVolumeClaim(seen.childMeta("data"), "1Gi", null);
    }

    private static ClaimMark mark(Observed<Spec, Status> seen) {
        return ClaimMark.of(seen, "size", seen.childMeta("data").getName());
    }

    private static V1PodTemplateSpec buildPod(Observed<Spec, Status> seen, String restartPolicy) {
        var container = new V1Container().name("app").image("app:" + seen.spec().size());
        return new V1PodTemplateSpec()
                .spec(new V1PodSpec().restartPolicy(restartPolicy).addContainersItem(container));
    }

    private static V1Deployment buildDeployment(Observed<Spec, Status> seen) {
        return Resources.deployment(
                seen.childMeta("web"), Map.of("app", seen.meta().name()), 1, buildPod(seen, "Always"));
    }

    private static V1Job buildJob(Observed<Spec, Status> seen, String suffix) {
        return new V1Job().metadata(seen.childMeta(suffix)).spec(new V1JobSpec().template(buildPod(seen, "Never")));
    }
}
