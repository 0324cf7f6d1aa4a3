/** What a continuous backup stores and reports: segments of changes, and the periods that they can restore. */
@NullMarked
package io.operatorlib.etcd.internal.continuous.log;

import org.jspecify.annotations.NullMarked;
