package io.operatorlib.etcd.internal.cluster.bootstrap;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.etcd.EtcdOptions;
import io.operatorlib.etcd.Scheduling;
import io.operatorlib.etcd.Storage;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.EmptyValues;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.internal.cluster.spec.ExtraFlags;
import io.operatorlib.etcd.internal.cluster.spec.PodSettings;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of a spec from which a member is created. Each pod and each volume claim keeps the template of its member in an
 * annotation: where it differs from the spec, the member has to be changed.
 */
public record MemberTemplate(
        String version,
        @Nullable String repository,
        @Nullable String image,
        @Nullable Storage storage,
        @Nullable V1ResourceRequirements resources,
        @Nullable Scheduling scheduling,
        @Nullable EtcdOptions options,
        @Nullable PodSettings pod,
        @Nullable MemberTls tls,
        @Nullable Map<String, String> flags,
        @Nullable Boolean signedTokens) {

    private static final String REPOSITORY = "quay.io/coreos/etcd";

    private static final long DEFAULT_QUOTA = 2L << 30;

    /** Stands for a version that cannot be read. */
    private static final EtcdRelease NEWEST = new EtcdRelease(Integer.MAX_VALUE, 0);

    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    /** Enough for the clusters of most installations; a template has some hundred bytes. */
    private static final int MAX_PARSED = 1_000;

    private static final Map<String, MemberTemplate> PARSED = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, MemberTemplate> eldest) {
            return size() > MAX_PARSED;
        }
    };

    /** The template that a cluster's spec declares. */
    public static MemberTemplate of(Observed<ClusterSpec, ?> seen) {
        return of(seen.spec(), ClusterTls.of(seen).trust());
    }

    /** @param trust identifies the authorities that members have to trust; empty if they are not known */
    public static MemberTemplate of(ClusterSpec spec, Optional<String> trust) {
        return new MemberTemplate(
                spec.version(),
                spec.repository(),
                spec.image(),
                spec.storage(),
                spec.resources(),
                spec.scheduling(),
                spec.plainOptions(),
                spec.podSettings(),
                MemberTls.of(spec.tls(), trust.orElse(null)),
                spec.flags(),
                spec.signsTokens() ? true : null);
    }

    /** Reads a template. Members of a cluster have the same text, which every reconcile reads, so the last ones are kept. */
    public static MemberTemplate parse(String json) {
        synchronized (PARSED) {
            return PARSED.computeIfAbsent(
                    json,
                    text -> Objects.requireNonNull(EmptyValues.removed(GSON.fromJson(text, MemberTemplate.class))));
        }
    }

    public String json() {
        return GSON.toJson(tree());
    }

    private JsonObject tree() {
        return (JsonObject) prune(GSON.toJsonTree(this));
    }

    /** The names of the fields in which the desired template would make other members than this one. */
    public Set<String> differingFields(MemberTemplate desired) {
        return equals(desired) ? Set.of() : findDifferingFields(tree(), desired.tree(), desired);
    }

    /** The fields in which the desired template would make other members than this one, with both values. */
    public List<String> differences(MemberTemplate desired) {
        var here = tree();
        var there = desired.tree();
        return findDifferingFields(here, there, desired).stream()
                .map(name -> name.equals("tls")
                        ? MemberTls.difference(tls, desired.tls)
                        : (name.equals("flags") || name.equals("signedTokens") ? "spec.options." : "spec.") + name
                                + " (members have " + show(here.get(name)) + ", the spec has " + show(there.get(name))
                                + ")")
                .toList();
    }

    private Set<String> findDifferingFields(JsonObject here, JsonObject there, MemberTemplate desired) {
        var names = new TreeSet<>(here.keySet());
        names.addAll(there.keySet());
        if (imageName().equals(desired.imageName())) {
            names.removeAll(List.of("image", "repository"));
        }
        if (extraFlags().equals(desired.extraFlags())) {
            names.remove("flags");
        }
        names.removeIf(name -> FieldMeaning.same(name, here.get(name), there.get(name)));
        return names;
    }

    /** The same template with another release of etcd. */
    public MemberTemplate with(EtcdRelease other) {
        return new MemberTemplate(
                other.toString(),
                repository,
                image,
                storage,
                resources,
                scheduling,
                options,
                pod,
                tls,
                flags,
                signedTokens);
    }

    /** The same template with the version and the image of another one. */
    public MemberTemplate withImageOf(MemberTemplate other) {
        return new MemberTemplate(
                other.version,
                other.repository,
                other.image,
                storage,
                resources,
                scheduling,
                options,
                pod,
                tls,
                flags,
                signedTokens);
    }

    /** The same template, with the quota of another one if that is higher. Only a rollout checks that the data fits a lower one. */
    public MemberTemplate keepQuotaOf(MemberTemplate other) {
        if (quota() >= other.quota()) {
            return this;
        }
        var tree = tree();
        var changed = tree.has("options") ? tree.getAsJsonObject("options") : new JsonObject();
        changed.addProperty("quotaBackendBytes", other.options == null ? null : other.options.quotaBackendBytes());
        tree.add("options", changed);
        return parse(GSON.toJson(prune(tree)));
    }

    /** The size of the database at which etcd refuses writes. There is none if the setting is negative. */
    public long quota() {
        Long set = options == null ? null : options.quotaBackendBytes();
        if (set == null || set == 0) {
            return DEFAULT_QUOTA;
        }
        return set < 0 ? Long.MAX_VALUE : set;
    }

    /** The same template with another encryption. */
    public MemberTemplate with(@Nullable MemberTls other) {
        return new MemberTemplate(
                version, repository, image, storage, resources, scheduling, options, pod, other, flags, signedTokens);
    }

    /** The same template with another storage. */
    public MemberTemplate storedIn(@Nullable Storage other) {
        return new MemberTemplate(
                version, repository, image, other, resources, scheduling, options, pod, tls, flags, signedTokens);
    }

    /** The same template. While the authorities that members have to trust are not known, it has those of the other one. */
    public MemberTemplate trustingAs(MemberTemplate other) {
        return tls == null || tls.trust() != null || other.tls == null || !tls.reaches(other.tls)
                ? this
                : with(tls.trusting(other.tls.trust()));
    }

    /** Tells whether etcd compacts its history by itself. A retention of 0 turns that off. */
    public boolean compacts() {
        String retention = options == null ? null : options.autoCompactionRetention();
        return retention != null && !retention.matches("0+[hms]?");
    }

    /** The same template with other options. */
    public MemberTemplate withOptions(@Nullable EtcdOptions other) {
        return new MemberTemplate(
                version, repository, image, storage, resources, scheduling, other, pod, tls, flags, signedTokens);
    }

    /** Tells whether members need a certificate from the operator. */
    public boolean hasIssuedCertificate() {
        return tls != null && tls.secrets() == null;
    }

    /** Tells whether members need the operator's key for tokens. */
    public boolean signsTokens() {
        return Boolean.TRUE.equals(signedTokens);
    }

    /** Tells whether clients need TLS. */
    public boolean encryptsClients() {
        return tls != null && tls.clients() == TlsSpec.Clients.REQUIRED;
    }

    /** The URL with which a new member joins. */
    public String peerUrl(Meta cluster, String member) {
        return Addresses.peerUrl(cluster, member, tls != null && tls.peers() == TlsSpec.Clients.REQUIRED);
    }

    /** The release of etcd that {@link #version} names; empty if it names none. */
    public Optional<EtcdRelease> release() {
        return EtcdRelease.parse(version);
    }

    /** Tells whether {@link #version} names a release before this minor version. */
    public boolean isBefore(int minor) {
        return release().filter(release -> release.minor() < minor).isPresent();
    }

    /** Tells whether the image is one whose content only the user knows. */
    public boolean hasOwnImage() {
        return image != null || (repository != null && !repository.equals(REPOSITORY));
    }

    /** Without nulls and empty collections, which mean the same as absent fields. */
    private static JsonElement prune(JsonElement json) {
        if (!json.isJsonObject()) {
            return json;
        }
        var kept = new JsonObject();
        for (var entry : json.getAsJsonObject().entrySet()) {
            var value = prune(entry.getValue());
            boolean empty = value.isJsonNull()
                    || (value.isJsonArray() && value.getAsJsonArray().isEmpty())
                    || (value.isJsonObject() && value.getAsJsonObject().isEmpty());
            if (!empty) {
                kept.add(entry.getKey(), value);
            }
        }
        return kept;
    }

    private static String show(@Nullable JsonElement value) {
        if (value == null) {
            return "the default";
        }
        return value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }

    public String imageName() {
        if (image != null) {
            return image;
        }
        return (repository == null ? REPOSITORY : repository) + ":v" + plainVersion();
    }

    /** The version without the {@code v} that users may put before it. */
    String plainVersion() {
        return version.startsWith("v") ? version.substring(1) : version;
    }

    /**
     * Tells whether new pods get a flag that etcd 3.6 and later refuse, so that an image with such a release exits before it
     * joins a cluster of an older version: one of 3.6 makes all members of 3.4 fail for good. Pods whose image is changed in
     * place cannot have it.
     */
    public boolean isGuarded() {
        return (persistent() != null || hasOwnImage()) && isBefore(6);
    }

    /** Tells whether this release saves a snapshot of its state after 100,000 entries only, where 3.6 does after 10,000. */
    public boolean savesSnapshotsRarely() {
        return isBefore(6) && (options == null || options.snapshotCount() == null);
    }

    /** The further flags of the spec, as this release spells them. */
    public List<String> extraFlags() {
        return new ExtraFlags(flags, release().orElse(NEWEST).minor()).arguments();
    }

    /** Tells whether the other template gives pods the same settings, apart from labels and annotations. */
    boolean hasPodOf(MemberTemplate other) {
        return FieldMeaning.same("pod", podTree(), other.podTree());
    }

    private JsonElement podTree() {
        return prune(GSON.toJsonTree(podSettings().withoutMetadata()));
    }

    public Scheduling schedule() {
        return scheduling == null ? Scheduling.DEFAULT : scheduling;
    }

    public PodSettings podSettings() {
        return pod == null ? PodSettings.NONE : pod;
    }

    public Storage.@Nullable Persistent persistent() {
        return storage == null ? null : storage.persistent();
    }

    /**
     * Tells whether this release of etcd serves {@code /readyz} and {@code /livez}. Older ones have only {@code /health},
     * which needs a quorum.
     */
    public boolean hasReadyz() {
        var release = release().orElse(NEWEST);
        int minor = release.minor();
        int patch = release.patch();
        return minor > 5 || (minor == 5 && patch >= 11) || (minor == 4 && patch >= 29);
    }
}
