/** Pods and volumes of members: how they are rendered, and what is read from them. */
@NullMarked
package io.operatorlib.etcd.internal.cluster.pods;

import org.jspecify.annotations.NullMarked;
