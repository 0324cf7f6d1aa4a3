package io.operatorlib.etcd.internal.cluster.membership;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTls;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets;
import io.operatorlib.etcd.internal.cluster.secrets.TlsCopies;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The Secrets with which the operator reaches the members of a cluster. After an edit of the spec, members trust the certificates
 * with which they have started until they restart.
 */
public final class MemberSecrets {
    private static final Duration CHANGED = Duration.ofSeconds(15);
    private static final Duration NOTHING_TO_READ = Duration.ofHours(1);

    private static final Duration RETRY = Duration.ofSeconds(1);

    /** The last content is used during so many failed reads in a row. A failure that lasts longer is reported. */
    private static final int TOLERATED_FAILURES = 10;

    private MemberSecrets() {}

    /** The time until the Secrets are read again. */
    public static Duration interval(Observed<ClusterSpec, ClusterStatus> stated) {
        var seen = EffectiveSpec.apply(stated);
        var last = seen.externalState(NamedSecrets.class).known();
        if (last.filter(named -> named.failedReads() == 0 && named.isFor(seen.spec()))
                .isEmpty()) {
            return RETRY;
        }
        return NamedSecrets.areNamed(seen.spec()) || !listMounted(seen).isEmpty() ? CHANGED : NOTHING_TO_READ;
    }

    /** Reads the Secrets that the spec names, and those that members still use. */
    public static NamedSecrets read(
            Observed<ClusterSpec, ClusterStatus> stated, Function<String, Optional<V1Secret>> secrets) {
        var seen = EffectiveSpec.apply(stated);
        try {
            return NamedSecrets.read(seen, former(seen), listMounted(seen), secrets);
        } catch (RuntimeException e) {
            var state = seen.externalState(NamedSecrets.class);
            var last = state.known().orElse(NamedSecrets.NONE);
            boolean reported = state instanceof ExternalState.Unknown<NamedSecrets> unknown && !unknown.pending();
            if (reported || last.failedReads() >= TOLERATED_FAILURES) {
                throw e;
            }
            return last.afterFailedRead();
        }
    }

    private static List<TlsSpec.Secrets> listMounted(Observed<ClusterSpec, ?> seen) {
        return seen.owned(PodView.class).stream()
                .flatMap(pod -> pod.template().map(MemberTemplate::tls).map(MemberTls::secrets).stream())
                .toList();
    }

    /** The Secrets that members use and the spec does not name; null if there are none. */
    private static TlsSpec.@Nullable Secrets former(Observed<ClusterSpec, ?> seen) {
        var used = findRequiredTls(seen.owned(PodView.class)).map(MemberTls::secrets);
        var tls = seen.spec().tls();
        return used.filter(secrets -> tls == null || !secrets.hasMembersOf(tls.secrets()))
                .orElse(null);
    }

    /** The encryption of members that refuse plain text; empty if there are none. */
    private static Optional<MemberTls> findRequiredTls(Collection<PodView> pods) {
        return pods.stream()
                .flatMap(pod -> pod.template().filter(MemberTemplate::encryptsClients).stream())
                .flatMap(template -> Optional.ofNullable(template.tls()).stream())
                .findFirst();
    }

    /** With which the operator asks these members. */
    static Credentials credentials(Observed<ClusterSpec, ?> seen, Collection<PodView> members) {
        var tls = seen.spec().tls();
        String source = findRequiredTls(members)
                .map(used -> TlsCopies.sourceOf(used.secrets()))
                .orElseGet(() -> TlsCopies.sourceOf(tls == null ? null : tls.secrets()));
        return ClusterTls.credentials(seen, source);
    }
}
