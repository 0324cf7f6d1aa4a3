/**
 * A simulated process's calls to the API server and to external systems: network faults, stale reads, missed events,
 * and the record of each call's effects.
 */
@NullMarked
package io.operatorlib.testing.internal.api;

import org.jspecify.annotations.NullMarked;
