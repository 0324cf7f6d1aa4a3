/** The trials of systems outside Kubernetes: their outages, their drift, and the names of their objects. */
@NullMarked
package io.operatorlib.testing.internal.trials.external;

import org.jspecify.annotations.NullMarked;
