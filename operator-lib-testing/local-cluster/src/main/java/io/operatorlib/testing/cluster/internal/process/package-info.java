/** A container runtime that runs each container as a process of this machine, with its own folders, disks and address. */
@NullMarked
package io.operatorlib.testing.cluster.internal.process;

import org.jspecify.annotations.NullMarked;
