/**
 * The etcd operator: its program, its custom resource {@code EtcdCluster}, its planner, and the client
 * interface to etcd. Everything else is below {@code internal} and may change in any release.
 */
@NullMarked
package io.operatorlib.etcd;

import org.jspecify.annotations.NullMarked;
