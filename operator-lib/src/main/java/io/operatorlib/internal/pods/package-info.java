/** Pods and their workloads: partial pod templates, and the progress of rollouts. */
@NullMarked
package io.operatorlib.internal.pods;

import org.jspecify.annotations.NullMarked;
