package io.operatorlib.internal.engine.secrets;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.SecretNeed;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.objects.LeftChildren;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.observe.UnownedSecrets;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.formats.earlier.RotationRecords;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.steps.Step;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;

/**
 * Creates a Secret with random values once, and keeps the rest of it up to date.
 *
 * <p><b>Flow.</b> Check for {@link EarlierVolumes} → create the Secret, or patch what it lacks → remember its keys on the resource,
 * and the Secret itself if it is {@linkplain UnownedSecrets no child}. Only then can later steps start pods that use the values.
 *
 * <p><b>Guarantees.</b> Only a {@link SecretRotation} overwrites a random value. A remembered key is generated again only if it is renewable.
 * A Secret that a user has supplied is used, and not changed. The permissions to get and create Secrets suffice until an existing
 * one has to change.
 */
public final class SecretGenerator<S, T> {
    /** How late the reconciler sees a change of a Secret that no watch selects. */
    private static final Duration UNWATCHED = Duration.ofMinutes(1);

    private static final KindRef SECRETS = BuiltInKinds.of(V1Secret.class);
    private static final Logger LOG = Loggers.get(SecretGenerator.class);

    private final ObjectWriter objects;
    private final Caches caches;
    private final Writer writer;
    private final Supplier<RandomGenerator> random;
    private final List<WatchSelector> observed;

    private final SecretHolders holders;
    private final ProtectedKeys keys;
    private final EarlierVolumes volumes;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    public SecretGenerator(Declarations<S, T> controller, ObjectWriter objects, Supplier<RandomGenerator> random) {
        this.objects = objects;
        this.caches = objects.caches();
        this.writer = objects.writer();

        this.holders = new SecretHolders(KindRef.of(controller.kind()), objects);
        this.random = random;
        this.observed = UnownedSecrets.selectors(controller);
        this.keys = new ProtectedKeys(objects, writer);
        this.volumes = new EarlierVolumes(caches, writer);
    }

    public ProtectedKeys keys() {
        return keys;
    }

    /** Carries out the step, and tells whether it changed something. */
    public boolean generate(ReconcileAttempt attempt, GeneratedSecret secret, List<Step> plan, Snapshot<S, T> from) {
        return new Generation(attempt, secret, plan, from).run();
    }

    /** Tells whether a step would draw new values for an existing Secret. */
    public boolean isRotationDue(ReconcileAttempt attempt, GeneratedSecret secret, Snapshot<?, ?> from) {
        return secret.rotationRequest().isPresent()
                && !from.meta().deleting()
                && find(attempt, objects.desired(secret.template(), from).target())
                        .filter(live ->
                                SecretRotation.isDue(live, secret, from.meta().uid()))
                        .isPresent();
    }

    /** Tells whether a Secret has all random values of a step, and exactly the labels, annotations and fixed values of its template. */
    public boolean isUpToDate(ReconcileAttempt attempt, GeneratedSecret secret, Snapshot<?, ?> from) {
        DesiredObject desired = objects.desired(secret.template(), from);
        return find(attempt, desired.target())
                .filter(live -> Json.object(live, "data").keySet().containsAll(secret.keys())
                        && SecretDocument.update(live, desired.json()).equals(live))
                .isPresent();
    }

    /** Checks the volumes of a workload that precedes its {@code generate} step, or was not in the plan of that step. */
    public void checkVolumes(ReconcileAttempt attempt, Step step, List<Step> plan, Snapshot<S, T> from) {
        var workload = EarlierVolumes.Workload.of(step, from.meta()).orElse(null);
        if (workload != null) {
            workload.secrets().forEach(key -> checkRename(attempt, new ObjectRef(SECRETS, key), workload, plan, from));
        }
        if (workload == null || !volumes.mayBeNew(workload, from.meta())) {
            return;
        }

        for (ResourceKey key : workload.secrets()) {
            var target = new ObjectRef(SECRETS, key);
            boolean known = !keys.remembered(attempt, target, from).isEmpty();
            if (known || !plannedFor(key, plan, from.meta()).stream().allMatch(GeneratedSecret::isRenewable)) {
                Optional<JsonObject> live = find(attempt, target);
                if (live.isPresent()) {
                    volumes.checkFirstUse(attempt, target, live.get(), workload, from);
                } else if (!known) {
                    volumes.check(target, workload, from);
                }
            }
        }
    }

