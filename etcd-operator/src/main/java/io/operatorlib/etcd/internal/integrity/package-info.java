/** Compares the data of a cluster's members, records which ones differ, and clears the alarm after they have been removed. */
@NullMarked
package io.operatorlib.etcd.internal.integrity;

import org.jspecify.annotations.NullMarked;
