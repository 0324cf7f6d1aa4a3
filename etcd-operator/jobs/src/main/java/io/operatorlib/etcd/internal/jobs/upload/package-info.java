/** The program {@code snapshot follow}, which watches an etcd cluster and stores its changes as segments. */
@NullMarked
package io.operatorlib.etcd.internal.jobs.upload;

import org.jspecify.annotations.NullMarked;
