/** Deprecated types for {@code EtcdBackup} and {@code EtcdRestore}. The operator has internal ones with all fields. */
@NullMarked
package io.operatorlib.etcd.backup;

import org.jspecify.annotations.NullMarked;
