package io.operatorlib.internal.engine.systems;

import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ActionContext;
import io.operatorlib.external.Comparison;
import io.operatorlib.external.ExternalInternals;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.engine.attempt.DeletionRefusedException;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.external.ExternalWrite;
import io.operatorlib.internal.external.Listing;
import io.operatorlib.internal.formats.DataRecords;
import io.operatorlib.internal.formats.OwnerRecord;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.steps.Step;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares one plan's objects of a kind with their listing, and adds the actions for the comparisons.
 *
 * <p><b>Guarantees.</b> Only an object that a recent listing shows as the resource's own is changed or deleted. The record of a password
 * is forgotten when its object is missing or has another ID, so a new or a restored object always gets the password. An object that waits gets no write but its
 * deletion. An unusable object gets no password, because a refusal would hold back the update that makes it usable.
 */
final class KindSteps<S, T, D> {
    /** After a longer time, an object may have been deleted by hand, and another owner may have taken its name. */
    private static final Duration RECENT = Duration.ofSeconds(10);

    private static final int STAMP_DIGITS = 16;

    private final ManagedKind<S, T, D> managed;
    private final ExternalKind<D> kind;
    private final Snapshot<S, T> from;
    private final Listing listed;
    private final Map<String, String> remembered;
    private final DataGuard guard;
    private final Supplier<String> keyOfOwner;

    /** It has a form that all releases hide from the reconciler. */
    private final String prefixOfPasswords;

    private final Map<String, Comparison> comparisons = new HashMap<>();
    private Listing latest;
    private String uneditedVersion = "";

    KindSteps(ManagedKind<S, T, D> managed, Snapshot<S, T> from, Listing listed) {
        this.managed = managed;
        this.kind = managed.kind();
        this.from = from;
        this.listed = listed;
        this.latest = listed;
        this.remembered = RememberedValues.of(from.object()).values();
        this.prefixOfPasswords =
                Remembered.hashed("child.password", managed.system().name() + " " + kind);
        this.keyOfOwner =
                Suppliers.memoize(() -> OwnerRecord.keyOf(managed.system().name(), from.key()));
        String owner = managed.findOwnerKey(from.meta());
        this.guard = new DataGuard(
                kind,
                from.meta().deleting()
                        && !managed.system().kept().test(from.seen().resource()),
                owner,
                DataRecords.of(managed.system().name(), kind.toString(), owner),
                remembered);
    }

    /** Adds the changes of a wanted object's records that are needed before the plan runs. */
    void addRecords(Step.ApplyExternal object, Map<String, @Nullable String> changes) {
        String name = object.objectName();
        managed.system()
                .host()
                .filter(host -> !remembered.containsKey(host.keyOfRecord()))
                .ifPresent(host -> changes.put(
                        host.keyOfRecord(), host.name().apply(from.seen().resource())));
        guard.recordOwner(keyOfOwner, changes);
        if (listed.containsKey(name)) {
            guard.recordListed(name, findListed(name), () -> ExternalInternals.waits(compare(object)), changes);
        } else {
            guard.recordMissing(name, changes);
        }
        if (remembered.containsKey(keyOfPassword(name))
                && (!listed.containsKey(name) || guard.isReplaced(name, findListed(name)))) {
            changes.put(keyOfPassword(name), null);
        }
    }

    /** Adds the change of the records that is needed before a cleanup ends. */
    void addMissed(Map<String, @Nullable String> changes) {
        guard.recordMissed(listed.keySet(), changes);
    }

    private D findListed(String name) {
        return kind.type().cast(Objects.requireNonNull(listed.get(name)));
    }

    private Comparison compare(Step.ApplyExternal object) {
        return comparisons.computeIfAbsent(
                object.objectName(),
                name -> ExternalInternals.compare(
                        kind, findListed(name), kind.type().cast(object.wanted())));
    }

    /**
     * Adds the steps for one object, and returns what a later listing has to show.
     *
     * @param secret has the password, if the object has one
     */
    Optional<String> apply(Step.ApplyExternal object, Optional<V1Secret> secret, List<Step> steps) {
        String name = object.objectName();
        D wanted = kind.type().cast(object.wanted());
        Optional<String> password =
                secret.flatMap(found -> readPassword(found, object.password().orElseThrow()));
        if (!listed.containsKey(name)) {
            guard.refuseCreation(name).ifPresentOrElse(steps::add, () -> create(object, wanted, password, steps));
            return Optional.of(object + " exists");
        }
        if (guard.isReplaced(name, findListed(name))) {
            steps.add(guard.refuseReplaced(name));
            return Optional.of(object + " is accepted");
        }
        if (password.isPresent() && ExternalInternals.isUsable(compare(object))) {
            setPassword(name, stamp(secret.orElseThrow(), password.get()), password, steps);
        }
        if (ExternalInternals.needsUpdate(compare(object))) {

            steps.add(toStep(change(
                    "the update of ",
                    name,
                    wanted,
                    context -> managed.write(
                            from.seen(), password, context, (client, call) -> client.update(call, name, wanted)))));
        }
        return ExternalInternals.describeAwaited(compare(object)).map(awaited -> object + " " + awaited);
    }

