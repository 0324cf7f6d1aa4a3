/** The controllers of Kubernetes that a simulated cluster needs. */
@NullMarked
package io.operatorlib.etcd.sim.kubernetes;

import org.jspecify.annotations.NullMarked;
