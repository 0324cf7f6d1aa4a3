package io.operatorlib.etcd.internal.cluster.view;

import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutGate;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The facts that features add to the {@link ClusterView}. The core knows them only through these components.
 *
 * @param databaseBytes the size of the largest database file of a member; empty if it is not known
 * @param voterRole the role label of voting members, which decides whether they get clients
 */
public record Extensions(
        InitialData initialData,
        RolloutGate.Factory gates,
        RequestedChanges requested,
        OptionalLong databaseBytes,
        Function<ClusterView, String> voterRole) {}
