package io.operatorlib.testing.internal.injection;

import io.operatorlib.testing.Sim;

/**
 * A scenario that is run many times, each time with another fault: it builds everything in the given simulation, lets users
 * and the operator act, and throws if the result is wrong. Several runs can be in progress at once, so they must not share
 * state.
 */
@FunctionalInterface
public interface Scenario {
    /** Runs the scenario once. */
    void play(Sim sim) throws Exception;
}
