/** The Secrets of a cluster as the core reads them: the certificates of members, and the operator's credentials for etcd. */
@NullMarked
package io.operatorlib.etcd.internal.cluster.secrets;

import org.jspecify.annotations.NullMarked;
