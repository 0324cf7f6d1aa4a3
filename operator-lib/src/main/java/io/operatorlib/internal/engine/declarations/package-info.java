/**
 * What a controller declares. The engine reads only {@link io.operatorlib.internal.engine.declarations.Declarations}, and only
 * {@link io.operatorlib.internal.engine.declarations.Carriers} knows how a {@link io.operatorlib.Controller} stores them.
 */
@NullMarked
package io.operatorlib.internal.engine.declarations;

import org.jspecify.annotations.NullMarked;