    /**
     * Refuses new values in place of a Secret that a workload uses with its claims, unless the plan still names or deletes that one.
     */
    private void checkRename(
            ReconcileAttempt attempt,
            ObjectRef secret,
            EarlierVolumes.Workload workload,
            List<Step> plan,
            Snapshot<S, T> from) {
        if (!workload.mountsClaims()
                || plannedFor(secret.key(), plan, from.meta()).stream().allMatch(GeneratedSecret::isRenewable)) {
            return;
        }
        Set<String> dropped =
                new TreeSet<>(objects.memory().read(attempt, from).values().keySet());
        dropped.removeIf(key -> !key.startsWith("secret."));
        objects.targets()
                .namedBy(plan, from.meta())
                .filter(named -> UnownedSecrets.isSecret(named.kind()))
                .forEach(named -> dropped.remove(keys.memoryOf(named, from)));
        if (dropped.isEmpty()) {
            return;
        }
        Optional<ObjectRef> former =
                objects.live(attempt, new ObjectRef(EarlierVolumes.kindOf(workload), workload.key())).stream()
                        .flatMap(live -> workload.findReplacedBy(secret.key(), live))
                        .map(key -> new ObjectRef(SECRETS, key))
                        .filter(used -> dropped.contains(keys.memoryOf(used, from)))
                        .findFirst();
        if (former.isEmpty()
                || !find(attempt, secret)
                        .map(live -> volumes.isNewTo(workload, secret, live))
                        .orElse(true)) {
            return;
        }
        throw new StepRefusedException(
                StepRefusedException.SECRET_LOST,
                "the volumes of " + workload.key().name() + " may need the values of " + former.get()
                        + ": copy them into " + secret + ", go back to the former name, or remove the annotation "
                        + Remembered.annotation(keys.memoryOf(former.get(), from))
                        + " from this resource to accept new values");
    }

    /**
     * Shows a cleanup the retained Secrets that a restore has given new UIDs.
     *
     * @throws StaleObservationException if the cleanup was planned without one of them
     */
    public void showRestored(ReconcileAttempt attempt, List<Step> plan, Snapshot<S, T> from) {
        if (observed.isEmpty()
                || objects.memory().read(attempt, from).values().keySet().stream()
                        .noneMatch(key -> key.startsWith("secrets."))) {
            return;
        }

        for (Step step : plan) {
            if (step instanceof Step.Generate generate
                    && generate.secret().isRetained()
                    && new Generation(attempt, generate.secret(), plan, from).showRestored()) {
                throw new StaleObservationException("a restored Secret is not observed yet");
            }
        }
    }

    private Optional<JsonObject> find(ReconcileAttempt attempt, ObjectRef target) {
        return cached(attempt, target).or(() -> writer.client().find(SECRETS, target.key()));
    }

    /** The Secret as this plan has left it, or from any cache of whole Secrets; empty if the API server has to be asked. */
    private Optional<JsonObject> cached(ReconcileAttempt attempt, ObjectRef target) {
        if (attempt.hasWritten(target)) {
            return attempt.result(target);
        }
        return caches.holding(target.kind()).stream()
                .filter(cache -> cache.selector().seenAs() == JsonObject.class)
                .flatMap(cache -> cache.get(target.key()).flatMap(cache::withContent).stream())
                .findFirst()
                .map(StoredObject::json);
    }

    /** What a plan generates under one name. */
    static List<GeneratedSecret> plannedFor(ResourceKey key, List<Step> plan, Meta resource) {
        return plan.stream()
                .filter(Step.Generate.class::isInstance)
                .map(step -> ((Step.Generate) step).secret())
                .filter(secret ->
                        StepTargets.key(secret.template(), SECRETS, resource).equals(key))
                .toList();
    }

    /** One run of a step. */
    private final class Generation {
        private final ReconcileAttempt attempt;
        private final GeneratedSecret secret;
        private final List<Step> plan;
        private final Snapshot<S, T> from;
        private final ObjectRef target;
        private final JsonObject template;
        private final String uid;

        /** Whether the Secret has no owner, and is nevertheless meant for this resource alone. */
        private final boolean exclusive;

