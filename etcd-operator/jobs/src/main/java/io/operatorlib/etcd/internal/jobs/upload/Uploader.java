package io.operatorlib.etcd.internal.jobs.upload;

import com.google.common.collect.Comparators;
import io.operatorlib.etcd.internal.continuous.log.Period;
import io.operatorlib.etcd.internal.continuous.log.UploaderReport;
import io.operatorlib.etcd.internal.jobs.snapshot.KeyNeeds;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** The parts of an uploader, and their report. Each {@link Task} has a thread, so that neither the store nor a snapshot delays the watch. */
final class Uploader {
    private static final Logger LOG = Logger.getLogger(Uploader.class.getName());

    /** In the order in which their failures are reported. */
    enum Task {
        SHIP(Duration.ofMillis(100), Duration.ofSeconds(2)),
        FOLLOW(Duration.ofMillis(100), Duration.ofMillis(300)),
        KEEP(Duration.ofSeconds(1), Duration.ofSeconds(2)),
        INSPECT(Duration.ofMillis(100), Duration.ofSeconds(1));

        private final Duration whenIdle;
        private final Duration afterFailure;

        Task(Duration whenIdle, Duration afterFailure) {
            this.whenIdle = whenIdle;
            this.afterFailure = afterFailure;
        }
    }

    /** A change of the member is no failure of the backup. */
    private static final Duration FAILOVER = Duration.ofSeconds(5);

    /** Each refused login costs etcd a password hash. */
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(5);

    /** Longer than the kubelet takes to update a mounted Secret. Variables change only with a restart of the container. */
    private static final Duration MAX_REFUSAL = Duration.ofMinutes(2);

    /** The last of a task's successive failures, with the times of the first one, and of the first refusal of credentials. */
    private record Failure(SnapshotException cause, Instant since, Instant refusedSince) {
        Failure next(SnapshotException latest, Instant now) {
            return new Failure(latest, since, isRefusal(latest) ? Comparators.min(refusedSince, now) : refusedSince);
        }
    }

    private final Follower follower;
    private final Inspector inspector;
    private final Shipper shipper;
    private final Keeper keeper;
    private final Inventory inventory;
    private final Supplier<Encoding> encodings;
    private final InstantSource clock;
    private final Instant started;
    private final Map<Task, Failure> failures = new ConcurrentSkipListMap<>();
    private Instant completeAt = Instant.EPOCH;

    Uploader(
            Follower follower,
            Inspector inspector,
            Shipper shipper,
            Keeper keeper,
            Supplier<Encoding> encodings,
            InstantSource clock) {
        this.follower = follower;
        this.inspector = inspector;
        this.shipper = shipper;
        this.keeper = keeper;
        this.inventory = shipper.inventory();
        this.encodings = encodings;
        this.clock = clock;
        this.started = clock.instant();
    }

    /** Does a piece of a task, and returns the time until the next. */
    Duration step(Task task) {
        try {
            boolean busy = switch (task) {
                case SHIP -> shipper.step();
                case FOLLOW -> follower.step();
                case KEEP -> {
                    keep();
                    yield false;
                }
                case INSPECT -> {
                    follower.recording().ifPresent(inspector::step);
                    yield false;
                }
            };
            if (failures.remove(task) != null) {
                LOG.info("working again task=" + task);
            }
            return busy ? Duration.ZERO : task.whenIdle;
        } catch (SnapshotException e) {
            var before = failures.get(task);
            if (before == null || before.cause().reason() != e.reason()) {
                LOG.warning(
                        "failed, and retrying task=" + task + " reason=" + e.reason() + " message=" + e.getMessage());
            }
            var now = clock.instant();
            failures.put(
                    task,
                    Objects.requireNonNullElse(before, new Failure(e, now, Instant.MAX))
                            .next(e, now));
            return task == Task.FOLLOW && e.reason() != Reason.EtcdUnreachable ? AFTER_REFUSAL : task.afterFailure;
        }
    }

    private void keep() {
        keeper.check();
        follower.recording().ifPresent(recording -> {
            keeper.deleteExpired(recording.clusterId());
            if (!failures.containsKey(Task.FOLLOW)) {
                inspector
                        .settings(recording.clusterId())
                        .ifPresent(settings -> keeper.ensureSnapshot(
                                recording.origin(), settings, encodings.get().keys()));
            }
        });
    }

    private static boolean isRefusal(SnapshotException cause) {
        return cause.reason() == Reason.EtcdCredentials || cause.reason() == Reason.WrongCredentials;
    }

    private boolean hasLasted(Instant since, Duration time) {
        return !clock.instant().minus(time).isBefore(since);
    }

    /** The refusal of credentials that only a restart can replace. */
    Optional<SnapshotException> findLastingRefusal() {
        return failures.values().stream()
                .filter(failure -> hasLasted(failure.refusedSince(), MAX_REFUSAL))
                .map(Failure::cause)
                .filter(Uploader::isRefusal)
                .findFirst();
    }

    /** A member that broke off the last snapshot says nothing about the one that is being taken, which may take minutes. */
    private boolean isCurrent(Task task, Failure failure) {
        return failure.cause().reason() != Reason.EtcdUnreachable
                || (hasLasted(failure.since(), FAILOVER) && !(task == Task.KEEP && keeper.isTakingSnapshot()));
    }

    synchronized UploaderReport report() {
        var recording = follower.recording();
        long stored =
                recording.map(any -> inventory.storedRevision(any.clusterId())).orElse(0L);
        var periods = inventory.periods();
        Stream.concat(
                        periods.stream()
                                .map(Period::until)
                                .filter(Objects::nonNull)
                                .map(Instant::parse),
                        recording.map(any -> any.lastTimeAt(stored)).stream())
                .forEach(time -> completeAt = Comparators.max(completeAt, time));
        var lag = Duration.between(completeAt.equals(Instant.EPOCH) ? started : completeAt, clock.instant());
        var failure = failures.entrySet().stream()
                .filter(any -> isCurrent(any.getKey(), any.getValue()))
                .map(any -> any.getValue().cause())
                .findFirst();
        List<String> present = List.of();
        try {
            present = encodings.get().keys();
        } catch (SnapshotException e) {
            failure = Optional.of(e);
        }
        var keys = KeyNeeds.of(present, inventory.keySets(present));
        return new UploaderReport(
                recording.map(Recording::clusterId).orElse(null),
                recording.map(Recording::received).orElse(0L),
                stored,
                Math.max(0, lag.toSeconds()),
                periods.subList(Math.max(0, periods.size() - UploaderReport.MAX_PERIODS), periods.size()),
                keys.needed(),
                keys.missing(),
                failure.map(cause -> cause.reason().name()).orElse(null),
                failure.map(Throwable::getMessage).orElse(null),
                inventory.snapshots().stream()
                        .filter(Manifest::verified)
                        .findFirst()
                        .map(Manifest::takenAt)
                        .orElse(null));
    }
}
