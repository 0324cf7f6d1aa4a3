package io.operatorlib.testing;

/**
 * A point of a run at which one fault is injected. Its text, for example {@code 12:AFTER}, is the last part of a replay
 * command.
 */
public interface InjectionPoint {
    /** The number of the write or the watch event at which the fault is injected, counted in the run without faults, from 1. */
    int number();

    /** The fault, as a sentence of a report. */
    String description();
}
