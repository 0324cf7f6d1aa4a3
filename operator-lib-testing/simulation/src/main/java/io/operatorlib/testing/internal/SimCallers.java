package io.operatorlib.testing.internal;

import io.operatorlib.testing.apiserver.Caller;

/** The identities of the clients of a simulated cluster besides the operator. */
public final class SimCallers {
    public static final Caller USER = Caller.user("user", Caller.MASTERS);
    public static final Caller NEIGHBOUR = Caller.user("neighbour", Caller.MASTERS);
    public static final Caller GARBAGE_COLLECTOR = Caller.user("garbage-collector", Caller.MASTERS);

    /** The stand-ins for the controllers of workloads. Their objects are not compared between runs. */
    public static final Caller WORKLOADS = Caller.user("workload-controllers", Caller.MASTERS);

    private SimCallers() {}
}
