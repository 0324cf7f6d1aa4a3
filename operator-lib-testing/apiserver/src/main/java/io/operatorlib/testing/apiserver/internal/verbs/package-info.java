/**
 * The handling of a request: authorization, admission, field ownership and each verb. {@code Verbs} is the entry point.
 */
@NullMarked
package io.operatorlib.testing.apiserver.internal.verbs;

import org.jspecify.annotations.NullMarked;
