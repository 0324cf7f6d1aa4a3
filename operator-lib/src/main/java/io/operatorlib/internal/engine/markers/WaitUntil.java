package io.operatorlib.internal.engine.markers;

import io.operatorlib.ExternalAction;

/** The statement of {@link io.operatorlib.Plan#waitUntil}. */
public record WaitUntil(boolean ready, String what) implements ExternalAction {}
