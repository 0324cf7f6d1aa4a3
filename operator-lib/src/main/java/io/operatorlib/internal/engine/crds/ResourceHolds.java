package io.operatorlib.internal.engine.crds;

import com.google.gson.JsonObject;
import io.operatorlib.Outcome;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which resources the operator holds back, because a write or a plan would lose what a user has declared.
 *
 * <pre>
 *  question      holds back                                        reason          until
 *  isWritable    all resources, while an older CRD has replaced    in /readyz      the CRD is restored, and the
 *                the operator's own                                                resources are listed again
 *  beforeWrite   one that is stored in a former hub, with a value  CrdIncomplete,  the CRD converts the value, or a
 *                for which the installed hub has no place          in an Event     user writes the resource
 *  beforePlan    after a rollback, one that sets a field of the    UnknownFields   the operator is upgraded, or a
 *                newer CRD                                                         user removes the field
 *  beforePlan    one that has lost a field, because a client       SpecPruned      a user edits the spec
 *                wrote it under an older CRD
 * </pre>
 *
 * <p><b>Flow.</b> {@link #beforeWrite} comes before every write, even a shard's claim. {@link #beforePlan} follows the observation, and
 * lets the status be written. {@link #isWritable} is asked again for each request.
 *
 * <p><b>Limits.</b> The last two holds need a CRD with a revision. Without the permission to read the CRD, the first two never begin, and
 * every unknown field counts as one of a newer CRD: see {@link InstalledCrd}.
 *
 * <p>Until the storage migration is complete, {@code beforeWrite} may cost a read in each reconcile. With a webhook, it may cost one read and
 * one dry run for each resource.
 */
public final class ResourceHolds {
    /** How long a resource that is not writable waits for its next turn. */
    public static final Duration RECHECK = Duration.ofSeconds(2);

    private static final StepName STEP = StepName.of("Observe");
    private static final String INCOMPLETE = Failure.CRD_INCOMPLETE;

    /** Deleted resources are not forgotten one by one. Beyond this number, all resources are checked once more. */
    private static final int MOST_PASSED = 100_000;

    private final KubeClient client;
    private final CrdRegistration own;
    private final InstalledCrds installed;
    private final Map<KindRef, Crd> crds = new HashMap<>();
    private final Map<KindRef, SpecGuard> guards = new HashMap<>();
    private final Map<String, Rewrites> rewrites = new ConcurrentHashMap<>();

    /** @param passed the resources whose dry run has lost nothing. Any later write stores them in the hub. */
    private record Rewrites(CrdManifest live, RewriteCheck check, Set<ResourceKey> passed) {}

    public ResourceHolds(KubeApi api, CrdRegistration own, InstalledCrds installed) {
        this.client = new KubeClient(api);
        this.own = own;
        this.installed = installed;
        for (Crd crd : own.crds()) {
            JsonObject manifest = Json.parse(crd.json());
            List<KindRef> versions = InstalledCrds.listVersions(crd);
            Conversion<?, ?> conversion = versions.stream()
                    .flatMap(kind -> own.conversionOf(kind).stream())
                    .findFirst()
                    .orElse(null);
            for (KindRef kind : versions) {
                crds.put(kind, crd);
                if (SchemaRevision.of(manifest) != SchemaRevision.NONE) {
                    guards.put(kind, new SpecGuard(installed, kind, manifest, conversion));
                }
            }
        }
    }

    /** Tells whether the CRD of a kind has all fields that its objects may have. */
    public boolean isWritable(KindRef kind) {
        return !installed.isIncomplete(kind);
    }

    /** Returns why a resource must not be written. A deleted one has nothing to lose. */
    public Optional<Failure> beforeWrite(ObjectRef resource) {
        Crd crd = crds.get(resource.kind());
        Optional<CrdManifest> migrating =
                installed.current(resource.kind()).find().filter(live -> !live.storesOnly(live.storage()));
        if (crd == null || migrating.isEmpty()) {
            return Optional.empty();
        }
        try {
            return findLoss(crd, prepareRewrites(crd, migrating.get()), resource)
                    .map(text -> Failure.of(STEP, Outcome.Cause.KIND_NOT_SERVED, INCOMPLETE, text));
        } catch (ApiException | KubeApi.NoReplyException e) {
            return Optional.of(Failure.of(STEP, e));
        }
    }

    /** The same for a write outside of a reconcile, with a text that names the resource. */
    public Optional<String> findObstacle(ObjectRef resource) {
        return beforeWrite(resource).map(why -> resource.key() + ": " + why.message());
    }

    private Rewrites prepareRewrites(Crd crd, CrdManifest live) {
        Rewrites known = rewrites.get(crd.name());
        if (known == null || !Json.resourceVersion(known.live().json()).equals(Json.resourceVersion(live.json()))) {
            Set<ResourceKey> passed = known != null
                            && Json.equal(
                                    known.live().json().get("spec"), live.json().get("spec"))
                    ? known.passed()
                    : ConcurrentHashMap.newKeySet();
            known = new Rewrites(live, new RewriteCheck(client, crd, live.json()), passed);
            rewrites.put(crd.name(), known);
        }
        return known;
    }

    private Optional<String> findLoss(Crd crd, Rewrites known, ObjectRef resource) {
        boolean ownConversion = own.conversionOf(KindRef.of(crd.kind())).isPresent();
        if (!known.check().mayLose(ownConversion) || known.passed().contains(resource.key())) {
            return Optional.empty();
        }
        var skipped = new ArrayList<ApiException>();
        Optional<String> loss = known.check().findLoss(resource.key(), own.fieldManager(), ownConversion, skipped::add);
        // while the webhook is down, a write fails like the dry run, so the next attempt has to check again
        boolean answered = skipped.stream().noneMatch(refusal -> refusal.code() == 500);
        if (loss.isEmpty() && answered && known.live().hasWebhook()) {
            if (known.passed().size() >= MOST_PASSED) {
                known.passed().clear();
            }
            known.passed().add(resource.key());
        }
        return loss.filter(_ -> !known.check().isDeleted(resource.kind(), resource.key()));
    }

    /** Returns why a reconciler must not see a resource. */
    public Optional<Failure> beforePlan(KindRef kind, JsonObject resource) {
        return findGuard(kind).flatMap(guard -> guard.check(resource));
    }

    /** Tells whether a reconcile has ended with one of the holds. */
    public static boolean isHold(Failure failure) {
        return failure.step().equals(STEP)
                && Set.of(INCOMPLETE, Failure.UNKNOWN_FIELDS, Failure.SPEC_PRUNED)
                        .contains(failure.reason());
    }

    /** Reads the CRDs for a dry run, which follows none. Returns those that would hold back all their resources, with the reason. */
    public List<String> readOnce() {
        var held = new ArrayList<String>();
        for (Crd crd : own.crds()) {
            Optional<CrdManifest> found =
                    installed.reread(KindRef.of(crd.kind())).find();
            if (found.filter(live -> !live.serves(crd.kind().version())).isPresent()) {
                held.add("every " + crd.kind().kind() + ": the installed CRD does not serve "
                        + crd.kind().version());
            }
            found.filter(live -> own.policy() != CrdPolicy.APPLY
                            || live.revision() > SchemaRevision.of(Json.parse(crd.json())))
                    .map(live -> new CrdInternals(crd)
                            .findSpecFieldsMissingIn(live.json().toString()))
                    .filter(missing -> !missing.isEmpty())
                    .ifPresent(missing -> held.add("every " + crd.kind().kind() + ": " + INCOMPLETE
                            + ": the installed CRD lacks " + String.join(", ", missing)));
        }
        return held;
    }

    Optional<SpecGuard> findGuard(KindRef kind) {
        return Optional.ofNullable(guards.get(kind));
    }

    public void forget(KindRef kind, ResourceKey key) {
        findGuard(kind).ifPresent(guard -> guard.forget(key));
    }
}
