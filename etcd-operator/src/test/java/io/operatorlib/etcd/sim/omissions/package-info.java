/** Simulations of manifests that lose a part, as in a revert. */
@NullMarked
package io.operatorlib.etcd.sim.omissions;

import org.jspecify.annotations.NullMarked;
