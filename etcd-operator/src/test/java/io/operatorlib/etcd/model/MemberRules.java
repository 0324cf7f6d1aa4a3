package io.operatorlib.etcd.model;

import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.EtcdException.Reason;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * The checks of an etcd server before it changes the member list, from the view of the member that gets the request. It also
 * records requests that etcd accepts although they violate an invariant.
 */
public final class MemberRules {
    private final EtcdModel model;

    /** The voting members that served at the last observation of the client. */
    private final Set<Long> servingThen = new HashSet<>();

    private long observedAt;

    public MemberRules(EtcdModel model) {
        this.model = model;
    }

    void addLearner(EtcdProcess asked, String peerUrl) {
        refuseAtLearner(asked);
        int voters = asked.applied().voters().size();
        int connected = asked.connectedFor(EtcdModel.HEALTH_INTERVAL, model.now());
        if (voters > 1 && connected < (voters + 1) / 2 + 1) {
            throw new EtcdException(Reason.UNHEALTHY, "etcdserver: unhealthy cluster");
        }
        if (asked.applied().peer(peerUrl).isPresent()) {
            throw new EtcdException(Reason.ALREADY, "etcdserver: Peer URLs already exists");
        }
        if (asked.applied().voters().size() < asked.applied().peers().size()) {
            model.violation("I3: a learner was added beside another");
            throw new EtcdException(Reason.TOO_MANY_LEARNERS, "etcdserver: too many learner members in cluster");
        }
        long id = UUID.nameUUIDFromBytes((peerUrl + model.now()).getBytes(StandardCharsets.UTF_8))
                .getMostSignificantBits();
        if (asked.applied().voters().stream().anyMatch(voter -> !voter.started())) {
            model.violation("I2: a member was added while another had never started");
        }
        if (voters >= EtcdCluster.LARGEST_SIZE) {
            model.violation("I11: a member was added to " + voters + " voters");
        }
        propose(asked, new LogEntry.AddMember(id, "", peerUrl, true));
    }

    void promote(EtcdProcess asked, long id) {
        refuseAtLearner(asked);
        var leader = asked.leader;
        if (leader == null || !model.canRead(asked)) {
            throw noAnswer();
        }
        var member = asked.applied().peer(id).orElseThrow(MemberRules::notFound);
        if (!member.learner()) {
            throw new EtcdException(Reason.ALREADY, "etcdserver: can only promote a learner member");
        }
        if (leader.match.getOrDefault(id, 0) < 0.9 * leader.dir.length()) {
            throw new EtcdException(
                    Reason.NOT_IN_SYNC, "etcdserver: can only promote a learner member which is in sync with leader");
        }
        propose(asked, new LogEntry.PromoteMember(id));
    }

    void updatePeerUrl(EtcdProcess asked, long id, String peerUrl) {
        refuseAtLearner(asked);
        if (asked.applied().peer(id).isEmpty()) {
            throw notFound();
        }
        for (var process : model.running(running -> running.id() == id)) {
            if (!process.flags.listensAt(peerUrl)) {
                model.violation("a member is listed at " + peerUrl + ", where it does not listen");
            }
        }
        propose(asked, new LogEntry.UpdateMember(id, peerUrl));
    }

    public void remove(EtcdProcess asked, long id) {
        refuseAtLearner(asked);
        var list = asked.applied();
        if (list.votes(id)) {
            int others = list.voters().size() - 1;
            long started = list.voters().stream()
                    .filter(voter -> voter.id() != id && voter.started())
                    .count();
            if (started < others / 2 + 1) {
                throw new EtcdException(
                        Reason.UNHEALTHY, "etcdserver: re-configuration failed due to not enough started members");
            }
            boolean down = id != asked.id() && asked.connectedSince(id) == Long.MAX_VALUE;
            int active = asked.connectedFor(EtcdModel.HEALTH_INTERVAL, model.now());
            if (!down && active - 1 < 1 + others / 2) {
                throw new EtcdException(Reason.UNHEALTHY, "etcdserver: unhealthy cluster");
            }
        } else if (list.peer(id).isEmpty()) {
            throw notFound();
        }
        checkRemoval(asked, id);
        propose(asked, new LogEntry.RemoveMember(id));
    }

