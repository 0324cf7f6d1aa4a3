/** Simulations of continuous backups. */
@NullMarked
package io.operatorlib.etcd.sim.continuous;

import org.jspecify.annotations.NullMarked;
