package io.operatorlib.testing.internal;

import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.InjectionPoint;

/**
 * Two crash points in one run, the second while the operator still repairs the effects of the first. The number of the
 * second one is counted in that run, and the run may end before it.
 */
public record CrashPair(CrashPoint first, CrashPoint second) implements InjectionPoint {
    @Override
    public int number() {
        return first.number();
    }

    @Override
    public String description() {
        return first.description() + ", and " + second.description();
    }

    @Override
    public String toString() {
        return first + "+" + second;
    }
}
