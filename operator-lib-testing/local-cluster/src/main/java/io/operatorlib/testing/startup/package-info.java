/** {@link io.operatorlib.testing.startup.ClassArchive} prepares an operator's jars for a fast start, with a training run. */
@NullMarked
package io.operatorlib.testing.startup;

import org.jspecify.annotations.NullMarked;
