/** The served kinds: their registry, their discovery documents, and conversion between their versions. */
@NullMarked
package io.operatorlib.testing.apiserver.internal.kinds;

import org.jspecify.annotations.NullMarked;
