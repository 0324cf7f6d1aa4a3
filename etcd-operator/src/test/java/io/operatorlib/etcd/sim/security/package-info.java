/** Simulations of clusters with TLS and authentication. */
@NullMarked
package io.operatorlib.etcd.sim.security;

import org.jspecify.annotations.NullMarked;
