/** What all parts of the API server use: JSON trees, object metadata and error replies. */
@NullMarked
package io.operatorlib.testing.apiserver.internal;

import org.jspecify.annotations.NullMarked;
