/** Names, labels, annotations and addresses of the objects that belong to a cluster. */
@NullMarked
package io.operatorlib.etcd.internal.cluster.naming;

import org.jspecify.annotations.NullMarked;
