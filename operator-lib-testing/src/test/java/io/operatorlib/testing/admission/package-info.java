/** Admission webhooks of operators, in the simulation, on a local cluster and on a real API server. */
@NullMarked
package io.operatorlib.testing.admission;

import org.jspecify.annotations.NullMarked;
