/**
 * Decides which calls may run beside slow ones. A <em>call</em> is a reconcile or a poll, and has a thread. Each controller has a few
 * <em>places</em> for reconciles and a few for polls, which limit what its backlog asks of any server. A call that has run for
 * {@link io.operatorlib.internal.engine.places.CallTimes#SLOW} is <em>waiting</em>, as a rule for a server. Extra threads then go only to work that
 * is not part of the crowd: see {@link io.operatorlib.internal.engine.places.FreshKeys}.
 */
@NullMarked
package io.operatorlib.internal.engine.places;

import org.jspecify.annotations.NullMarked;
