package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutGate;

/**
 * What features add to the decisions of the core, which knows them only through these components.
 *
 * @param comparing whether the data of the members is being compared, so that none may be added or changed yet
 */
public record Extensions(InitialData initialData, RolloutGate.Factory gates, boolean comparing, RequestedChanges requested) {}
