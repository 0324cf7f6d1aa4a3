/** Generates the install manifest and the Helm chart of an operator from its definition. */
@NullMarked
package io.operatorlib.internal.install;

import org.jspecify.annotations.NullMarked;
