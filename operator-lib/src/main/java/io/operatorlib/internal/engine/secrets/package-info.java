/**
 * Generates and rotates the random values of Secrets, and protects them from other steps.
 */
@NullMarked
package io.operatorlib.internal.engine.secrets;

import org.jspecify.annotations.NullMarked;
