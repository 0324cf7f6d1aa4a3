/** The spec and the status of {@code EtcdCluster}, and the validation of the spec. */
@NullMarked
package io.operatorlib.etcd.internal.cluster.spec;

import org.jspecify.annotations.NullMarked;
