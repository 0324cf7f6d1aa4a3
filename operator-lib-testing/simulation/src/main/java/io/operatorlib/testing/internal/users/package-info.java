/** The trials for each {@code UserAction}: what people do to a running application. */
@NullMarked
package io.operatorlib.testing.internal.users;

import org.jspecify.annotations.NullMarked;
