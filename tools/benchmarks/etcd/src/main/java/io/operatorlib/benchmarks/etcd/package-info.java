/** Measurements of the etcd operator. */
@NullMarked
package io.operatorlib.benchmarks.etcd;

import org.jspecify.annotations.NullMarked;
