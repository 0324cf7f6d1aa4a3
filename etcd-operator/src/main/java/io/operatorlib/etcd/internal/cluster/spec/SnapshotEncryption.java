package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Pattern;
import java.util.Objects;
import java.util.Optional;

/**
 * The keys with which stored files are encrypted. Unlike other objects of a spec, an empty one is refused: if it counted as not
 * set, a mistyped field or an empty value in a template would give plain text.
 */
public record SnapshotEncryption(
        @Description("Name of a Secret in which each entry is a key file from age-keygen. Backups are encrypted to"
                + " all keys in the Secret, so any one of these keys can decrypt them.")
        @MaxLength(253)
        @Pattern(NAME)
        String secret) {
    private static final String NAME = "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$";

    public SnapshotEncryption {
        secret = Objects.requireNonNullElse(secret, "");
    }

    /**
     * What is wrong, with what to do. An object that was converted from {@code v1beta2} has not met the schema.
     *
     * @param field the field that contains this one, with a dot at its end
     */
    public Optional<String> problem(String field) {
        return secret.matches(NAME)
                ? Optional.empty()
                : Optional.of(field + "encryption.secret is no name of a Secret: name the one with the keys");
    }
}
