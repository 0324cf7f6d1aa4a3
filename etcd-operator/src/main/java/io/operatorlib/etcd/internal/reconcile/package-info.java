/** One reconcile of an {@code EtcdCluster}: combines the steps of the core with those of the features, and reports the result. */
@NullMarked
package io.operatorlib.etcd.internal.reconcile;

import org.jspecify.annotations.NullMarked;
