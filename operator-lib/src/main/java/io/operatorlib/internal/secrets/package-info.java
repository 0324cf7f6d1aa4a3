/** Finds the confidential values of a Secret, and replaces them in a message. */
@NullMarked
package io.operatorlib.internal.secrets;

import org.jspecify.annotations.NullMarked;
