package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.engine.markers.ApplyGroup;
import io.operatorlib.internal.engine.markers.DryRunCreation;
import io.operatorlib.internal.engine.markers.ExternalApply;
import io.operatorlib.internal.engine.markers.ExternalPrune;
import io.operatorlib.internal.engine.markers.FinalizerRelease;
import io.operatorlib.internal.engine.markers.RunOnce;
import io.operatorlib.internal.engine.markers.WaitUntil;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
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
 * has returned, the library carries out the steps in order, and then writes the status. With {@link Defaults#V0_3} or later:
 *
 * <ul>
 *   <li>If a step fails, the library skips the later steps, and reconciles again after a delay.
 *   <li>{@link #applyAndWait} and {@link #waitUntil} stop the plan while they wait, for example for a database.
 *   <li>If you {@code apply} a {@link Rollout} or a Job that is not complete yet, later steps still apply, create and
 *       generate objects, because the pods may need those objects. The plan stops before the next step that cannot be
 *       taken back, such as {@code run}, {@code patch}, {@code delete}, {@code prune} or {@code remember}.
 *   <li>Put optional steps into {@link #independently(UnaryOperator)}. If such a step fails or waits, the rest of the
 *       plan still runs, except {@link #prune()}.
 * </ul>
 *
 * @param status the new status; null leaves the stored fields unchanged. Fields and conditions that others have
 *     written stay in either case
 * @param steps the writes and actions, in the order in which they run
 * @param conditions the conditions to report, one of each type
 * @param notes the Kubernetes Events
 * @param finalizers the finalizers that a plan with {@link Defaults#V0_2} keeps
 * @param requeueAfter when to reconcile again, even if nothing changes
 */
public record Plan<T>(
        @Nullable T status,
        List<Step> steps,
        List<Condition> conditions,
        List<Note> notes,
        List<String> finalizers,
        Optional<Duration> requeueAfter) {

    public Plan {
        steps = List.copyOf(steps);
        conditions = List.copyOf(conditions);
        notes = List.copyOf(notes);
        finalizers = List.copyOf(finalizers);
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
        return new Plan<>(status, List.of(), List.of(), List.of(), List.of(), Optional.empty());
    }

    /**
     * Begins an empty plan, which leaves the fields of the status as they are. Use it if you have nothing new to
     * report, for a cleanup, or for a part that you join with {@link #and}. You can still add steps and conditions.
     */
    public static <T> Plan<T> withoutStatus() {
        return new Plan<>(null, List.of(), List.of(), List.of(), List.of(), Optional.empty());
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
        return run(new DryRunCreation(built(object), /* withinQuota= */ false));
    }

    /**
     * Like {@link #dryRun}, for an object that has no predecessor: an exceeded quota fails the step, too. It finds out, for example,
     * why a Job gets no pod.
     *
     * @throws IllegalArgumentException if the object was read from the API rather than built
     */
    public Plan<T> dryRunWithinQuota(KubernetesObject object) {
        return run(new DryRunCreation(built(object), /* withinQuota= */ true));
    }

    /**
     * Creates or updates an object by server-side apply. Build the object anew in each plan, with only the fields that
     * you care about. The library sends no request if the live object already matches.
     *
     * <p>If you leave out a field that you have applied before, the field is removed. Fields that other clients have
     * set stay. The first apply also removes the fields that the operator has created or patched before, except the
     * keys of a Secret.
     *
     * <p>The step fails if the name is taken: if another resource of this kind owns the object, or if you would add an
     * owner to an object that something else controls. To adopt another client's object that has no owner, see
     * {@link ControllerOptions#adoptOwnerless(Class)}.
     *
     * @throws IllegalArgumentException if the object was read from the API rather than built: fields that its class
     *     does not know would be removed
     */
    public Plan<T> apply(KubernetesObject object) {
        return then(new Step.Apply(built(object)));
    }

    /**
     * Applies a Deployment, StatefulSet or DaemonSet, or runs a Job. With {@link Defaults#V0_4}, the step is done once the rollout has been
     * {@linkplain Rollout#complete complete} with this spec, even if a pod fails later. With {@code V0_3}, it is done only while the
     * rollout is complete. Later objects are applied meanwhile; {@link #applyAndWait} holds them back.
     */
    public Plan<T> apply(Rollout rollout) {
        return rollout.addTo(this, /* awaited= */ false);
    }

    /**
     * Creates or updates an object in an external system that the controller {@linkplain Controller#manages manages}. The plan stops
     * after this step until a listing shows the object as wanted. Only directly following applies of the same kind do not wait for that.
     */
    public <D> Plan<T> apply(ExternalKind<D> kind, String name, D wanted) {
        return run(new ExternalApply(kind, name, wanted, Optional.empty()));
    }

    /**
     * As {@link #apply(ExternalKind, String, Object)}, for an object with a password that cannot be read back. The password is set after
     * each creation of the object, and whenever it has changed. The step waits until the Secret has the key.
     *
     * @param secret the name of a Secret that the resource owns, {@linkplain #generate generates} or references
     */
    public <D> Plan<T> applyWithPassword(ExternalKind<D> kind, String name, D wanted, String secret, String key) {
        return run(new ExternalApply(kind, name, wanted, Optional.of(new ExternalApply.Password(secret, key))));
    }

    /**
     * Applies a rollout, and stops the plan here until the rollout is complete. Needs {@link Defaults#V0_3} or later.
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
     * {@link #requeueAfter}. Needs {@link Defaults#V0_3} or later.
     *
     * <pre>{@code
     * return plan.waitUntil(queue.isEmpty(), "the queue is empty").run(new DeleteQueue(name));
     * }</pre>
     *
     * @param what completes the message "waiting until …" in the condition {@code Reconciled}
     */
    public Plan<T> waitUntil(boolean ready, String what) {
        return run(new WaitUntil(ready, Objects.requireNonNull(what)));
    }

    /**
     * Creates a Secret with random values, such as a password, unless the Secret exists. Keep this step in every plan.
     *
     * <p>A new password could lock an application out of its data. So if anything but a plan deletes the Secret, the
     * step fails with the reason {@code SecretLost}, unless the Secret is {@link GeneratedSecret#renewable}.
     */
    public Plan<T> generate(GeneratedSecret secret) {
        return then(new Step.Generate(secret));
    }

    /**
     * Stores a value in an annotation of the resource, once the steps before have succeeded. Every later observation has it in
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
     * steps before it are done, also those of independent parts, and until nothing is {@linkplain Observed#unknown unknown}.
     *
     * <p>Volume claims, volumes and namespaces stay, and with {@link Defaults#V0_3} or later also custom resources: they may hold data, so only
     * {@link #prune(Class)} and {@link #prune(ObjectKind)} delete them.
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
        return run(new ExternalPrune(Objects.requireNonNull(kind)));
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
        return then(new Step.Patch(target(observed), patch));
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
        return then(new Step.PatchItems(target(observed), patch));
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
     */
    public Plan<T> delete(KubernetesObject observed) {
        return then(new Step.Delete(target(observed), null, null));
    }

    /** Deletes an observed object, unless it has changed since it was observed. */
    public Plan<T> deleteUnchanged(KubernetesObject observed) {
        return then(new Step.Delete(
                target(observed), Objects.requireNonNull(observed.getMetadata()).getResourceVersion(), null));
    }

    /** Deletes an observed object with this grace period. */
    public Plan<T> delete(KubernetesObject observed, Duration grace) {
        return then(new Step.Delete(target(observed), null, grace));
    }

    /** Deletes an observed object, and chooses what happens to the objects that it owns. */
    public Plan<T> delete(KubernetesObject observed, DeletionPropagation propagation) {
        return propagation == DeletionPropagation.BACKGROUND
                ? delete(observed)
                : then(new Step.DeleteWithPropagation(target(observed), Objects.requireNonNull(propagation)));
    }

    /**
     * Runs an action on an external system. The {@link ActionHandler} of its type carries it out; see {@link
     * Controller#handles}.
     */
    public Plan<T> run(ExternalAction action) {
        return then(new Step.Perform(action));
    }

    /**
     * Runs an action and then {@linkplain #remember remembers} a value, unless the key has that value already. So the action runs again
     * when the value changes. It also runs again if the operator crashes before the value is stored. Needs {@link Defaults#V0_3} or later.
     *
     * <pre>{@code
     * return plan.runOnce("welcomed", seen.spec().admin(), new SendWelcome(seen.spec().admin()));
     * }</pre>
     */
    public Plan<T> runOnce(String key, String value, ExternalAction action) {
        return run(new RunOnce(Objects.requireNonNull(action), new Step.Remember(key, Objects.requireNonNull(value))));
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
     * action. No other step of the resource may use that key. Needs {@link Defaults#V0_3} or later.
     *
     * @param text 1 to 4,096 characters, which every reader of the claim can see
     */
    public Plan<T> runOnceOn(ClaimMark claim, String text, ExternalAction action) {
        return run(claim.claims().planAction(text, Objects.requireNonNull(action)));
    }

    /**
     * Runs an action on an external system.
     *
     * @deprecated use {@link #run(ExternalAction)}
     */
    @Deprecated(since = "0.1.0")
    public Plan<T> act(Act act) {
        return then(new Step.Perform(act));
    }

    /** Adds a step. */
    public Plan<T> then(Step step) {
        return new Plan<>(status, plus(steps, step), conditions, notes, finalizers, requeueAfter);
    }

    /**
     * Joins another plan to this one, so that each part of a reconciler can make its own:
     *
     * <pre>{@code
     * return Plan.of(status).and(database(seen)).and(webServer(seen));
     * }</pre>
     *
     * <p>The steps of the other plan come after these. Its status, if it has one, and its conditions replace these. The
     * result has the Events and finalizers of both, and the earlier time to reconcile again.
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
                Stream.concat(finalizers.stream(), other.finalizers.stream())
                        .distinct()
                        .toList(),
                Stream.concat(requeueAfter.stream(), other.requeueAfter.stream())
                        .min(Duration::compareTo));
    }

    /**
     * Adds a part that does not hold back the later steps if it fails or waits. A failure is still reported and retried. Only a later
     * {@link #prune()} and the end of a {@linkplain Controller#cleanup cleanup} wait for the part.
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
        return and(
                new Plan<T>(other.status, group, other.conditions, other.notes, other.finalizers, other.requeueAfter));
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
        return new Plan<>(status, ApplyGroup.arrange(steps), conditions, notes, finalizers, requeueAfter);
    }

    /**
     * Like {@link #and} if {@code ready} is true. Otherwise the other plan waits: it writes and reports nothing, its objects are
     * not {@linkplain #prune() pruned}, and its finalizers are kept. To turn a child off, leave it out of the plan instead.
     *
     * <pre>{@code
     * return plan.apply(migration).when(migration.complete(), server(seen));
     * }</pre>
     *
     * @deprecated use {@link #applyAndWait} or {@link #waitUntil} to wait, and an {@code if} to leave steps out
     */
    @Deprecated(since = "0.3.0")
    public Plan<T> when(boolean ready, Plan<? extends T> other) {
        if (ready) {
            return and(other);
        }
        List<Step> waiting = List.of(new Step.Waiting(other.steps));
        return and(new Plan<T>(null, waiting, List.of(), List.of(), other.finalizers, Optional.empty()));
    }

    /**
     * Reports a condition in the status; replaces an earlier one of the same type.
     *
     * @throws IllegalArgumentException if the API server would refuse it, for example because its reason is a sentence
     */
    public Plan<T> condition(Condition condition) {
        condition.checked();
        var others = new ArrayList<>(conditions);
        others.removeIf(other -> other.type().equals(condition.type()));
        return new Plan<>(status, steps, plus(others, condition), notes, finalizers, requeueAfter);
    }

    /**
     * Emits a Kubernetes Event of type {@code Normal} about the resource. Later plans with the same reason and message
     * do not emit a second one.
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
        return new Plan<>(status, steps, conditions, plus(notes, event), finalizers, requeueAfter);
    }

    /** The Kubernetes Events that this plan emits. */
    public List<Note> events() {
        return notes;
    }

    /**
     * The Kubernetes Events that this plan emits.
     *
     * @deprecated use {@link #events()}
     */
    @Deprecated(since = "0.1.0")
    @Override
    public List<Note> notes() {
        return notes;
    }

    // region deprecated-delegate
    /**
     * Emits a Kubernetes Event.
     *
     * @deprecated use {@link #event(String, String)}
     */
    @Deprecated(since = "0.1.0")
    public Plan<T> note(String reason, String message) {
        return event(reason, message);
    }
    // endregion

    /**
     * Emits a Kubernetes Event of type {@code Warning}.
     *
     * @deprecated use {@link #warningEvent(String, String)}
     */
    @Deprecated(since = "0.1.0")
    public Plan<T> warn(String reason, String message) {
        return warningEvent(reason, message);
    }

    /**
     * Keeps a finalizer on the resource. The controller must declare it with {@link Controller#finalizer}. It ends with
     * {@link #release}, and without {@link ControllerOptions#explicitRemoval} also with any plan for a deleted resource that leaves it out.
     *
     * @deprecated use {@link Controller#cleanup}, whose finalizer the library stores
     */
    @Deprecated(since = "0.3.0")
    public Plan<T> finalizer(String name) {
        return new Plan<>(status, steps, conditions, notes, plus(finalizers, name), requeueAfter);
    }

    /**
     * Removes a finalizer from a resource that is being deleted, once the whole cleanup is done: no step has failed or
     * {@linkplain #when waits}, and the Jobs that it applies have succeeded. For any other resource it does nothing.
     *
     * <pre>{@code
     * return plan.apply(lastBackup).when(lastBackup.complete(), dropUser).release(FINALIZER);
     * }</pre>
     *
     * @deprecated use {@link Controller#cleanup}, whose finalizer the library removes
     */
    @Deprecated(since = "0.3.0")
    public Plan<T> release(String finalizer) {
        return run(new FinalizerRelease(Objects.requireNonNull(finalizer)));
    }

    /**
     * Reconciles the resource again after this time, even if nothing changes. There is no periodic resync, so use this
     * method for scheduled work. Each plan replaces the timer of the previous plan.
     */
    public Plan<T> requeueAfter(Duration time) {
        return new Plan<>(status, steps, conditions, notes, finalizers, Optional.of(time));
    }

    /** Whether the plan has a step. A status, conditions and Events are no steps. */
    public boolean hasSteps() {
        return !steps.isEmpty();
    }

    /** The objects of a class that the plan applies, also in its independent parts. */
    public <O extends KubernetesObject> List<O> applied(Class<O> type) {
        return flatten(steps)
                .flatMap(step -> step instanceof Step.Apply apply ? Stream.of(apply.object()) : Stream.empty())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** Whether the plan deletes an observed object of a class, also in an independent part. */
    public boolean deletes(Class<? extends KubernetesObject> type) {
        return flatten(steps)
                .anyMatch(step -> step instanceof Step.Delete delete
                        && type.isAssignableFrom(delete.target().type()));
    }

    /** The same steps and timer, without the status, the conditions and the Events. */
    public <U> Plan<U> withoutReports() {
        return new Plan<>(null, steps, List.of(), List.of(), finalizers, requeueAfter);
    }

    private static Stream<Step> flatten(List<Step> steps) {
        return steps.stream()
                .flatMap(step -> step instanceof Step.Independent part ? flatten(part.steps()) : Stream.of(step));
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
