/** Simulations of changes of the storage, and of corrupt members. */
@NullMarked
package io.operatorlib.etcd.sim.integrity;

import org.jspecify.annotations.NullMarked;
