/** The readers of records that no plan writes any more. The package {@code formats} lists all earlier forms. */
@NullMarked
package io.operatorlib.internal.formats.earlier;

import org.jspecify.annotations.NullMarked;
