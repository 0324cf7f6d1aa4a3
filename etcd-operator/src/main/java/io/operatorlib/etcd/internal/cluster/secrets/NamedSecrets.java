package io.operatorlib.etcd.internal.cluster.secrets;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.CertificateNames;
import io.operatorlib.etcd.internal.cluster.spec.AuthSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Files;
import io.operatorlib.tls.Certificate;
import io.operatorlib.tls.Certificate.Usage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the operator needs of the Secrets that a spec names.
 *
 * @param trust identifies the authorities that members trust; empty if there are none
 * @param credentials with which the operator asks etcd
 * @param problems of the Secrets, each with the name of one; empty if they can be used
 * @param flaws of the certificates, with which members can run
 * @param expiry the earliest end of a certificate or of its CAs; {@link Instant#MAX} if there is none
 * @param passwords of the declared users. Their problems do not keep members from being changed
 * @param supplied the certificates that the spec names, and those that members still use, by their {@linkplain TlsCopies source}
 * @param names what the spec named when the Secrets were read
 * @param failedReads the number of reads that have failed since
 */
public record NamedSecrets(
        String trust,
        Credentials credentials,
        List<String> problems,
        List<Flaw> flaws,
        Instant expiry,
        Passwords passwords,
        Map<String, SuppliedCertificates> supplied,
        Names names,
        int failedReads) {
    /** There is nothing to read. */
    public static final NamedSecrets NONE = new NamedSecrets(
            "",
            Credentials.NONE,
            List.of(),
            List.of(),
            Instant.MAX,
            Passwords.NONE,
            Map.of(),
            new Names(null, null, List.of()),
            0);

    /** What is wrong with certificates with which members can run. */
    public record Flaw(Effect effect, String message) {}

    /** What a flaw causes. */
    public enum Effect {
        /** Some clients refuse the members. */
        NAME_MISSING,
        /** etcd's JSON gateway does not work, or gives clients the rights of a user. */
        GATEWAY,
        /** A certificate of clients passes the peer port. */
        PEER_PORT,
        /** A client that types the password is refused. */
        NEWLINE
    }

    /** The messages of the flaws with an effect. */
    public List<String> messages(Effect effect) {
        return flaws.stream()
                .filter(flaw -> flaw.effect() == effect)
                .map(Flaw::message)
                .toList();
    }

    /** The fields of a spec that name Secrets. */
    public record Names(
            TlsSpec.@Nullable Secrets certificates,
            @Nullable String user,
            List<String> passwords) {
        static Names of(ClusterSpec spec) {
            return new Names(
                    spec.tls() == null ? null : spec.tls().secrets(), spec.userSecret(), Passwords.named(spec));
        }
    }

    public NamedSecrets {
        problems = List.copyOf(problems);
        flaws = List.copyOf(flaws);
    }

    public static boolean areNamed(ClusterSpec spec) {
        return !NONE.isFor(spec);
    }

    /** Tells whether these are the Secrets that a spec names. After an edit, they are still those from before it. */
    public boolean isFor(ClusterSpec spec) {
        return names.equals(Names.of(spec));
    }

    /** The same content, after a read that has failed. */
    public NamedSecrets afterFailedRead() {
        return new NamedSecrets(
                trust, credentials, problems, flaws, expiry, passwords, supplied, names, failedReads + 1);
    }

    /**
     * Reads the Secrets.
     *
     * @param used those with which the members have started; null if the spec names the same, or if they have none
     * @param mounted those of all pods
     * @param secrets returns the Secret with a name
     */
    public static NamedSecrets read(
            Observed<ClusterSpec, ?> seen,
            TlsSpec.@Nullable Secrets used,
            List<TlsSpec.Secrets> mounted,
            Function<String, Optional<V1Secret>> secrets) {
        var read = new HashMap<String, Optional<V1Secret>>(); // a spec may name a Secret several times
        return new Reader(name -> read.computeIfAbsent(name, secrets), seen.now(), seen.meta())
                .read(seen.spec(), used, mounted, TlsCopies.of(seen));
    }

    private static final class Reader {
        private final Function<String, Optional<V1Secret>> secrets;
        private final Instant now;
        private final Meta cluster;
        private final List<Flaw> flaws = new ArrayList<>();
        private final List<String> problems = new ArrayList<>();
        private Instant expiry = Instant.MAX;

        Reader(Function<String, Optional<V1Secret>> secrets, Instant now, Meta cluster) {
            this.secrets = secrets;
            this.now = now;
            this.cluster = cluster;
        }

        NamedSecrets read(
                ClusterSpec spec, TlsSpec.@Nullable Secrets used, List<TlsSpec.Secrets> mounted, TlsCopies stored) {
            String trust = "";
            var client = new Certificate("", "");
            String servers = "";
            var supplied = new TreeMap<String, SuppliedCertificates>();
            if (spec.tls() != null && spec.tls().secrets() != null) {
                var named = spec.tls().secrets();
                var declared = readCertificates(named);
                supplied.put(TlsCopies.sourceOf(named), declared);
                trust = declared.trust();
                client = declared.client();
                servers = declared.trusted().servers();
                if (declared.valid()) {
                    checkServiceNames(named.server(), spec.tls(), declared.server());
                    checkNoPeer(named.client(), client, declared.trusted().peers());
                }
                if (declared.valid() && spec.tls().asksForCertificates()) {
                    checkGateway(
                            named.server(),
                            spec,
                            declared.server(),
                            declared.trusted().clients());
                }
            }
            // the problems of former Secrets must not stop the change to working ones
            mounted.forEach(former -> supplied.computeIfAbsent(
                    TlsCopies.sourceOf(former), _ -> new Reader(secrets, now, cluster).readCertificates(former)));
            if (used != null && !stored.copies().containsKey(TlsCopies.sourceOf(used))) {
                var own = data(used.client());
                servers = IssuedSecret.text(own, used.clientFiles().authorities());
                client = check(used.client(), own, used.clientFiles(), "", Set.of());
            }
            String user = "";
            String password = "";
            if (spec.userSecret() != null) {
                var data = data(spec.userSecret());
                user = IssuedSecret.text(data, "username").strip();
                password = IssuedSecret.text(data, "password");
                if (!data.isEmpty() && user.isEmpty()) {
                    problems.add("the Secret " + spec.userSecret() + " has no key username");
                }
            }
            Stream.concat(Stream.ofNullable(spec.userSecret()), Passwords.named(spec).stream())
                    .distinct()
                    .forEach(this::checkNewline);
            return new NamedSecrets(
                    trust,
                    new Credentials(servers, client.chain(), client.key(), user, password),
                    problems.stream().distinct().toList(),
                    flaws,
                    expiry,
                    Passwords.read(spec, secrets),
                    supplied,
                    Names.of(spec),
                    0);
        }

        private SuppliedCertificates readCertificates(TlsSpec.Secrets named) {
            var server = data(named.server());
            var peer = named.peers().equals(named.server()) ? server : data(named.peers());
            var own = data(named.client());
            String clients = authorities(named.server(), server, named.serverFiles());
            String peers = authorities(named.peers(), peer, named.peerFiles());
            String servers = IssuedSecret.text(own, named.clientFiles().authorities());
            var shown = check(named.server(), server, named.serverFiles(), servers, Set.of(Usage.SERVER));
            checkHosts(named.server(), named.serverFiles(), shown);
            var between = check(named.peers(), peer, named.peerFiles(), peers, Set.of(Usage.values()));
            checkHosts(named.peers(), named.peerFiles(), between);
            var client = check(named.client(), own, named.clientFiles(), clients, Set.of(Usage.CLIENT));
            return new SuppliedCertificates(
                    shown,
                    between,
                    client,
                    new Trusted(clients, peers, servers),
                    ClusterTls.identifyFiles(clients, peers),
                    problems.isEmpty());
        }

        /** The newline stays in the password, because clients that read the same Secret send it. */
        private void checkNewline(String name) {
            String password =
                    IssuedSecret.text(secrets.apply(name).map(V1Secret::getData).orElse(Map.of()), "password");
            if (password.endsWith("\n") || password.endsWith("\r")) {
                flaws.add(new Flaw(
                        Effect.NEWLINE,
                        "the password in the Secret " + name + " ends with a newline, which clients have to send too:"
                                + " write it with printf or --from-literal, not with echo"));
            }
        }

        private Map<String, byte[]> data(String name) {
            if (name.isEmpty()) {
                problems.add("spec.tls.secrets needs both server and client");
                return Map.of();
            }
            var found = secrets.apply(name);
            if (found.isEmpty()) {
                problems.add("the Secret " + name + " does not exist");
            }
            var data = found.map(V1Secret::getData).orElse(Map.of());
            if (found.isPresent() && data.isEmpty()) {
                problems.add("the Secret " + name + " is empty");
            }
            return data;
        }

        /**
         * Checks the certificate of a Secret.
         *
         * @param others what the other side of its connections trusts; empty if that is not known
         */
        private Certificate check(
                String name, Map<String, byte[]> data, Files files, String others, Set<Usage> usages) {
            var certificate =
                    new Certificate(IssuedSecret.text(data, files.certificate()), IssuedSecret.text(data, files.key()));
            String own = IssuedSecret.text(data, files.authorities());
            String trusted = own.isBlank() || others.isBlank() ? own : others;
            if (!data.isEmpty()) {
                certificate
                        .problem(trusted, now, usages)
                        .ifPresent(problem -> problems.add("the Secret " + name + " cannot be used: " + problem + " ("
                                + files.certificate() + ", " + files.key() + ", " + files.authorities() + ")"));
            }
            certificate.expiry(trusted).filter(end -> end.isBefore(expiry)).ifPresent(end -> expiry = end);
            return certificate;
        }

        /** etcd does not start with anything but certificates in the file of its CAs. */
        private String authorities(String name, Map<String, byte[]> data, Files files) {
            String text = IssuedSecret.text(data, files.authorities());
            if (text.replace("-----BEGIN CERTIFICATE-----", "").contains("-----BEGIN ")) {
                problems.add("the Secret " + name + " cannot be used: " + files.authorities()
                        + " must contain only certificates");
            }
            return text;
        }

        private void checkServiceNames(String name, TlsSpec tls, Certificate server) {
            var missing = Stream.concat(Stream.of(CertificateNames.service(cluster)), tls.furtherNames().stream())
                    .flatMap(host -> Certificate.parseName(host).stream())
                    .filter(host -> !CertificateNames.cover(server.names(), host))
                    .toList();
            if (!missing.isEmpty()) {
                flaws.add(new Flaw(
                        Effect.NAME_MISSING,
                        "the certificate in the Secret " + name + " is not valid for " + String.join(", ", missing)
                                + ": backups and other clients that use such a name refuse the members. Issue it with"
                                + " these names"));
            }
        }

        /** The gateway is a client of its own member, with the member's certificate. */
        private void checkGateway(String name, ClusterSpec spec, Certificate server, String clients) {
            server.problem(clients, now, Set.of(Usage.CLIENT))
                    .ifPresent(problem -> flaws.add(new Flaw(
                            Effect.GATEWAY,
                            "etcd's JSON gateway does not work, because it connects with the certificate in the Secret "
                                    + name + ": " + problem)));
            var auth = spec.authentication();
            var users = Stream.concat(
                    Stream.of("root", OperatorUser.NAME),
                    auth == null ? Stream.empty() : auth.declared().stream().map(AuthSpec.User::name));
            users.filter(user -> server.commonName().equals(Optional.of(user)))
                    .findFirst()
                    .ifPresent(user -> flaws.add(new Flaw(
                            Effect.GATEWAY,
                            "the common name of the certificate in the Secret " + name + " is that of the user " + user
                                    + ", whose permissions members and their JSON gateway then have: issue it with"
                                    + " another common name")));
        }

        private void checkNoPeer(String name, Certificate client, String peers) {
            String hosts = Addresses.host(cluster, "*");
            if (CertificateNames.cover(client.names(), hosts)
                    && client.problem(peers, now, Set.of(Usage.CLIENT)).isEmpty()) {
                flaws.add(new Flaw(
                        Effect.PEER_PORT,
                        "the client certificate in the Secret " + name + " is valid for " + hosts
                                + ", so it passes the peer port: give clients certificates without that name"));
            }
        }

        /** The names of members are drawn, so only an asterisk fits all of them. */
        private void checkHosts(String name, Files files, Certificate certificate) {
            String hosts = Addresses.host(cluster, "*");
            if (certificate.expiry().isPresent() && certificate.names().stream().noneMatch(hosts::equalsIgnoreCase)) {
                problems.add("the Secret " + name + " cannot be used: its certificate is not valid for " + hosts + " ("
                        + files.certificate() + ")");
            }
        }
    }

    /** Never contains a private key or a password. */
    @Override
    public String toString() {
        return "NamedSecrets[" + credentials + ", problems=" + problems + "]";
    }
}
