package io.operatorlib.etcd.internal.security;

import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Files;
import io.operatorlib.tls.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * The certificate authority of a cluster. It is replaced in three passes, because members read what they trust only when they start:
 * all trust the new one beside the old one → it signs all certificates → it is trusted alone.
 *
 * @param trusted all authorities to trust, in PEM
 * @param signer issues certificates; empty if its key was lost
 * @param next will be the signer when all members trust it; empty outside a replacement
 */
record Authority(String trusted, Certificate signer, Certificate next) {
    private static final Duration VALIDITY = Duration.ofDays(3650);

    /** The time that clients have to load what they trust, and their certificates, before the next pass needs that: a day,
     * and an hour for the kubelet and because certificates are valid from some minutes before their issue. */
    static final Duration ADOPTION = Duration.ofHours(25);

    /** What a common name has room for beside a time with nanoseconds. */
    private static final int NAME_LENGTH = 33;

    private static final Certificate NONE = new Certificate("", "");

    static Authority of(IssuedSecret secret) {
        return new Authority(secret.authorities(), secret.certificate(), secret.next());
    }

    /**
     * A new authority.
     *
     * @param before what members trust already, if they have certificates whose authority was lost
     */
    static Authority create(String name, Instant now, String before) {
        var created = createCertificate(name, now);
        return before.isBlank()
                ? new Authority(created.chain(), created, NONE)
                : new Authority(before + created.chain(), NONE, created);
    }

    /** The successor of a deleted authority whose key was kept. The replacement takes its usual course, and interrupts no client. */
    static Authority succeed(String name, Instant now, String before, Certificate spare) {
        var created = createCertificate(name, now);
        return new Authority(before + created.chain(), spare, created);
    }

    /** Some clients keep only one authority of each name, so each has another. A common name has at most 64 characters. */
    private static Certificate createCertificate(String name, Instant now) {
        String start = name.substring(0, Math.min(name.length(), NAME_LENGTH));
        return Certificate.authority(start + " " + now, now, VALIDITY);
    }

    /**
     * The authority after the next pass, if that can begin.
     *
     * @param trustedByAll whether all members have started with {@link #trusted}, and clients had time to load it
     * @param adopted whether all certificates are from the signer, and clients had time to load them
     */
    Authority advance(String name, Instant now, boolean trustedByAll, boolean adopted) {
        if (!next.equals(NONE)) {
            // without a signer no member can be added, so clients get no time
            boolean known = !canSign()
                    || next.start()
                            .filter(start -> start.plus(ADOPTION).isBefore(now))
                            .isPresent();
            return trustedByAll && known ? new Authority(trusted, next, NONE) : this;
        }
        if (signer.isDue(now)) {
            var created = createCertificate(name, now);
            return new Authority(trusted + created.chain(), signer, created);
        }
        return adopted ? new Authority(signer.chain(), signer, NONE) : this;
    }

    boolean canSign() {
        return !signer.equals(NONE);
    }

    /** The files of its Secret. */
    Map<String, String> files() {
        var files = new TreeMap<String, String>();
        files.put(Files.COMMON.authorities(), trusted);
        files.put(Files.COMMON.certificate(), signer.chain());
        files.put(Files.COMMON.key(), signer.key());
        files.put(IssuedSecret.NEXT_CERTIFICATE, next.chain());
        files.put(IssuedSecret.NEXT_KEY, next.key());
        return files;
    }
}
