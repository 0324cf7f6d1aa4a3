/** One run of the scenario on a new cluster. */
@NullMarked
package io.operatorlib.crashtest.internal.run;

import org.jspecify.annotations.NullMarked;
