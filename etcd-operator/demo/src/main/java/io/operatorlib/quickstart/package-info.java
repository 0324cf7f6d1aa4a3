/** The demo behind {@code ./quickstart}, and measurements of the etcd operator, on a local cluster with real etcd. */
@NullMarked
package io.operatorlib.quickstart;

import org.jspecify.annotations.NullMarked;
