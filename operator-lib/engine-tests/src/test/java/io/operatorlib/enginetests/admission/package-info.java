/** Admission webhooks of operators, in the simulation, on a local cluster and on a real API server. */
@NullMarked
package io.operatorlib.enginetests.admission;

import org.jspecify.annotations.NullMarked;
