/** The revisioned store of objects, its history of changes, and the selectors and watches that read it. */
@NullMarked
package io.operatorlib.testing.apiserver.internal.store;

import org.jspecify.annotations.NullMarked;
