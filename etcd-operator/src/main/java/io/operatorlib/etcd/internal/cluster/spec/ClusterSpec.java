package io.operatorlib.etcd.internal.cluster.spec;

import com.google.gson.annotations.SerializedName;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.Kind;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxItems;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Maximum;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.Pattern;
import io.operatorlib.crd.PreserveUnknown;
import io.operatorlib.crd.Rule;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.EtcdOptions;
import io.operatorlib.etcd.Scheduling;
import io.operatorlib.etcd.Storage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The spec of an {@code EtcdCluster}.
 *
 * @param options of etcd itself
 * @param pod what members' pods have besides what the operator gives them
 * @param upgradePath releases instead of those that the operator chooses for an upgrade
 * @param restoreFrom the snapshot with whose data a new cluster starts
 * @param userSecret the Secret with the user with which the operator asks etcd
 * @param statedUpgradeBackup unlike other texts, an empty one differs from an omitted one: it ends the snapshots before upgrades
 */
@Description("The desired state of an etcd cluster. Changes are rolled out one member at a time.")
@Rule(
        value = "has(self.size)",
        message = "size is missing: set the number of members of the cluster",
        fieldPath = ".size")
@Rule(
        value = "!has(self.storage) || !has(self.storage.emptyDir)"
                + " || (!has(self.size) || self.size != 0 || (has(self.storage) && has(self.storage.persistent)))",
        message =
                "size 0 stops all pods and keeps their volumes, and needs storage.persistent: without it all data would"
                        + " be lost",
        fieldPath = ".size")
@Rule(
        value = "has(self.image) && self.image == '' || has(self.repository) && self.repository == ''"
                + " || (!has(self.image) || !has(self.repository))",
        message = "image replaces repository: set only one of them",
        fieldPath = ".image")
