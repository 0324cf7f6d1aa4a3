package io.operatorlib.etcd.model;

import java.time.Duration;
import java.util.Comparator;

/**
 * Leader election and log replication between the processes of the model.
 *
 * <p><b>Flow.</b> A leader without a majority steps down after the election timeout. A member without a leader becomes a
 * candidate. A member with a leader gets its log.
 *
 * <p><b>Guarantees.</b> Each member has its own log and votes by it alone, as in raft. So a member that lost an entry which it had
 * acknowledged can elect a leader without that entry. A write is acknowledged when a majority of the voting members have it.
 *
 * <p><b>Limits.</b> Messages of the leader arrive at all connected members at the same time. Pre-vote is on, as in etcd 3.5 and
 * newer.
 */
final class Raft {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private final EtcdModel model;
    private final WriteLog ledger;
    private final ClusterVersions versions;

    Raft(EtcdModel model, WriteLog ledger, ClusterVersions versions) {
        this.model = model;
        this.ledger = ledger;
        this.versions = versions;
    }

    /** Updates the role of a process: leader, follower or candidate. */
    void settle(EtcdProcess process) {
        if (process.paused) {
            return;
        }
        if (process.leads) {
            settleLeader(process);
            return;
        }
        var leader = model.running(process.dir.clusterId()).stream()
                .filter(other -> other.leads
                        && other.dir.term() >= process.dir.term()
                        && model.connected(other, process)
                        && other.applied().peer(process.id()).isPresent())
                .max(Comparator.comparingLong(other -> other.dir.term()));
        if (leader.isPresent()) {
            if (process.leader != leader.get()) {
                process.follow(leader.get());
            }
            if (!leader.get().synced.contains(process) && leader.get().syncDue.add(process)) {
                model.after(
                        process.dir.length() == 0 ? model.between(150, 300) : model.between(5, 30),
                        () -> sync(leader.get(), process));
            }
        } else {
            process.follow(null);
            if (process.applied().votes(process.id()) && !process.electionDue) {
                process.electionDue = true;
                boolean fresh =
                        process.dir.committed() <= process.applied().peers().size();
                model.after(fresh ? model.between(200, 1200) : model.between(1000, 2000), () -> campaign(process));
            }
        }
    }

    private void settleLeader(EtcdProcess leader) {
        leader.synced.removeIf(member -> !model.connected(leader, member) || member.leader != leader);
        leader.syncDue.removeIf(member -> !model.connected(leader, member));
        versions.settle(leader);
        for (var other : model.running(leader.dir.clusterId())) {
            boolean rival = other != leader && other.leads && model.connected(leader, other);
            if (rival && other.applied().peer(leader.id()).isPresent() && other.dir.term() >= leader.dir.term()) {
                stepDown(leader);
                return;
            }
            boolean newer = other.dir.term() > leader.dir.term() && model.connected(leader, other);
            if (newer && leader.applied().peer(other.id()).isPresent()) {
                leader.dir.term(other.dir.term());
                stepDown(leader);
                return;
            }
        }
        if (!model.hasMajority(leader) && !leader.stepDownDue) {
            leader.stepDownDue = true;
            model.after(ELECTION_TIMEOUT, () -> {
                leader.stepDownDue = false;
                if (leader.leads && !model.hasMajority(leader)) {
                    leader.follow(null);
                }
            });
        }
    }

    // the next settle() finds the new leader
    private void stepDown(EtcdProcess leader) {
        leader.follow(null);
        model.after(Duration.ZERO, () -> {});
    }

    private void campaign(EtcdProcess candidate) {
        candidate.electionDue = false;
        if (!candidate.awake()
                || candidate.leader != null
                || !candidate.applied().votes(candidate.id())) {
            return;
        }
        int votes = 0;
        for (var voter : model.running(candidate.dir.clusterId())) {
            boolean asked = voter == candidate
                    || (model.connected(candidate, voter) && candidate.applied().votes(voter.id()));
            boolean free = voter.leader == null;
            votes += asked && free && candidate.dir.atLeastAsNewAs(voter.dir) ? 1 : 0;
        }
        if (votes >= candidate.applied().majority()) {
            lead(candidate);
        }
    }