    private void checkRemoval(EtcdProcess asked, long id) {
        var list = asked.applied();
        if (!list.votes(id)) {
            return;
        }
        int voters = list.voters().size();
        int serving = serving(asked);
        if (voters == 2 && serving < 2) {
            model.violation("I7: one of two members was removed while the other alone served");
        }
        if (asked.leader != null && asked.leader.id() == id) {
            model.violation("I22: the leader " + Long.toHexString(id) + " was removed");
        }
        boolean healthy = id == asked.id() || serves(asked, id);
        if (healthy && serving < voters && serving - 1 < (voters - 1) / 2 + 1 + 1) {
            model.violation("I6: a healthy member was removed while " + (voters - serving) + " of " + voters
                    + " voters were not");
        }
    }

    private int serving(EtcdProcess asked) {
        return (int) asked.applied().voters().stream()
                .filter(voter -> voter.id() == asked.id() || serves(asked, voter.id()))
                .count();
    }

    private boolean serves(EtcdProcess asked, long id) {
        boolean seenJustNow = model.now() - observedAt <= Etcd.CHANGE_DEADLINE.toNanos() && servingThen.contains(id);
        return seenJustNow || servesNow(asked, id);
    }

    private boolean servesNow(EtcdProcess asked, long id) {
        return !model.running(process -> process.id() == id && model.connected(asked, process))
                .isEmpty();
    }

    /** Records an observation. A client cannot know what changes between its observation and its request. */
    void observed(EtcdProcess asked) {
        observedAt = model.now();
        servingThen.clear();
        asked.applied().voters().stream()
                .map(AppliedState.Peer::id)
                .filter(id -> id == asked.id() || servesNow(asked, id))
                .forEach(servingThen::add);
    }

    void moveLeader(EtcdProcess asked, long id) {
        if (!asked.leads) {
            throw new EtcdException(Reason.NOT_LEADER, "etcdserver: not leader");
        }
        if (!asked.applied().votes(id)) {
            throw new EtcdException(Reason.REFUSED, "etcdserver: bad leader transferee");
        }
        if (id == asked.id()) {
            return;
        }
        var successor = model.running(asked.dir.clusterId()).stream()
                .filter(process -> process.id() == id)
                .findFirst();
        if (successor.isEmpty() || !model.transfer(asked, successor.get())) {
            throw new EtcdException(Reason.REFUSED, "etcdserver: request timed out, leader transfer took too long");
        }
    }

    void enableDowngrade(EtcdProcess asked, int minor) {
        if (asked.applied().minor() != minor + 1) {
            throw new EtcdException(Reason.REFUSED, "etcdserver: invalid downgrade target version");
        }
        if (asked.applied().downgradeTo() != 0) {
            throw new EtcdException(Reason.REFUSED, "etcdserver: cluster has a downgrade job in progress");
        }
        propose(asked, new LogEntry.Downgrade(minor));
    }

    void cancelDowngrade(EtcdProcess asked) {
        propose(asked, new LogEntry.Downgrade(0));
    }

    private void propose(EtcdProcess asked, LogEntry.Change change) {
        if (!model.propose(asked, change)) {
            throw noAnswer();
        }
    }

    private static void refuseAtLearner(EtcdProcess asked) {
        if (!asked.applied().votes(asked.id())) {
            throw new EtcdException(Reason.REFUSED, "etcdserver: rpc not supported for learner");
        }
    }

    private static EtcdException notFound() {
        return new EtcdException(Reason.NOT_FOUND, "etcdserver: member not found");
    }

    static EtcdException noAnswer() {
        return new EtcdException(Reason.NO_ANSWER, "etcdserver: request timed out");
    }
}
