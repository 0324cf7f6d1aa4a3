/** The entry of the program {@code snapshot}, which runs in the pods of backups and restores. */
@NullMarked
package io.operatorlib.etcd.internal.program;

import org.jspecify.annotations.NullMarked;
