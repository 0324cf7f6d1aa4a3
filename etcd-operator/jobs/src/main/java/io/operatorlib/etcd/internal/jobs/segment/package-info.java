/** Reads and writes the files in which a continuous backup stores changes. */
@NullMarked
package io.operatorlib.etcd.internal.jobs.segment;

import org.jspecify.annotations.NullMarked;
