package io.operatorlib.etcd.internal.restore;

import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Finds the data for a restore that does not name it. Nothing is stored until the restore begins. */
interface SourceChoice {

    /** The names of the pods that read the volumes. */
    List<String> readers();

    /**
     * The next steps.
     *
     * @param member the member that would restore a source
     * @param begin the steps that begin the restore of a source, which is described for people
     */
    Plan<ClusterStatus> plan(
            Function<RestoreSource, RestoringMember> member,
            BiFunction<RestoreSource, String, Plan<ClusterStatus>> begin);
}
