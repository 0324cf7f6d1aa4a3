package io.operatorlib.testing.internal;

/**
 * Ends the threads of a simulated program that has crashed: each of its simulated calls throws it. Programs must not catch
 * it.
 */
public final class Crashed extends Error {
    private static final long serialVersionUID = 1;

    /** @param process the name of the crashed process */
    public Crashed(String process) {
        super(process + " has crashed", null, false, false);
    }
}
