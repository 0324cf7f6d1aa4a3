/** Divides the resources among several installations of an operator, and hands them from one to another. */
@NullMarked
package io.operatorlib.internal.engine.shard;

import org.jspecify.annotations.NullMarked;
