package io.operatorlib.etcd.internal.cluster.secrets;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.util.Map;
import java.util.Optional;

/**
 * The key with which members sign and check login tokens, for {@code spec.options.signedTokens}.
 *
 * <p><b>Guarantees.</b> etcd reads the key at its start, and refuses tokens of another key. So each pod notes the fingerprint of its
 * key, and is replaced when the Secret has another.
 */
public final class TokenKey {

    /** On a member's pod. */
    public static final String FINGERPRINT = EtcdCluster.GROUP + "/token-key";

    /** By this entry, all releases know that the Secret is no certificate of a former member, and leave it alone. */
    public static final String ENTRY = "password";

    /** On the Secret: the hash of the password that {@code root} had when the key came into use. */
    private static final String ROOT_PASSWORD = EtcdCluster.GROUP + "/root-password-hash";

    /** More than the 256 bits that HS256 needs. */
    private static final int LENGTH = 64;

    private TokenKey() {}

    /** Not immutable: the kubelet would keep a deleted one in its cache, and give it to new pods. */
    public static GeneratedSecret secret(Observed<?, ?> seen) {
        var template = new V1Secret()
                .metadata(seen.ownedMeta(SecretNames.tokenKey(seen.meta())).labels(Labels.of(seen.meta())));
        return GeneratedSecret.of(template).password(ENTRY, LENGTH).renewable();
    }

    /** Empty until the Secret exists. */
    public static Optional<String> findFingerprint(Observed<?, ?> seen) {
        return IssuedSecret.findPassword(seen, SecretNames.tokenKey(seen.meta()))
                .map(IssuedSecret::digest);
    }

    /** Why no member of this spec should be created yet; empty if one can be. */
    public static Optional<String> findWait(Observed<ClusterSpec, ?> seen) {
        return Optional.of("the key for signed tokens is being created")
                .filter(_ -> seen.spec().signsTokens() && findFingerprint(seen).isEmpty());
    }

    /**
     * Deletes the key once {@code root} has another password, because an old token of that user could still administer etcd. The next
     * reconcile creates another key.
     *
     * @param password the one that etcd already demands, so that the former one gets no token of the new key
     */
    public static <S> Plan<S> followRootPassword(Plan<S> plan, Observed<?, ?> seen, String password) {
        var key = IssuedSecret.find(seen, SecretNames.tokenKey(seen.meta()))
                .filter(secret -> !secret.password().isEmpty() && !secret.meta().deleting());
        if (key.isEmpty()) {
            return plan;
        }
        String hash = IssuedSecret.digest(key.get().password() + password);
        String noted = key.get().meta().annotations().get(ROOT_PASSWORD);
        if (noted == null) {
            return plan.patch(
                    key.get().named(), Map.of("metadata", Map.of("annotations", Map.of(ROOT_PASSWORD, hash))));
        }
        return noted.equals(hash)
                ? plan
                : plan.delete(key.get().named())
                        .event(
                                "TokenKeyReplaced",
                                "root has a new password, so the members restart with a new key for signed tokens");
    }

    /** Tells whether a pod that signs tokens was created before the present key. */
    public static boolean hasChangedFor(Observed<?, ?> seen, Map<String, String> podAnnotations) {
        return findFingerprint(seen)
                .filter(present -> !present.equals(podAnnotations.get(FINGERPRINT)))
                .isPresent();
    }
}
