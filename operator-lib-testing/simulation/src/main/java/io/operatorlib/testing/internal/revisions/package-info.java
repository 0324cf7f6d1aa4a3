/** The recorded revisions of CRDs, and the check of a release against them. */
@NullMarked
package io.operatorlib.testing.internal.revisions;

import org.jspecify.annotations.NullMarked;
