/** How a changed spec reaches the members: the path of an upgrade, and the order in which members change. */
@NullMarked
package io.operatorlib.etcd.internal.cluster.rollout;

import org.jspecify.annotations.NullMarked;
