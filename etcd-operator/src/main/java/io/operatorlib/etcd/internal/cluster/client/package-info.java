/** Connections to etcd members, and the meaning of the errors that etcd returns. */
@NullMarked
package io.operatorlib.etcd.internal.cluster.client;

import org.jspecify.annotations.NullMarked;
