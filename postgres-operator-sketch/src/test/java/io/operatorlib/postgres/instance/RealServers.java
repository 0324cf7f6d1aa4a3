package io.operatorlib.postgres.instance;

import io.operatorlib.leader.ElectionStatus;
import io.operatorlib.postgres.InstanceState;
import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Real servers, for tests outside this package. */
public final class RealServers {
    private RealServers() {}

    /**
     * A server, with the data that is in that folder.
     *
     * @param programs what stands before the name of each program
     */
    public static Server at(
            Path folder, String programs, String name, String address, String password, Scheduler scheduler)
            throws IOException {
        return new Postgres(new Postgres.Settings(folder, programs, name, address, password, password), scheduler);
    }

    /** What the agent of this server would report to the operator. */
    public static InstanceState report(String name, Server server, Scheduler scheduler)
            throws IOException, InterruptedException {
        var identity = new Identity(name, "uid", "db", "default", Duration.ofSeconds(15));
        var election = new ElectionStatus(false, 1, Duration.ZERO, "db-1", false, 0, "");
        return new Reporter(identity, server, scheduler).report(null, election, true, "");
    }
}
