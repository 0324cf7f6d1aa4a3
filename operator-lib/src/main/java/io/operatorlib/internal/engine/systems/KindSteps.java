package io.operatorlib.internal.engine.systems;

import com.google.common.hash.Hashing;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Step;
import io.operatorlib.external.ExternalInternals;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.markers.ExternalApply;
import io.operatorlib.internal.engine.markers.RunOnce;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.kube.Remembered;
import io.operatorlib.internal.kube.RememberedValues;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares one plan's objects of a kind with their listing, and adds the actions for the differences.
 *
 * <p><b>Guarantees.</b> Only an object that a recent listing shows as the resource's own is changed or deleted. The record of a password
 * is forgotten before its object is created, so a new object always gets the password.
 */
final class KindSteps<S, T, D> {
    /** After a longer time, an object may have been deleted by hand, and another owner may have taken its name. */
    private static final Duration RECENT = Duration.ofSeconds(10);

    private static final int STAMP_DIGITS = 16;

    private final ManagedKind<S, T, D> managed;
    private final ExternalKind<D> kind;
    private final Snapshot<S, T> from;
    private final Listing listed;
    private Listing latest;

    KindSteps(ManagedKind<S, T, D> managed, Snapshot<S, T> from, Listing listed) {
        this.managed = managed;
        this.kind = managed.kind();
        this.from = from;
        this.listed = listed;
        this.latest = listed;
    }

    /**
     * Adds the steps for one object, and returns what a later listing has to show.
     *
     * @param secret has the password, if the object has one
     */
    Optional<String> apply(ExternalApply object, Optional<V1Secret> secret, List<Step> steps) {
        String name = object.name();
        D wanted = kind.type().cast(object.wanted());
        Optional<String> password =
                secret.flatMap(found -> readPassword(found, object.password().orElseThrow()));
        if (!listed.containsKey(name)) {
            steps.add(new Step.Remember(keyOfPassword(name), null));
            steps.add(DeprecatedTypes.stepOf(new ExternalWrite(
                    "the creation of " + object,
                    wanted,
                    context -> managed.write(
                            from.seen(), password, context, (client, call) -> client.create(call, name, wanted)))));
            return Optional.of(object + " exists");
        }
        if (password.isPresent()) {
            String stamp = stamp(secret.orElseThrow(), password.get());
            var change = change(
                    "the change of the password of ",
                    name,
                    stamp,
                    password,
                    (client, call) -> client.setPassword(call, name));
            steps.add(DeprecatedTypes.stepOf(new RunOnce(change, new Step.Remember(keyOfPassword(name), stamp))));
        }
        D found = kind.type().cast(Objects.requireNonNull(listed.get(name)));
        if (ExternalInternals.matches(kind, found, wanted)) {
            return Optional.empty();
        }
        steps.add(DeprecatedTypes.stepOf(change(
                "the update of ",
                name,
                wanted,
                Optional.empty(),
                (client, call) -> client.update(call, name, wanted))));
        return Optional.of(object + " has changed from " + found + " to " + wanted);
    }

    /** The listed objects that are not wanted. Where names are paths, a child comes before its parent. */
    List<String> findUnwanted(Set<String> wanted) {
        return listed.delegate().descendingKeySet().stream()
                .filter(name -> !wanted.contains(name))
                .toList();
    }

    Step delete(String name) {
        return DeprecatedTypes.stepOf(
                change("the deletion of ", name, ExternalWrite.ABSENT, Optional.empty(), (client, call) -> {
                    managed.checkUnedited(from.meta());
                    client.delete(call, name);
                }));
    }

    /** Forgets the passwords of all objects but these. */
    List<Step> forgetPasswords(Set<String> wanted) {
        Set<String> kept = wanted.stream().map(this::keyOfPassword).collect(Collectors.toSet());
        String prefix = prefixOfPasswords();
        return RememberedValues.of(from.object()).values().keySet().stream()
                .filter(key -> key.startsWith(prefix) && !kept.contains(key))
                .<Step>map(key -> new Step.Remember(key, null))
                .toList();
    }

    private ExternalWrite change(
            String what, String name, Object value, Optional<String> password, ManagedKind.Write<D> write) {
        return new ExternalWrite(what + "the " + kind + " " + name, value, context -> {
            if (managed.ageOf(latest).compareTo(RECENT) > 0) {
                latest = managed.list(from.seen(), wait -> {});
            }
            if (!latest.containsKey(name)) {
                throw new StaleObservationException("the " + kind + " " + name + " is no longer listed");
            }
            managed.write(from.seen(), password, context, write);
        });
    }

    static Optional<String> readPassword(V1Secret secret, ExternalApply.Password place) {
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
        return Remembered.hashed(prefixOfPasswords(), name);
    }

    /** It has a form that all releases hide from the reconciler. */
    private String prefixOfPasswords() {
        return Remembered.hashed("child.password", managed.system().name() + " " + kind);
    }
}
