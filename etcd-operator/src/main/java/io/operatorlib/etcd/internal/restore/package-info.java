/**
 * Restores: the resource {@code EtcdRestore}, the steps that replace a cluster's data, {@code spec.restoreFrom}, and the
 * command {@code restore} that init containers run.
 */
@NullMarked
package io.operatorlib.etcd.internal.restore;

import org.jspecify.annotations.NullMarked;
