/**
 * The caches that the controllers of an operator share: which objects they hold, and of which they keep the content.
 */
@NullMarked
package io.operatorlib.internal.engine.caches;

import org.jspecify.annotations.NullMarked;
