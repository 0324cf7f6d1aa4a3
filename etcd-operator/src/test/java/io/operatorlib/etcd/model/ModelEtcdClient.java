package io.operatorlib.etcd.model;

import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.EtcdException.Reason;
import io.operatorlib.etcd.EtcdIntegrity;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.client.Logins;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.testing.SimPorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The operator's client for the model of etcd. Each membership change is a write around which the operator can crash. */
public final class ModelEtcdClient implements Etcd {
    /** The version of members that are started without one. */
    public static final String VERSION = "3.6.18";

    public static final EtcdRelease RELEASE = EtcdRelease.parse(VERSION).orElseThrow();

    /** The duration of a call that is answered. */
    private static final Duration ROUND_TRIP = Duration.ofMillis(3);

    /** The time after which a call without an answer fails. */
    private static final Duration TIME_OUT = Duration.ofSeconds(2);

    private final EtcdModel model;
    private final MemberRules rules;
    private final SimPorts ports;
    private final Logins logins;
    private final List<Long> lastSeen;

    public ModelEtcdClient(EtcdModel model, SimPorts ports) {
        this(model, ports, Logins.of(Credentials.NONE), new ArrayList<>());
    }

    private ModelEtcdClient(EtcdModel model, SimPorts ports, Logins logins, List<Long> lastSeen) {
        this.logins = logins;
        this.lastSeen = lastSeen;
        this.model = model;
        this.rules = new MemberRules(model);
        this.ports = ports;
    }

    @Override
    public Membership observe(long clusterId, List<Endpoint> endpoints) {
        sleep(ROUND_TRIP);
        var seen = ports.call("etcd observe " + Long.toHexString(clusterId), () -> read(clusterId, endpoints));
        if (seen.isEmpty()) {
            sleep(TIME_OUT);
            throw new EtcdException(Reason.NO_QUORUM, "no member could serve a read by quorum");
        }
        model.auth().requireRoot(logins);
        lastSeen.clear();
        lastSeen.addAll(seen.get().ids());
        return seen.get();
    }

    @Override
    public List<Survivor> survivors(long clusterId, List<Endpoint> endpoints) {
        sleep(ROUND_TRIP);
        return ports.call(
                "etcd survivors " + Long.toHexString(clusterId),
                () -> endpoints.stream()
                        .flatMap(endpoint -> member(clusterId, endpoint).stream()
                                .map(process -> new Survivor(
                                        endpoint.peerUrl(),
                                        process.dir.term(),
                                        process.dir.committed(),
                                        process.applied().keys().size())))
                        .toList());
    }

    /** The report of an uploader, over the same network. */
    public String askUploader(String url) {
        sleep(ROUND_TRIP);
        return ports.call("uploader status", () -> model.uploaders().answer(url))
                .orElseThrow(() -> new EtcdException(Reason.NO_ANSWER, url + " does not answer"));
    }

    private Optional<Membership> read(long clusterId, List<Endpoint> endpoints) {
        for (var endpoint : endpoints) {
            var asked = member(clusterId, endpoint);
            if (asked.isPresent() && asked.get().applied().votes(asked.get().id()) && model.canRead(asked.get())) {
                rules.observed(asked.get());
                var members = new ArrayList<Membership.Member>();
                for (var peer : asked.get().applied().peers()) {
                    members.add(new Membership.Member(
                            peer.id(),
                            peer.name(),
                            peer.peerUrl(),
                            peer.started(),
                            peer.learner(),
                            health(asked.get(), peer, endpoints)));
                }
                return Optional.of(new Membership(clusterId, leader(asked.get()).id(), members));
            }
        }
        return Optional.empty();
    }

    private Membership.Health health(EtcdProcess asked, AppliedState.Peer peer, List<Endpoint> endpoints) {
        for (var endpoint : endpoints) {
            if (endpoint.peerUrl().equals(peer.peerUrl())) {
                var process = member(asked.dir.clusterId(), endpoint);
                if (process.isEmpty() || process.get().id() != peer.id()) {
                    return new Membership.Silent("no answer at " + endpoint.clientUrl());
                }
                if (peer.learner()
                        && !Membership.caughtUp(
                                process.get().dir.committed(), leader(asked).dir.committed())) {
                    return new Membership.Silent("it has not caught up with the leader");
                }
                return peer.learner() || model.canRead(process.get())
                        ? new Membership.Serving(
                                process.get().release.toString(),
                                Stream.concat(model.corruption().errors().stream(), model.databases().errors().stream())
                                        .toList())
                        : new Membership.Silent("no read by quorum within " + TIME_OUT);
            }
        }
        return new Membership.Silent("no address is known");
    }

