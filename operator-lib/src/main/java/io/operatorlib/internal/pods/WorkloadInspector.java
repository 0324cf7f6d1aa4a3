package io.operatorlib.internal.pods;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Children;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.pods.Findings.Finding;
import io.operatorlib.internal.pods.Findings.Issue;
import io.operatorlib.internal.queue.Backoff;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Adds the {@link Findings} about a resource's workloads to its observation.
 *
 * <p><b>Flow.</b> Pods and claims are not cached. They are read once for each version of a workload, and again at growing
 * intervals while something is found.
 *
 * <p><b>Limits.</b> A controller that uses no rollout sends no request. One entry for each inspected workload.
 */
public final class WorkloadInspector {

    private static final String CONDITION = "WorkloadsUpToDate";
    private static final List<Class<? extends KubernetesObject>> TYPES =
            List.of(V1Deployment.class, V1StatefulSet.class, V1DaemonSet.class);

    /** Most pods stop within seconds, whereas a claim may wait for its user for days. */
    private static final Backoff AGAIN = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    private final List<Class<? extends KubernetesObject>> owned;
    private final KubeClient client;
    private final Scheduler scheduler;
    private final PodAccess access;
    private final boolean custom;
    private final String condition;
    private final Map<ResourceKey, Map<String, Entry>> resources = new ConcurrentHashMap<>();

    /** Whether the reconciler judges workloads that were not applied as rollouts. */
    private volatile boolean unannotated;

    private record Entry(String version, int times, Findings findings) {}

    /** @param number counts the controllers of the kind, which would overwrite a common condition endlessly */
    public WorkloadInspector(Declarations<?, ?> controller, int number, KubeClient client, Scheduler scheduler) {
        this.condition = number == 1 ? CONDITION : CONDITION + number;
        this.owned = TYPES.stream()
                .filter(type -> controller.owned().stream()
                        .anyMatch(selection -> selection.seenAs().equals(type)))
                .toList();
        this.client = client;
        this.scheduler = scheduler;
        this.access = new PodAccess(client, scheduler);
        this.custom = BuiltInKinds.known(KindRef.of(controller.kind())).isEmpty();
    }

    /**
     * Completes an observation that has its owned objects.
     *
     * @param again asks for another reconcile after a time
     */
    public void addTo(Observed.Builder<?, ?> observation, Consumer<Duration> again) {
        if (owned.isEmpty()) {
            return;
        }
        Observed<?, ?> seen = observation.build();
        Map<String, Entry> before = resources.getOrDefault(seen.meta().key(), Map.of());
        var now = new LinkedHashMap<String, Entry>();
        for (Class<? extends KubernetesObject> type : owned) {
            for (KubernetesObject workload : findCandidates(seen.owned(type))) {
                if (unannotated || Revision.of(workload).isPresent()) {
                    String uid = Objects.toString(workload.getMetadata().getUid());
                    now.put(uid, refresh(workload, before.get(uid)));
                }
            }
        }
        resources.compute(seen.meta().key(), (_, _) -> now.isEmpty() ? null : now);
        now.values().stream()
                .filter(entry -> entry.findings().pending())
                .forEach(entry -> again.accept(AGAIN.delay(entry.times())));
        Inspection inspection = uid -> {
            Entry entry = now.get(uid);
            if (entry != null) {
                return entry.findings();
            }
            unannotated = true;
            again.accept(AGAIN.delay(1));
            return Findings.of(List.of(new Finding(Issue.FORMER_POD, "the pods have not been read yet")));
        };
        observation.owned(Inspection.class, List.of(inspection));
    }

    private <W> List<W> findCandidates(List<W> all) {
        return all instanceof Children<W> children
                ? children.read(
                        child -> unannotated || WorkloadSummary.of(child).rollout(), Children.Read.SUMMARY)
                : all;
    }

    private Entry refresh(KubernetesObject workload, @Nullable Entry last) {
        String version = Objects.toString(workload.getMetadata().getResourceVersion());
        if (last == null || !last.version().equals(version)) {
            return new Entry(version, 1, inspect(workload));
        }
        return last.findings().equals(Findings.NONE) ? last : new Entry(version, last.times() + 1, inspect(workload));
    }

