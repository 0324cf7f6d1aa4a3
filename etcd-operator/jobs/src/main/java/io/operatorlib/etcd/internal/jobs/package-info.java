/** The entries of the commands {@code snapshot} and {@code restore}, which run in the pods of backups and restores. */
@NullMarked
package io.operatorlib.etcd.internal.jobs;

import org.jspecify.annotations.NullMarked;