        Generation(ReconcileAttempt attempt, GeneratedSecret secret, List<Step> plan, Snapshot<S, T> from) {
            this.attempt = attempt;
            this.secret = secret;
            this.plan = plan;
            this.from = from;
            DesiredObject desired = objects.desired(secret.template(), from);
            this.target = desired.target();
            this.template = desired.json();
            this.uid = from.meta().uid();
            boolean meantAsChild = Owners.include(template, uid);
            if (secret.isRetained()) {
                SecretDocument.removeOwner(template, uid);
            }
            this.exclusive = Owners.references(template).isEmpty()
                    && (meantAsChild || secret.rotationRequest().isPresent());
        }

        boolean run() {
            Set<String> known = keys.remembered(attempt, target, from);
            boolean settled = secret.isRenewable() || known.containsAll(secret.keys());
            if (from.meta().deleting() && known.containsAll(secret.keys())) {
                return false; // done earlier; the garbage collector may have deleted or orphaned the Secret since
            }
            // a cache is good enough only to confirm that there is nothing to do
            JsonObject live = cached(attempt, target)
                    .filter(cached ->
                            settled && missing(cached).isEmpty() && goal(cached).equals(cached))
                    .or(() -> writer.client().find(target.kind(), target.key()))
                    .orElseGet(JsonObject::new);

            attempt.secrets().add(SECRETS, target.key(), live);
            check(live, known);

            boolean rotates = live.isEmpty() && attempt.hasWritten(target);
            if (!rotates && !missing(live).isEmpty() && isWatched(template)) {
                attempt.noteGenerated();
            }
            checkLifetime(live);
            boolean changed = live.isEmpty() ? create() : update(live, known);
            JsonObject result = attempt.result(target).orElse(live);
            boolean unseen = isWatched(result) ? !Owners.include(result, uid) : isWatched(template);
            if (unseen || !secret.isRenewable()) {
                known.addAll(secret.keys());
                changed |= objects.remember(attempt, keys.memoryOf(target, from), String.join(",", known), from);
            }
            boolean shown = unseen && show(result);
            if (!live.isEmpty() && !Owners.include(live, uid) && (shown || Owners.include(result, uid))) {
                attempt.foundUnseen(target);
            }
            return forgetRotation() || shown || changed;
        }

        /** The Secret exists, so an interrupted rotation of an earlier format has nothing left to guard. */
        private boolean forgetRotation() {
            return !from.meta().deleting()
                    && RotationRecords.mayBeIn(from.object())
                    && objects.remember(attempt, objects.keyOf(RotationRecords.TOPIC, target.key(), from), null, from);
        }

        /** A Secret that exists already is not refused, because that would stop a running application from being repaired. */
        private void checkLifetime(JsonObject live) {
            if (!Owners.include(template, uid) || users().stream().noneMatch(this::leavesClaims)) {
                return;
            }
            String problem = "it is deleted with its resource, but the claims of its pods stay: add .retained()";
            if (live.isEmpty()) {
                throw new StepRefusedException(
                        StepRefusedException.SECRET_PROTECTED,
                        problem + ", or .renewable() if no data depends on its values");
            }
            warnOnce(problem);
        }

        private boolean leavesClaims(EarlierVolumes.Workload workload) {
            return workload.leavesClaims() || volumes.mountsLastingClaim(workload, plan, from.meta());
        }

        boolean showRestored() {
            return !keys.remembered(attempt, target, from).isEmpty()
                    && find(attempt, target)
                            .filter(live ->
                                    Owners.references(live).isEmpty() && (isWatched(live) || isWatched(template)))
                            .map(this::show)
                            .orElse(false);
        }

        private boolean isWatched(JsonObject object) {
            return observed.stream().anyMatch(selector -> selector.matches(object));
        }

