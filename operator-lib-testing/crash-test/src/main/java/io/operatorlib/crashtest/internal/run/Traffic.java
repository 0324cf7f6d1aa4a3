package io.operatorlib.crashtest.internal.run;

import io.operatorlib.ResourceKey;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.internal.state.ObjectId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** Records the operator's requests. Thread-safe. */
final class Traffic {
    /** Bounds the memory that an operator in a hot loop takes. */
    private static final int MAX_RECORDED = 5_000;

    private final long begun = System.nanoTime();
    private final List<Activity.Event> timeline = new ArrayList<>();
    private final List<Write> accepted = new ArrayList<>();
    private final List<Write> created = new ArrayList<>();
    private final List<HotLoops.Repetition> unsampled = new ArrayList<>();
    private final FailedRequests failed = new FailedRequests();
    private final Set<ResourceKey> leases = new HashSet<>();

    /** The line of each write that has not ended. */
    private final IdentityHashMap<Call, Integer> lines = new IdentityHashMap<>();

    private int step;
    private int inFlight;
    private boolean requested;
    private boolean connected;
    private boolean acceptsStaleLists;

    void record(ApiProxy proxy) {
        proxy.on(_ -> true).before(this::arrived);
        proxy.on(call -> !call.verb().equals("watch")).observe(this::ended);
        proxy.on(Calls::isWrite).then(this::accept);
    }

    synchronized Write write(Call call) {
        return new Write(
                step,
                call.verb(),
                call.resource() + (call.subresource().isEmpty() ? "" : "/" + call.subresource()),
                RequestBodies.name(call));
    }

    private synchronized void arrived(Call call) {
        boolean lists = call.verb().equals("list");
        boolean watches = call.verb().equals("watch");
        inFlight += watches ? 0 : 1;
        requested |= Calls.isWork(call);
        connected |= Calls.isWork(call) && (lists || watches);
        acceptsStaleLists |= lists && "0".equals(call.request().query().get("resourceVersion"));
        if (call.mutating()
                && call.group().equals("coordination.k8s.io")
                && !call.namespace().isEmpty()) {
            leases.add(new ResourceKey(call.namespace(), RequestBodies.name(call)));
        }
        if ((Calls.isWrite(call) || Calls.isStream(call)) && timeline.size() < MAX_RECORDED) {
            List<String> fields = RequestBodies.patchedFields(call);
            lines.put(call, timeline.size());
            note("  " + write(call) + (fields.isEmpty() ? "" : " " + fields));
        }
    }

    private synchronized void ended(Call call, int status) {
        inFlight--;
        failed.ended(call, status);
        if (status == 201 && Calls.isWrite(call) && created.size() < MAX_RECORDED) {
            created.add(write(call));
        }
        Integer line = lines.remove(call);
        if (line != null) {
            Activity.Event sent = timeline.get(line);
            timeline.set(
                    line,
                    new Activity.Event(
                            sent.step(),
                            sent.time(),
                            sent.text(),
                            status == 0 ? "not delivered" : Integer.toString(status)));
        }
    }

    private synchronized void accept(Call call) {
        Write write = write(call);
        Write pattern = write.named(ObjectId.namePattern(write.name()));
        String name = call.verb().matches("update|patch") ? write.name() : pattern.name();
        unsampled.add(new HotLoops.Repetition(pattern.toString(), call.namespace() + "/" + name));
        if (accepted.size() < MAX_RECORDED) {
            accepted.add(write);
        }
    }

    synchronized void note(String event) {
        timeline.add(new Activity.Event(step, Duration.ofNanos(System.nanoTime() - begun), event, ""));
    }

    synchronized void beginStep(int number, String description) {
        step = number;
        note(description);
    }

    synchronized void operatorStarts() {
        connected = false;
        note("the operator starts");
    }

    /** Whether the operator has listed or watched something since its last start. */
    synchronized boolean connected() {
        return connected;
    }

    /** Whether a request is under way, or has arrived since the last call. */
    synchronized boolean sampleActivity() {
        boolean active = requested || inFlight > 0;
        requested = false;
        return active;
    }

    /** The writes that were accepted since the last call. */
    synchronized List<HotLoops.Repetition> sampleWrites() {
        List<HotLoops.Repetition> writes = List.copyOf(unsampled);
        unsampled.clear();
        return writes;
    }

    synchronized List<Write> accepted() {
        return List.copyOf(accepted);
    }

    synchronized Set<ResourceKey> leases() {
        return Set.copyOf(leases);
    }

    synchronized Activity activity(String log) {
        return new Activity(
                accepted(),
                List.copyOf(created),
                acceptsStaleLists,
                failed.unsupported(),
                failed.refused(),
                List.copyOf(timeline),
                log);
    }
}
