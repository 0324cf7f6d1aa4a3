/** Measures the etcd operator with more clusters than one machine can run. */
@NullMarked
package io.operatorlib.quickstart.scale;

import org.jspecify.annotations.NullMarked;
