package io.operatorlib.testing.internal.trials.children;

import io.operatorlib.spi.ApiWatch;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.internal.api.ForwardingWatch;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A standby that takes over with a cache that lacks the leader's last write.
 *
 * <p><b>Flow.</b> The leader writes a child → it is cut off, and the standby's open watches of that kind deliver nothing →
 * the standby takes the Lease → {@link #AFTER_TAKEOVER} later its watches catch up, and the former leader is back.
 *
 * <p><b>Guarantees.</b> Nothing happens that Kubernetes rules out: all reads, and watches that are opened later, are current.
 */
public final class LaggingStandby {
    /** Long enough for the first reconciles of a new leader. */
    private static final Duration AFTER_TAKEOVER = Duration.ofSeconds(20);

    /** Longer than any usual Lease. */
    public static final Duration LONGEST = Duration.ofMinutes(3);

    private static final Duration POLL = Duration.ofSeconds(1);

    private final Stage stage;
    private final Survey.Write last;
    private final List<HeldWatch> watches = new ArrayList<>();
    private String leader = "";
    private boolean takenOver;
    private boolean over;

    private LaggingStandby(Stage stage, Survey.Write last) {
        this.stage = stage;
        this.last = last;
    }

    /** One run for each kind of write of a watched kind, if the operator has a standby. */
    public static List<Trial> trials(Survey survey) {
        return survey.writes().stream()
                .filter(write -> survey.replicas() > 1 && survey.watched().contains(write.resource()))
                .map(write -> new Trial(
                        "the leader has " + write.verb() + " one of the " + write.resource()
                                + ", and a standby that has not seen that takes over",
                        stage -> new LaggingStandby(stage, write).play()))
                .toList();
    }

    private void play() {
        SimInternals.filterWatches(stage.cluster, (request, watch) -> {
            boolean lags = Call.of(request)
                    .filter(call -> (call.resource() + "." + call.group())
                            .replaceFirst("[.]$", "")
                            .equals(last.resource()))
                    .isPresent();
            return lags ? new HeldWatch(watch) : watch;
        });
        stage.history.listen(change -> {
            if (leader.isEmpty()
                    && change.byOperator()
                    && stage.history.isSetUp()
                    && Survey.Write.of(change).equals(last)) {
                begin();
            }
        });
        stage.cluster
                .server()
                .observe(request -> takenOver |= !leader.isEmpty()
                        && !over
                        && request.changed()
                        && request.resource().equals("leases")
                        && stage.cluster.isByOperator(request)
                        && !stage.sim.acting().equals(leader));
        stage.playAndCompare(() -> {
            stage.sim.eventually(LONGEST.plus(LONGEST), "the standby catches up", () -> leader.isEmpty() || over);
        });
        stage.requireInjected(!leader.isEmpty());
        if (!takenOver) {
            stage.impossible("no standby took over within " + LONGEST.toMinutes() + " minutes");
        }
    }

    private void begin() {
        leader = stage.sim.acting();
        var partition = new ApiFault.Partition();
        var cutOff = stage.sim.operators().stream()
                .filter(replica -> replica.name().equals(leader))
                .toList();
        cutOff.forEach(replica -> replica.begin(partition));
        watches.forEach(watch -> watch.held = true);
        stage.sim.scheduler().fork("lagging-standby", () -> {
            try {
                Duration end = stage.sim.elapsed().plus(LONGEST);
                while (!takenOver && stage.sim.elapsed().compareTo(end) < 0) {
                    stage.sim.scheduler().sleep(POLL);
                }
                stage.sim.scheduler().sleep(AFTER_TAKEOVER);
            } catch (InterruptedException e) {
                throw new IllegalStateException("this thread is never interrupted", e);
            }
            over = true;
            cutOff.forEach(replica -> replica.end(partition));
        });
    }

    /** A watch that delivers nothing from the leader's write until the standby has had its time. */
    private final class HeldWatch extends ForwardingWatch {
        private boolean held;
        private boolean closed;
        private @Nullable Next kept;

        HeldWatch(ApiWatch watch) {
            super(watch);
            watches.add(this);
        }

        @Override
        public Next next(Duration atMost) throws InterruptedException {
            Duration end = stage.sim.elapsed().plus(atMost);
            Next next = kept == null ? watch.next(atMost) : kept;
            kept = null;
            while (held && !over && !closed && next instanceof Line) {
                if (stage.sim.elapsed().compareTo(end) >= 0) {
                    kept = next;
                    return new Idle();
                }
                stage.sim.scheduler().sleep(POLL);
            }
            return closed ? new Ended() : next;
        }

        @Override
        public void close() {
            closed = true;
            super.close();
        }
    }
}
