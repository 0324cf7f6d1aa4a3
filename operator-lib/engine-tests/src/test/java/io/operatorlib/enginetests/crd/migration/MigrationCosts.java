package io.operatorlib.enginetests.crd.migration;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Prints, after each tenth of a migration, the CPU time per object and the live heap. The JVM also runs the webhook and the test.
 * The servers are its child processes.
 */
final class MigrationCosts {
    private final int resources;
    private int written;
    private long own;
    private long servers;

    MigrationCosts(int resources) {
        this.resources = resources;
    }

    void record(int writes) {
        if (writes > 1 && writes % (resources / 10) != 0) {
            return;
        }
        double ownCost = (sumMillis(Stream.of(ProcessHandle.current())) - own) / (double) (writes - written);
        double serverCost = (sumMillis(ProcessHandle.current().descendants()) - servers) / (double) (writes - written);
        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        System.out.printf(
                "migration: resources=%d written=%d liveHeapKiB=%d%s%n",
                resources,
                writes,
                memory.getHeapMemoryUsage().getUsed() / 1024,
                written == 0 ? "" : " jvmCpuMs=%.1f serverCpuMs=%.1f".formatted(ownCost, serverCost));
        written = writes;
        own = sumMillis(Stream.of(ProcessHandle.current()));
        servers = sumMillis(ProcessHandle.current().descendants());
    }

    private static long sumMillis(Stream<ProcessHandle> processes) {
        return processes
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .mapToLong(Duration::toMillis)
                .sum();
    }
}