    /** The leader of a member that can serve quorum reads. */
    private static EtcdProcess leader(EtcdProcess asked) {
        return Objects.requireNonNull(asked.leader);
    }

    /** The process that answers there, if it belongs to that cluster. */
    private Optional<EtcdProcess> member(long clusterId, Endpoint endpoint) {
        return model.atClientUrl(endpoint.clientUrl()).filter(process -> process.dir.clusterId() == clusterId);
    }

    @Override
    public void addLearner(Endpoint ask, String peerUrl, Duration atMost) {
        change("etcd add learner " + peerUrl, ask, atMost, asked -> rules.addLearner(asked, peerUrl));
    }

    @Override
    public void promote(Endpoint ask, long memberId, Duration atMost) {
        change("etcd promote " + Long.toHexString(memberId), ask, atMost, asked -> rules.promote(asked, memberId));
    }

    @Override
    public void updatePeerUrl(Endpoint ask, long memberId, String peerUrl, Duration atMost) {
        change(
                "etcd update " + Long.toHexString(memberId) + " to " + peerUrl,
                ask,
                atMost,
                asked -> rules.updatePeerUrl(asked, memberId, peerUrl));
    }

    @Override
    public void remove(Endpoint ask, long memberId, Duration atMost) {
        change("etcd remove " + Long.toHexString(memberId), ask, atMost, asked -> rules.remove(asked, memberId));
    }

    @Override
    public void moveLeader(Endpoint leader, long memberId, Duration atMost) {
        change(
                "etcd move leader to " + Long.toHexString(memberId),
                leader,
                atMost,
                asked -> rules.moveLeader(asked, memberId));
    }

    @Override
    public ClusterVersion version(long clusterId, List<Endpoint> endpoints) {
        sleep(ROUND_TRIP);
        return ports.call("etcd version " + Long.toHexString(clusterId), () -> agreed(clusterId, endpoints));
    }

    private ClusterVersion agreed(long clusterId, List<Endpoint> endpoints) {
        var versions = new HashSet<ClusterVersion>();
        for (var endpoint : endpoints) {
            var state = member(clusterId, endpoint)
                    .orElseThrow(() -> new EtcdException(Reason.NO_ANSWER, endpoint.clientUrl() + " shows no version"))
                    .applied();
            versions.add(new ClusterVersion(state.minor(), state.downgradeTo() != 0));
        }
        if (versions.size() != 1 || versions.iterator().next().minor() == 0) {
            throw new EtcdException(Reason.NO_ANSWER, "the members do not agree on a cluster version");
        }
        return versions.iterator().next();
    }

    @Override
    public void enableDowngrade(Endpoint ask, String version, Duration atMost) {
        int minor = Integer.parseInt(version.substring("3.".length()));
        change("etcd enable downgrade " + version, ask, atMost, asked -> rules.enableDowngrade(asked, minor));
    }

    @Override
    public void prepareUpgrade(int minor, Endpoint ask, List<Endpoint> members, Supplier<Duration> timeout) {
        change("etcd prepare upgrade to 3." + minor, ask, timeout.get(), asked -> {
            if (minor >= 6) {
                model.running(asked.dir.clusterId()).forEach(process -> process.dir.saveSnapshot());
            }
        });
    }

    @Override
    public List<Database> databases(long clusterId, List<Endpoint> endpoints) {
        sleep(ROUND_TRIP);
        return ports.call(
                "etcd databases " + Long.toHexString(clusterId),
                () -> endpoints.stream()
                        .flatMap(endpoint -> member(clusterId, endpoint).stream())
                        .filter(process -> !process.defragments)
                        .map(model.databases()::status)
                        .toList());
    }

