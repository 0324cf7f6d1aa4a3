package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutGate;

/** What features add to the decisions of the core, which knows them only through these interfaces. */
public record Extensions(InitialData initialData, RolloutGate.Factory gates) {}
