/**
 * Runs existing client-java-extended reconcilers on this engine: see
 * {@link io.operatorlib.extended.ExtendedController}. Needs client-java-extended, which is not a transitive dependency
 * of this library.
 */
@NullMarked
package io.operatorlib.extended;

import org.jspecify.annotations.NullMarked;
