package io.operatorlib.etcd.internal.cluster.secrets;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Selection;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Files;
import io.operatorlib.tls.Certificate;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A Secret with a certificate or a password that the operator has issued.
 *
 * @param member the name of the member to which it belongs; empty for that of clients and that of the authority
 * @param authorities the certificates to trust, in PEM
 * @param certificate without its key if it belongs to a member, whose key the operator does not need
 * @param next the authority that will replace this one, if it is one
 * @param gateway the certificate without a common name, in the Secret of clients
 * @param damaged whether somebody has changed its files so that they do not fit together
 * @param password of the {@link OperatorUser}, or the {@link TokenKey}; empty in Secrets with certificates
 * @param copies what the Secret of that name stores
 * @param copiedFiles all data of that Secret; empty for the others
 */
public record IssuedSecret(
        String namespace,
        String name,
        String uid,
        String member,
        String authorities,
        Certificate certificate,
        Certificate next,
        Certificate gateway,
        boolean damaged,
        String password,
        TlsCopies copies,
        Map<String, String> copiedFiles,
        Meta meta) {

    /** Those of all clusters. */
    public static final Selection<V1Secret, IssuedSecret> SELECTION =
            Selection.of(V1Secret.class).withLabel(Labels.APP, "etcd").transform(IssuedSecret.class, IssuedSecret::of);

    public static final String NEXT_CERTIFICATE = "next.crt";
    public static final String NEXT_KEY = "next.key";

    public static IssuedSecret of(V1Secret secret) {
        var meta = Objects.requireNonNullElseGet(secret.getMetadata(), V1ObjectMeta::new);
        Map<String, byte[]> data = Objects.requireNonNullElse(secret.getData(), Map.of());
        String label = Objects.requireNonNullElse(meta.getLabels(), Map.<String, String>of())
                .getOrDefault(Labels.MEMBER, "");
        var copied = new TreeMap<String, String>();
        if (label.endsWith(SecretNames.COPIES)) {
            data.keySet().forEach(file -> copied.put(file, text(data, file)));
        }
        // these two have the label of a member that does not exist, so that an earlier release deletes them after a
        // rollback
        String member = label.endsWith(SecretNames.COPIES) || label.endsWith(SecretNames.SPARE) ? "" : label;
        return new IssuedSecret(
                Objects.requireNonNullElse(meta.getNamespace(), ""),
                Objects.requireNonNullElse(meta.getName(), ""),
                Objects.requireNonNullElse(meta.getUid(), ""),
                member,
                text(data, Files.COMMON.authorities()),
                new Certificate(
                        text(data, Files.COMMON.certificate()), member.isEmpty() ? text(data, Files.COMMON.key()) : ""),
                new Certificate(text(data, NEXT_CERTIFICATE), text(data, NEXT_KEY)),
                new Certificate(text(data, Files.GATEWAY.certificate()), text(data, Files.GATEWAY.key())),
                isDamaged(data, Files.COMMON) || isDamaged(data, Files.GATEWAY),
                text(data, "password"),
                TlsCopies.parse(copied),
                copied,
                Ownership.meta(meta));
    }

    /** Both files may be empty: the key of an authority was lost, or an earlier release has written the Secret. */
    private static boolean isDamaged(Map<String, byte[]> data, Files files) {
        var certificate = new Certificate(text(data, files.certificate()), text(data, files.key()));
        // the other Secrets get their authorities from that of the authority
        String trusted = data.containsKey(NEXT_KEY) ? text(data, files.authorities()) : certificate.chain();
        return !(certificate.chain().isEmpty() && certificate.key().isEmpty())
                && certificate
                        .problem(trusted, certificate.start().orElse(Instant.EPOCH))
                        .isPresent();
    }

    /** The Secret with this name, if the operator has issued one for the cluster. */
    public static Optional<IssuedSecret> find(Observed<?, ?> seen, String name) {
        return seen.owned(IssuedSecret.class).stream()
                .filter(secret -> secret.name().equals(name))
                .findFirst();
    }

    static Optional<String> findPassword(Observed<?, ?> seen, String name) {
        return find(seen, name).map(IssuedSecret::password).filter(password -> !password.isEmpty());
    }

    /** A hash that reveals nothing of a text which begins with a random password. */
    static String digest(String text) {
        try {
            // a truncated variant of SHA-2, so a known hash cannot be extended
            var hash = MessageDigest.getInstance("SHA-512/224");
            return HexFormat.of().formatHex(hash.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-512/224", e);
        }
    }

    /** The text of a file; empty if there is none. */
    static String text(Map<String, byte[]> data, String file) {
        byte[] bytes = data.get(file);
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    /** The text of a file, as far as it is known. */
    public String file(String name) {
        return switch (name) {
            case "ca.crt" -> authorities;
            case "tls.crt" -> certificate.chain();
            case "tls.key" -> certificate.key();
            case NEXT_CERTIFICATE -> next.chain();
            case NEXT_KEY -> next.key();
            case "gateway.crt" -> gateway.chain();
            case "gateway.key" -> gateway.key();
            default -> copiedFiles.getOrDefault(name, "");
        };
    }

    /** A Secret with the metadata that the steps of a plan need. */
    public V1Secret named() {
        return new V1Secret()
                .metadata(new V1ObjectMeta().namespace(namespace).name(name).uid(uid));
    }

    /** Never contains a private key. */
    @Override
    public String toString() {
        return "IssuedSecret[" + name + ", " + certificate + "]";
    }
}
