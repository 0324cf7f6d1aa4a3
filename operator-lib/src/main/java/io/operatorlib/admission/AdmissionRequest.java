package io.operatorlib.admission;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Meta;
import io.operatorlib.ObjectKind;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request to create an object, to change it, or to delete it. An immutable value; unit tests make one with {@link #of}.
 *
 * @param <S> the type of the spec; for a built-in kind, the class of the whole object
 */
public final class AdmissionRequest<S> {
    private final ImmutableRequestParts<S> parts;

    private AdmissionRequest(ImmutableRequestParts<S> parts) {
        this.parts = parts;
    }

    /** A request to create an object, by a user without a name. */
    public static <S> AdmissionRequest<S> of(ResourceKey key, S spec) {
        return new AdmissionRequest<>(ImmutableRequestParts.of(key, spec));
    }

    /** The same request as an update of this stored spec. */
    public AdmissionRequest<S> replacing(S stored) {
        return new AdmissionRequest<>(parts.withOldSpec(stored));
    }

    /** The same request by this user. */
    public AdmissionRequest<S> by(String name, List<String> memberOf) {
        return new AdmissionRequest<>(parts.withUser(name).withGroups(memberOf));
    }

    /** The same request with this metadata. The namespace and the name stay those of its key. */
    public AdmissionRequest<S> withMeta(V1ObjectMeta metadata) {
        return new AdmissionRequest<>(parts.withMeta(toMeta(metadata)));
    }

    /** The same request for an object that is stored with this metadata. */
    public AdmissionRequest<S> withOldMeta(V1ObjectMeta metadata) {
        return new AdmissionRequest<>(parts.withOldMeta(toMeta(metadata)));
    }

    private Meta toMeta(V1ObjectMeta metadata) {
        JsonObject fields = Codec.SHARED.encodeObject(metadata);
        fields.addProperty("namespace", key().namespace());
        fields.addProperty("name", key().name());
        return Codec.SHARED.meta(Json.with(new JsonObject(), "metadata", fields));
    }

    /** The same request for an object that is stored with this status. */
    public AdmissionRequest<S> withStatus(Object stored) {
        return new AdmissionRequest<>(parts.withStatus(() -> stored));
    }

    /** The same request with the result of a lookup, for example {@code withLookedUp(Selection.of(V1Secret.class), List.of())}. */
    public <O extends KubernetesObject> AdmissionRequest<S> withLookedUp(Selection<O, O> kind, List<O> found) {
        List<KubernetesObject> copy = List.copyOf(found);
        return withLookup(kind, () -> copy);
    }

    /**
     * The same request with a lookup that is made when a function asks for its result.
     *
     * @hidden
     */
    public AdmissionRequest<S> withLookup(Selection<?, ?> kind, Supplier<List<KubernetesObject>> lookup) {
        var all = new LinkedHashMap<>(parts.lookedUp());
        all.put(KindRef.of(kind), lookup);
        return new AdmissionRequest<>(parts.withLookedUp(all));
    }

    /**
     * The same request with what an API server has sent besides the specs.
     *
     * @hidden
     */
    public AdmissionRequest<S> withReviewed(Meta meta, @Nullable Meta oldMeta, @Nullable Supplier<Object> status) {
        return new AdmissionRequest<>(parts.withMeta(meta).withOldMeta(oldMeta).withStatus(status));
    }

    /** The namespace and the name. With {@code generateName}, the name is still empty when defaults are set or merged. */
    public ResourceKey key() {
        return parts.key();
    }

    /** The spec to store; for a deletion, the stored one. For a built-in kind, the whole object. */
    public S spec() {
        return parts.spec();
    }

    /** The stored spec. Empty for a new object, and if the stored one cannot be decoded, so that users can repair it. */
    public Optional<S> oldSpec() {
        return Optional.ofNullable(parts.oldSpec());
    }

    /** The metadata to store; for a deletion, the stored one. A new object has no UID yet when defaults are set. */
    public Meta meta() {
        return Optional.ofNullable(parts.meta()).orElseGet(() -> toMeta(new V1ObjectMeta()));
    }

    /** The stored metadata; empty for a new object. */
    public Optional<Meta> oldMeta() {
        return Optional.ofNullable(parts.oldMeta());
    }

    /**
     * The stored status, whatever the user has sent as one; empty if none is stored.
     *
     * @param type the status type of the webhook's kind
     * @throws RuntimeException if the status cannot be decoded, which rejects the request
     */
    public <T> Optional<T> status(Class<T> type) {
        return Optional.ofNullable(parts.status()).map(Supplier::get).map(type::cast);
    }

    /**
     * Those of the objects named by {@link AdmissionWebhook#looksUp} that exist, sorted by name.
     *
     * @throws IllegalStateException if the kind was not looked up
     */
    public <O extends KubernetesObject> List<O> lookedUp(Class<O> type) {
        return findLookedUp(Selection.of(type));
    }

    /** As {@link #lookedUp(Class)}, for a kind that is not built in. */
    public <O extends KubernetesObject> List<O> lookedUp(ObjectKind<O> type) {
        return findLookedUp(Selection.of(type));
    }

    private <O extends KubernetesObject> List<O> findLookedUp(Selection<O, O> selection) {
        Supplier<List<KubernetesObject>> found = parts.lookedUp().get(KindRef.of(selection));
        if (found == null) {
            throw new IllegalStateException(KindRef.of(selection)
                    + " was not looked up: add looksUp to the webhook, or withLookedUp to the request of a test");
        }
        return found.get().stream().map(selection.type()::cast).toList();
    }

    /** The name of the user who sent the request. */
    public String user() {
        return parts.user();
    }

    /** The groups of that user. */
    public List<String> groups() {
        return parts.groups();
    }
}
