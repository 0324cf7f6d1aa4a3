package io.operatorlib.postgres.demo;

import io.operatorlib.KubeApis;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.internal.local.ShellWords;
import io.operatorlib.testing.internal.story.Teller;
import io.operatorlib.testing.network.TcpProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A local cluster with the operator on it, and a proxy between its pods, for as long as something is told on it. */
final class DemoCluster {
    private DemoCluster() {}

    /** What is told on a site. */
    interface Told {
        void on(PostgresAdmin admin, Demo demo, TcpProxy network) throws Exception;
    }

    /**
     * Tells something on a site of its own, and ends it.
     *
     * @param operator the program of the operator's image
     * @param seed decides what the proxy leaves to chance
     */
    static void tell(Machine machine, Class<?> operator, long seed, Teller teller, Told told) throws Exception {
        tell(machine, Files.createTempDirectory("operator-lib-"), operator, seed, teller, told);
    }

    /** The same in an empty folder, which is deleted unless something fails. */
    static void tell(Machine machine, Path folder, Class<?> operator, long seed, Teller teller, Told told)
            throws Exception {
        long begin = System.nanoTime();
        System.setProperty("operatorlib.log", folder.resolve("cluster.log").toString());
        teller.note("what the cluster's parts say goes to " + folder.resolve("cluster.log"));
        try (var network = TcpProxy.start(seed);
                var cluster = machine.cluster(folder, network, operator)) {
            teller.done("a local cluster is up", Duration.ofNanos(System.nanoTime() - begin));
            teller.note("look at it from another terminal: export KUBECONFIG="
                    + ShellWords.quote(cluster.kubeconfig().toString()));
            var admin = new PostgresAdmin(KubeApis.fromKubeconfig(cluster.kubeconfig()));
            var demo = new Demo(machine, admin, teller);
            try {
                demo.install(Files.readString(machine.module().resolve("deploy/install.yaml")));
                told.on(admin, demo, network);
            } finally {
                boolean _ = Thread.interrupted(); // so that the cluster waits for the end of its processes
            }
        }
        Folders.delete(folder); // where it failed, somebody will want to read it
        teller.chapter(
                "The end: everything was stopped, " + Teller.seconds(Duration.ofNanos(System.nanoTime() - begin)));
    }
}
