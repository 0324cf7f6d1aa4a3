package io.operatorlib.etcd.internal.cluster.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTls;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget.PeerUrls;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Clients;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Plays all ways from plain text to TLS and back, with an edit of the spec at any moment. */
final class TlsTransitionTest {
    private static final MemberTls REQUIRED = new MemberTls(Clients.REQUIRED, Clients.REQUIRED, null, "a", null);
    private static final MemberTls NAMED =
            new MemberTls(Clients.REQUIRED, Clients.REQUIRED, new TlsSpec.Secrets("s", null, "c", null), "b", null);
    private static final MemberTemplate PLAIN =
            new MemberTemplate("3.6.18", null, null, null, null, null, null, null, null, null, null);

    /** A member: the encryption of its pod, and the peer URL in the member list. */
    private record Peer(@Nullable MemberTls tls, boolean encrypted) {
        /** Tells whether another member reaches this one. */
        boolean answers(Peer caller) {
            boolean listens = tls == null ? !encrypted : tls.peers() == Clients.OPTIONAL || encrypted;
            return listens && (!encrypted || (caller.tls != null && tls != null && tls.reaches(caller.tls)));
        }

        String url() {
            return encrypted ? "https://db-a.db.ns.svc:2382" : "http://db-a.db.ns.svc:2380";
        }
    }

    private static RolloutTarget target(List<Peer> peers, @Nullable MemberTls spec) {
        boolean switches = spec != null
                && peers.stream()
                        .anyMatch(peer ->
                                peer.tls() != null && !Objects.equals(peer.tls().secrets(), spec.secrets()));
        var declared = spec != null && switches
                ? new MemberTls(spec.clients(), spec.peers(), spec.secrets(), "both-ab", null)
                : spec;
        var target = new RolloutTarget(
                PLAIN.with(declared), RolloutTarget.State.ACTIVE, "", List.of(), OptionalInt.empty(), Optional.empty());
        return new TlsTransition(
                        declared,
                        peers.stream().map(peer -> PLAIN.with(peer.tls())).toList(),
                        peers.stream().map(Peer::url).toList())
                .applied(target);
    }

    /** Each state that one step of the rollout can lead to; none if the cluster has reached its target. */
    private static List<List<Peer>> next(List<Peer> peers, @Nullable MemberTls declared) {
        var target = target(peers, declared);
        var tls = target.template().tls();
        var next = new ArrayList<List<Peer>>();
        for (int i = 0; i < peers.size(); i++) {
            if (!Objects.equals(peers.get(i).tls(), tls)) {
                next.add(with(peers, i, new Peer(tls, peers.get(i).encrypted())));
            }
        }
        if (next.isEmpty() && target.peerUrls().isPresent()) {
            boolean encrypted = target.peerUrls().get() == PeerUrls.ENCRYPTED;
            for (int i = 0; i < peers.size(); i++) {
                if (peers.get(i).encrypted() != encrypted) {
                    next.add(with(peers, i, new Peer(peers.get(i).tls(), encrypted)));
                }
            }
        }
        return next;
    }

    private static List<Peer> with(List<Peer> peers, int index, Peer changed) {
        var copy = new ArrayList<>(peers);
        copy.set(index, changed);
        return List.copyOf(copy);
    }

    @Test
    void allMembersReachEachOtherAfterEachStepAndEveryWayEndsAtTheSpec() {
        var start = List.of(new Peer(null, false), new Peer(null, false), new Peer(null, false));
        var seen = new HashSet<List<Peer>>(List.of(start));
        var open = new ArrayDeque<List<Peer>>(seen);
        while (!open.isEmpty()) {
            var peers = open.remove();
            assertThat(peers).allMatch(one -> peers.stream().allMatch(one::answers), "is reached in " + peers);
            for (var declared : new MemberTls[] {null, REQUIRED, NAMED}) {
                var next = next(peers, declared);
                if (next.isEmpty()) {
                    assertThat(peers)
                            .allMatch(peer ->
                                    Objects.equals(peer.tls(), declared) && peer.encrypted() == (declared != null));
                }
                next.stream().filter(seen::add).forEach(open::add);
                assertThat(stepsToTheEnd(peers, declared)).isLessThanOrEqualTo(5 * peers.size());
            }
        }
        assertThat(seen).hasSizeGreaterThan(20);
    }

    private static int stepsToTheEnd(List<Peer> from, @Nullable MemberTls declared) {
        int steps = 0;
        for (var next = next(from, declared); !next.isEmpty() && steps < 100; next = next(next.get(0), declared)) {
            steps++;
        }
        return steps;
    }
}