    private void create(Step.ApplyExternal object, D wanted, Optional<String> password, List<Step> steps) {
        String name = object.objectName();

        steps.add(toStep(new ExternalWrite(
                "the creation of " + object,
                wanted,
                this::takeTurn,
                context -> managed.write(
                        from.seen(), password, context, (client, call) -> client.create(call, name, wanted)))));
    }

    private void setPassword(String name, String stamp, Optional<String> password, List<Step> steps) {

        var change = change(
                "the change of the password of ",
                name,
                stamp,
                context -> managed.write(
                        from.seen(), password, context, (client, call) -> client.setPassword(call, name)));
        steps.add(new Step.WriteExternal(change, Optional.of(new Step.Remember(keyOfPassword(name), stamp))));
    }

    /** The listed objects that are not wanted. Where names are paths, a child comes before its parent. */
    List<String> findUnwanted(Set<String> wanted) {
        return listed.delegate().descendingKeySet().stream()
                .filter(name -> !wanted.contains(name))
                .toList();
    }

    /** Adds the deletions of the objects that are not wanted, after the changes of the records. */
    void prune(Set<String> wanted, List<Step> steps) {
        List<String> unwanted = findUnwanted(wanted);
        List<String> known = unwanted.stream().filter(guard::mayPrune).toList();
        Map<String, @Nullable String> records = from.meta().deleting() ? Map.of() : guard.planPruning(known, wanted);
        if (!records.isEmpty()) {
            steps.add(new Step.RecordExternal(records, /* prunes= */ true));
        }

        known.forEach(name -> steps.add(
                toStep(change("the deletion of ", name, ExternalWrite.ABSENT, context -> delete(name, context)))));
        if (known.size() < unwanted.size()) {
            steps.add(guard.refusePruning(
                    unwanted.stream().filter(name -> !guard.mayPrune(name)).toList()));
        }
    }

    /** A timeout is no refusal: each further deletion would keep the worker as long. */
    private void delete(String name, ActionContext context) throws Exception {
        var timedOut = new AtomicBoolean();
        try {
            managed.write(from.seen(), Optional.empty(), context, (client, call) -> {
                uneditedVersion = managed.checkUnedited(from, uneditedVersion);
                try {
                    client.delete(call, name);
                } finally {
                    timedOut.set(call.hasUsedUpTimeout());
                }
            });
        } catch (Exception e) {
            throw ExternalInternals.continuesAfterRefusal(kind) && !timedOut.get() && !RunningCall.stopsOthers(e)
                    ? new DeletionRefusedException(e)
                    : e;
        }
    }

    /** Forgets the passwords of all objects but these. */
    void forgetPasswords(Set<String> wanted, List<Step> steps) {
        Set<String> kept = wanted.stream().map(this::keyOfPassword).collect(Collectors.toSet());
        var changes = new HashMap<String, @Nullable String>();
        remembered.keySet().stream()
                .filter(key -> key.startsWith(prefixOfPasswords) && !kept.contains(key))
                .forEach(key -> changes.put(key, null));
        if (!changes.isEmpty()) {
            steps.add(new Step.RecordExternal(changes, /* prunes= */ false));
        }
    }

    private static Step toStep(ExternalWrite write) {
        return new Step.WriteExternal(write, Optional.empty());
    }

    private Optional<String> takeTurn() {
        return managed.takeTurnForStep(from.seen());
    }

    private ExternalWrite change(String what, String name, Object value, ExternalWrite.Body write) {
        return new ExternalWrite(what + "the " + kind + " " + name, value, this::takeTurn, context -> {
            if (managed.ageOf(latest).compareTo(RECENT) > 0) {
                latest = managed.list(from.seen(), _ -> {}, () -> false);
            }
            Object present = latest.get(name);
            if (present == null
                    || !ExternalInternals.findId(kind, present)
                            .equals(ExternalInternals.findId(kind, findListed(name)))) {
                throw new StaleObservationException("the " + kind + " " + name + " is no longer listed");
            }
            write.run(context);
        });
    }

    static Optional<String> readPassword(V1Secret secret, Step.ApplyExternal.Password place) {
        return Optional.ofNullable(secret.getData())
                .map(data -> data.get(place.key()))
                .filter(bytes -> bytes.length > 0)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** With the UID, equal passwords have different stamps, and a restored Secret is sent again. Other credentials may mean another server. */
    private String stamp(KubernetesObject secret, String password) {
        return Hashing.sha256()
                .hashString(
                        secret.getMetadata().getUid()
                                + managed.findSecretName(from.seen()).orElse("") + "/" + password,
                        StandardCharsets.UTF_8)
                .toString()
                .substring(0, STAMP_DIGITS);
    }

    private String keyOfPassword(String name) {
        return Remembered.hashed(prefixOfPasswords, name);
    }
}
