/**
 * Stores the values that a resource remembers, and decides to which resource and child each of them belongs.
 */
@NullMarked
package io.operatorlib.internal.engine.records;

import org.jspecify.annotations.NullMarked;
