/** The command {@code snapshot}: takes, verifies, stores, lists, deletes and fetches snapshots of etcd. */
@NullMarked
package io.operatorlib.etcd.internal.jobs.snapshot;

import org.jspecify.annotations.NullMarked;
