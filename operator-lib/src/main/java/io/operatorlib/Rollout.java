package io.operatorlib;

import com.google.common.base.Suppliers;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.operatorlib.internal.cache.Children;
import io.operatorlib.internal.fields.OwnAnnotations;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.pods.Findings;
import io.operatorlib.internal.pods.HeldPods;
import io.operatorlib.internal.pods.JobOnClaims;
import io.operatorlib.internal.pods.JobRun;
import io.operatorlib.internal.pods.MarkedClaims;
import io.operatorlib.internal.pods.MemberPlanner;
import io.operatorlib.internal.pods.Revision;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.steps.Facts;
import io.operatorlib.internal.steps.Step;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of a Deployment, StatefulSet, DaemonSet or Job, with the cluster's progress towards that state.
 * Use a rollout to report {@code Ready} only when the new pods run, or to hold back later steps with
 * {@link Plan#applyAndWait}. A rollout is immutable.
 *
 * <pre>{@code
 * var server = Rollout.of(seen, deployment(seen));
 * return Plan.of(status).apply(server).condition(server.readyCondition());
 * }</pre>
 *
 * <p>Pods of an earlier spec never count as ready, not even in the reconcile that changes the spec. For that,
 * {@link Plan#apply(Rollout)} writes a hash of the spec into the workload's annotation {@code operatorlib.io/revision},
 * which restarts no pod.
 *
 * <p>A Job runs once for each change of its spec, or as {@link #oncePer} and {@link #onceOn} say. The former Job and its pods are deleted
 * first, even if they still run. The library {@linkplain Plan#remember remembers} a success, so deleting a successful
 * Job does not run it again. To retry a failed Job, delete it.
 */
public final class Rollout {
    /** The name of a Job becomes a label of its pods. */
    private static final int LONGEST_JOB_NAME = 63;

    private final Observed<?, ?> seen;
    private final KubernetesObject desired;
    private final String kind;
    private final ResourceKey key;
    private final Revision revision;
    private final boolean autoscaled;
    private final boolean replaceable;
    private final @Nullable Mark mark;
    private final MemberPlanner.@Nullable Decision members;
    private final Optional<? extends KubernetesObject> live;
    private final Supplier<WorkloadProgress> progress = Suppliers.memoize(this::observedProgress);

    /** The arguments of {@link #onceOn}. */
    private record Mark(MarkedClaims claims, String text) {}

    private Rollout(
            Observed<?, ?> seen,
            KubernetesObject desired,
            @Nullable Revision revision,
            boolean autoscaled,
            boolean replaceable,
            @Nullable Mark mark,
            MemberPlanner.@Nullable Decision members) {
        this.mark = mark;
        this.members = members;
        this.seen = seen;
        this.desired = desired;
        this.kind = BuiltInKinds.of(desired.getClass()).kind();
        this.autoscaled = autoscaled;
        this.replaceable = replaceable;
        V1ObjectMeta meta = desired.getMetadata();
        String name = Objects.requireNonNull(meta.getName());
        var wanted = new ResourceKey(
                Objects.requireNonNullElse(meta.getNamespace(), seen.meta().namespace()),
                desired instanceof V1Job && name.length() > LONGEST_JOB_NAME ? Remembered.hashed(name, name) : name);
        this.key = wanted;
        this.live = Observed.findNamed(seen.owned(desired.getClass()), wanted.name(), Children.Read.SUMMARY)
                .filter(child -> wanted.namespace().equals(child.getMetadata().getNamespace()))
                .findFirst();
        this.revision = revision == null ? Revision.ofWorkload(desired, live) : revision;
    }

    /**
     * Compares a desired workload with the observed one. The name of a Job is shortened if it exceeds 63 characters.
     *
     * @param workload a {@code V1Deployment}, {@code V1StatefulSet}, {@code V1DaemonSet} or {@code V1Job}
     * @throws IllegalArgumentException if it is none of these, if it has no owner reference to the resource, or if the
     *     controller does not {@linkplain Controller#owns own} its type
     */
    public static Rollout of(Observed<?, ?> seen, KubernetesObject workload) {
        V1ObjectMeta meta = Plan.built(workload).getMetadata();
        var owners = Objects.requireNonNullElse(meta.getOwnerReferences(), List.<V1OwnerReference>of());
        if (owners.stream().noneMatch(owner -> seen.meta().uid().equals(owner.getUid()))) {
            throw new IllegalArgumentException("the rollout of " + meta.getName()
                    + " can only be observed if the resource owns it: take its metadata from ownedMeta or childMeta");
        }
        return new Rollout(
                seen, dropRememberedValues(with(workload, meta), seen.meta()), null, false, false, null, null);
    }

    /** They are not written, so they must not change the revision. */
    private static KubernetesObject dropRememberedValues(KubernetesObject workload, Meta resource) {
        if (!OwnAnnotations.areVisibleIn(resource)) {
            return workload;
        }
        JsonObject json = Codec.SHARED.encodeObject(workload);
        return OwnAnnotations.removeCopies(json, resource) ? Codec.SHARED.decode(workload.getClass(), json) : workload;
    }

    /**
     * Leaves {@code spec.replicas} of a Deployment or StatefulSet to an autoscaler. The desired value counts only when the
     * workload is created, or after the operator itself has set it to 0. Otherwise an existing workload keeps its replicas.
     * The exception for 0 is needed because an autoscaler does not wake a workload without replicas.
     *
     * <p>A rollout whose workload has no {@code replicas} also keeps the number that it finds, without this call.
     */
    public Rollout autoscaled() {
        require("autoscaled", "Deployment", "StatefulSet");
        if (members != null) {
            throw new IllegalStateException("an autoscaler would remove members of " + this
                    + " without a drain: let it scale your resource, through the scale subresource");
        }
        return new Rollout(seen, desired, revision, true, replaceable, null, null);
    }

    /**
     * Replaces a StatefulSet if an immutable field has to change, such as {@code volumeClaimTemplates}. Its pods and claims
     * stay as they are, and the new StatefulSet adopts the pods. Nothing is deleted if the selector would change, or if the API
     * server refuses a dry run of the new StatefulSet, because the pods could then be left without a StatefulSet. Nor is it if a claim
     * template would be dropped or renamed after a pod has got its volume, because the pods would lose that data. If you mean that, let the plan
     * {@linkplain Plan#delete delete} the StatefulSet with {@link DeletionPropagation#ORPHAN}.
     *
     * <p>During the replacement, {@code Reconciled} has the reason {@code Replacing}. Afterwards the library enlarges the claims that
     * request less than their template. The condition {@code WorkloadsUpToDate} names pods and claims that lack the change, such as claims that
     * would have to shrink, or whose StorageClass allows no expansion.
     *
     * <p>The new StatefulSet has the library's spelling of quantities. If the former one had another, such as {@code 1536Mi} for
     * {@code 1610612736}, its pods restart once.
     */
    public Rollout replaceable() {
        require("replaceable", "StatefulSet");
        return new Rollout(seen, desired, revision, autoscaled, true, null, members);
    }

    Rollout withMembers(MemberPlanner.Decision decision) {
        return new Rollout(seen, desired, revision, autoscaled, replaceable, null, decision);
    }

    /**
     * Runs a Job again only when this string changes, rather than at each change of the Job's spec. The resource remembers the success.
     * If the Job's result is on a volume, as that of an import, use {@link #onceOn}.
     *
     * <p>The last success counts until the Job of another string succeeds. So if a user mistypes the string and then
     * reverts the edit, the work is not repeated. A failed Job also runs again when its spec changes.
     */
    public Rollout oncePer(String input) {
        require("oncePer", "Job");
        return new Rollout(seen, desired, Revision.ofText(input), autoscaled, replaceable, null, null);
    }

    /**
     * As {@link #oncePer}, for a Job whose result is on a volume: the claim remembers the success. The Job runs when the claim exists
     * and its mark has another value. For an import, pass the name of the source, so that a new image does not repeat the import.
     *
     * <p>A new release of your operator can replace {@code oncePer(text)} by this call. If the Job keeps its name and its text, neither
     * the upgrade nor its rollback runs the Job again.
     *
     * @param text 1 to 4,096 characters, which every reader of the claim can see
     */
    public Rollout onceOn(ClaimMark claim, String text) {
        require("onceOn", "Job");
        var wanted = new Mark(claim.claims(), claim.claims().checkText(text));
        return new Rollout(seen, desired, Revision.ofText(text), autoscaled, replaceable, wanted, null);
    }

    private void require(String method, String... kinds) {
        if (!List.of(kinds).contains(kind)) {
            throw new IllegalStateException(method + " is for a " + String.join(" or ", kinds) + ", not for " + this);
        }
    }

    /**
     * Tells whether all pods have the desired spec and are available, and former pods have stopped; for a Job, whether it has succeeded.
     * If a StatefulSet has a partition, the pods below the partition may keep their former spec.
     */
    public boolean complete() {
        return progress.get().complete() && findAwaitedMembers().isEmpty();
    }

    private Optional<String> findAwaitedMembers() {
        return members == null ? Optional.empty() : members.awaited();
    }

    /** Tells whether the Job has failed for good, or the Deployment has exceeded its progress deadline. */
    public boolean failed() {
        return progress.get().state() == WorkloadProgress.State.FAILED;
    }

    /** The condition {@code Ready}, with the reason {@code RolledOut}, {@code RollingOut} or {@code RolloutFailed}; for {@link Members} without an answer, {@code MembersUnknown}. */
    public Condition readyCondition() {
        WorkloadProgress now = findAwaitedMembers()
                .map(what -> WorkloadProgress.underWay(
                        "waiting until " + what + "; " + progress.get().message()))
                .orElseGet(progress);
        String message = this + ": " + now.message();
        if (now.complete() && members != null && members.unanswered().isPresent()) {
            return Condition.unknown(
                    Condition.READY,
                    "MembersUnknown",
                    message + ", but " + members.unanswered().get());
        }
        return switch (now.state()) {
            case COMPLETE -> Condition.ready(true, "RolledOut", message);
            case UNDER_WAY -> Condition.ready(false, "RollingOut", message);
            case FAILED -> Condition.ready(false, "RolloutFailed", message);
        };
    }

    /**
     * The condition {@code Ready} for several rollouts. It is that of the first rollout that is not complete, or else of the last one.
     *
     * <pre>{@code
     * plan.condition(Rollout.allReady(database, migration, web))
     * }</pre>
     */
    public static Condition allReady(Rollout first, Rollout... others) {
        return Stream.of(others)
                .reduce(first, (earlier, later) -> earlier.complete() ? later : earlier)
                .readyCondition();
    }

    /**
     * The workload as {@link Plan#apply(Rollout)} writes it. A unit test can give it a status, and observe it.
     *
     * <p>A Job gets further annotations in the plan, without which a cleanup replaces the Job. So in a unit test, take a Job from the plan, with
     * {@code PlannedSteps.objects}.
     */
    public KubernetesObject desired() {
        var meta = Codec.SHARED.copyModel(V1ObjectMeta.class, desired.getMetadata());
        var annotations = new TreeMap<>(annotations(desired));
        annotations.put(Revision.ANNOTATION, revision.written());
        if (hasBeenComplete()) {
            var labels = new TreeMap<>(Objects.requireNonNullElse(meta.getLabels(), Map.<String, String>of()));
            labels.put(Revision.COMPLETED, completedLabel());
            meta.labels(labels);
        }
        return with(desired, meta.namespace(key.namespace()).name(key.name()).annotations(annotations));
    }

    private boolean hasBeenComplete() {
        return !(desired instanceof V1Job)
                && (progress.get().complete()
                        || live.filter(revision::wasCompleteIn).isPresent());
    }

    private WorkloadProgress observedProgress() {
        if (desired instanceof V1Job) {
            return mark == null ? jobRun().progress() : jobOn(mark).decide().progress();
        }
        return live.filter(workload -> revision.isIn(workload, desired))
                .map(workload -> WorkloadProgress.of(kind, workload).with(findings(), autoscaled))
                .orElse(WorkloadProgress.NOT_BEGUN);
    }

    private Findings findings() {
        return live.map(workload -> workload.getMetadata().getUid())
                .flatMap(uid -> seen.inspection().map(inspection -> inspection.of(uid)))
                .orElse(Findings.NONE);
    }

    private JobRun jobRun() {
        return new JobRun(seen, topic -> seen.keyOf(topic, key), (V1Job) desired(), revision, live);
    }

    private JobOnClaims jobOn(Mark wanted) {
        return new JobOnClaims(jobRun(), wanted.claims(), wanted.text());
    }

    /** @param awaited whether all later steps wait for the rollout */
    <T> Plan<T> addTo(Plan<T> plan, boolean awaited) {
        if (desired instanceof V1StatefulSet) {
            plan = plan.independently(this.<T>planMembers()).independently(this.<T>planEnlargements());
        }
        Plan<T> own = addSteps(Plan.withoutStatus());
        for (Plan.Note warning : own.events()) {
            plan = plan.warningEvent(warning.reason(), warning.message());
        }
        var workload =
                with(desired, new V1ObjectMeta().namespace(key.namespace()).name(key.name()));
        return plan.then(new Step.RollOut(
                workload,
                own.steps(),
                complete() || (!awaited && hasBeenComplete()),
                findAwaitedMembers()
                        .map(what -> "waiting until " + what)
                        .orElse(progress.get().message()),
                awaited,
                findFacts()));
    }

    private <T> Plan<T> planMembers() {
        if (members == null) {
            return Plan.withoutStatus();
        }
        Plan<T> plan = members.work().withoutReports();
        String awaited = members.awaited().orElse("");
        if (members.needsUser()) {
            plan = plan.warningEvent(Findings.NEEDS_ACTION, this + ": waiting until " + awaited);
        }
        return awaited.isEmpty() ? plan : plan.waitUntil(false, awaited);
    }

    /** An enlargement cannot be taken back, so none is made for a template that the user has corrected since. */
    private <T> Plan<T> planEnlargements() {
        List<Step> patches = live.filter(set -> revision.isIn(set, desired)).isPresent()
                ? findings().enlargements()
                : List.of();
        return Plan.<T>withoutStatus().replace(null, patches);
    }

    private Facts findFacts() {
        if (mark != null) {
            return new Facts(
                    mark.claims().describeMarks(), jobOn(mark).planFacts().steps());
        }
        return hasBeenComplete()
                ? new Facts(
                        List.of(),
                        Plan.withoutStatus()
                                .label(live.orElseThrow(), Revision.COMPLETED, completedLabel())
                                .steps())
                : Facts.NONE;
    }

    private String completedLabel() {
        return Revision.formatCompleted(revision.written(), live.orElseThrow());
    }

    private <T> Plan<T> addSteps(Plan<T> plan) {
        for (String need : progress.get().needs()) {
            plan = plan.warningEvent(Findings.NEEDS_ACTION, this + ": " + need);
        }
        if (mark != null) {
            for (Step step : jobOn(mark).decide().plan().steps()) {
                plan = plan.then(step);
            }
            return plan;
        }
        if (desired instanceof V1Job) {
            return jobRun().addTo(plan);
        }
        for (JsonObject pod : findings().held()) {
            plan = plan.then(HeldPods.release(pod, seen.meta().uid()));
        }
        boolean keepsReplicas = autoscaled
                || (replicas(desired).isEmpty()
                        && live.flatMap(Rollout::replicas).orElse(1) > 1);
        return keepsReplicas || replaceable
                ? plan.then(new Step.ApplyWorkload(desired(), keepsReplicas, replaceable))
                : plan.apply(desired());
    }

    private static Optional<Integer> replicas(KubernetesObject workload) {
        if (workload instanceof V1StatefulSet set) {
            return Optional.ofNullable(set.getSpec()).map(V1StatefulSetSpec::getReplicas);
        }
        return workload instanceof V1Deployment deployment
                ? Optional.ofNullable(deployment.getSpec()).map(V1DeploymentSpec::getReplicas)
                : Optional.empty();
    }

    private static Map<String, String> annotations(KubernetesObject object) {
        return Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
    }

    private static KubernetesObject with(KubernetesObject workload, V1ObjectMeta meta) {
        if (workload instanceof V1Deployment deployment) {
            return new V1Deployment().metadata(meta).spec(deployment.getSpec());
        }
        if (workload instanceof V1StatefulSet set) {
            return new V1StatefulSet().metadata(meta).spec(set.getSpec());
        }
        if (workload instanceof V1DaemonSet set) {
            return new V1DaemonSet().metadata(meta).spec(set.getSpec());
        }
        if (workload instanceof V1Job job) {
            return new V1Job().metadata(meta).spec(job.getSpec());
        }
        throw new IllegalArgumentException(
                "a rollout is of a V1Deployment, V1StatefulSet, V1DaemonSet or V1Job, not of a "
                        + workload.getClass().getSimpleName() + ": apply that directly");
    }

    @Override
    public String toString() {
        return kind + " " + key.name();
    }
}
