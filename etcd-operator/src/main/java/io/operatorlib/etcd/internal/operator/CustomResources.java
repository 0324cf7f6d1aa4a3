package io.operatorlib.etcd.internal.operator;

import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.Backups;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.coreos.conversion.BackupConversion;
import io.operatorlib.etcd.internal.coreos.conversion.ClusterConversion;
import io.operatorlib.etcd.internal.restore.Restores;
import java.util.List;
import java.util.ResourceBundle;

/** The CRDs of the operator, each with the CoreOS operator's {@code v1beta2}, and the conversion webhook. */
public final class CustomResources {
    private static final String OLD = EtcdCluster.GROUP + "/v1beta2 is the version of the CoreOS etcd operator; use v1";

    private static final String NAME_RULE = "self.metadata.name.size() <= " + EtcdCluster.LONGEST_NAME
            + " && self.metadata.name.matches('" + SpecCheck.NAME + "')";

    private static final String NAME_ADVICE = "metadata.name must be at most " + EtcdCluster.LONGEST_NAME
            + " characters, letters, digits and dashes, beginning with a letter: pods and Services are named after it";

    /** The release of this build, for example {@code 1.4.0}. Operators before 0.2.0 order CRDs by it alone. */
    static final String RELEASE =
            ResourceBundle.getBundle("io.operatorlib.etcd.release").getString("release");

    /** The CRD of clusters with the stored version only. */
    public static final Crd CLUSTERS_TODAY = Crd.hub(ClusterSpec.KIND)
            .revision(7)
            .description("A cluster of etcd.")
            .shortNames("etcd")
            .printerColumn("Size", ".spec.size", "integer")
            .printerColumn("Ready", ".status.ready", "integer")
            .printerColumn("Version", ".status.version")
            .printerColumn("Rollout", ".status.rollout.progress")
            .printerColumn("Status", ".status.phase")
            .printerColumn("Available", ".status.conditions[?(@.type==\"Available\")].status")
            .printerColumn("Reason", ".status.reason")
            .scale(".spec.size", ".status.voters", ".status.selector")
            .rule(NAME_RULE, NAME_ADVICE);

    public static final Crd CLUSTERS = old(
            CLUSTERS_TODAY,
            CrdVersion.of(ClusterConversion.V1BETA2)
                    .description("A cluster of etcd, as the CoreOS operator defined it.")
                    .rule(NAME_RULE, NAME_ADVICE));

    public static final Crd BACKUPS = old(Backups.CRD.revision(3), CrdVersion.of(BackupConversion.BACKUP_V1BETA2));
    public static final Crd RESTORES = old(Restores.CRD.revision(6), CrdVersion.of(BackupConversion.RESTORE_V1BETA2));

    public static final List<Crd> ALL = List.of(CLUSTERS, BACKUPS, RESTORES);

    public static final ConversionServer WEBHOOK = ConversionServer.behindService("etcd-operator-webhook")
            .converting(ClusterConversion.CONVERSION)
            .converting(BackupConversion.BACKUPS)
            .converting(BackupConversion.RESTORES);

    private CustomResources() {}

    private static Crd old(Crd hub, CrdVersion version) {
        return hub.spoke(version.preservingUnknown().deprecated(OLD))
                .release(RELEASE)
                .adoptExisting();
    }
}
