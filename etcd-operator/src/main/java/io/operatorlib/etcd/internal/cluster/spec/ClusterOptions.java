package io.operatorlib.etcd.internal.cluster.spec;

import io.kubernetes.client.custom.Quantity;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Maximum;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.Rule;
import io.operatorlib.etcd.EtcdOptions;
import io.operatorlib.etcd.EtcdOptions.CompactionMode;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The options of etcd as users write them: sizes are quantities. */
@Rule(
        value = "!has(self.electionTimeoutMillis) || self.electionTimeoutMillis >= 5 *"
                + " (has(self.heartbeatIntervalMillis) ? self.heartbeatIntervalMillis : 100)",
        message = "the election timeout must be at least five heartbeat intervals",
        fieldPath = ".electionTimeoutMillis")
@Rule(
        value = "!has(self.heartbeatIntervalMillis) || has(self.electionTimeoutMillis) ||"
                + " self.heartbeatIntervalMillis <= 200",
        message = "a heartbeat interval above 200 ms needs an election timeout of at least five times as much",
        fieldPath = ".heartbeatIntervalMillis")
@Rule(
        value =
                "!has(self.autoCompactionMode) && has(self.autoCompactionRetention) && self.autoCompactionRetention == ''"
                        + " || (has(self.autoCompactionMode) == has(self.autoCompactionRetention))",
        message = "autoCompactionMode and autoCompactionRetention must be set together")
public record ClusterOptions(
        @Description("Maximum database size, for example 4Gi. At this size, etcd raises the NOSPACE alarm and rejects"
                + " writes. The minimum is 16Mi, and etcd recommends at most 8Gi. Default: 2Gi.")
        @Nullable
        Quantity quotaBackendBytes,

        @Description("Maximum size of a client request, from 1Ki to 128Mi. Above 16Mi, backups and restores need more"
                + " memory, and SettingsSafe is false. Default: 1.5Mi.")
        @Nullable
        Quantity maxRequestBytes,

        @Description("Maximum number of operations in one transaction. Default: 128.")
        @Minimum(1)
        @Maximum(65_536)
        @Nullable
        Integer maxTxnOps,

        @Description(
                "Number of committed transactions after which etcd writes a snapshot to disk and truncates its log. A"
                        + " higher number needs more memory, and gives slow members more time to catch up. Default: 10000.")
        @Minimum(100)
        @Nullable
        Long snapshotCount,

        @Description("Heartbeat interval in milliseconds. It should be close to the round-trip time between members."
                + " Default: 100.")
        @Minimum(10)
        @Maximum(10_000)
        @Nullable
        Integer heartbeatIntervalMillis,

        @Description("Election timeout in milliseconds. It must be at least five heartbeat intervals, and should be"
                + " at least ten round-trip times. Default: 1000.")
        @Minimum(50)
        @Maximum(50_000)
        @Nullable
        Integer electionTimeoutMillis,

        @Description("Whether automatic compaction retains history by age (periodic) or by number of revisions."
                + " Requires autoCompactionRetention. Default: a new cluster keeps an hour of history; a running cluster"
                + " keeps what its members have.")
        @Nullable
        CompactionMode autoCompactionMode,

        @Description("History to retain: a duration such as 30m or a number of hours in periodic mode, or a number of"
                + " revisions in revision mode. 0 turns compaction off, for clients that compact themselves.")
        @MaxLength(32)
        @Rule(
                value = "self == '' || (self.matches('^[0-9]+(h|m|s)?$'))",
                message = "must be a number of revisions or hours, or a time such as 30m")
        @Nullable
        String autoCompactionRetention,

        @Description("Additional etcd flags, without the leading dashes, for example log-level: debug. The"
                + " experimental- prefix is added where the version needs it. Unknown flags and those that the"
                + " operator manages are rejected.")
        @Nullable
        Map<String, String> flags,

        @Description(
                "Whether members sign their login tokens (JWT) with a key that the operator keeps. Clients with a"
                        + " password then keep working after a restore; otherwise they hang until they are restarted. Default: false.")
        @Nullable
        Boolean signedTokens) {

    public ClusterOptions {
        var set = new TreeMap<String, String>(flags == null ? Map.of() : flags);
        set.values().removeIf(value -> EmptyValues.text(value) == null);
        flags = set.isEmpty() ? null : Collections.unmodifiableMap(set);
    }

    /** The given options, or none, with a compaction. */
    public static ClusterOptions withCompaction(@Nullable ClusterOptions given, CompactionMode mode, String retention) {
        return given == null
                ? new ClusterOptions(null, null, null, null, null, null, mode, retention, null, null)
                : new ClusterOptions(
                        given.quotaBackendBytes,
                        given.maxRequestBytes,
                        given.maxTxnOps,
                        given.snapshotCount,
                        given.heartbeatIntervalMillis,
                        given.electionTimeoutMillis,
                        mode,
                        retention,
                        given.flags,
                        given.signedTokens);
    }

    /** The options with numbers of bytes, as etcd's flags have them. */
    public EtcdOptions plain() {
        return new EtcdOptions(
                bytes(quotaBackendBytes),
                bytes(maxRequestBytes),
                maxTxnOps,
                snapshotCount,
                heartbeatIntervalMillis,
                electionTimeoutMillis,
                autoCompactionMode,
                autoCompactionRetention);
    }

    private static @Nullable Long bytes(@Nullable Quantity quantity) {
        return quantity == null ? null : quantity.getNumber().longValue();
    }
}
