/** Defragmentation, the quota and requests on the model of etcd. */
@NullMarked
package io.operatorlib.etcd.sim.maintenance;

import org.jspecify.annotations.NullMarked;
