/** Writes the Kubernetes Events that plans emit. */
@NullMarked
package io.operatorlib.internal.engine.events;

import org.jspecify.annotations.NullMarked;
