package io.operatorlib.admission;

import io.operatorlib.ResourceKey;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request to create an object, or to change its spec. An immutable value; unit tests make one with {@link #of}.
 *
 * @param <S> the type of the spec
 */
public final class AdmissionRequest<S> {
    private final ResourceKey key;
    private final S spec;
    private final @Nullable S oldSpec;
    private final String user;
    private final List<String> groups;

    private AdmissionRequest(ResourceKey key, S spec, @Nullable S oldSpec, String user, List<String> groups) {
        this.key = key;
        this.spec = spec;
        this.oldSpec = oldSpec;
        this.user = user;
        this.groups = List.copyOf(groups);
    }

    /** A request to create an object, by a user without a name. */
    public static <S> AdmissionRequest<S> of(ResourceKey key, S spec) {
        return new AdmissionRequest<>(key, spec, null, "", List.of());
    }

    /** The same request as an update of this stored spec. */
    public AdmissionRequest<S> replacing(S stored) {
        return new AdmissionRequest<>(key, spec, stored, user, groups);
    }

    /** The same request by this user. */
    public AdmissionRequest<S> by(String name, List<String> memberOf) {
        return new AdmissionRequest<>(key, spec, oldSpec, name, memberOf);
    }

    /** The namespace and the name. With {@code generateName}, the name is still empty when defaults are set. */
    public ResourceKey key() {
        return key;
    }

    /** The spec to store. */
    public S spec() {
        return spec;
    }

    /** The stored spec. Empty for a new object, and if the stored one cannot be decoded, so that users can repair it. */
    public Optional<S> oldSpec() {
        return Optional.ofNullable(oldSpec);
    }

    /** The name of the user who sent the request. */
    public String user() {
        return user;
    }

    /** The groups of that user. */
    public List<String> groups() {
        return groups;
    }
}
