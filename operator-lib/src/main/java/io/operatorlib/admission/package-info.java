/** Admission webhooks: pure functions that set defaults in a custom resource, and validate it, before it is stored. */
@NullMarked
package io.operatorlib.admission;

import org.jspecify.annotations.NullMarked;
