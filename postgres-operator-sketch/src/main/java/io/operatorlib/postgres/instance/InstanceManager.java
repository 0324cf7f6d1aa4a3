package io.operatorlib.postgres.instance;

import io.operatorlib.OperatorEnvironment;
import io.operatorlib.agent.Agents;
import io.operatorlib.postgres.PostgresCluster;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;

/** The main class in an instance's pod: runs an {@link Instance} with the pod's PostgreSQL. */
public final class InstanceManager {
    private InstanceManager() {}

    public static void main(String[] args) throws Exception {
        Map<String, String> environment = System.getenv();
        var me = Identity.read(environment);
        String address = Identity.text(environment, "POD_IP");
        String token = Identity.text(environment, "AGENT_TOKEN");
        OperatorEnvironment ports = OperatorEnvironment.detect();
        var server = new Postgres(
                new Postgres.Settings(
                        Path.of("/var/lib/postgresql"),
                        "",
                        me.name(),
                        address,
                        Identity.text(environment, "SUPERUSER_PASSWORD"),
                        Identity.text(environment, "REPLICATION_PASSWORD")),
                ports.scheduler());
        var at = new InetSocketAddress(address, PostgresCluster.STATE_PORT);
        var instance = new Instance(me, ports, server);
        Agents.run(instance, me.name(), at, ports.scheduler(), token);
    }
}
