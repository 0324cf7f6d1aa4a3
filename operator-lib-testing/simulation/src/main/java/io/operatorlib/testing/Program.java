package io.operatorlib.testing;

/**
 * A program that runs in a simulation, usually your operator. It is started again after each crash, so it must not keep
 * state outside of itself.
 */
@FunctionalInterface
public interface Program {
    /**
     * Starts the program. It can return while the threads that it started go on.
     *
     * @param ports the simulated Kubernetes API, clocks and threads, to use instead of the real ones
     */
    void start(SimPorts ports) throws Exception;
}
