package io.operatorlib.internal.engine.markers;

import io.operatorlib.ExternalAction;
import io.operatorlib.Step;

/** The statement of {@link io.operatorlib.Plan#runOnce}: an action, and the value that records it. */
public record RunOnce(ExternalAction action, Step.Remember record) implements ExternalAction {}
