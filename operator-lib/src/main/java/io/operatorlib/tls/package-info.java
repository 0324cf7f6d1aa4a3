/**
 * {@link io.operatorlib.tls.Certificate} issues certificates for the applications that an operator runs, and checks those that
 * users provide.
 */
@NullMarked
package io.operatorlib.tls;

import org.jspecify.annotations.NullMarked;
