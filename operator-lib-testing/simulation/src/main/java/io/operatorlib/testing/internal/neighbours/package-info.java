/** The trials for each {@code Neighbour}: other resources, controllers, webhooks, quotas and the garbage collector. */
@NullMarked
package io.operatorlib.testing.internal.neighbours;

import org.jspecify.annotations.NullMarked;
