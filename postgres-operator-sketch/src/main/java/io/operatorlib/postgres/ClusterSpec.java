package io.operatorlib.postgres;

import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Maximum;
import io.operatorlib.crd.Minimum;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The spec of a PostgresCluster.
 *
 * @param instances one primary; all others are replicas
 * @param primary the preferred primary; null for no preference
 */
@Description("The desired state of a PostgreSQL cluster.")
public record ClusterSpec(
        @Description("Number of instances, including the primary.") @Minimum(1) @Maximum(9)
        int instances,

        @Description("Container image. A change is rolled out to the replicas first, and must keep the PostgreSQL"
                + " major version.")
        @MaxLength(512)
        @Nullable
        String image,

        @Description(
                "Where the instances keep their data. A new cluster waits until it has size or emptyDir. The volumes"
                        + " outlive the cluster. Cannot be changed once the cluster has started.")
        @Nullable
        Storage storage,

        @Description("Resource requests and limits of each instance. A change replaces the pods one at a time.")
        @Nullable
        V1ResourceRequirements resources,

        @Description("Settings of the instances' pods.") @Nullable
        Pod pod,

        @Description("PostgreSQL parameters. Changes are applied one instance at a time, replicas first, with a"
                + " restart if required.")
        @Nullable
        Map<String, String> parameters,

        @Description("Whether each commit waits for a replica, so that a failover loses no acknowledged write. A single"
                + " instance does not wait. Default: true.")
        @Nullable
        Boolean synchronous,

        @Description("Name of the preferred primary. Changing it triggers a switchover.") @MaxLength(63) @Nullable
        String primary,

        @Description("Failover settings.") @Nullable Failover failover,

        @Description("Whether the operator changes nothing and only reports the state. Default: false.") @Nullable
        Boolean paused) {

    /** What the instances' pods have besides what the operator gives them. */
    public record Pod(
            @Description("Labels for the pods. The key app and the prefix postgres.operatorlib.io are reserved.")
            Map<String, String> labels) {}

    /** The volume of each instance. A size takes precedence over {@code emptyDir}. */
    public record Storage(
            @Description("Size of each instance's volume, for example 8Gi.") @MaxLength(32) @Nullable
            String size,

            @Description("StorageClass of the volumes, if it is not the default class.") @MaxLength(253) @Nullable
            String storageClassName,

            @Description("Set it to {} instead of a size to keep the data in the pods. The data is lost with them.")
            @Nullable
            EmptyDir emptyDir) {}

    /** The choice to have no volumes. */
    public record EmptyDir() {}

    /** When a lost primary is replaced, and which replicas may replace it. */
    public record Failover(
            @Description("Duration of the primary's Lease. Without a renewal, the primary stops accepting writes"
                    + " after four fifths of it. Default: 15.")
            @Minimum(3)
            @Maximum(120)
            @Nullable
            Integer leaseSeconds,

            @Description("Maximum replication lag, in bytes, of a replica that can be promoted. Default: 16777216.")
            @Minimum(0)
            @Nullable
            Long maximumLagBytes) {}

    static final int LEASE_SECONDS = 15;
    static final long MAXIMUM_LAG = 16L << 20;

    /** The default image. It is not published: nodes must have loaded it. An existing cluster keeps its image. */
    static final String IMAGE = "localhost/postgres-instance:0.8.0-SNAPSHOT";

    boolean isPaused() {
        return Boolean.TRUE.equals(paused);
    }

    /** The storage, if it asks for volumes. */
    Optional<Storage> volumes() {
        return Optional.ofNullable(storage).filter(declared -> declared.size() != null);
    }

    /** Tells whether the spec asks for volumes, or explicitly for none. */
    boolean choosesStorage() {
        return storage != null && (storage.size() != null || storage.emptyDir() != null);
    }

    Map<String, String> settings() {
        return parameters == null ? Map.of() : parameters;
    }

    int leaseSeconds() {
        return failover == null || failover.leaseSeconds() == null ? LEASE_SECONDS : failover.leaseSeconds();
    }

    long maximumLag() {
        return failover == null || failover.maximumLagBytes() == null ? MAXIMUM_LAG : failover.maximumLagBytes();
    }
}
