package io.operatorlib.etcd.internal.restore;

import io.operatorlib.Condition;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.snapshot.Revisions;
import java.util.Optional;

/** Warns of a cluster whose revisions have more digits than some clients can write. */
public final class LongRevisions {
    private LongRevisions() {}

    /** A false condition of this type; empty if no restore is known to have given the cluster long revisions. */
    public static Optional<Condition> warning(ClusterView view, String type) {
        return view.findMap()
                .map(Restoration::lastRevision)
                .filter(Revisions::isLong)
                .map(_ -> Condition.of(
                        type,
                        false,
                        "LongRevisions",
                        "since a restore, the revisions have more than 14 digits. Clients in Lua, such as APISIX, round them,"
                                + " so that their watches fail or miss changes. No restore lowers the revision: if you have such"
                                + " clients, copy the keys to a new cluster with etcdctl make-mirror"));
    }
}
