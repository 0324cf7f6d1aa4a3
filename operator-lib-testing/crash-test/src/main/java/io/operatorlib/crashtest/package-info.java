/** {@link io.operatorlib.crashtest.CrashTests} injects faults from JUnit, into any operator that runs in the test's JVM. */
@NullMarked
package io.operatorlib.crashtest;

import org.jspecify.annotations.NullMarked;
