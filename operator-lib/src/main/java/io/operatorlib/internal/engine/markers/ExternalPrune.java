package io.operatorlib.internal.engine.markers;

import io.operatorlib.ExternalAction;
import io.operatorlib.external.ExternalKind;

/** The statement that deletes the external objects of a kind which its plan does not apply. */
public record ExternalPrune(ExternalKind<?> kind) implements ExternalAction {}
