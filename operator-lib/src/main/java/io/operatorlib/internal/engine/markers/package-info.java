/**
 * The statements of a plan for which {@link io.operatorlib.Step} has no subtype. That interface is sealed and released, so each of
 * them travels as an external action until the plan is translated into its tree.
 */
@NullMarked
package io.operatorlib.internal.engine.markers;

import org.jspecify.annotations.NullMarked;
