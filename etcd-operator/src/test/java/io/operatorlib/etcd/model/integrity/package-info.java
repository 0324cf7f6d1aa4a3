/** Hashes and the alarm CORRUPT in the model of etcd. */
@NullMarked
package io.operatorlib.etcd.model.integrity;

import org.jspecify.annotations.NullMarked;
