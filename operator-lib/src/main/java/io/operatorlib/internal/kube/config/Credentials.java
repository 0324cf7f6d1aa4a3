package io.operatorlib.internal.kube.config;

import java.time.Instant;

/**
 * Credentials as they were at one moment.
 *
 * @param authorization the header {@code Authorization}; empty for none
 * @param identity the certificates for TLS
 * @param renewal when to get new ones in the background
 * @param expiry from when on they cannot be used
 */
record Credentials(String authorization, TlsIdentity identity, Instant renewal, Instant expiry) {
    /** Tells whether a server would treat both alike. */
    boolean same(Credentials other) {
        return authorization.equals(other.authorization) && identity.equals(other.identity);
    }

    /** Does not show the secrets. */
    @Override
    public String toString() {
        return "Credentials[until " + expiry + "]";
    }
}
