/** The conversions between fabric8's models, JSON and client-java's models. Not for users. */
@NullMarked
package io.operatorlib.fabric8.internal;

import org.jspecify.annotations.NullMarked;
