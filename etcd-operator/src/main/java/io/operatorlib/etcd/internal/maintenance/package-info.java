/** Routine work on a running cluster: defragmentation, the quota and its alarm, and the requests of users. */
@NullMarked
package io.operatorlib.etcd.internal.maintenance;

import org.jspecify.annotations.NullMarked;
