package io.operatorlib.etcd.internal.cluster.client;

import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.Etcd;

/** A member, and the credentials with which it is asked. Its certificate must be valid for the host of its peer URL. */
public record Target(Etcd.Endpoint endpoint, Logins logins) {
    public Target(Etcd.Endpoint endpoint, Credentials credentials) {
        this(endpoint, Logins.of(credentials));
    }

    Credentials credentials() {
        return logins.first();
    }

    String clientUrl() {
        return endpoint.clientUrl();
    }

    /** The DNS name of the member. */
    String host() {
        String url = endpoint.peerUrl();
        return url.substring(url.indexOf("://") + 3, url.lastIndexOf(':'));
    }

    /** Tells whether another member has the same cluster and user. */
    boolean isBeside(Target other) {
        return logins.equals(other.logins) && domain().equals(other.domain());
    }

    /** The DNS name without its first label, which is that of the member. */
    private String domain() {
        String host = host();
        return host.substring(host.indexOf('.') + 1);
    }
}
