/**
 * Start with {@link io.operatorlib.Kind}, {@link io.operatorlib.Reconciler}, {@link io.operatorlib.Controller} and
 * {@link io.operatorlib.Operator}. A reconciler turns what is {@link io.operatorlib.Observed} into a
 * {@link io.operatorlib.Plan}. {@link io.operatorlib.Resources} and {@link io.operatorlib.Pods} build its children, and a
 * {@link io.operatorlib.Rollout} tells when a workload is ready.
 */
@NullMarked
package io.operatorlib;

import org.jspecify.annotations.NullMarked;
