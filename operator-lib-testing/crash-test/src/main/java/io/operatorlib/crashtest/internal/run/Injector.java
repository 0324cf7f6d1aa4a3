package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.process.RunningOperator;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.apiproxy.Requests;
import io.operatorlib.testing.apiproxy.Rule;
import io.operatorlib.testing.apiserver.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Injects the faults of a run, each once and in their order. Thread-safe. */
final class Injector {
    private static final ApiFault SERVER_ERROR =
            new ApiFault.Refuse(any -> true, 500, "InternalError", "injected by crash-test", Duration.ZERO);

    private final List<Fault> faults;
    private final ApiProxy proxy;
    private final Traffic traffic;
    private final RunningOperator operator;
    private final ClusterClient cluster;
    private final List<Rule> frozenWatches = new ArrayList<>();
    private final Set<Fault> outages = new HashSet<>();
    private int injected;
    private int writesBeforeFault;
    private boolean keepsDown;
    private OptionalLong staleRevision = OptionalLong.empty();

    /** The request that met the last fault. It meets no second one. */
    private @Nullable Call lastHit;

    Injector(List<Fault> faults, ApiProxy proxy, Traffic traffic, RunningOperator operator, ClusterClient cluster) {
        this.faults = faults;
        this.proxy = proxy;
        this.traffic = traffic;
        this.operator = operator;
        this.cluster = cluster;
    }

    void install() {
        for (Fault fault : faults) {
            Requests point = proxy.on(call -> claim(fault, call));
            switch (fault.kind()) {
                case KILLED_BEFORE -> point.crashBefore(operator::kill);
                case KILLED_AFTER -> point.crashAfter(operator::kill);
                case KILLED_THEN_DELETED -> point.crashAfter(this::takeDown);
                case REPLY_LOST -> point.crashAfter(() -> {}); // only the connection ends
                case SERVER_ERROR -> point.inject(SERVER_ERROR);
                case OUTAGE -> proxy.on(call -> meetsOutage(fault, call)).inject(SERVER_ERROR);
                case CONFLICT -> point.before(this::touch);
                case STALE_WATCH -> point.before(this::freezeWatches);
                case STALE_RESTART -> point.before(call -> remember(cluster.revision()));
                case MISSED_EVENTS -> {} // see beforeStep
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // a retry is an equal request, but another one
    private synchronized boolean claim(Fault fault, Call call) {
        boolean hit = isNext(fault)
                && call != lastHit
                && Calls.isWrite(call)
                && fault.write().matches(traffic.write(call))
                && traffic.accepted().stream().filter(fault.write()::matches).count() >= fault.occurrence() - 1;
        if (hit) {
            lastHit = call;
            count(fault);
        }
        return hit;
    }

    private synchronized boolean meetsOutage(Fault fault, Call call) {
        if (claim(fault, call)) {
            outages.add(fault);
        }
        return outages.contains(fault) && Calls.isWrite(call) && fault.write().matches(traffic.write(call));
    }

    private boolean isNext(Fault fault) {
        return injected < faults.size() && faults.get(injected).equals(fault);
    }

    private void count(Fault fault) {
        injected++;
        writesBeforeFault = traffic.accepted().size();
        traffic.note("FAULT " + fault);
    }

    /** A made-up 409 would accuse operators that rightly wait for the other writer's event. So the change is real. */
    private void touch(Call call) {
        String path = call.request().path();
        cluster.touch(
                call.subresource().isEmpty() ? path : path.substring(0, path.lastIndexOf("/" + call.subresource())));
    }

    private synchronized void freezeWatches(Call write) {
        frozenWatches.add(proxy.on("watch", write.resource()).inject(new ApiFault.FreezeWatches()));
    }

    private synchronized void remember(long revision) {
        staleRevision = OptionalLong.of(revision);
    }

    private synchronized void takeDown() {
        keepsDown = true;
        operator.kill();
    }

    synchronized void beforeStep(int step) {
        Fault fault = Fault.missedEvents(step);
        if (isNext(fault)) {
            count(fault);
            takeDown();
        }
    }

    /** Whether the operator is dead and may be started. */
    synchronized boolean allowsStart() {
        return !keepsDown && !operator.started();
    }

    synchronized boolean keepsDown() {
        return keepsDown;
    }

    synchronized void endDowntime() {
        keepsDown = false;
    }

    /** Kills the operator and shows its successor an old state, if a fault asks for that. */
    synchronized boolean beginStaleRestart() {
        if (staleRevision.isEmpty()) {
            return false;
        }
        operator.kill();
        traffic.note("the operator is killed, and lists return the old state");
        frozenWatches.add(proxy.on(any -> true).inject(new ApiFault.OldView(staleRevision.getAsLong())));
        return true;
    }

    synchronized boolean inOutage() {
        return !outages.isEmpty();
    }

    /** Whether watches are frozen or writes are being refused. */
    synchronized boolean faultsLast() {
        return inOutage() || !frozenWatches.isEmpty();
    }

    synchronized void endLastingFaults() {
        traffic.note(inOutage() ? "the outage ends" : "watches catch up");
        frozenWatches.forEach(Rule::end);
        frozenWatches.clear();
        outages.clear();
    }

    synchronized boolean injectedAll() {
        return injected == faults.size();
    }

    synchronized int writesBeforeFault() {
        return writesBeforeFault;
    }
}
