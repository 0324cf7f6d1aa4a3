/** Prepares an operator's jars for a fast start, with a training run against the API server for tests. */
@NullMarked
package io.operatorlib.testing.startup;

import org.jspecify.annotations.NullMarked;
