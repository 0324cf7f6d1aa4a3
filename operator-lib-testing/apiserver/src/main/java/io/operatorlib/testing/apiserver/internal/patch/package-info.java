/** JSON, merge and strategic merge patches, and the field sets of server-side apply. Pure functions on JSON trees. */
@NullMarked
package io.operatorlib.testing.apiserver.internal.patch;

import org.jspecify.annotations.NullMarked;
