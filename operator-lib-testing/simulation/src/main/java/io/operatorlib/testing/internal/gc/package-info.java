/** The garbage collector and the deletion of namespaces, for simulated and local clusters. */
@NullMarked
package io.operatorlib.testing.internal.gc;

import org.jspecify.annotations.NullMarked;
