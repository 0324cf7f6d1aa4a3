/** Shows a controller the Secrets that its cleanups need, and keeps those Secrets until their last reader has gone. */
@NullMarked
package io.operatorlib.internal.engine.credentials;

import org.jspecify.annotations.NullMarked;
