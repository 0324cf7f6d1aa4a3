/**
 * Decides when a slow call gives up its place. A <em>call</em> is a reconcile or a poll, and has a thread. Each controller has a few
 * <em>places</em> for reconciles and a few for polls, and a call needs one to begin. A call that has run for
 * {@link io.operatorlib.internal.engine.places.CallTimes#SLOW} is <em>waiting</em>, as a rule for a server. It then hands its place to the
 * next call, and goes on under the {@link io.operatorlib.internal.engine.places.ThreadCeiling} of the operator.
 */
@NullMarked
package io.operatorlib.internal.engine.places;

import org.jspecify.annotations.NullMarked;