        private void check(JsonObject live, Set<String> known) {
            List<String> missing = missing(live);
            var foreign = Owners.controlledByAnother(target, live, from.meta());
            // a controller such as that of a SealedSecret supplies values; another resource of this operator does not
            if (foreign.isPresent()
                    && (isOurs(live) || hasOwnerOfOurKinds(live) || (known.isEmpty() && !missing.isEmpty()))) {
                throw foreign.get();
            }
            LeftChildren.check(target, live, from);
            if (isOurs(live) && Owners.references(live).isEmpty()) {
                checkHolder(live);
            }
            if (Json.at(live, "metadata", "deletionTimestamp") != null) {
                throw new StepRefusedException(
                        StepRefusedException.SECRET_TERMINATING,
                        target + " is being deleted, and waits for the finalizers "
                                + Json.list(live, "metadata", "finalizers")
                                + (Json.list(live, "metadata", "finalizers")
                                                .toString()
                                                .contains(SecretNeed.FINALIZER_PREFIX)
                                        ? ". A cleanup needs it: save its values, remove that finalizer, and create it again"
                                        : ""));
            }
            if (!secret.isRenewable() && !Collections.disjoint(missing, known)) {
                throw new StepRefusedException(
                        StepRefusedException.SECRET_LOST,
                        target + (live.isEmpty() ? " has been deleted" : " has lost " + String.join(", ", missing))
                                + ", and the application may still need the values: restore them, or remove the annotation "
                                + Remembered.annotation(keys.memoryOf(target, from))
                                + " from this resource to generate new ones");
            }
            if (!missing.isEmpty()
                    && !live.isEmpty()
                    && (foreign.isPresent()
                            || (!isOurs(live)
                                    && keys.ourEntries(live).isEmpty()
                                    && Owners.references(live).isEmpty()))) {
                throw new StepRefusedException(
                        StepRefusedException.NOT_OWNED,
                        target + " exists already, and is not the operator's to change: add the keys " + missing);
            }
            if (missing.equals(secret.keys()) || !Collections.disjoint(missing, SecretDocument.generatedKeys(live))) {
                users().forEach(workload -> checkRename(attempt, target, workload, plan, from));
                users().forEach(workload -> volumes.check(target, workload, from));
            }
        }

        /** Resources may share a Secret that is nobody's child, as long as they do not overwrite each other. */
        private void checkHolder(JsonObject live) {
            boolean alone = Owners.include(template, uid) || exclusive;
            if (alone || !SecretDocument.matches(live, template)) {
                holders.findOther(target, live, from.meta(), alone).ifPresent(holder -> {
                    throw Owners.taken(target, "and belongs to " + holder);
                });
            }
        }

        private boolean isHeldByAnother(JsonObject live) {
            return holders.findOther(target, live, from.meta(), exclusive).isPresent();
        }

        private boolean create() {
            JsonObject json = template.deepCopy();
            draw(json);
            SecretDocument.mark(json, template, new TreeSet<>(secret.keys()));
            if (!secret.isRenewable()) {
                EarlierVolumes.mark(json, uid, users());
            }
            if (secret.isRetained() || exclusive) {
                holders.record(json, from.meta());
            }
            SecretRotation.record(json, secret, uid, /* keepsValues= */ false);
            return objects.create(attempt, secret.template(), new DesiredObject(target, json, ""), from);
        }

        /** What the operator's own Secret is to become, apart from the values that have yet to be drawn. */
        private JsonObject goal(JsonObject live) {
            JsonObject goal = SecretDocument.update(live, template);
            Set<String> generated = keys.of(attempt, target, live, from);
            generated.addAll(secret.keys());
            for (String key : generated) {
                if (Json.at(live, "data", key) != null && Json.at(goal, "data", key) == null) {
                    SecretDocument.put(goal, "data", key, Json.text(live, "data", key)); // it was a fixed value once
                }
            }
            if (!from.meta().deleting()) {
                SecretDocument.addOwners(goal, template);
            }
            var applied = ManagedFields.applied(live, writer.applier()).map(ManagedFields::fields);
            boolean ownerApplied = applied.filter(fields -> Json.at(fields, "f:metadata", "f:ownerReferences") != null)
                    .isPresent();
            if (secret.isRetained() || (!Owners.include(template, uid) && !ownerApplied)) {
                SecretDocument.removeOwner(goal, uid);
            }
            SecretRotation.record(goal, secret, uid, !missing(live).equals(secret.keys()));
            SecretDocument.mark(goal, template, generated);
            return goal;
        }

