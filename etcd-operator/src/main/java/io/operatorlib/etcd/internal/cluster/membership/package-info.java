/** The members of a cluster as Kubernetes and etcd show them, the quorum arithmetic, and membership changes in etcd. */
@NullMarked
package io.operatorlib.etcd.internal.cluster.membership;

import org.jspecify.annotations.NullMarked;
