package io.operatorlib.etcd.internal.cluster.membership;

/**
 * The rules that keep a quorum through membership changes. All numbers count voting members; a <em>healthy</em> one has just
 * answered a quorum read.
 *
 * @see <a href="https://etcd.io/docs/v3.6/faq/">etcd's FAQ, on failure tolerance and on removing before adding</a>
 */
public final class Quorum {
    private Quorum() {}

    /** The size of a quorum among so many voting members. */
    public static int of(int voters) {
        return voters / 2 + 1;
    }

    /**
     * Tells whether a member may be added: there must be a quorum even if the new member fails once it votes. A single member
     * cannot meet that; adding a learner to it is safe.
     */
    public static boolean mayAdd(int voters, int healthy) {
        return voters == 1 ? healthy == 1 : healthy >= of(voters + 1);
    }

    /** Tells whether a learner that answers may be promoted. */
    public static boolean mayPromote(int voters, int healthy) {
        return healthy + 1 >= of(voters + 1);
    }

    /**
     * Tells whether an unhealthy member may be removed: the others must have a quorum without it. If one of two members is
     * down, none can be removed, because etcd needs both to agree on the removal.
     */
    public static boolean mayRemoveUnhealthy(int voters, int healthy) {
        return voters > 2 && healthy >= of(voters) && healthy >= of(voters - 1);
    }

    /**
     * Tells whether a healthy member may be removed: the others must have a quorum without it. If one of them is down
     * already, they must also be able to lose another one.
     */
    public static boolean mayRemoveHealthy(int voters, int healthy) {
        int margin = healthy == voters ? 0 : 1;
        return voters > 1 && healthy - 1 >= of(voters - 1) + margin;
    }
}
