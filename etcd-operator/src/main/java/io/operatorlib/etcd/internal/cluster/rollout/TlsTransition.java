package io.operatorlib.etcd.internal.cluster.rollout;

import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTls;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget.PeerUrls;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Clients;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The way of a running cluster from plain text to TLS, or back.
 *
 * <p><b>Flow.</b> All members start with certificates and listen for both → the peer URLs in the member list change one after the
 * other → all members start with the declared encryption only. At each moment every member reaches every other one.
 *
 * <p>Certificates from another CA need no plain text: all members start with their former certificates and both CAs, and then with
 * the new certificates.
 *
 * @param declared by the spec; null for plain text
 * @param templates of all members
 * @param peerUrls of all members; empty if they are not known
 */
record TlsTransition(@Nullable MemberTls declared, Collection<MemberTemplate> templates, Collection<String> peerUrls) {

    private static final String AWAITS_BUNDLE =
            "members have to trust the CAs of their present and their new certificates first,"
                    + " which needs the Secrets of both: restore one that is missing or damaged, or revert spec.tls";

    /** The target of the next rollout on the way to this one. */
    RolloutTarget applied(RolloutTarget target) {
        var former =
                used().filter(tls -> declared != null && !tls.reaches(declared)).findFirst();
        if (former.isEmpty()) {
            return changeScheme(target);
        }
        var next = Objects.requireNonNull(declared);
        if (!peerUrls.isEmpty() && peerUrls.stream().noneMatch(Addresses::isEncrypted)) {
            return changeTls(target, next, Optional.empty()); // members do not use their certificates yet
        }
        var both = next.withCertificatesOf(former.get());
        if (!next.overlaps()) {
            var present = templates.stream()
                    .filter(template -> former.get().equals(template.tls()))
                    .findFirst()
                    .orElseThrow();
            return new RolloutTarget(
                    present,
                    RolloutTarget.State.WAITING,
                    AWAITS_BUNDLE,
                    target.path(),
                    OptionalInt.empty(),
                    Optional.empty());
        }
        return new TlsTransition(both, templates, peerUrls).changeScheme(retarget(target, both, Optional.empty()));
    }

    private RolloutTarget changeScheme(RolloutTarget target) {
        if (!differs()) {
            return target;
        }
        return Optional.ofNullable(declared)
                .or(() -> used().findFirst())
                .map(tls -> changeTls(target, tls, Optional.of(declared == null ? PeerUrls.PLAIN : PeerUrls.ENCRYPTED)))
                .orElse(target);
    }

    private Stream<MemberTls> used() {
        return templates.stream().flatMap(template -> Optional.ofNullable(template.tls()).stream());
    }

    /**
     * All members listen for both.
     *
     * @param urls the peer URLs that follow
     */
    private RolloutTarget changeTls(RolloutTarget target, MemberTls tls, Optional<PeerUrls> urls) {
        boolean ready = !peerUrls.isEmpty() && templates.stream().allMatch(template -> listensForBoth(template.tls()));
        return retarget(target, tls.changing(), urls.filter(_ -> ready));
    }

    private static RolloutTarget retarget(RolloutTarget target, MemberTls tls, Optional<PeerUrls> urls) {
        return new RolloutTarget(
                target.template().with(tls), target.state(), target.message(), target.path(), target.downgrade(), urls);
    }

    /** Tells whether members reach each other in another way than the spec declares. */
    private boolean differs() {
        boolean encrypted = declared != null;
        if (!encrypted
                && peerUrls.isEmpty()
                && templates.stream().anyMatch(template -> template.tls() == null)
                && used().allMatch(TlsTransition::listensForBoth)) {
            return false; // peer URLs have TLS only while all members have certificates
        }
        return peerUrls.isEmpty()
                ? templates.stream().anyMatch(template -> Objects.isNull(template.tls()) == encrypted)
                        || (!templates.isEmpty()
                                && templates.stream().allMatch(template -> listensForBoth(template.tls())))
                : peerUrls.stream().anyMatch(url -> Addresses.isEncrypted(url) != encrypted);
    }

    private static boolean listensForBoth(@Nullable MemberTls tls) {
        return tls != null && tls.peers() == Clients.OPTIONAL;
    }
}
