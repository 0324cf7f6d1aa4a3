/** Backups: the resource {@code EtcdBackup}, the Jobs and CronJobs that take snapshots, and the snapshot before an upgrade. */
@NullMarked
package io.operatorlib.etcd.internal.backup;

import org.jspecify.annotations.NullMarked;
