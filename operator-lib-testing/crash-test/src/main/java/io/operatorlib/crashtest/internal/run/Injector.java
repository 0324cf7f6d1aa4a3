package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.process.RunningOperator;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.FaultKind;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Injects the faults of a run, each once and in their order. Thread-safe. */
final class Injector {
    private static final ApiFault.Refuse SERVER_ERROR =
            new ApiFault.Refuse(_ -> true, 500, "InternalError", "injected by crash-test", Duration.ZERO);
    private static final ApiFault DENIED = new ApiFault.Refuse(
            _ -> true, 400, "BadRequest", "admission webhook \"crash-test\" denied the request", Duration.ZERO);

    /**
     * So many errors of an outage skip fabric8's retries, which stands for a minute. More would use up the five retries of the
     * Java Operator SDK.
     */
    private static final int MAX_UNRETRIED = 3;

    private final ClientRetries client = new ClientRetries();
    private final List<Fault> faults;
    private final ApiProxy proxy;
    private final Traffic traffic;
    private final RunningOperator operator;
    private final ClusterClient cluster;
    private final List<Rule> lasting = new ArrayList<>();
    private final Set<Fault> outages = new HashSet<>();
    private int injected;
    private int unretried;
    private int writesBeforeFault;
    private boolean keepsDown;
    private OptionalLong staleRevision = OptionalLong.empty();

    /** The request that met the last fault. It meets no second one. */
    private @Nullable Call lastHit;

    /** The request whose reply was lost, until it is repeated. */
    private @Nullable Call unanswered;

    Injector(List<Fault> faults, ApiProxy proxy, Traffic traffic, RunningOperator operator, ClusterClient cluster) {
        this.faults = faults;
        this.proxy = proxy;
        this.traffic = traffic;
        this.operator = operator;
        this.cluster = cluster;
    }

    void install() {
        client.record(proxy);
        proxy.on(this::repeatsUnanswered).failAfter(SERVER_ERROR);
        for (Fault fault : faults) {
            Requests point = proxy.on(call -> claim(fault, call));
            switch (fault.kind()) {
                case KILLED_BEFORE -> point.crashBefore(operator::kill);
                case KILLED_AFTER -> point.crashAfter(operator::kill);
                case KILLED_THEN_DELETED -> point.crashAfter(this::takeDown);
                case REPLY_LOST -> point.crashAfter(() -> {}); // only the connection ends
                case SERVER_ERROR -> {
                    proxy.on(call -> client.isFabric8() && claim(fault, call)).failBefore(SERVER_ERROR);
                    point.inject(SERVER_ERROR);
                }
                case OUTAGE -> {
                    proxy.on(call -> meetsOutage(fault, call) && skipsRetries()).failBefore(SERVER_ERROR);
                    proxy.on(call -> meetsOutage(fault, call)).inject(SERVER_ERROR);
                }
                case CONFLICT -> point.before(this::touch);
                case STALE_WATCH -> point.before(this::freezeWatches);
                case STALE_RESTART -> point.before(_ -> remember(cluster.revision()));
                case MISSED_EVENTS,
                        RESTARTED,
                        RECREATED,
                        EDIT_REVERTED,
                        EDIT_REFUSED,
                        CHILD_DELETED,
                        COPIED,
                        COPIED_TO_NAMESPACE -> {} // see beforeStep, and UserActions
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
            if (fault.kind() == FaultKind.SERVER_ERROR || fault.kind() == FaultKind.REPLY_LOST) {
                client.noteError(call);
            }
            // the second fault of a pair needs the repetition for itself
            unanswered = fault.kind() == FaultKind.REPLY_LOST && injectedAll() ? call : null;
        }
        return hit;
    }

    private synchronized boolean meetsOutage(Fault fault, Call call) {
        if (claim(fault, call)) {
            outages.add(fault);
        }
        boolean meets =
                outages.contains(fault) && Calls.isWrite(call) && fault.write().matches(traffic.write(call));
        if (meets) {
            client.noteError(call);
        }
        return meets;
    }

    private synchronized boolean skipsRetries() {
        return client.isFabric8() && unretried++ < MAX_UNRETRIED;
    }

    /** If fabric8's repetition succeeded, the operator would never learn that a reply was lost. */
    private synchronized boolean repeatsUnanswered(Call call) {
        if (!client.isFabric8() || !call.equals(unanswered)) {
            return false;
        }
        unanswered = null;
        traffic.note("the client's repetition is stored too, and is answered with an error");
        return true;
    }

    boolean mayBeAbsorbed() {
        return client.mayHaveAbsorbed();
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
        lasting.add(proxy.on("watch", write.resource()).inject(new ApiFault.FreezeWatches()));
    }

    /** Refuses requests as an admission policy does, until the lasting faults end. */
    synchronized void deny(Predicate<Call> which) {
        lasting.add(proxy.on(which).inject(DENIED));
    }

    private synchronized void remember(long revision) {
        staleRevision = OptionalLong.of(revision);
    }

    private synchronized void takeDown() {
        keepsDown = true;
        operator.kill();
    }

    synchronized void beforeStep(int step) {
        unanswered = null;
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
        lasting.add(proxy.on(_ -> true).inject(new ApiFault.OldView(staleRevision.getAsLong())));
        return true;
    }

    synchronized boolean inOutage() {
        return !outages.isEmpty();
    }

    /** Whether watches are frozen or writes are being refused. */
    synchronized boolean faultsLast() {
        return inOutage() || !lasting.isEmpty();
    }

    synchronized void endLastingFaults() {
        traffic.note(
                inOutage()
                        ? "the outage ends"
                        : faults.get(0).kind().isUserAction() ? "writes are accepted again" : "watches catch up");
        lasting.forEach(Rule::end);
        lasting.clear();
        outages.clear();
    }

    synchronized boolean injectedAll() {
        return injected == faults.size();
    }

    synchronized int writesBeforeFault() {
        return writesBeforeFault;
    }
}
