/** Holds back a resource whose reconciler would see less than its user has declared: after a rollback, or an older CRD. */
@NullMarked
package io.operatorlib.internal.engine.guard;

import org.jspecify.annotations.NullMarked;
