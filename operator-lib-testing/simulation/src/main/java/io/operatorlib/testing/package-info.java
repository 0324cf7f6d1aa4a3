/**
 * {@link io.operatorlib.testing.Sim} and {@link io.operatorlib.testing.SimCluster} run an operator and an API server in virtual
 * time, in an order that a seed decides. To inject faults, use {@link io.operatorlib.testing.chaos}.
 */
@NullMarked
package io.operatorlib.testing;

import org.jspecify.annotations.NullMarked;
