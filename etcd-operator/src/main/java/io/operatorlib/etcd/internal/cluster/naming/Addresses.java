package io.operatorlib.etcd.internal.cluster.naming;

import io.operatorlib.Meta;
import io.operatorlib.etcd.EtcdCluster;

/** The DNS names and URLs of a cluster and its members. */
public final class Addresses {
    /**
     * All addresses of the pod, of both IP families: clients and other members use the pod's address, and
     * {@code kubectl port-forward} connects to loopback. {@code [::]} would mean the same, but fails where the kernel has
     * no IPv6.
     */
    public static final String ALL_ADDRESSES = "://0.0.0.0:";

    private Addresses() {}

    /** The name of the Service through which clients reach the voting members. */
    public static String clientService(Meta cluster) {
        return cluster.name() + "-client";
    }

    /** Where other members reach a member. */
    public static String peerUrl(Meta cluster, String member, boolean encrypted) {
        return scheme(encrypted) + host(cluster, member) + ":"
                + (encrypted ? EtcdCluster.PEER_TLS_PORT : EtcdCluster.PEER_PORT);
    }

    /** Tells whether members encrypt the connection to this peer URL. */
    public static boolean isEncrypted(String peerUrl) {
        return peerUrl.startsWith(scheme(true));
    }

    public static String clientUrl(Meta cluster, String member, boolean encrypted) {
        return scheme(encrypted) + host(cluster, member) + ":" + EtcdCluster.CLIENT_PORT;
    }

    /**
     * The URL at which a member listens for clients.
     *
     * @param ip the address of its pod, IPv4 or IPv6
     */
    public static String clientUrlAt(String ip, boolean encrypted) {
        return scheme(encrypted) + (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + EtcdCluster.CLIENT_PORT;
    }

    private static String scheme(boolean encrypted) {
        return encrypted ? "https://" : "http://";
    }

    /** The DNS name of a member. */
    public static String host(Meta cluster, String member) {
        return member + "." + cluster.name() + "." + cluster.namespace() + ".svc";
    }

    /** The name of the member with this peer URL, or the URL itself where it does not have the form of {@link #peerUrl}. */
    public static String memberName(Meta cluster, String peerUrl) {
        boolean encrypted = isEncrypted(peerUrl);
        int start = scheme(encrypted).length();
        int dot = peerUrl.indexOf('.');
        if (peerUrl.startsWith(scheme(encrypted) + cluster.name() + "-") && dot > 0) {
            String name = peerUrl.substring(start, dot);
            if (peerUrl(cluster, name, encrypted).equals(peerUrl)) {
                return name;
            }
        }
        return peerUrl;
    }
}
