package io.operatorlib.etcd.internal.cluster.secrets;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import java.util.Optional;

/**
 * The operator's own user in a cluster with {@code spec.authentication}. Its password is random and never changes, so no edit of a
 * user's Secret locks the operator out.
 */
public record OperatorUser(String password) {
    public static final String NAME = "etcd-operator";

    private static final int PASSWORD_LENGTH = 48;

    /** Empty until its Secret exists. */
    public static Optional<OperatorUser> find(Observed<?, ?> seen) {
        return IssuedSecret.findPassword(seen, SecretNames.operatorUser(seen.meta()))
                .map(OperatorUser::new);
    }

    /** Its Secret. A user may delete it, because the operator can set a new password as {@code root}. */
    public static GeneratedSecret secret(Observed<?, ?> seen) {
        var template = new V1Secret()
                .metadata(seen.ownedMeta(SecretNames.operatorUser(seen.meta())).labels(Labels.of(seen.meta())))
                .type("kubernetes.io/basic-auth")
                .immutable(true)
                .putStringDataItem("username", NAME);
        return GeneratedSecret.of(template)
                .password("password", PASSWORD_LENGTH)
                .renewable();
    }

    /** A hash of a text that cannot be computed, or used to guess the text, without this user's password. */
    public String digest(String text) {
        return IssuedSecret.digest(password + text);
    }

    /** Never contains the password. */
    @Override
    public String toString() {
        return "OperatorUser";
    }
}
