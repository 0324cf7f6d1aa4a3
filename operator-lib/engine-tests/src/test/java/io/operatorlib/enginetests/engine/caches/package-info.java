/** The caches, and what triggers a reconcile: watches, selectors, references and kinds that come and go. */
@NullMarked
package io.operatorlib.enginetests.engine.caches;

import org.jspecify.annotations.NullMarked;
