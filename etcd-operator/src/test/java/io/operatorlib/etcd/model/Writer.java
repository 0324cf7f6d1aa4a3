package io.operatorlib.etcd.model;

import io.operatorlib.testing.Sim;
import java.time.Duration;

/** An application that writes to a voting member now and then. The model checks that no acknowledged write is lost. */
public record Writer(Sim sim, EtcdModel model) {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    public void run() {
        try {
            for (int number = 0; true; number++) {
                sim.scheduler().sleep(INTERVAL);
                var members = model.running(process -> process.applied().votes(process.id()) && model.canRead(process));
                if (!members.isEmpty()) {
                    int chosen = sim.scheduler().random().nextInt(members.size());
                    var _ = model.propose(members.get(chosen), new LogEntry.Put("k" + number, "v"));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
