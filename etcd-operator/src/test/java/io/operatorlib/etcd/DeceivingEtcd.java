package io.operatorlib.etcd;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A client that reports something else than etcd does: with it, the operator makes mistakes that the checks have to find. */
public record DeceivingEtcd(Etcd etcd, UnaryOperator<Membership> memberships, UnaryOperator<ClusterVersion> versions)
        implements Etcd {

    @Override
    public Membership observe(long clusterId, List<Endpoint> endpoints) {
        return memberships.apply(etcd.observe(clusterId, endpoints));
    }

    @Override
    public ClusterVersion version(long clusterId, List<Endpoint> endpoints) {
        return versions.apply(etcd.version(clusterId, endpoints));
    }

    @Override
    public void addLearner(Endpoint ask, String peerUrl, Duration atMost) {
        etcd.addLearner(ask, peerUrl, atMost);
    }

    @Override
    public void promote(Endpoint ask, long memberId, Duration atMost) {
        etcd.promote(ask, memberId, atMost);
    }

    @Override
    public void remove(Endpoint ask, long memberId, Duration atMost) {
        etcd.remove(ask, memberId, atMost);
    }

    @Override
    public void moveLeader(Endpoint leader, long memberId, Duration atMost) {
        etcd.moveLeader(leader, memberId, atMost);
    }

    @Override
    public void prepareUpgrade(int minor, Endpoint ask, List<Endpoint> members, Supplier<Duration> timeout) {
        etcd.prepareUpgrade(minor, ask, members, timeout);
    }
}
