/** The trials of pods: their start, their rollout, their settings, their Jobs and their removal. */
@NullMarked
package io.operatorlib.testing.internal.trials.workloads;

import org.jspecify.annotations.NullMarked;
