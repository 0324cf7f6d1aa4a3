package io.operatorlib.etcd.internal.jobs.upload;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks etcd for what no watch shows: users, alarms, and the hashes that prove a replay.
 *
 * <p>A member applies no write while it computes a hash. So the followers take turns, and only while all voters are available. A
 * cluster of one has no follower, and its member is asked.
 */
final class Inspector {
    /** Each question for the users is an entry in etcd's Raft log. */
    private static final Duration BETWEEN_INSPECTIONS = Duration.ofSeconds(5);

    private static final Duration BETWEEN_HASHES = Duration.ofSeconds(30);

    /** Hashes take at most a hundredth of the time, whatever the size of the database. */
    private static final int PAUSE_FACTOR = 100;

    private final Source etcd;
    private final InstantSource clock;
    private final Pause pause;
    private final Pause hashPause;
    private volatile Source.@Nullable Settings settings;
    private Source.@Nullable Position hashed;
    private String followed = "";
    private int turn;

    Inspector(Source etcd, InstantSource clock) {
        this.etcd = etcd;
        this.clock = clock;
        this.pause = new Pause(clock);
        this.hashPause = new Pause(clock);
    }

    /** Empty while that cluster does not answer. */
    Optional<Source.Settings> settings(String clusterId) {
        return Optional.ofNullable(settings).filter(known -> known.clusterId().equals(clusterId));
    }

    void step(Recording recording) {
        if (!followed.equals(recording.clusterId())) {
            // after a restore, the first snapshot waits for this inspection
            followed = recording.clusterId();
            etcd.forgetMembers();
        } else if (!pause.isOver()) {
            return;
        }
        try {
            var position = etcd.readPosition();
            var read = etcd.readSettings();
            settings = read;
            pause.start(BETWEEN_INSPECTIONS);
            if (!read.alarm()
                    && hashPause.isOver()
                    && !position.equals(hashed)
                    && !position.equals(recording.origin())) {
                recordHash(recording);
            }
        } catch (SnapshotException e) {
            settings = null;
            etcd.disconnect();
            throw e;
        }
    }

    private void recordHash(Recording recording) {
        hashPause.start(BETWEEN_HASHES);
        var voters = etcd.readVoters();
        if (!voters.stream().allMatch(Source.Voter::available)) {
            return;
        }
        var followers = voters.stream()
                .filter(voter -> !voter.leader() || voters.size() == 1)
                .toList();
        turn = (turn + 1) % followers.size();
        var began = clock.instant();
        try {
            var proof = etcd.readHash(followers.get(turn).id());
            if (proof.clusterId().equals(recording.clusterId())) {
                recording.offer(proof.hash());
                hashed = new Source.Position(proof.clusterId(), proof.hash().revision());
            }
        } finally {
            hashPause.startAfter(began, PAUSE_FACTOR, BETWEEN_HASHES);
        }
    }
}
