/** What all parts of the API server use: JSON trees and object metadata. */
@NullMarked
package io.operatorlib.testing.apiserver.internal;

import org.jspecify.annotations.NullMarked;