public record ClusterSpec(
        @Description("Number of voting members, preferably odd. 0 hibernates the cluster, which deletes its pods and"
                + " requires storage.persistent.")
        @Minimum(0)
        @Maximum(EtcdCluster.LARGEST_SIZE)
        @Nullable
        Integer size,

        @Description("Full etcd version, for example 3.6.16. Changing it starts a rolling upgrade, which includes any"
                + " intermediate minor versions.")
        @MaxLength(32)
        @Rule(value = "self.matches('" + SpecCheck.VERSION + "')", message = SpecCheck.VERSION_ADVICE)
        @Rule(value = "!self.matches('" + SpecCheck.CORRUPTING + "')", message = SpecCheck.CORRUPTING_ADVICE)
        String version,

        @Description("Image repository. The tag is v followed by the version. Default: quay.io/coreos/etcd.")
        @MaxLength(253)
        @Nullable
        String repository,

        @Description("Full image reference with a tag or digest. Its etcd must match version. Mutually exclusive with"
                + " repository.")
        @MaxLength(512)
        @Nullable
        String image,

        @Description("Storage of the members: emptyDir or persistent. A larger size expands the volumes. A smaller"
                + " size, another class or another kind of storage replaces the members one at a time. Default: for a"
                + " new cluster, volumes of 8Gi in the default StorageClass; a running cluster keeps its storage.")
        @SerializedName("storage")
        @Nullable
        StorageSpec storageSpec,

        @Description("Resource requests and limits of the etcd container.") @Nullable
        V1ResourceRequirements resources,

        @Description("Placement of member pods, and handling of node failures.") @Nullable
        Scheduling scheduling,

        @Description("Configuration of the etcd server.") @Nullable
        ClusterOptions options,

        @Description("Settings for member pods. Backup and restore pods inherit most of them.") @Nullable
        PodSettings pod,

        @Description(
                "Intermediate versions to use in an upgrade, for example 3.5.35. Default: chosen by the" + " operator.")
        @MaxItems(20)
        @Nullable
        List<@MaxLength(32) @Pattern(SpecCheck.VERSION) String> upgradePath,

        @Description("Settings from a CoreOS v1beta2 manifest that have no v1 field. The operator does not manage the"
                + " cluster until you remove those that are unsupported.")
        @PreserveUnknown
        @Nullable
        Map<String, Object> legacy,

        @Description(
                "If true, the operator only renews certificates and reports the state of this cluster. Can be changed at"
                        + " any time. Default: false.")
        @Nullable
        Boolean paused,

        @Description("Snapshot to bootstrap the cluster from. It is ignored once the cluster has started. Default:"
                + " the cluster starts empty.")
        @Nullable
        RestoreSource restoreFrom,

        @Description("TLS for client and peer connections. Default: a new cluster requires TLS, with certificates from"
                + " the operator; a running cluster keeps what its members have.")
        @SerializedName("tls")
        @Nullable
        TlsSpec tlsSpec,

        @Description("Name of a Secret with the keys username and password, which the operator uses to log in to"
                + " etcd. The user needs the root role. Default: no login.")
        @MaxLength(253)
        @Nullable
        String userSecret,

        @Description("Name of an EtcdBackup of this cluster, used to take and verify a snapshot before each version"
                + " change. Default: no snapshot is taken.")
        @MaxLength(253)
        @SerializedName("upgradeBackup")
        @Nullable
        String statedUpgradeBackup,

        @Description("Users and their permissions. Requires etcd 3.5 or later, and a userSecret for the root user."
                + " Default: the operator does not manage authentication.")
        @Nullable
        AuthSpec authentication,

        @Description("Settings for the NAME-client Service.") @Nullable
        ClientServiceSpec clientService,

        @Description("Whether members and volumes are kept when the EtcdCluster is deleted, so that a new one with"
                + " the same name can adopt them. If the admission policy is installed, the deletion is rejected."
                + " Default: false.")
        @Nullable
        Boolean deletionProtection,

        @Description("Settings for the PodDisruptionBudget. Default: evictions are allowed as long as a quorum"
                + " remains.")
        @Nullable
        DisruptionBudget disruptionBudget,

        @Description("Defragmentation, corruption checks and on-demand operations. Editing these settings restarts"
                + " no member, unless you add a request that does.")
        @Nullable
        MaintenanceSpec maintenance,

        @Description("Set in a cluster that was written as v1beta2. If true, a new cluster has no TLS, volumes or"
                + " compaction unless the spec asks for them. It has no effect on a running cluster. Default: false.")
        @Nullable
        Boolean legacyDefaults) {

    /** The kind with this spec. */
    public static final Kind<ClusterSpec, ClusterStatus> KIND =
            Kind.of(EtcdCluster.GROUP, "v1", "EtcdCluster", ClusterSpec.class, ClusterStatus.class);

    public ClusterSpec {
        repository = EmptyValues.text(repository);
        image = EmptyValues.text(image);
        userSecret = EmptyValues.text(userSecret);
        storageSpec = EmptyValues.removed(storageSpec);
        scheduling = EmptyValues.removed(scheduling);
        options = EmptyValues.removed(options);
        pod = EmptyValues.removed(pod);
        restoreFrom = EmptyValues.object(EmptyValues.removed(restoreFrom));
        tlsSpec = EmptyValues.removed(tlsSpec);
        authentication = EmptyValues.removed(authentication);
        clientService = EmptyValues.removed(clientService);
        maintenance = EmptyValues.removed(maintenance);
    }

    /** The encryption, also of a manifest for the CoreOS operator; null for plain text. */
    public @Nullable TlsSpec tls() {
        if (tlsSpec == null) {
            return TlsSpec.ofLegacy(legacy);
        }
        return tlsSpec.clients() == TlsSpec.Clients.DISABLED ? null : tlsSpec;
    }

    /** Tells whether the spec chooses between TLS and plain text. */
    public boolean statesTls() {
        return tlsSpec != null || TlsSpec.ofLegacy(legacy) != null;
    }

    /** Tells whether the spec chooses between volumes and {@code emptyDir}. */
    public boolean statesStorage() {
        return storageSpec != null && (storageSpec.persistent() != null || storageSpec.emptyDir() != null);
    }

    /** Tells whether the spec chooses a compaction, or turns it off. */
    public boolean statesCompaction() {
        return options != null && (options.autoCompactionMode() != null || options.autoCompactionRetention() != null);
    }

    /** The same spec with other values of the three fields that protect the data. */
    public ClusterSpec with(
            @Nullable TlsSpec otherTls, @Nullable StorageSpec otherStorage, @Nullable ClusterOptions otherOptions) {
        return copy(otherTls, otherStorage, otherOptions, deletionProtection, statedUpgradeBackup, clientService);
    }

    /** The same spec with other values of {@code deletionProtection}, {@code upgradeBackup} and {@code clientService}. */
    public ClusterSpec withKept(
            @Nullable Boolean otherProtection, @Nullable String otherBackup, @Nullable ClientServiceSpec otherService) {
        return copy(tlsSpec, storageSpec, options, otherProtection, otherBackup, otherService);
    }

    private ClusterSpec copy(
            @Nullable TlsSpec otherTls,
            @Nullable StorageSpec otherStorage,
            @Nullable ClusterOptions otherOptions,
            @Nullable Boolean otherProtection,
            @Nullable String otherBackup,
            @Nullable ClientServiceSpec otherService) {
        return new ClusterSpec(
                size,
                version,
                repository,
                image,
                otherStorage,
                resources,
                scheduling,
                otherOptions,
                pod,
                upgradePath,
                legacy,
                paused,
                restoreFrom,
                otherTls,
                userSecret,
                otherBackup,
                authentication,
                otherService,
                otherProtection,
                disruptionBudget,
                maintenance,
                legacyDefaults);
    }

    /** The EtcdBackup that takes a snapshot before an upgrade; null if there is none. */
    public @Nullable String upgradeBackup() {
        return EmptyValues.text(statedUpgradeBackup);
    }

    /** The settings of the Service for clients. */
    public ClientServiceSpec service() {
        return clientService == null ? ClientServiceSpec.NONE : clientService;
    }

    /** Tells whether clients must log in, as far as the spec shows it. */
    public boolean requiresUsers() {
        return authentication == null ? userSecret != null : authentication.enabled();
    }

    public boolean signsTokens() {
        return options != null && Boolean.TRUE.equals(options.signedTokens());
    }

    public boolean isPaused() {
        return Boolean.TRUE.equals(paused);
    }

    public boolean hasLegacyDefaults() {
        return Boolean.TRUE.equals(legacyDefaults);
    }

    public boolean isProtected() {
        return Boolean.TRUE.equals(deletionProtection);
    }

    /** Tells whether members keep their data on volumes rather than in their pods. */
    public boolean persistent() {
        return storageSpec != null && storageSpec.persistent() != null;
    }

    /** The storage from which members are made. The labels and annotations of claims change no member. */
    public @Nullable Storage storage() {
        return storageSpec == null ? null : storageSpec.withoutMetadata();
    }

    /** The releases of {@link #upgradePath}. */
    public List<EtcdRelease> releasesOfPath() {
        return upgradePath == null
                ? List.of()
                : upgradePath.stream()
                        .flatMap(release -> EtcdRelease.parse(release).stream())
                        .toList();
    }

    /** The options with plain numbers. */
    public @Nullable EtcdOptions plainOptions() {
        return options == null ? null : options.plain();
    }

    /** The further flags of etcd; null if there are none. */
    public @Nullable Map<String, String> flags() {
        return options == null ? null : options.flags();
    }

    /** The settings of pods, and those that a manifest for the CoreOS operator has. */
    public @Nullable PodSettings podSettings() {
        return PodSettings.of(pod, legacy);
    }
}
