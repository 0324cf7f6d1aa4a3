package io.operatorlib.etcd.internal.cluster.secrets;

import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the operator knows of the certificates that a spec declares.
 *
 * @param trust identifies the authorities that members have to trust; empty if they are not known
 * @param problems of the Secrets
 */
public record ClusterTls(Optional<String> trust, List<String> problems) {
    /** Why etcd was not asked, right after the start of the operator. */
    public static final String NOT_READ = "the Secrets of the cluster have not been read yet";

    private static final int TRUST_BYTES = 8;

    /** The cause of a failed observation for which etcd was not asked, because the Secrets {@linkplain #isPending are pending}. */
    public static final class NotReadException extends Exception {
        private static final long serialVersionUID = 1;
    }

    public ClusterTls {
        problems = List.copyOf(problems);
    }

    public static ClusterTls of(Observed<ClusterSpec, ?> seen) {
        var declared = ofDeclared(seen);
        var stored = TlsCopies.of(seen);
        var tls = seen.spec().tls();
        if (tls == null || stored.equals(TlsCopies.NONE)) {
            return declared;
        }
        // no member starts with other CAs before the bundle has them
        boolean holds = !declared.problems.isEmpty() || seen.spec().isPaused();
        boolean current = stored.goal().source().equals(TlsCopies.sourceOf(tls.secrets()))
                && (holds
                        || declared.trust
                                .filter(own -> isSameTrust(own, stored.goal().trust()))
                                .isPresent());
        return new ClusterTls(current ? Optional.of(stored.trust()) : Optional.empty(), declared.problems);
    }

    private static ClusterTls ofDeclared(Observed<ClusterSpec, ?> seen) {
        var read = named(seen);
        var named = read.known().orElse(NamedSecrets.NONE);
        var problems = read instanceof ExternalState.Unknown<NamedSecrets> unknown
                        && !unknown.pending()
                        && whyUnread(seen).isEmpty()
                ? List.of(unknown.reason())
                : named.problems();
        var tls = seen.spec().tls();
        if (tls != null && tls.secrets() != null) {
            return new ClusterTls(Optional.of(named.trust()).filter(trust -> !trust.isEmpty()), problems);
        }
        var authority = IssuedSecret.find(seen, SecretNames.authority(seen.meta()));
        if (tls != null && authority.filter(IssuedSecret::damaged).isPresent()) {
            String damage = "the Secret " + authority.get().name() + " is damaged, so no certificate is issued: restore"
                    + " its files tls.crt, tls.key and ca.crt. The cluster gets a new CA if you delete it";
            return new ClusterTls(
                    Optional.empty(),
                    Stream.concat(problems.stream(), Stream.of(damage)).toList());
        }
        return new ClusterTls(authority.flatMap(secret -> identify(secret.authorities())), problems);
    }

    /** The earliest end of a certificate; empty if there is none. Reads all certificates, which takes a moment. */
    public static Optional<Instant> expiry(Observed<ClusterSpec, ?> seen) {
        var tls = seen.spec().tls();
        if (tls == null) {
            return Optional.empty();
        }
        return tls.secrets() == null
                ? seen.owned(IssuedSecret.class).stream()
                        .flatMap(secret -> secret.certificate().expiry().stream())
                        .min(Instant::compareTo)
                : seen.externalState(NamedSecrets.class)
                        .known()
                        .map(named -> TlsCopies.of(seen).copies().values().stream()
                                .map(SuppliedCertificates::expiry)
                                .filter(named.expiry()::isAfter)
                                .min(Instant::compareTo)
                                .orElse(named.expiry()))
                        .filter(end -> !end.equals(Instant.MAX));
    }

    /** Tells whether the Secrets that the spec names have not been read since the start of the operator, or since an edit. */
    public static boolean isPending(Observed<ClusterSpec, ?> seen) {
        return named(seen) instanceof ExternalState.Unknown<NamedSecrets> unknown && unknown.pending();
    }

    /** Why the Secrets could not be read, if the API server was slow or has failed. That says nothing about their content. */
    public static Optional<String> whyUnread(Observed<ClusterSpec, ?> seen) {
        if (!(named(seen) instanceof ExternalState.Unknown<NamedSecrets> unknown) || unknown.pending()) {
            return Optional.empty();
        }
        return seen.whyUnknown(NamedSecrets.class)
                .map(ExternalState.Cause::type)
                .filter(type ->
                        type == ExternalState.Cause.Type.TIMEOUT || type == ExternalState.Cause.Type.REQUEST_FAILED)
                .map(_ -> "the Secrets of the cluster could not be read, and are read again: " + unknown.reason());
    }

    /** Tells whether the source of an external state has not asked etcd, because the Secrets were pending. */
    public static boolean werePendingFor(Observed<ClusterSpec, ?> seen, Class<?> state) {
        return seen.whyUnknown(state)
                .flatMap(cause -> cause.thrown(NotReadException.class))
                .isPresent();
    }

    /** The Secrets that the spec names now. */
    public static ExternalState<NamedSecrets> named(Observed<ClusterSpec, ?> seen) {
        if (!NamedSecrets.areNamed(seen.spec())) {
            return ExternalState.known(NamedSecrets.NONE);
        }
        var read = seen.externalState(NamedSecrets.class);
        return read.known().filter(named -> !named.isFor(seen.spec())).isPresent()
                ? ExternalState.pending(NOT_READ)
                : read;
    }

    /** Tells whether the operator has an authority with its key. It has none while that of a deleted Secret is replaced. */
    public static boolean canIssue(Observed<ClusterSpec, ?> seen) {
        return IssuedSecret.find(seen, SecretNames.authority(seen.meta()))
                .filter(authority -> !authority.certificate().key().isEmpty())
                .isPresent();
    }

    /**
     * With which the operator asks members.
     *
     * @param source of the certificates of a member
     */
    public static Credentials credentials(Observed<ClusterSpec, ?> seen, String source) {
        var named = seen.externalState(NamedSecrets.class)
                .known()
                .map(NamedSecrets::credentials)
                .orElse(Credentials.NONE);
        var stored = TlsCopies.of(seen);
        var copy = stored.copies().get(source);
        if (copy != null) {
            return new Credentials(
                    stored.bundle().servers(),
                    copy.client().chain(),
                    copy.client().key(),
                    named.user(),
                    named.password());
        }
        return IssuedSecret.find(seen, SecretNames.client(seen.meta().name()))
                .filter(_ -> source.equals(TlsCopies.ISSUED))
                .map(client -> new Credentials(
                        client.authorities(),
                        client.certificate().chain(),
                        client.certificate().key(),
                        named.user(),
                        named.password()))
                .orElse(named);
    }

    /**
     * Identifies the authorities in files of users, whatever their layout and order is. Members of earlier releases have the identity
     * of the text, so that one follows where it differs. Empty if there are none.
     */
    static String identifyFiles(String... files) {
        String usual = Stream.of(files).map(Trusted::normalize).collect(Collectors.joining());
        return Stream.of(usual, String.join("", files))
                .flatMap(text -> identify(text).stream())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /** Tells whether two values of {@link #trust} stand for the same authorities. */
    public static boolean isSameTrust(String one, String other) {
        return !Collections.disjoint(List.of(one.split(" ", -1)), List.of(other.split(" ", -1)));
    }

    /** A short text that differs for other authorities. */
    public static Optional<String> identify(String authorities) {
        if (authorities.isBlank()) {
            return Optional.empty();
        }
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(authorities.getBytes(StandardCharsets.UTF_8));
            return Optional.of(HexFormat.of().formatHex(hash, 0, TRUST_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
