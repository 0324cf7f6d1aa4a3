/** What the user asks for: the operator, the steps, the faults and the limits. */
@NullMarked
package io.operatorlib.crashtest.internal.scenario;

import org.jspecify.annotations.NullMarked;
