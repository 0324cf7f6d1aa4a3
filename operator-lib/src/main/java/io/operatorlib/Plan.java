package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.steps.ApplyGroups;
import io.operatorlib.internal.steps.PlanTree;
import io.operatorlib.internal.steps.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link Reconciler}: the writes to make, the status, conditions and Events to report, and when to
 * reconcile again. An immutable value: each method returns a new plan.
 *
 * <pre>{@code
 * return Plan.of(new SiteStatus(ready))
 *         .apply(deployment(seen))
 *         .apply(service(seen))
 *         .condition(Condition.ready(ready > 0, "Serving", "ready replicas: " + ready));
 * }</pre>
 *
 * <p>Building a plan changes nothing in the cluster. Each call such as {@code apply} adds a step. After your reconciler
 * has returned, the library carries out the steps in order, and then writes the status:
 *
 * <ul>
 *   <li>If a step fails, the library skips the later steps, and reconciles again after a delay.
 *   <li>{@link #applyAndWait} and {@link #waitUntil} stop the plan while they wait, for example for a database.
 *   <li>If you {@code apply} a {@link Rollout} or a Job that is not complete yet, later steps still apply, create and
 *       generate objects, because the pods may need those objects. The plan stops before the next step that cannot be
 *       taken back, such as {@code run}, {@code patch}, {@code delete}, {@code prune} or {@code remember}.
 *   <li>Put optional steps into {@link #independently(UnaryOperator)}. If such a step fails or waits, the rest of the
 *       plan still runs, up to a {@link #prune()} or a {@link #remember}.
 *   <li>A true {@linkplain #condition condition} or a Normal {@linkplain #event Event} after a step is not reported if that step fails.
 * </ul>
 *
 * <p>Two plans are equal if they have equal steps and reports, and if their true conditions and Normal Events stand after the same steps.
 */
public final class Plan<T> {
    private final @Nullable T status;
    private final List<Step> steps;
    private final List<Condition> conditions;
    private final List<Note> notes;
    private final Optional<Duration> requeueAfter;

    private Plan(
            @Nullable T status,
            List<Step> steps,
            List<Condition> conditions,
            List<Note> notes,
            Optional<Duration> requeueAfter) {
        this.status = status;
        this.steps = List.copyOf(steps);
        this.conditions = List.copyOf(conditions);
        this.notes = List.copyOf(notes);
        this.requeueAfter = requeueAfter;
    }

    /**
     * A Kubernetes Event.
     *
     * @param warning whether its type is Warning rather than Normal
     * @param reason one word in CamelCase
     */
    public record Note(boolean warning, String reason, String message) {}

    /**
     * Begins a plan that reports this status. A plan is immutable, so use the result of each further call: a line with
     * only {@code plan.apply(service);} has no effect.
     */
    public static <T> Plan<T> of(T status) {
        return new Plan<>(status, List.of(), List.of(), List.of(), Optional.empty());
    }

    /**
     * Begins an empty plan, which leaves the fields of the status as they are. Use it if you have nothing new to
     * report, for a cleanup, or for a part that you join with {@link #and}. You can still add steps and conditions.
     */
    public static <T> Plan<T> withoutStatus() {
        return new Plan<>(null, List.of(), List.of(), List.of(), Optional.empty());
    }

    /**
     * Creates an object that must not exist yet.
     *
     * @throws IllegalArgumentException if the object was read from the API rather than built
     */
    public Plan<T> create(KubernetesObject object) {
        return then(new Step.Create(built(object)));
    }

    /**
     * Asks the API server whether it would {@linkplain #create create} an object, and stores nothing. Use it before you
     * delete the object's predecessor, so that a refusal stops the plan while the predecessor still runs:
     *
     * <pre>{@code
     * return plan.dryRun(desiredPod).delete(outdatedPod);
     * }</pre>
     *
     * <p>The predecessor still holds the name and its share of the quota, so a taken name and an exceeded quota count
     * as accepted. Any other refusal fails the step; see {@link Outcome.Failed#dryRun()}.
     *
     * @throws IllegalArgumentException if the object was read from the API rather than built
     */
    public Plan<T> dryRun(KubernetesObject object) {
        return then(new Step.DryRun(built(object), /* withinQuota= */ false));
    }

    /**
     * Like {@link #dryRun}, for an object that has no predecessor: an exceeded quota fails the step, too. It finds out, for example,
     * why a Job gets no pod.
     *
     * @throws IllegalArgumentException if the object was read from the API rather than built
     */
    public Plan<T> dryRunWithinQuota(KubernetesObject object) {
        return then(new Step.DryRun(built(object), /* withinQuota= */ true));
    }

    /**
     * Creates or updates an object by server-side apply. Build the object anew in each plan, with only the fields that
     * you care about. The library sends no request if the live object already matches.
     *
     * <p>If you leave out a field that you have applied before, the field is removed. Fields that other clients have
     * set stay. The first apply also removes the fields that the operator has created or patched before, except the
     * keys of a Secret.
     *
     * <p>A Job runs once for its spec. The resource remembers the success, so a deleted Job does not run again, unless a plan has
     * {@linkplain #delete(KubernetesObject) deleted} or pruned it. To ask whether the Job has succeeded, use a {@link Rollout}.
     *
     * <p>The step fails if the name is taken: if another resource of this kind owns the object, or if you would add an
     * owner to an object that something else controls. To adopt another client's object that has no owner, see
     * {@link ControllerOptions#adoptOwnerless(Class)}.
     *
     * <p>An apply also removes defaults that no longer fit, such as the {@code rollingUpdate} of a Deployment that you change to {@code Recreate},
     * or the default entries of a custom resource's list once you set that list. A field that you patch after the first apply stays until you
     * patch it to null, so a plan can apply an object and then label it. A finalizer stays unless an apply of yours has set it. In a custom
     * resource, a set or keyed list that you have applied as {@code []} stays too, because Kubernetes records no manager for it.
     *
     * <p>{@code 1536Mi} and {@code 1610612736} are the same amount, but a StatefulSet replaces its pods if one becomes the other. The library
     * writes {@code 1.5Gi} in the second form, and kubectl and fabric8 lead to the first. So for the requests, limits and volume sizes of built-in
     * kinds, an apply keeps the spelling that the cluster has while the amount is the same.
     *
     * <p>If you apply a plain Job, and its success is missing from {@link Observed#owned(Class)} because the Job is gone, a plan that has looked
     * for it there may lack objects. Pruning then deletes nothing, and fails with {@code PlanNotStable}.
     *
     * @throws IllegalArgumentException if the object was read from the API rather than built: fields that its class
     *     does not know would be removed
     */
    public Plan<T> apply(KubernetesObject object) {
        return then(new Step.Apply(built(object)));
    }

    /**
     * Applies a Deployment, StatefulSet or DaemonSet, or runs a Job. The step is done once the rollout has been
     * {@linkplain Rollout#complete complete} with this spec, even if a pod fails later. Later objects are applied meanwhile; {@link #applyAndWait} holds them back.
     */
    public Plan<T> apply(Rollout rollout) {
        return rollout.addTo(this, /* awaited= */ false);
    }

    /**
     * Creates or updates an object in an external system that the controller {@linkplain Controller#manages manages}. The plan stops
     * after this step until a listing shows the object as wanted. Only directly following applies of the same kind do not wait for that.
     */
    public <D> Plan<T> apply(ExternalKind<D> kind, String name, D wanted) {
        return then(new Step.ApplyExternal(kind, name, wanted, Optional.empty()));
    }

    /**
     * As {@link #apply(ExternalKind, String, Object)}, for an object with a password that cannot be read back. The password is set after
     * each creation of the object, and whenever it has changed. The step waits until the Secret has the key.
     *
     * @param secret the name of a Secret that the resource owns, {@linkplain #generate generates} or references
     */
    public <D> Plan<T> applyWithPassword(ExternalKind<D> kind, String name, D wanted, String secret, String key) {
        return then(
                new Step.ApplyExternal(kind, name, wanted, Optional.of(new Step.ApplyExternal.Password(secret, key))));
    }

    /**
     * Applies a rollout, and stops the plan here until the rollout is complete.
     *
     * <pre>{@code
     * return Plan.of(status).applyAndWait(database).applyAndWait(migration).apply(web).prune();
     * }</pre>
     */
    public Plan<T> applyAndWait(Rollout rollout) {
        return rollout.addTo(this, /* awaited= */ true);
    }

    /**
     * Stops the plan here unless {@code ready} is true. The objects of the later steps stay as they are, and a
     * {@linkplain Controller#cleanup cleanup} keeps its finalizer. The next plan is made when something observed changes, or after
     * {@link #requeueAfter}.
     *
     * <pre>{@code
     * return plan.waitUntil(queue.isEmpty(), "the queue is empty").run(new DeleteQueue(name));
     * }</pre>
     *
     * @param what completes the message "waiting until …" in the condition {@code Reconciled}
     */
    public Plan<T> waitUntil(boolean ready, String what) {
        return then(new Step.Wait(ready, Objects.requireNonNull(what)));
    }

    /**
     * Creates a Secret with random values, such as a password, unless the Secret exists. Keep this step in every plan.
     *
     * <p>A new password could lock an application out of its data. So if anything but a plan deletes the Secret, the
     * step fails with the reason {@code SecretLost}, unless the Secret is {@link GeneratedSecret#renewable}.
     *
     * <p>The step also fails with {@code SecretLost} before it draws values for a new Secret, if it finds older claims whose data may need other
     * values. That check needs the permission to get claims, which the generated roles have for a controller that owns Secrets and
     * servers. Without it, the Secret gets its values, and the log says "new values may not match existing data".
     */
    public Plan<T> generate(GeneratedSecret secret) {
        return then(new Step.Generate(secret));
    }

    /**
     * Stores a value in an annotation of the resource, once the steps before have succeeded, also the independent parts of its sequence. Every later observation has it in
     * {@link Observed#remembered}, also after a crash, a {@code kubectl replace} or a restore. It stays until
     * a plan changes or {@linkplain #forget forgets} it.
     *
     * <pre>{@code
     * return plan.remember("first-image", seen.remembered("first-image").orElse(seen.spec().image()));
     * }</pre>
     *
     * <p>If the kind is not one of the operator's CRDs, declare the verb {@code patch}:
     * {@link ControllerOptions#plansMay(ObjectKind, String...)}.
     *
     * @param key at most 63 letters, digits, {@code -}, {@code _} and {@code .}
     * @param value at most 4,096 characters, which every reader of the resource can see
     */
    public Plan<T> remember(String key, String value) {
        return then(new Step.Remember(key, Objects.requireNonNull(value)));
    }

    /** Removes a {@linkplain #remember remembered} value. */
    public Plan<T> forget(String key) {
        return then(new Step.Remember(key, null));
    }

    /**
     * Deletes the owned objects that the controller has applied before, and that no step of this plan names. The step waits until all
     * steps before it are done, also those of independent parts, and until nothing is {@linkplain Observed#unknown unknown}. It also waits for the
     * answer of each poll whose state your reconciler has read, because the plan may lack the objects that you build from that answer.
     *
     * <p>Volume claims, volumes, namespaces and custom resources stay: they may hold data, so only
     * {@link #prune(Class)} and {@link #prune(ObjectKind)} delete them.
     *
     * <p>Keep a finished Job in the plan. If you leave it out as soon as it has succeeded, the next plan finds neither the Job nor its record, and
     * has the Job again. The library refuses that step with {@code PlanNotStable}. It notices this only after a pruning, so the Job runs once more
     * after each start of the operator.
     *
     * <p>After a restore from a backup, children may lack their owner references. The library first adopts such a child and shows it to your
     * reconciler, so that your plan can keep it. Only then can the child be pruned.
     */
    public Plan<T> prune() {
        return then(new Step.Prune(null));
    }

    /** As {@link #prune()}, for the objects of one built-in kind, which may also be that of volume claims. */
    public Plan<T> prune(Class<? extends KubernetesObject> type) {
        KindRef kind = BuiltInKinds.of(type);
        return prune(UntypedKind.of(kind.apiVersion(), kind.kind()));
    }

    /** As {@link #prune(Class)}, for any kind. */
    public Plan<T> prune(ObjectKind<?> kind) {
        return then(new Step.Prune(Objects.requireNonNull(kind)));
    }

    /**
     * Deletes the resource's external objects of a kind that no step of this plan applies, and waits until they are gone. They may hold
     * data, so {@link #prune()} leaves them alone. Nothing is deleted until all earlier steps are done, and all polls have answered.
     */
    public Plan<T> prune(ExternalKind<?> kind) {
        return then(new Step.PruneExternal(Objects.requireNonNull(kind)));
    }

    /**
     * Protects a child from {@linkplain #prune() pruning} without applying it, for example while its part of the spec
     * is invalid. The argument needs only the child's kind, namespace and name.
     */
    public Plan<T> keep(KubernetesObject object) {
        return then(new Step.Keep(object));
    }

    /** Changes an observed object by a JSON merge patch; a null value removes a field. */
    public Plan<T> patch(KubernetesObject observed, Map<String, ?> patch) {
        return then(new Step.Patch(target(observed), patch, /* mergesItems= */ false));
    }

    /**
     * Changes an observed object by a merge patch in which lists of items with names are merged by their names. This changes
     * the image of one container and keeps everything else of the pod:
     *
     * <pre>{@code
     * plan.patchItems(pod, Map.of("spec", Map.of("containers", List.of(Map.of("name", "app", "image", "app:2")))));
     * }</pre>
     *
     * <p>Several items can share a name, as two mounts of one volume do. That is the case if the object's list has the name twice, or if the
     * patch gives the name two values of {@code mountPath}, {@code kind} or {@code namespace}. An item of the patch then changes the last item
     * that agrees with it in these fields and in {@code port}, as far as it sets them. If there is none, it is appended. So to mount a volume
     * a second time, list both mounts.
     */
    public Plan<T> patchItems(KubernetesObject observed, Map<String, ?> patch) {
        return then(new Step.Patch(target(observed), patch, /* mergesItems= */ true));
    }

    /** Sets a label of an observed object, or removes it if the value is null. */
    public Plan<T> label(KubernetesObject observed, String name, @Nullable String value) {
        var labels = observed.getMetadata().getLabels();
        if (Objects.equals(labels == null ? null : labels.get(name), value)) {
            return this;
        }
        var label = new HashMap<String, Object>();
        label.put(name, value);
        return patch(observed, Map.of("metadata", Map.of("labels", label)));
    }

    /**
     * Deletes an observed object, but not another one that has taken its name since. Kubernetes then deletes the objects that
     * it owns, such as the pods of a Job. A Secret that a user has supplied for {@link #generate} stays, with a Warning Event.
     *
     * <p>The deletion of a claim, a StatefulSet or another object that may hold data waits for the polls whose state your function has read, as {@link #prune()} does.
     */
    public Plan<T> delete(KubernetesObject observed) {
        return delete(observed, DeletionPropagation.BACKGROUND);
    }

    /** Deletes an observed object, unless it has changed since it was observed. */
    public Plan<T> deleteUnchanged(KubernetesObject observed) {
        return then(new Step.Delete(
                target(observed),
                Objects.requireNonNull(observed.getMetadata()).getResourceVersion(),
                null,
                DeletionPropagation.BACKGROUND));
    }

    /** Deletes an observed object with this grace period. */
    public Plan<T> delete(KubernetesObject observed, Duration grace) {
        return then(new Step.Delete(target(observed), null, grace, DeletionPropagation.BACKGROUND));
    }

    /** Deletes an observed object, and chooses what happens to the objects that it owns. */
    public Plan<T> delete(KubernetesObject observed, DeletionPropagation propagation) {
        return then(new Step.Delete(target(observed), null, null, Objects.requireNonNull(propagation)));
    }

    /**
     * Runs an action on an external system. The {@link ActionHandler} of its type carries it out; see {@link
     * Controller#handles}.
     *
     * <p>If the controller polls, the library skips an action that equals one that has just succeeded, until the effect has had time to show. It
     * stops skipping as soon as the state has changed and two polls agree on the new value, a later plan without this action has run a different
     * one, or the operator has restarted. If a finalizer cannot be removed, the actions of its cleanup are repeated with backoff.
     */
    public Plan<T> run(ExternalAction action) {
        return then(new Step.Perform(action, Optional.empty()));
    }

    /**
     * Runs an action and then {@linkplain #remember remembers} a value, unless the key has that value already. So the action runs again
     * when the value changes. It also runs again if the operator crashes before the value is stored.
     *
     * <pre>{@code
     * return plan.runOnce("welcomed", seen.spec().admin(), new SendWelcome(seen.spec().admin()));
     * }</pre>
     */
    public Plan<T> runOnce(String key, String value, ExternalAction action) {
        return then(new Step.Perform(
                Objects.requireNonNull(action), Optional.of(new Step.Remember(key, Objects.requireNonNull(value)))));
    }

    /**
     * Runs an action whose result is on a volume, and then sets the mark of the claim to a text, unless the mark has that text already.
     * The step waits until the claim exists. The action runs again if it fails, or if the operator crashes before the mark is stored.
     *
     * <pre>{@code
     * var admin = ClaimMark.of(seen, "admin", "data-shop-db-0");
     * return plan.applyAndWait(database).runOnceOn(admin, name, new CreateUser(name));
     * }</pre>
     *
     * <p>The key of the mark is also that of a {@link #runOnce} record, so a release can switch between the two without repeating the
     * action. No other step of the resource may use that key.
     *
     * @param text 1 to 4,096 characters, which every reader of the claim can see
     */
    public Plan<T> runOnceOn(ClaimMark claim, String text, ExternalAction action) {
        return then(claim.planAction(text, Objects.requireNonNull(action)));
    }

    Plan<T> then(Step step) {
        return new Plan<>(status, plus(steps, step), conditions, notes, requeueAfter);
    }

    /**
     * Joins another plan to this one, so that each part of a reconciler can make its own:
     *
     * <pre>{@code
     * return Plan.of(status).and(database(seen)).and(webServer(seen));
     * }</pre>
     *
     * <p>The steps of the other plan come after these. Its status, if it has one, and its conditions replace these. The
     * result has the Events of both, and the earlier time to reconcile again.
     */
    public Plan<T> and(Plan<? extends T> other) {
        var allConditions = new ArrayList<>(conditions);
        other.conditions.forEach(
                added -> allConditions.removeIf(own -> own.type().equals(added.type())));
        allConditions.addAll(other.conditions);
        return new Plan<>(
                other.status == null ? status : other.status,
                Stream.concat(steps.stream(), other.steps.stream()).toList(),
                allConditions,
                Stream.concat(notes.stream(), other.notes.stream()).distinct().toList(),
                Stream.concat(requeueAfter.stream(), other.requeueAfter.stream())
                        .min(Duration::compareTo));
    }

    /**
     * Adds a part that does not hold back the later steps if it fails or waits. A failure is still reported and retried. Only a later
     * {@link #prune()} and the end of a {@linkplain Controller#cleanup cleanup} wait for the part, and so do the values, conditions and Events
     * that follow it outside other independent parts.
     *
     * <pre>{@code
     * return Plan.of(status).independently(part -> part.apply(dashboard)).apply(server);
     * }</pre>
     *
     * @param part adds the steps to an empty plan
     */
    public Plan<T> independently(UnaryOperator<Plan<T>> part) {
        return independently(part.apply(withoutStatus()));
    }

    /** As {@link #independently(UnaryOperator)}, for a part that is a plan already. Its reports are joined as by {@link #and}. */
    public Plan<T> independently(Plan<? extends T> other) {
        List<Step> group = other.steps.isEmpty() ? List.of() : List.of(new Step.Independent(other.steps));
        return and(new Plan<T>(other.status, group, other.conditions, other.notes, other.requeueAfter));
    }

    /**
     * Sends the successive applies that the plan has so far at the same time, which saves round trips. Namespaces still come first,
     * bindings follow roles, and workloads and custom resources follow all other objects. Jobs, webhook configurations, admission policies,
     * APIServices, all other steps and independent parts keep their places.
     * If an apply fails, those beside it may succeed, and no later step runs.
     *
     * <pre>{@code
     * return Plan.of(status).apply(pages).apply(service).apply(server).together();
     * }</pre>
     */
    public Plan<T> together() {
        return new Plan<>(status, ApplyGroups.arrange(steps), conditions, notes, requeueAfter);
    }

    /**
     * Reports a condition in the status; replaces an earlier one of the same type.
     *
     * <p>A true condition tells that the steps before it have worked. If one of them has failed, or was left out because of a failure, the
     * stored condition stays as it is, with its generation. A step that only waits does not hold the condition back. So put a condition such as
     * {@code Degraded=True}, which tells what you have observed, before the steps. {@code Ready=True} becomes {@code Unknown} instead, wherever it stands.
     *
     * @throws IllegalArgumentException if the API server would refuse it, for example because its reason is a sentence
     */
    public Plan<T> condition(Condition condition) {
        condition.checked();
        var others = new ArrayList<>(conditions);
        others.removeIf(other -> other.type().equals(condition.type()));
        boolean claims =
                condition.status() == Condition.Status.TRUE && !condition.type().equals(Condition.READY);
        return new Plan<>(
                status,
                claims ? plus(steps, new Step.Report(condition)) : steps,
                plus(others, condition),
                notes,
                requeueAfter);
    }

    /**
     * Emits a Kubernetes Event of type {@code Normal} about the resource, if all steps before it are done. So put an Event that announces
     * work, such as {@code Upgrading}, before the steps of that work. Later plans with the same reason and message do not emit a second one.
     *
     * <p>The generated roles allow Events in the core API group. Without that permission, the operator writes them to {@code events.k8s.io}, and
     * kubectl cannot sort them by time. Either group is enough for the operator to become ready.
     *
     * @param reason one word in CamelCase
     * @param message for people
     */
    public Plan<T> event(String reason, String message) {
        return event(new Note(false, reason, message));
    }

    /**
     * Emits a Kubernetes Event of type {@code Warning} about the resource. Later plans with the same reason and message
     * do not emit a second one.
     *
     * @param reason one word in CamelCase
     * @param message for people, with what to do
     */
    public Plan<T> warningEvent(String reason, String message) {
        return event(new Note(true, reason, message));
    }

    private Plan<T> event(Note event) {
        return new Plan<>(
                status,
                event.warning() ? steps : plus(steps, new Step.Report(event)),
                conditions,
                plus(notes, event),
                requeueAfter);
    }

    /** The new status; null if the stored fields stay unchanged. Fields and conditions that others have written stay in either case. */
    public @Nullable T status() {
        return status;
    }

    /** The conditions that this plan reports, one of each type. */
    public List<Condition> conditions() {
        return conditions;
    }

    /** The Kubernetes Events that this plan emits. */
    public List<Note> events() {
        return notes;
    }

    /**
     * Reconciles the resource again after this time, even if nothing changes. There is no periodic resync, so use this
     * method for scheduled work. Each plan replaces the timer of the previous plan.
     */
    public Plan<T> requeueAfter(Duration time) {
        return new Plan<>(status, steps, conditions, notes, Optional.of(time));
    }

    /** When the resource is reconciled again, even if nothing changes; empty if the plan sets no timer. */
    public Optional<Duration> requeueAfter() {
        return requeueAfter;
    }

    /** Tells whether the plan has a step. A status, conditions and Events are no steps. */
    public boolean hasSteps() {
        return !removeReports(steps).isEmpty();
    }

    /** The objects of a class that the plan applies, also in its independent parts and its rollouts. */
    public <O extends KubernetesObject> List<O> applied(Class<O> type) {
        return new PlanTree(steps)
                .findAll(Step.OnBuilt.class).stream()
                        .filter(step -> step instanceof Step.Apply || step instanceof Step.ApplyWorkload)
                        .map(Step.OnBuilt::object)
                        .filter(type::isInstance)
                        .map(type::cast)
                        .toList();
    }

    /** Tells whether the plan deletes an observed object of a class, also in an independent part or a rollout. Pruning does not count. */
    public boolean deletes(Class<? extends KubernetesObject> type) {
        return new PlanTree(steps)
                .findAll(Step.Delete.class).stream()
                        .anyMatch(
                                delete -> type.isAssignableFrom(delete.target().type()));
    }

    /** The same steps and timer, without the status, the conditions and the Events. */
    public <U> Plan<U> withoutReports() {
        return new Plan<>(null, removeReports(steps), List.of(), List.of(), requeueAfter);
    }

    private static List<Step> removeReports(List<Step> sequence) {
        var kept = new ArrayList<Step>();
        for (Step step : sequence) {
            switch (step) {
                case Step.Independent(var all) -> {
                    List<Step> parts = removeReports(all);
                    if (!parts.isEmpty()) {
                        kept.add(new Step.Independent(parts));
                    }
                }
                case Step.Report _ -> {}
                case Step.OnBuilt _,
                        Step.OnObserved _,
                        Step.Action _,
                        Step.DryRun _,
                        Step.Prune _,
                        Step.Remember _,
                        Step.ApplyExternal _,
                        Step.PruneExternal _,
                        Step.Expanded _,
                        Step.Wait _,
                        Step.Compound _,
                        Step.Together _ -> kept.add(step);
            }
        }
        return kept;
    }

    List<Step> steps() {
        return steps;
    }

    /** The same conditions, Events and timer with another status and other steps. */
    Plan<T> replace(@Nullable T otherStatus, List<Step> otherSteps) {
        return new Plan<>(otherStatus, otherSteps, conditions, notes, requeueAfter);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Plan<?> that
                && Objects.equals(status, that.status)
                && steps.equals(that.steps)
                && conditions.equals(that.conditions)
                && notes.equals(that.notes)
                && requeueAfter.equals(that.requeueAfter);
    }

    @Override
    public int hashCode() {
        return Objects.hash(status, steps, conditions, notes, requeueAfter);
    }

    @Override
    public String toString() {
        return "Plan[status=" + status + ", steps=" + steps + ", conditions=" + conditions + ", events=" + notes
                + ", requeueAfter=" + requeueAfter + "]";
    }

    private static <E> List<E> plus(List<E> list, E more) {
        var all = new ArrayList<>(list);
        all.add(more);
        return all;
    }

    static <O extends KubernetesObject> O built(O object) {
        var meta = object.getMetadata();
        if (meta == null || meta.getName() == null) {
            throw new IllegalArgumentException("an object to create or apply needs metadata.name: " + object);
        }
        if (meta.getUid() != null || meta.getResourceVersion() != null) {
            throw new IllegalArgumentException("only a newly built object can be created or applied, not one that was"
                    + " read from the API: build " + meta.getName() + " anew, or use patch");
        }
        return object;
    }

    private static Step.Target target(KubernetesObject observed) {
        var meta = Objects.requireNonNull(observed.getMetadata(), "metadata");
        if (meta.getUid() == null) {
            throw new IllegalArgumentException(
                    "only an observed object can be patched or deleted; " + meta.getName() + " has no UID");
        }
        String namespace = meta.getNamespace() == null ? "" : meta.getNamespace();
        return new Step.Target(observed.getClass(), new ResourceKey(namespace, meta.getName()), meta.getUid());
    }
}
