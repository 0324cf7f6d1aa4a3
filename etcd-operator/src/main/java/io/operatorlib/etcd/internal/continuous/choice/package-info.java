/** Decides which stored state a restore gets. It opens no store and reads no clock. */
@NullMarked
package io.operatorlib.etcd.internal.continuous.choice;

import org.jspecify.annotations.NullMarked;