        private boolean update(JsonObject live, Set<String> known) {
            JsonObject goal = isOurs(live) ? goal(live) : live.deepCopy();
            ProtectedKeys.requireKept(target, keys.of(attempt, target, live, from), live, goal);

            boolean rotates = isOurs(live) && SecretRotation.isDue(live, secret, uid);
            if (rotates) {
                secret.keys().forEach(Json.object(goal, "data")::remove);
            } else if (!from.meta().deleting()) {
                (isOurs(live)
                                ? SecretRotation.findRefusalOfFirst(target, goal, secret, uid)
                                : SecretRotation.findRefusalOfSupplied(target, live, secret))
                        .ifPresent(attempt::refuseRotation);
            }
            draw(goal);
            boolean onlyRecord = goal.equals(live);
            // the roles may not allow a patch, so it is tried only when a resource takes the Secret over, or with
            // another change
            if (exclusive
                    && isOurs(live)
                    && (!onlyRecord || (known.isEmpty() && !secret.isRenewable()))
                    && !isHeldByAnother(live)) {
                holders.record(goal, from.meta());
            }
            if (goal.equals(live)) {
                return false;
            }
            if (Owners.include(goal, uid) && !Owners.include(live, uid)) {
                objects.requireOwner(attempt, from, true);
            }
            JsonObject patch = Json.diff(live, goal);
            patch.add(
                    "metadata",
                    Json.with(
                            Json.object(patch, "metadata"),
                            "resourceVersion",
                            new JsonPrimitive(Json.resourceVersion(live))));
            try {
                writer.mergePatch(attempt, target, patch);
                if (rotates) {
                    throw new StaleObservationException(target + " has new values, which the later steps must see");
                }
                return true;
            } catch (ApiException e) {
                if (e.conflict() || e.notFound()) {
                    writer.unknown(attempt, target);
                    throw new StaleObservationException(e.status());
                }
                if (e.code() != 403
                        || !missing(live).isEmpty()
                        || !onlyRecord
                        || (secret.isRetained() && Owners.include(live, uid))) {
                    throw e;
                }
                warnOnce("its owner reference or its labels are out of date: let the operator patch Secrets");
                return false;
            }
        }

        /** Makes the Secret a part of the next observation, and tells whether that took a write. */
        private boolean show(JsonObject live) {
            if (!isWatched(live)) {
                attempt.repeatAfter(UNWATCHED);
            }
            String memory = UnownedSecrets.memoryOf(from.key());
            var uids = UnownedSecrets.parse(
                    objects.remembered(attempt, memory, from).orElse(""));
            String entry = SecretDocument.hasRandomValues(live, secret.keys())
                    ? Json.uid(live)
                    : UnownedSecrets.digest(Json.uid(live));
            if (entry.equals(uids.put(target.key(), entry))) {
                return false;
            }
            uids.keySet()
                    .removeIf(key -> keys.remembered(attempt, new ObjectRef(SECRETS, key), from)
                            .isEmpty());
            return objects.remember(attempt, memory, UnownedSecrets.format(uids), from);
        }

        private boolean isOurs(JsonObject live) {
            return keys.isOurs(live, secret.keys(), uid);
        }

        private boolean hasOwnerOfOurKinds(JsonObject live) {
            return Owners.references(live).stream()
                    .anyMatch(owner -> writer.managers().kinds().stream().anyMatch(kind -> Owners.isOf(owner, kind)));
        }

        /** The workloads of the plan whose data may depend on the values. */
        private List<EarlierVolumes.Workload> users() {
            return plan.stream()
                    .flatMap(step -> EarlierVolumes.Workload.of(step, from.meta()).stream())
                    .filter(workload ->
                            !secret.isRenewable() && workload.secrets().contains(target.key()))
                    .toList();
        }

        private List<String> missing(JsonObject live) {
            return secret.keys().stream()
                    .filter(key -> Json.at(live, "data", key) == null)
                    .toList();
        }

        private void draw(JsonObject into) {
            for (String key : missing(into)) {
                SecretDocument.put(
                        into, "data", key, Base64.getEncoder().encodeToString(secret.draw(key, random.get())));
            }
            attempt.secrets().add(SECRETS, target.key(), into);
        }

        private void warnOnce(String problem) {
            if (warned.add(problem)) {
                LOG.warn("a generated Secret needs attention object={} problem=\"{}\"", target, problem);
            }
        }
    }
}