    private Findings inspect(KubernetesObject model) {
        KindRef kind = BuiltInKinds.of(model.getClass());
        WorkloadProgress counted = WorkloadProgress.of(kind.kind(), model);
        if (model instanceof V1StatefulSet && !counted.equals(WorkloadProgress.NOT_BEGUN)) {
            return inspectSet(Codec.SHARED.encodeObject(model), counted.complete());
        }
        if (!counted.complete()) {
            return Findings.NONE;
        }
        JsonObject workload = Codec.SHARED.encodeObject(model);
        return Findings.of(access.list(workload)
                .map(pods -> PodChecks.findStopping(workload, pods))
                .orElseGet(() -> estimateStopping(kind, workload)));
    }

    private Findings inspectSet(JsonObject set, boolean complete) {
        Optional<List<JsonObject>> pods = access.list(set);
        var found = new ArrayList<>(pods.map(all -> PodChecks.findStuck(set, all))
                .orElseGet(() -> List.of(unknownPods(PodChecks.describeUnknown(set)))));
        List<JsonObject> held = pods.orElse(List.of()).stream()
                .filter(pod -> HeldPods.isAdopted(pod, set))
                .toList();
        // only a replacement changes the templates, and the pods that it leaves may be down because their volumes are
        // full
        boolean mayDiffer =
                complete || !held.isEmpty() || pods.orElse(List.of()).stream().anyMatch(pod -> isOlder(pod, set));
        Findings claims = mayDiffer && !PodChecks.templates(set).isEmpty()
                ? new ClaimChecks(client, access).inspect(set)
                : Findings.NONE;
        found.addAll(claims.all());
        return new Findings(found, held, claims.enlargements());
    }

    /** The timestamps have one format, in which their texts have the order of the times. */
    private static boolean isOlder(JsonObject pod, JsonObject set) {
        return Json.text(pod, "metadata", "creationTimestamp")
                        .compareTo(Json.text(set, "metadata", "creationTimestamp"))
                < 0;
    }

    /** Uses the count of terminating pods, which older clusters lack. There, the last pods get their grace period. */
    private List<Finding> estimateStopping(KindRef kind, JsonObject workload) {
        boolean stopped = WorkloadProgress.replicas(workload) == 0;
        long terminating = Json.number(-1, workload, "status", "terminatingReplicas");
        if (terminating >= 0) {
            return terminating == 0
                    ? List.of()
                    : List.of(new Finding(Issue.FORMER_POD, "former pods are still running: " + terminating));
        }
        if (stopped && Json.number(0, workload, "metadata", "generation") > 1) {
            long grace = Json.number(0, workload, "spec", "template", "spec", "terminationGracePeriodSeconds");
            // the cache drops the entry with the time at which the controller has counted the pods
            boolean recent = client.find(kind, Json.key(workload)).stream()
                    .flatMap(whole -> ManagedFields.entries(whole).stream())
                    .map(entry -> Json.text(entry, "time"))
                    .anyMatch(time -> !time.isEmpty()
                            && Duration.between(Instant.parse(time), scheduler.now())
                                            .toSeconds()
                                    <= grace);
            if (recent) {
                return List.of(
                        new Finding(Issue.FORMER_POD, "waiting for the grace period of former pods"), unknownPods(""));
            }
        }
        return List.of(unknownPods(""));
    }

    private static Finding unknownPods(String advice) {
        return new Finding(
                Issue.UNKNOWN_PODS, "the pods are not checked, because the operator may not list pods" + advice);
    }

    /**
     * Repeats in a condition what the rollouts of a plan need, because {@code Ready} is about one child at most. Only a plan with a
     * status gets it: another one would not remove it again.
     */
    public <T> Plan<T> report(ResourceKey resource, Plan<T> plan) {
        if (plan.status() == null || !custom || (plan.events().isEmpty() && !resources.containsKey(resource))) {
            return plan;
        }
        List<String> needs = plan.events().stream()
                .filter(event -> event.reason().equals(Findings.NEEDS_ACTION))
                .map(Plan.Note::message)
                .toList();
        if (!needs.isEmpty()) {
            return plan.condition(Condition.of(condition, false, Findings.NEEDS_ACTION, String.join("; ", needs)));
        }
        return resources.getOrDefault(resource, Map.of()).values().stream()
                .flatMap(entry -> entry.findings().messages(Issue.UNKNOWN_CLAIMS).stream())
                .findFirst()
                .map(message -> plan.condition(Condition.unknown(condition, "Forbidden", message)))
                .orElse(plan);
    }

    public void forget(ResourceKey resource) {
        resources.remove(resource);
    }
}
