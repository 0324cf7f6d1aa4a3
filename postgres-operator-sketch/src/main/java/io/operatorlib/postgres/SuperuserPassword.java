package io.operatorlib.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import java.util.Optional;

/**
 * Reports that the superuser's password in the Secret has changed. PostgreSQL gets it only when the data is created, so the former
 * password is still valid. The operator does not set the new one, because it has no session, and because users may manage the
 * password with SQL alone.
 */
final class SuperuserPassword {
    /** The key of a digest of the password. It is made with the agents' token, so readers of the resource cannot try guesses. */
    static final String REMEMBERED = "superuser-digest";

    private SuperuserPassword() {}

    /** Remembers the password as soon as the data exists, and again after a user has removed the annotation. */
    static <T> Plan<T> remember(Observed<ClusterSpec, PostgresStatus> seen, Plan<T> plan) {
        boolean hasData = PostgresReconciler.designation(seen)
                .filter(known -> !known.system().isEmpty())
                .isPresent();
        return digest(seen)
                .filter(_ -> hasData && seen.remembered(REMEMBERED).isEmpty())
                .map(digest -> plan.independently(part -> part.remember(REMEMBERED, digest)))
                .orElse(plan);
    }

    static <T> Plan<T> report(Observed<?, ?> seen, Plan<T> plan) {
        Optional<String> former = seen.remembered(REMEMBERED);
        Optional<String> present = digest(seen);
        if (former.isEmpty() || present.isEmpty() || former.equals(present)) {
            return plan;
        }
        String message = "the Secret " + ClusterResources.secretName(seen.meta().name())
                + " has changed, and PostgreSQL keeps the former password of postgres. Set the new one with ALTER USER,"
                + " and then remove the annotation remembered.operatorlib.io/" + REMEMBERED + " from this resource";
        return plan.condition(Condition.of("PasswordApplied", false, "SecretChanged", message))
                .warningEvent("SecretChanged", message);
    }

    private static Optional<String> digest(Observed<?, ?> seen) {
        return ClusterResources.readSecret(seen, ClusterResources.TOKEN_KEY)
                .filter(token -> !token.isEmpty())
                .map(token -> Hashing.hmacSha256(token.getBytes(UTF_8)))
                .flatMap(hmac -> ClusterResources.readSecret(seen, ClusterResources.SUPERUSER_KEY)
                        .map(password -> hmac.hashString(password, UTF_8).toString()));
    }
}
