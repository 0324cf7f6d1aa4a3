/**
 * The one form of a plan: a tree of {@link io.operatorlib.internal.steps.Step}s. A {@code Plan} builds the tree, and the engine runs it. This
 * package knows nothing of the engine.
 */
@NullMarked
package io.operatorlib.internal.steps;

import org.jspecify.annotations.NullMarked;
