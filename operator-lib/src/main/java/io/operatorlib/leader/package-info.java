/**
 * Leader election with a Kubernetes Lease: one of several processes works, and the others wait. A
 * {@link io.operatorlib.leader.LeaderElection} configures the Lease and its duration. An
 * {@link io.operatorlib.leader.Elector} competes for the Lease. A {@link io.operatorlib.leader.Leadership} is one term
 * as its holder. An operator needs only the first. Other programs can use all three.
 */
@NullMarked
package io.operatorlib.leader;

import org.jspecify.annotations.NullMarked;
