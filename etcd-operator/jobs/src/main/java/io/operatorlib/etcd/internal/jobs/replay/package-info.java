/** The command {@code snapshot replay}: makes the snapshot of a point in time from a stored snapshot and its segments. */
@NullMarked
package io.operatorlib.etcd.internal.jobs.replay;

import org.jspecify.annotations.NullMarked;