    @Override
    public void defragment(Endpoint member, Duration atMost) {
        var waits = new ArrayList<>(List.of(atMost));
        change(
                "etcd defragment " + member.peerUrl(),
                member,
                atMost,
                asked -> waits.add(model.databases().defragment(asked)));
        sleep(Collections.min(waits));
    }

    @Override
    public void compact(Endpoint ask, long revision, Duration atMost) {
        change("etcd compact", ask, atMost, _ -> model.databases().compact(revision));
    }

    @Override
    public void clearNoSpaceAlarms(Endpoint ask, Duration atMost) {
        change("etcd disarm NOSPACE", ask, atMost, _ -> model.databases().disarm());
    }

    @Override
    public void cancelDowngrade(Endpoint ask, Duration atMost) {
        change("etcd cancel downgrade", ask, atMost, rules::cancelDowngrade);
    }

    @Override
    public Etcd with(Credentials other) {
        return new ModelEtcdClient(model, ports, Logins.of(other), lastSeen);
    }

    @Override
    public Etcd preferring(String user, String password) {
        return new ModelEtcdClient(model, ports, logins.preferring(user, password), lastSeen);
    }

    @Override
    public EtcdAuth auth(Endpoint ask) {
        return new EtcdAuth() {
            @Override
            public State read(Predicate<String> users, Predicate<String> roles) {
                sleep(ROUND_TRIP);
                model.auth().requireRoot(logins);
                return ports.call("etcd users", () -> model.auth().read(users, roles));
            }

            @Override
            public void change(Change change, Duration atMost) {
                // the hash of a password is random, and a run depends on its seed only
                String what = "etcd " + change.toString().replaceAll(":[0-9a-f]{56}", "");
                ModelEtcdClient.this.change(what, ask, atMost, _ -> model.auth().change(change, atMost));
            }
        };
    }

    @Override
    public EtcdIntegrity integrity(Endpoint member) {
        return new EtcdIntegrity() {
            @Override
            public long revision() {
                return read("revision", asked -> model.corruption().revision(asked));
            }

            @Override
            public Hash hash(long revision, Duration atMost) {
                return read("hash", asked -> model.corruption().hash(asked, revision));
            }

            private <R> R read(String what, Function<Optional<EtcdProcess>, R> question) {
                sleep(ROUND_TRIP);
                model.auth().requireRoot(logins);
                return ports.call("etcd " + what, () -> question.apply(model.atClientUrl(member.clientUrl())));
            }

            @Override
            public void disarm(Duration atMost) {
                change(
                        "etcd disarm CORRUPT",
                        member,
                        atMost,
                        _ -> model.corruption().disarm());
            }
        };
    }

    private interface Request {
        void at(EtcdProcess asked);
    }

    private void change(String what, Endpoint ask, Duration atMost, Request request) {
        long deadline = ports.scheduler().nanoTime() + atMost.toNanos();
        try {
            var _ = ports.effect(
                    what,
                    () -> {
                        model.requested();
                        if (model.now() > deadline) {
                            throw new EtcdException(Reason.NO_ANSWER, "DEADLINE_EXCEEDED: too late to be sent");
                        }
                        var asked = model.atClientUrl(ask.clientUrl())
                                .orElseThrow(() -> new EtcdException(
                                        Reason.NO_ANSWER, "UNAVAILABLE: io exception: connection refused"));
                        checkListWasRead(asked, what);
                        model.auth().requireRoot(logins);
                        request.at(asked);
                        return asked;
                    },
                    () -> new EtcdException(Reason.NO_ANSWER, "the reply was lost"));
            sleep(ROUND_TRIP);
        } catch (EtcdException e) {
            if (e.reason() == Reason.NO_ANSWER) {
                sleep(TIME_OUT);
            }
            throw e;
        }
    }

    private void checkListWasRead(EtcdProcess asked, String what) {
        var now = asked.applied().peers().stream()
                .map(AppliedState.Peer::id)
                .sorted(Long::compareUnsigned)
                .toList();
        if (!now.equals(lastSeen)) {
            model.violation("I1: " + what + " was not preceded by a reading of the present member list");
        }
    }

    private void sleep(Duration time) {
        try {
            ports.scheduler().sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EtcdException(Reason.NO_ANSWER, "interrupted while waiting for etcd", e);
        }
    }
}
