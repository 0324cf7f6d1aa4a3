/**
 * The core of the operator: it bootstraps, resizes, repairs and changes an etcd cluster. Features depend on these packages,
 * which depend on no feature.
 */
@NullMarked
package io.operatorlib.etcd.internal.cluster;

import org.jspecify.annotations.NullMarked;