    /** Makes a process the leader of a new term. */
    void lead(EtcdProcess leader) {
        long term = leader.dir.term();
        for (var other : model.running(leader.dir.clusterId())) {
            if (other == leader || model.connected(leader, other)) {
                term = Math.max(term, other.dir.term());
            }
        }
        var former = leader.leader;
        leader.follow(leader);
        leader.leadsSince = model.now();
        if (former != null && former != leader) {
            former.follow(null);
        }
        leader.dir.term(term + 1);
        leader.dir.append(new LogEntry(term + 1, new LogEntry.Nothing()));
        for (var other : model.running(leader.dir.clusterId())) {
            if (other != leader
                    && model.connected(leader, other)
                    && leader.applied().peer(other.id()).isPresent()) {
                other.follow(leader);
                sync(leader, other);
            }
        }
        replicate(leader);
        model.settle();
    }

    /** Copies the leader's log to a member. */
    private void sync(EtcdProcess leader, EtcdProcess member) {
        leader.syncDue.remove(member);
        if (!leader.leads || member.leader != leader || !model.connected(leader, member)) {
            return;
        }
        if (member.dir.length() < Math.min(leader.match.getOrDefault(member.id(), 0), leader.dir.committed())) {
            model.exit(member, 2, "panic: tocommit(" + leader.dir.committed() + ") is out of range");
            return;
        }
        if (member.dir.contradicts(leader.dir)) {
            model.exit(member, 2, "panic: the leader's log conflicts with committed entries");
            return;
        }
        leader.synced.add(member);
        replicate(leader);
        versions.joined(leader, member);
    }

    private void replicate(EtcdProcess leader) {
        leader.match.put(leader.id(), leader.dir.length());
        for (var member : leader.synced) {
            member.dir.follow(leader.dir);
            leader.match.put(member.id(), leader.dir.length());
        }
        commit(leader);
        leader.synced.forEach(member -> member.dir.commitTo(leader.dir.committed()));
        leader.synced.forEach(member -> publishSoon(leader, member));
        publishSoon(leader, leader);
        if (leader.applied().hasRemoved(leader.id())) {
            leader.follow(null);
        }
    }

    private void commit(EtcdProcess leader) {
        for (int index = leader.dir.length(); index > leader.dir.committed(); index--) {
            if (leader.dir.termAt(index) != leader.dir.term()) {
                return;
            }
            int have = 0;
            for (var voter : leader.applied().voters()) {
                have += leader.match.getOrDefault(voter.id(), 0) >= index ? 1 : 0;
            }
            if (have >= leader.applied().majority()) {
                if (leader.dir.termAt(leader.dir.committed()) != leader.dir.term()) {
                    ledger.lost(leader.dir)
                            .forEach(key -> model.violation(
                                    "acknowledged write lost: " + key + ", when " + leader + " came to lead"));
                }
                leader.dir.commitTo(index);
                ledger.agreed(leader.dir);
                return;
            }
        }
    }

    private void publishSoon(EtcdProcess leader, EtcdProcess member) {
        boolean told = member.applied()
                .peer(member.id())
                .filter(peer -> peer.name().equals(member.flags.name()) && peer.started())
                .isPresent();
        if (told || member.publishDue || member.applied().peer(member.id()).isEmpty()) {
            return;
        }
        member.publishDue = true;
        model.after(Duration.ofMillis(10), () -> {
            member.publishDue = false;
            if (member.running() && member.leader == leader) {
                var _ = propose(
                        member,
                        new LogEntry.Publish(
                                member.id(), member.flags.name(), EtcdProcess.urls(member.flags.clientUrl())));
            }
        });
    }

    /** Proposes a change at a member; returns whether it was committed. */
    boolean propose(EtcdProcess asked, LogEntry.Change change) {
        var leader = asked.leader;
        if (!asked.awake() || leader == null || !leader.leads || (leader != asked && !model.connected(leader, asked))) {
            return false;
        }
        leader.dir.append(new LogEntry(leader.dir.term(), change));
        int index = leader.dir.length();
        replicate(leader);
        boolean committed = leader.dir.committed() >= index;
        if (committed && change instanceof LogEntry.Put put) {
            ledger.acknowledged(leader.dir, index, put.key());
        }
        if (change instanceof LogEntry.Put && committed) {
            model.changed(); // no role has changed
        } else {
            model.settle();
        }
        return committed;
    }

    /** Transfers leadership; returns whether that succeeded. */
    boolean transfer(EtcdProcess leader, EtcdProcess successor) {
        if (!leader.synced.contains(successor) || !leader.applied().votes(successor.id())) {
            return false;
        }
        lead(successor);
        return true;
    }
}
