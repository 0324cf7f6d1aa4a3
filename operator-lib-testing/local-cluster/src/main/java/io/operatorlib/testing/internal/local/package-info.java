/** What the programs of this module share. Not part of the API: it may change in any release. */
@NullMarked
package io.operatorlib.testing.internal.local;

import org.jspecify.annotations.NullMarked;
