/**
 * What a controller declares. A {@code Controller} builds its {@link io.operatorlib.internal.declarations.Declarations}, and the engine reads them
 * as they are. This package knows nothing of the engine.
 */
@NullMarked
package io.operatorlib.internal.declarations;

import org.jspecify.annotations.NullMarked;
