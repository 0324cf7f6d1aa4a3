/** The cluster of one run, and what a user does with it. */
@NullMarked
package io.operatorlib.crashtest.internal.cluster;

import org.jspecify.annotations.NullMarked;
