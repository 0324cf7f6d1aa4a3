/**
 * {@link io.operatorlib.testing.cluster.WithLocalCluster} gives a test a {@link io.operatorlib.testing.cluster.LocalCluster}:
 * one node that runs pods as processes. {@link io.operatorlib.testing.cluster.SimulatedWorkloads} adds pods to a simulation.
 */
@NullMarked
package io.operatorlib.testing.cluster;

import org.jspecify.annotations.NullMarked;
