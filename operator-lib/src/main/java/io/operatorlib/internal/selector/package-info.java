/** Selectors of labels and fields, for shards and for the API server of the test kit. */
@NullMarked
package io.operatorlib.internal.selector;

import org.jspecify.annotations.NullMarked;
