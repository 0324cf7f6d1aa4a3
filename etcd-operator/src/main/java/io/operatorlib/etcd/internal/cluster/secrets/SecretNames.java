package io.operatorlib.etcd.internal.cluster.secrets;

import io.operatorlib.Meta;
import java.util.List;

/** The names of the Secrets with the certificates of a cluster. That of a member is named after it. */
public final class SecretNames {
    static final String COPIES = "-tls-copies";
    static final String SPARE = "-ca-spare";

    private SecretNames() {}

    /** The {@link TlsCopies}. */
    public static String copies(String cluster) {
        return cluster + COPIES;
    }

    /** The key of the authority once more, which signs while a deleted authority is replaced. */
    public static String spare(Meta cluster) {
        return cluster.name() + SPARE;
    }

    /** Tells whether a text ends with the name of the spare authority or of the copies. */
    public static boolean endsWithReserve(String text) {
        return text.endsWith(SPARE) || text.endsWith(COPIES);
    }

    /** The certificate authority with its key. */
    public static String authority(Meta cluster) {
        return cluster.name() + "-ca";
    }

    /** The certificate for applications, the operator and its backups. */
    public static String client(String cluster) {
        return cluster + "-client";
    }

    /** Those that belong to no member. */
    public static List<String> shared(Meta cluster) {
        return List.of(authority(cluster), client(cluster.name()), operatorUser(cluster), tokenKey(cluster));
    }

    /** The password of the {@link OperatorUser}. */
    public static String operatorUser(Meta cluster) {
        return cluster.name() + "-operator-user";
    }

    /** The {@link TokenKey}. */
    public static String tokenKey(Meta cluster) {
        return cluster.name() + "-token-key";
    }
}
