package io.operatorlib.etcd.internal.cluster.spec;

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
 */
@Description("The desired state of an etcd cluster. Everything can be changed at any time: the operator changes"
        + " one member after the other, and the cluster serves meanwhile.")
@Rule(
        value = "has(self.size)",
        message = "size is missing: set the number of members of the cluster",
        fieldPath = ".size")
@Rule(
        value = "!has(self.size) || self.size != 0 || (has(self.storage) && has(self.storage.persistent))",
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
        @Description(
                "Number of voting members, 1 to 7. Choose an odd number: an even one tolerates no more failures than"
                        + " the odd one below it. 0 hibernates the cluster: all pods are deleted and the volumes are kept, so it"
                        + " needs storage.persistent. Can be changed at any time.")
        @Minimum(0)
        @Maximum(EtcdCluster.LARGEST_SIZE)
        @Nullable
        Integer size,

        @Description("Version of etcd, with all three numbers, for example 3.6.16. The oldest are 3.4.22 and 3.5.6. A"
                + " running cluster is upgraded by one minor version at a time.")
        @MaxLength(32)
        @Rule(value = "self.matches('" + SpecCheck.VERSION + "')", message = SpecCheck.VERSION_ADVICE)
        @Rule(value = "!self.matches('" + SpecCheck.CORRUPTING + "')", message = SpecCheck.CORRUPTING_ADVICE)
        String version,

        @Description("Image name without its tag; the tag is v followed by the version. Default: quay.io/coreos/etcd.")
        @MaxLength(253)
        @Nullable
        String repository,

        @Description(
                "Complete image name with its tag or digest, instead of repository. It must contain the etcd release"
                        + " that version names.")
        @MaxLength(512)
        @Nullable
        String image,

        @Description("Where members keep their data: either emptyDir or persistent. A larger size expands the volumes."
                + " Any other change, except of the retention, replaces one member after the other. Default: emptyDir.")
        @Nullable
        Storage storage,

        @Description("CPU and memory of each member's container, as in a pod.") @Nullable
        V1ResourceRequirements resources,

        @Description("On which nodes members run, and when an unreachable node counts as lost.") @Nullable
        Scheduling scheduling,

        @Description("Settings of etcd itself.") @Nullable ClusterOptions options,

        @Description("Additional settings of the members' pods. The pods of backups and restores follow them.")
        @Nullable
        PodSettings pod,

        @Description("Releases through which an upgrade passes, for example 3.5.35, instead of those that the operator"
                + " chooses for the minor versions between the current one and version.")
        @MaxItems(20)
        @Nullable
        List<@MaxLength(32) @Pattern(SpecCheck.VERSION) String> upgradePath,

        @Description(
                "Settings from a v1beta2 manifest of the CoreOS operator that have no field in v1. While one of them"
                        + " is not supported, the operator does not touch the cluster; remove the setting here to go without it.")
        @PreserveUnknown
        @Nullable
        Map<String, Object> legacy,

        @Description(
                "If true, the operator changes nothing in this cluster and only reports its state. Can be changed at"
                        + " any time. Default: false.")
        @Nullable
        Boolean paused,

        @Description(
                "The snapshot with whose data the cluster starts. It is only read when the cluster is created: once it has"
                        + " started, changes have no effect. Default: the cluster starts empty.")
        @Nullable
        RestoreSource restoreFrom,

        @Nullable TlsSpec tls,

        @Description(
                "Name of the Secret with the user with which the operator asks etcd, in the keys username and password."
                        + " The user needs the role root. Default: none, for a cluster without authentication.")
        @MaxLength(253)
        @Nullable
        String userSecret,

        @Description(
                "Name of an EtcdBackup of this cluster. A change of version begins only after a new snapshot has been"
                        + " stored with its settings and verified. Default: no snapshot is taken.")
        @MaxLength(253)
        @Nullable
        String upgradeBackup,

        @Description(
                "The users of etcd and their rights. Needs userSecret with the user root, and etcd 3.5 or later. Default:"
                        + " the operator changes no user, and turns authentication neither on nor off.")
        @Nullable
        AuthSpec authentication,

        @Description("Settings of the Service NAME-client, through which clients reach the cluster.") @Nullable
        ClientServiceSpec clientService,

        @Description(
                "If true, the data outlives a deletion of the EtcdCluster: its members and volumes are kept, and the next"
                        + " EtcdCluster of the same name takes them back. With the admission policy of the operator, the deletion"
                        + " is refused. Can be changed at any time. Default: false.")
        @Nullable
        Boolean deletionProtection,

        @Description(
                "How many members node drains may evict. Default: as many as leave a quorum, so none of a cluster of"
                        + " one or two members.")
        @Nullable
        DisruptionBudget disruptionBudget,

        @Description("Routine work on the running cluster: defragmentation, what to do when the quota is reached, and"
                + " requests. Can be changed at any time, and restarts no member by itself.")
        @Nullable
        MaintenanceSpec maintenance) {

    /** The kind with this spec. */
    public static final Kind<ClusterSpec, ClusterStatus> KIND =
            Kind.of(EtcdCluster.GROUP, "v1", "EtcdCluster", ClusterSpec.class, ClusterStatus.class);

    public ClusterSpec {
        repository = EmptyValues.text(repository);
        image = EmptyValues.text(image);
        userSecret = EmptyValues.text(userSecret);
        upgradeBackup = EmptyValues.text(upgradeBackup);
        storage = EmptyValues.removed(storage);
        scheduling = EmptyValues.removed(scheduling);
        options = EmptyValues.removed(options);
        pod = EmptyValues.removed(pod);
        restoreFrom = EmptyValues.object(EmptyValues.removed(restoreFrom));
        tls = EmptyValues.removed(tls);
        authentication = EmptyValues.removed(authentication);
        clientService = EmptyValues.removed(clientService);
        maintenance = EmptyValues.removed(maintenance);
    }

    /** The encryption, also of a manifest for the CoreOS operator. The schema has the annotations of the accessor. */
    @Description(
            "Encryption of the connections of clients and between members. Can be changed at any time. Default: plain"
                    + " text.")
    @Override
    public @Nullable TlsSpec tls() {
        return tls == null ? TlsSpec.ofLegacy(legacy) : tls;
    }

    /** The settings of the Service for clients. */
    public ClientServiceSpec service() {
        return clientService == null ? ClientServiceSpec.NONE : clientService;
    }

    public boolean isPaused() {
        return Boolean.TRUE.equals(paused);
    }

    public boolean isProtected() {
        return Boolean.TRUE.equals(deletionProtection);
    }

    /** Tells whether members keep their data on volumes rather than in their pods. */
    public boolean persistent() {
        return storage != null && storage.persistent() != null;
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
