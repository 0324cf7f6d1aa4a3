/** The listings and the writes of external objects, which both the values of an author and the engine use. */
@NullMarked
package io.operatorlib.internal.external;

import org.jspecify.annotations.NullMarked;
