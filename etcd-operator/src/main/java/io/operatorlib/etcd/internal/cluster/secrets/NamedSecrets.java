package io.operatorlib.etcd.internal.cluster.secrets;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Files;
import io.operatorlib.tls.Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the operator needs of the Secrets that a spec names.
 *
 * @param authorities that members trust, in PEM
 * @param credentials with which the operator asks etcd
 * @param problems of the Secrets, each with the name of one; empty if they can be used
 * @param expiry the earliest end of a certificate; {@link Instant#MAX} if there is none
 * @param passwords of the declared users. Their problems do not keep members from being changed
 * @param names what the spec named when the Secrets were read
 * @param failedReads the number of reads that have failed since
 */
public record NamedSecrets(
        String authorities,
        Credentials credentials,
        List<String> problems,
        Instant expiry,
        Passwords passwords,
        Names names,
        int failedReads) {
    /** There is nothing to read. */
    public static final NamedSecrets NONE = new NamedSecrets(
            "", Credentials.NONE, List.of(), Instant.MAX, Passwords.NONE, new Names(null, null, List.of()), 0);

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
        return new NamedSecrets(authorities, credentials, problems, expiry, passwords, names, failedReads + 1);
    }

    /**
     * Reads the Secrets.
     *
     * @param used those with which the members have started; null if the spec names the same, or if they have none
     * @param secrets returns the Secret with a name
     */
    public static NamedSecrets read(
            Observed<ClusterSpec, ?> seen,
            TlsSpec.@Nullable Secrets used,
            Function<String, Optional<V1Secret>> secrets) {
        var read = new HashMap<String, Optional<V1Secret>>(); // a spec may name a Secret several times
        return new Reader(name -> read.computeIfAbsent(name, secrets), seen.now(), Addresses.host(seen.meta(), "*"))
                .read(seen.spec(), used);
    }

    private static final class Reader {
        private final Function<String, Optional<V1Secret>> secrets;
        private final Instant now;
        private final String hosts;
        private final List<String> problems = new ArrayList<>();
        private Instant expiry = Instant.MAX;

        /** @param hosts the DNS names of all members, with an asterisk */
        Reader(Function<String, Optional<V1Secret>> secrets, Instant now, String hosts) {
            this.secrets = secrets;
            this.now = now;
            this.hosts = hosts;
        }

        NamedSecrets read(ClusterSpec spec, TlsSpec.@Nullable Secrets used) {
            String trust = "";
            var client = new Certificate("", "");
            String servers = "";
            if (spec.tls() != null && spec.tls().secrets() != null) {
                var named = spec.tls().secrets();
                var server = data(named.server());
                var peer = named.peers().equals(named.server()) ? server : data(named.peers());
                var own = data(named.client());
                String clients = IssuedSecret.text(server, named.serverFiles().authorities());
                String peers = IssuedSecret.text(peer, named.peerFiles().authorities());
                servers = IssuedSecret.text(own, named.clientFiles().authorities());
                checkHosts(
                        named.server(),
                        named.serverFiles(),
                        check(named.server(), server, named.serverFiles(), servers));
                checkHosts(named.peers(), named.peerFiles(), check(named.peers(), peer, named.peerFiles(), peers));
                client = check(named.client(), own, named.clientFiles(), clients);
                trust = clients + peers;
            }
            if (used != null) {
                var own = data(used.client());
                servers = IssuedSecret.text(own, used.clientFiles().authorities());
                client = check(used.client(), own, used.clientFiles(), "");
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
            return new NamedSecrets(
                    trust,
                    new Credentials(servers, client.chain(), client.key(), user, password),
                    problems.stream().distinct().toList(),
                    expiry,
                    Passwords.read(spec, secrets),
                    Names.of(spec),
                    0);
        }

        private Map<String, byte[]> data(String name) {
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
        private Certificate check(String name, Map<String, byte[]> data, Files files, String others) {
            var certificate =
                    new Certificate(IssuedSecret.text(data, files.certificate()), IssuedSecret.text(data, files.key()));
            String own = IssuedSecret.text(data, files.authorities());
            if (!data.isEmpty()) {
                certificate
                        .problem(own.isBlank() || others.isBlank() ? own : others, now)
                        .ifPresent(problem -> problems.add("the Secret " + name + " cannot be used: " + problem + " ("
                                + files.certificate() + ", " + files.key() + ", " + files.authorities() + ")"));
            }
            certificate.expiry().filter(end -> end.isBefore(expiry)).ifPresent(end -> expiry = end);
            return certificate;
        }

        /** The names of members are drawn, so only an asterisk fits all of them. */
        private void checkHosts(String name, Files files, Certificate certificate) {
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
