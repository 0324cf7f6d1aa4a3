package io.operatorlib.etcd.internal.cluster.client;

import io.operatorlib.etcd.Credentials;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a client tries.
 *
 * @param fallback tried if etcd refuses the user of the first; null if there are no others
 */
public record Logins(Credentials first, @Nullable Logins fallback) {
    public static Logins of(Credentials only) {
        return new Logins(only, null);
    }

    /** The same certificates, with a user that is tried first. */
    public Logins preferring(String user, String password) {
        var preferred = new Credentials(first.authorities(), first.certificate(), first.key(), user, password);
        return new Logins(preferred, first.user().isEmpty() ? null : this);
    }
}
