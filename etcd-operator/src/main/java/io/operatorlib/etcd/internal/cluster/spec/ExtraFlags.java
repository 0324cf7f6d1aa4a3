package io.operatorlib.etcd.internal.cluster.spec;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The further flags of etcd in a spec, for one release. etcd exits on a flag that it does not know.
 *
 * <p>A flag may be named with or without {@code experimental-}, and each member gets the spelling of its version. The flags are
 * checked against the version of the spec; a version through which an upgrade passes runs without those that it lacks.
 *
 * @param flags values by names without dashes; null if there are none
 * @param minor the minor version of etcd
 */
public record ExtraFlags(@Nullable Map<String, String> flags, int minor) {
    private static final Pattern NAME = Pattern.compile("[a-z][-a-z0-9]*");

    /** The fields of {@code spec.options}, by their flags. */
    private static final Map<String, String> OPTIONS = Map.of(
            "quota-backend-bytes", "quotaBackendBytes",
            "max-request-bytes", "maxRequestBytes",
            "max-txn-ops", "maxTxnOps",
            "snapshot-count", "snapshotCount",
            "heartbeat-interval", "heartbeatIntervalMillis",
            "election-timeout", "electionTimeoutMillis",
            "auto-compaction-mode", "autoCompactionMode",
            "auto-compaction-retention", "autoCompactionRetention");

    private record Refusal(Pattern names, String why) {
        Refusal(String names, String why) {
            this(Pattern.compile(names), why);
        }
    }

    private static final List<Refusal> REFUSALS = List.of(
            new Refusal(
                    "name|data-dir|wal-dir|logger|strict-reconfig-check|enable-v2(v3)?|initial-cluster.*|(initial-)?advertise-.*|listen-.*",
                    "the operator relies on its own value"),
            new Refusal(
                    "(peer-)?(client-)?(cert-file|key-file|trusted-ca-file|auto-tls|cert-auth|cert-allowed-.*)|peer-skip-client-san-verification",
                    "the operator sets it from spec.tls"),
            new Refusal("force-new-cluster|unsafe-no-fsync", "it loses data"),
            new Refusal(
                    "config-file|discovery.*|proxy.*|version|help|h",
                    "etcd would not start as the member that the operator has made"));

    /** The values of flags that take one of a few words, and on others make etcd exit. */
    private static final Map<String, List<String>> WORDS = Map.of(
            "log-level", List.of("debug", "info", "warn", "error", "panic", "fatal"),
            "log-format", List.of("json", "console"),
            "metrics", List.of("basic", "extensive"),
            "tls-min-version", List.of("TLS1.2", "TLS1.3"),
            "tls-max-version", List.of("TLS1.2", "TLS1.3"));

    /** The feature gates of etcd 3.6, and those that 3.7 adds. */
    static final Set<String> GATES = Set.of(
            "AllAlpha",
            "AllBeta",
            "CompactHashCheck",
            "InitialCorruptCheck",
            "LeaseCheckpoint",
            "LeaseCheckpointPersist",
            "SetMemberLocalAddr",
            "StopGRPCServiceOnDefrag",
            "TxnModeWriteWithSharedBuffer");

    static final Set<String> NEWEST_GATES = Set.of("FastLeaseKeepAlive", "PriorityRequest");

    private static final String FEATURE_GATES = "feature-gates";

    /** Why users cannot set a flag; empty if they can. */
    static Optional<String> refusal(String flag) {
        String name = KnownFlags.stable(flag);
        return Optional.ofNullable(OPTIONS.get(name))
                .map(field -> "use spec.options." + field)
                .or(() -> REFUSALS.stream()
                        .filter(refusal -> refusal.names().matcher(name).matches())
                        .map(Refusal::why)
                        .findFirst());
    }

    /** Tells whether any version has a flag of this name. */
    static boolean isFlag(String name) {
        return refusal(name).isPresent() || KnownFlags.spellings(name).findAny().isPresent();
    }

    private Map<String, String> sorted() {
        return flags == null ? Map.of() : new TreeMap<>(flags);
    }

    /** All problems, each with its field and what to do. */
    List<String> problems() {
        var problems = new ArrayList<String>();
        var seen = new HashSet<String>();
        sorted().forEach((name, value) -> problem(name, value)
                .or(() -> seen.add(KnownFlags.stable(name))
                        ? Optional.empty()
                        : Optional.of("is set with and without " + KnownFlags.EXPERIMENTAL + ": remove one"))
                .ifPresent(problem -> problems.add("spec.options.flags." + name + " " + problem)));
        return problems;
    }

    private Optional<String> problem(String name, String value) {
        if (!NAME.matcher(name).matches()) {
            return Optional.of("is not the name of a flag: write it without dashes before it, such as log-level");
        }
        var refusal = refusal(name);
        if (refusal.isPresent()) {
            return Optional.of("cannot be set: " + refusal.get());
        }
        var flag = KnownFlags.in(minor, name);
        if (flag.isEmpty()) {
            return isNew(name)
                    ? Optional.empty()
                    : Optional.of("is not a flag of etcd 3." + minor + ": " + advice(name));
        }
        if (name.equals(FEATURE_GATES)) {
            return Optional.of("must be feature gates of etcd 3." + minor + ", such as InitialCorruptCheck=true,"
                            + "CompactHashCheck=true")
                    .filter(_ -> !gates(value).equals(value));
        }
        var words = WORDS.get(name);
        return (words == null || words.contains(value)
                        ? flag.get().type().expected(value)
                        : Optional.of("one of " + String.join(", ", words)))
                .map(expected -> "must be " + expected);
    }

    /** The flags of a version that is newer than this operator cannot be checked. */
    private boolean isNew(String name) {
        return minor > KnownFlags.NEWEST && !isFlag(name);
    }

    private String advice(String name) {
        var known = KnownFlags.spellings(name).toList();
        if (known.isEmpty()) {
            return "etcd --help lists them";
        }
        int from = known.stream().mapToInt(KnownFlags.Flag::from).min().orElseThrow();
        return from > minor
                ? "it needs 3." + from + " or later"
                : "remove it; " + FEATURE_GATES + " has replaced several flags";
    }

    /** The feature gates of a list that this version has. */
    private String gates(String value) {
        var known = new ArrayList<String>();
        for (String gate : value.split(",", -1)) {
            String name = gate.replaceFirst("=(true|false)$", "");
            boolean has = GATES.contains(name)
                    || (minor >= KnownFlags.NEWEST && NEWEST_GATES.contains(name))
                    || minor > KnownFlags.NEWEST;
            if (has && !name.equals(gate)) {
                known.add(gate);
            }
        }
        return String.join(",", known);
    }

    /** The arguments of a container. The kubelet would replace {@code $(NAME)}, so dollar signs are doubled. */
    public List<String> arguments() {
        var arguments = new ArrayList<String>();
        sorted().forEach((name, given) -> {
            String value = name.equals(FEATURE_GATES) ? gates(given) : given;
            KnownFlags.in(minor, name)
                    .map(KnownFlags.Flag::name)
                    .or(() -> Optional.of(name).filter(this::isNew))
                    .filter(_ -> !value.isEmpty())
                    .ifPresent(spelling -> arguments.add("--" + spelling + "=" + value.replace("$", "$$")));
        });
        return arguments.stream().sorted().toList();
    }
}
