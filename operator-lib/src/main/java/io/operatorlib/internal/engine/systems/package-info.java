/** Turns the external objects of a plan into polls, actions and waits, and paces the calls of their systems. */
@NullMarked
package io.operatorlib.internal.engine.systems;

import org.jspecify.annotations.NullMarked;
