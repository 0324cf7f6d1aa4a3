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
        @Description(
                "Maximum size of the database: a number of bytes, or a quantity such as 4Gi; at least 16Mi. When it is"
                        + " reached, etcd raises the alarm NOSPACE and refuses"
                        + " writes. etcd advises at most 8 GiB. Default: 2147483648 (2 GiB).")
        @Nullable
        Quantity quotaBackendBytes,

        @Description(
                "Maximum size of a client's request: a number of bytes, or a quantity such as 2Mi; 1Ki to 16Mi. Default:"
                        + " 1572864 (1.5 MiB).")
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

        @Description(
                "Time between two heartbeats of the leader, in milliseconds. It should be about the round-trip time"
                        + " between members. Default: 100.")
        @Minimum(10)
        @Maximum(10_000)
        @Nullable
        Integer heartbeatIntervalMillis,

        @Description("Time without a heartbeat after which a member starts an election, in milliseconds. It must be at"
                + " least five heartbeat intervals, and should be ten round-trip times between members. Default: 1000.")
        @Minimum(50)
        @Maximum(50_000)
        @Nullable
        Integer electionTimeoutMillis,

        @Description(
                "How etcd compacts its history automatically: periodic keeps the history of a time, revision keeps a"
                        + " number of revisions. It must be set together with autoCompactionRetention. Default: no automatic"
                        + " compaction.")
        @Nullable
        CompactionMode autoCompactionMode,

        @Description(
                "How much history etcd keeps when it compacts automatically. With periodic: a time such as 30m, or a"
                        + " number of hours. With revision: a number of revisions. Default: no automatic compaction.")
        @MaxLength(32)
        @Rule(
                value = "self == '' || (self.matches('^[0-9]+(h|m|s)?$'))",
                message = "must be a number of revisions or hours, or a time such as 30m")
        @Nullable
        String autoCompactionRetention,

        @Description(
                "Further flags of etcd with their values, by their names without dashes, for example log-level: debug."
                        + " Each member gets a flag with or without experimental-, as its version spells it. Flags that the"
                        + " version lacks, or that the operator sets, are refused.")
        @Nullable
        Map<String, String> flags) {

    public ClusterOptions {
        var set = new TreeMap<String, String>(flags == null ? Map.of() : flags);
        set.values().removeIf(value -> EmptyValues.text(value) == null);
        flags = set.isEmpty() ? null : Collections.unmodifiableMap(set);
    }

    public static @Nullable ClusterOptions of(@Nullable EtcdOptions options) {
        return options == null
                ? null
                : new ClusterOptions(
                        quantity(options.quotaBackendBytes()),
                        quantity(options.maxRequestBytes()),
                        options.maxTxnOps(),
                        options.snapshotCount(),
                        options.heartbeatIntervalMillis(),
                        options.electionTimeoutMillis(),
                        options.autoCompactionMode(),
                        options.autoCompactionRetention(),
                        null);
    }

    /** The options with numbers of bytes, as etcd's flags have them. */
    EtcdOptions plain() {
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

    private static @Nullable Quantity quantity(@Nullable Long bytes) {
        return bytes == null ? null : Quantity.fromString(bytes.toString());
    }

    private static @Nullable Long bytes(@Nullable Quantity quantity) {
        return quantity == null ? null : quantity.getNumber().longValue();
    }
}
