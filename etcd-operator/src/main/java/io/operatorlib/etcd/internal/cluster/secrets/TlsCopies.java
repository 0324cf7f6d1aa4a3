package io.operatorlib.etcd.internal.cluster.secrets;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1KeyToPath;
import io.kubernetes.client.openapi.models.V1ProjectedVolumeSource;
import io.kubernetes.client.openapi.models.V1SecretProjection;
import io.kubernetes.client.openapi.models.V1VolumeProjection;
import io.operatorlib.Observed;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Files;
import io.operatorlib.tls.Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last valid content of a user's Secrets, and the CAs to trust while certificates change. One Secret stores it as JSON, so it
 * changes atomically. Pods mount its other keys over the files of the original Secrets: where a key is missing, they see the original.
 *
 * <p>A <em>source</em> is where members get their certificates: the operator, or a pair of Secrets.
 *
 * @param copies the certificates in use, by their source
 * @param mounted the sources whose copies hide the originals
 * @param bundle the CAs with which members start now
 * @param trust identifies the bundle, as in the template of a member
 * @param loaded those CAs of the bundle that all members are known to have read
 * @param goal the spec for which the bundle was made
 * @param overlapEnds when the CAs that no certificate needs leave the bundle, in seconds since the epoch; 0 if that is open
 */
public record TlsCopies(
        Map<String, SuppliedCertificates> copies,
        List<String> mounted,
        Trusted bundle,
        String trust,
        Trusted loaded,
        Goal goal,
        long overlapEnds) {

    public static final TlsCopies NONE =
            new TlsCopies(Map.of(), List.of(), Trusted.NONE, "", Trusted.NONE, new Goal("", ""), 0);

    /** The source of the certificates that the operator issues. */
    public static final String ISSUED = "issued";

    /** The prefix of a trust that covers former certificates beside the declared ones. */
    public static final String OVERLAP = "both-";

    private static final String STATE = "state.json";
    private static final Gson GSON = new Gson();

    /** The declared source, and the identity of its own CAs. */
    public record Goal(String source, String trust) {}

    /** What a certificate is for. */
    public enum Purpose {
        SERVER,
        PEER,
        CLIENT;

        private Files keys(String source) {
            String word = name().toLowerCase(Locale.ROOT);
            return new Files(source + "." + word + ".crt", source + "." + word + ".key", word + "-ca.crt");
        }
    }

    public TlsCopies {
        copies = new TreeMap<>(copies);
        mounted = List.copyOf(mounted);
        Stream.of(bundle, trust, loaded, goal).forEach(Objects::requireNonNull);
    }

    /** @param secrets null for the certificates of the operator */
    public static String sourceOf(TlsSpec.@Nullable Secrets secrets) {
        return secrets == null
                ? ISSUED
                : ClusterTls.identify(secrets.server() + "/" + secrets.peers()).orElseThrow();
    }

    /** What is stored for a cluster; {@link #NONE} if there is nothing. */
    public static TlsCopies of(Observed<?, ?> seen) {
        return IssuedSecret.find(seen, SecretNames.copies(seen.meta().name()))
                .map(IssuedSecret::copies)
                .orElse(NONE);
    }

    static TlsCopies parse(Map<String, String> files) {
        try {
            return Objects.requireNonNullElse(GSON.fromJson(files.getOrDefault(STATE, ""), TlsCopies.class), NONE);
        } catch (RuntimeException _) {
            return NONE; // a damaged Secret is written again, from the originals
        }
    }

    public boolean overlaps() {
        return trust.startsWith(OVERLAP);
    }

    /** The data of the Secret. */
    public Map<String, String> files() {
        var files = mountedFiles();
        files.put(STATE, GSON.toJson(this));
        return files;
    }

    /** The part of the data that pods see. */
    public Map<String, String> mountedFiles() {
        var files = new TreeMap<String, String>();
        put(files, Purpose.SERVER, SuppliedCertificates::server, bundle.clients());
        put(files, Purpose.PEER, SuppliedCertificates::peer, bundle.peers());
        put(files, Purpose.CLIENT, SuppliedCertificates::client, bundle.servers());
        return files;
    }

    private void put(
            Map<String, String> files,
            Purpose purpose,
            Function<SuppliedCertificates, Certificate> part,
            String authorities) {
        if (overlaps() || !mounted.isEmpty()) {
            files.put(purpose.keys(goal.source()).authorities(), authorities);
        }
        copies.forEach((source, copy) -> {
            if (mounted.contains(source)) {
                files.put(purpose.keys(source).certificate(), part.apply(copy).chain());
                files.put(purpose.keys(source).key(), part.apply(copy).key());
            }
        });
    }

    /**
     * A volume with the files of a Secret, and the copies over them. The kubelet lets the later of two Secrets win, and skips the
     * missing keys of an optional one.
     *
     * @param optional whether the pod starts without the original
     */
    public static V1ProjectedVolumeSource overlay(
            String cluster, String source, Purpose purpose, String original, Files files, boolean optional) {
        var keys = purpose.keys(source);
        var copy = new V1SecretProjection()
                .name(SecretNames.copies(cluster))
                .optional(true)
                .addItemsItem(new V1KeyToPath().key(keys.certificate()).path(files.certificate()))
                .addItemsItem(new V1KeyToPath().key(keys.key()).path(files.key()))
                .addItemsItem(new V1KeyToPath().key(keys.authorities()).path(files.authorities()));
        return new V1ProjectedVolumeSource()
                .addSourcesItem(new V1VolumeProjection()
                        .secret(new V1SecretProjection().name(original).optional(optional ? true : null)))
                .addSourcesItem(new V1VolumeProjection().secret(copy));
    }
}
