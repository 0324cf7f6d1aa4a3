package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.etcd.internal.backup.InitialData;
import io.operatorlib.etcd.internal.rollout.RolloutGate;

/** What features add to the decisions of the core, which knows them only through these interfaces. */
public record Extensions(InitialData initialData, RolloutGate.Factory gates) {}
