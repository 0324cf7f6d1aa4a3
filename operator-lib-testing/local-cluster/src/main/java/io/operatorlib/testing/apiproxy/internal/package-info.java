/** The program that injects random faults through an {@link io.operatorlib.testing.apiproxy.ApiProxy}, and the faults that it draws. */
@NullMarked
package io.operatorlib.testing.apiproxy.internal;

import org.jspecify.annotations.NullMarked;
