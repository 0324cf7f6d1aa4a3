/** Brings stored objects up to date after a CRD has changed: their storage version, their preserved values, and their metadata. */
@NullMarked
package io.operatorlib.internal.engine.crds.migration;

import org.jspecify.annotations.NullMarked;
