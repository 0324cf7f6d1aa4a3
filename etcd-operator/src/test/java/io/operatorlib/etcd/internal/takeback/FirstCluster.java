package io.operatorlib.etcd.internal.takeback;

import io.operatorlib.Observed;
import io.operatorlib.Resource;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.List;

/** An EtcdCluster that is the first of its name, so that there is nothing to take back. */
public final class FirstCluster {
    private FirstCluster() {}

    /** Starts an observation in which no objects of earlier clusters exist. */
    public static Observed.Builder<ClusterSpec, ClusterStatus> observe(Resource<ClusterSpec, ClusterStatus> cluster) {
        var builder = Observed.of(ClusterSpec.KIND, cluster);
        Part.CLASSES.forEach(type -> builder.watched(type, List.of()));
        return builder;
    }
}
