package io.operatorlib.internal.engine.plan;

import io.operatorlib.Reconciler;
import io.operatorlib.Resource;
import java.util.function.Predicate;

/** A finalizer, the resources that need it, and the function that plans their cleanup. */
public record DeclaredCleanup<S, T>(String finalizer, Predicate<Resource<S, T>> needed, Reconciler<S, T> function) {}
