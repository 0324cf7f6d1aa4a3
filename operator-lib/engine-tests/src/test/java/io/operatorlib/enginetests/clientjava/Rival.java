package io.operatorlib.enginetests.clientjava;

import io.kubernetes.client.openapi.ApiClient;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.kube.ClientJavaKubeApi;
import io.operatorlib.leader.Elector;
import io.operatorlib.leader.LeaderElection;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A candidate for the Lease {@code default/work}, whose work takes as long as it is told to. */
final class Rival {
    final Elector elector;
    volatile @Nullable RuntimeException next;
    final Wire wire = new Wire();
    private final Duration workGoesOn;
    final AtomicInteger began = new AtomicInteger();
    volatile long workBegan;
    volatile long workEnded;
    volatile long toldToEnd;
    volatile boolean working;

    /** @param workGoesOn for how long the work goes on after it was told to end */
    Rival(TrapServer server, String name, Duration lease, Duration workGoesOn) {
        this.workGoesOn = workGoesOn;
        var delegate = new ClientJavaKubeApi(client(server));
        elector = Elector.start(
                LeaderElection.lease("work").namespace("default").identity(name).leaseDuration(lease),
                OperatorEnvironment.of(new Stumbling(delegate, this), new RealScheduler()),
                _ -> {
                    begin();
                    try {
                        new RealScheduler().sleep(Duration.ofDays(1));
                    } finally {
                        told();
                        finish();
                    }
                });
    }

    /** Asks it to stop, and tells whether it has within that time. */
    boolean stop(Duration atMost) {
        try {
            return elector.stop(atMost);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private ApiClient client(TrapServer server) {
        ApiClient client = server.client();
        client.setHttpClient(
                client.getHttpClient().newBuilder().addInterceptor(wire).build());
        return client;
    }

    private void begin() {
        workBegan = System.nanoTime();
        working = true;
        began.incrementAndGet();
    }

    private void told() {
        toldToEnd = System.nanoTime();
    }

    private void finish() {
        TrapServer.pass(workGoesOn);
        workEnded = System.nanoTime();
        working = false;
    }

    boolean leads() {
        return TrapServer.comes(() -> working);
    }

    /** How long both worked, one after the other was to have ended. */
    static Duration overlap(Rival before, Rival after) {
        return Duration.ofNanos(before.workEnded - after.workBegan);
    }
}
