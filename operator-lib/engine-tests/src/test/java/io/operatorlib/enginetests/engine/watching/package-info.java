/** Tests of what triggers a reconcile: watches, selectors, references and kinds that change. */
@NullMarked
package io.operatorlib.enginetests.engine.watching;

import org.jspecify.annotations.NullMarked;
