package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.Meta;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.EtcdOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates a spec. It repeats the rules of the CRD's schema, for objects that are older than these rules and for API servers
 * that do not evaluate them.
 */
public final class SpecCheck {
    /** New members are added as learners, which etcd has since 3.4. */
    public static final String VERSION = "^v?3[.]([4-9]|[1-9][0-9])[.](0|[1-9][0-9]*)$";

    public static final String VERSION_ADVICE =
            "must be an etcd release from 3.4.0 on, with all three numbers, such as 3.6.16";

    /** These releases may corrupt their data, according to etcd's data inconsistency advisory. */
    public static final String CORRUPTING = "^v?3[.]5[.][0-2]$";

    public static final String CORRUPTING_ADVICE = "etcd 3.5.0 to 3.5.2 may corrupt its data: choose a later version";

    /** The oldest patch of a minor release that is recommended for production: earlier ones may corrupt or lose data. */
    private static final Map<Integer, Integer> OLDEST_PATCHES = Map.of(4, 22, 5, 6);

    private static final long SMALLEST_QUOTA = 16 << 20;
    private static final long SMALLEST_REQUEST = 1 << 10;

    /** Above the 100 MiB of the largest public configurations, and below a mistyped unit. */
    public static final long LARGEST_REQUEST = 128 << 20;

    /** etcd 3.4 acknowledges a write of 10 MiB, but refuses to read it from its log at the next start (etcd issue 14127). */
    private static final long LARGEST_REQUEST_OF_3_4 = 9 << 20;

    /** A quantity of bytes, as Kubernetes writes it. */
    public static final String QUANTITY = "^[0-9]+([.][0-9]+)?([KMGTP]i|[kMGTP])?$";

    public static final String QUANTITY_ADVICE = "must be a number of bytes, such as 8Gi";

    public static final String NAME = "^[a-z]([-a-z0-9]*[a-z0-9])?$";

    private static final Pattern KNOWN = Pattern.compile(VERSION);
    private static final Pattern CORRUPT = Pattern.compile(CORRUPTING);
    private static final Pattern PLAIN = Pattern.compile(NAME);

    private SpecCheck() {}

    /** All problems of the spec of a cluster that has not started, in one text; empty if it is valid. */
    public static Optional<String> problem(Meta meta, ClusterSpec spec) {
        return problem(meta, spec, false);
    }

    /**
     * All problems of a spec in one text; empty if it is valid.
     *
     * @param running whether the cluster has members: they keep their version and options while those of the spec are invalid
     */
    public static Optional<String> problem(Meta meta, ClusterSpec spec, boolean running) {
        var problems = new ArrayList<String>();
        if (meta.name().length() > EtcdCluster.LONGEST_NAME
                || !PLAIN.matcher(meta.name()).matches()) {
            problems.add("metadata.name must be a DNS label of at most " + EtcdCluster.LONGEST_NAME
                    + " characters that begins with a letter: pods and Services are named after it");
        }
        var unsupported = UnsupportedLegacyFields.unsupported(spec.legacy());
        if (!unsupported.isEmpty()) {
            problems.add(UnsupportedLegacyFields.advice(unsupported));
        }
        sizeProblem(spec).ifPresent(problems::add);
        if (!running) {
            settingsProblem(spec).ifPresent(problems::add);
        }
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
    }

    /** All problems of the version and the options, with which no member should be started; empty if there are none. */
    public static Optional<String> settingsProblem(ClusterSpec spec) {
        return version(spec)
                .or(() -> {
                    var problems = new ArrayList<String>();
                    unsafe(spec.version(), spec.plainOptions()).forEach(problem -> problems.add("spec." + problem));
                    problems.addAll(ofPods(spec));
                    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
                })
                .or(() -> ClientAccessCheck.problem(spec));
    }

    /**
     * Problems of settings with which members can run, and no cluster should be started. Each begins with a field of the spec.
     *
     * @param version a valid one
     */
    public static List<String> unsafe(String version, @Nullable EtcdOptions options) {
        var problems = new ArrayList<String>();
        var numbers = version.replaceFirst("^v", "").split("[.]", -1);
        int minor = Integer.parseInt(numbers[1]);
        int oldest = OLDEST_PATCHES.getOrDefault(minor, 0);
        if (Integer.parseInt(numbers[2]) < oldest) {
            String release = "3." + minor + "." + oldest;
            problems.add("version is " + version + ", but earlier releases than " + release
                    + " may lose data, and are not recommended for production: choose " + release + " or later");
        }
        if (options != null) {
            size("quotaBackendBytes", options.quotaBackendBytes(), SMALLEST_QUOTA, Long.MAX_VALUE)
                    .ifPresent(problems::add);
            size("maxRequestBytes", options.maxRequestBytes(), SMALLEST_REQUEST, LARGEST_REQUEST)
                    .ifPresent(problems::add);
            Long request = options.maxRequestBytes();
            if (minor == 4 && request != null && request > LARGEST_REQUEST_OF_3_4) {
                problems.add("options.maxRequestBytes is " + request
                        + " bytes, but after a write of 10Mi no member of etcd 3.4"
                        + " starts again: choose at most 9Mi, or upgrade to 3.5");
            }
        }
        if (options != null && options.autoCompactionMode() != null && options.autoCompactionRetention() == null) {
            problems.add("options.autoCompactionRetention is empty: set it, or remove autoCompactionMode");
        } else if (options != null && options.autoCompactionMode() == EtcdOptions.CompactionMode.REVISION) {
            String retention = String.valueOf(options.autoCompactionRetention());
            if (!retention.matches("[0-9]+")) {
                problems.add("options.autoCompactionRetention is " + retention + ", but with the mode revision it is a"
                        + " number of revisions, such as 10000; etcd would never compact, and refuse writes in the end."
                        + " To keep the history of a time, choose the mode periodic");
            }
        }
        return problems;
    }

    /** The schema cannot check these: it knows neither pod templates nor flags. */
    public static List<String> ofPods(ClusterSpec spec) {
        var problems = new ArrayList<String>();
        var pod = spec.pod();
        problems.addAll(TemplateRules.MEMBER.problems("spec.pod.template", pod == null ? null : pod.template()));
        EtcdRelease.parse(spec.version())
                .ifPresent(release -> problems.addAll(new ExtraFlags(spec.flags(), release.minor()).problems()));
        var flags = spec.flags();
        if (spec.signsTokens() && flags != null && flags.containsKey("auth-token")) {
            problems.add("spec.options.flags.auth-token cannot be set beside spec.options.signedTokens: remove one");
        }
        return problems;
    }

    private static Optional<String> size(String option, @Nullable Long bytes, long from, long to) {
        return bytes == null || (bytes >= from && bytes <= to)
                ? Optional.empty()
                : Optional.of("options." + option + " is " + bytes + " bytes, but must be at least " + from
                        + (to == Long.MAX_VALUE ? "" : " and at most " + to));
    }

    /**
     * The desired number of voting members.
     *
     * @throws IllegalStateException if the spec has none: {@link #problem} reports that before
     */
    public static int size(ClusterSpec spec) {
        Integer size = spec.size();
        if (size == null) {
            throw new IllegalStateException("the spec has no size");
        }
        return size;
    }

    private static Optional<String> sizeProblem(ClusterSpec spec) {
        Integer size = spec.size();
        if (size == null) {
            return Optional.of("spec.size is missing: set the number of members of the cluster (size 0 in v1beta2 means"
                    + " that it is missing); until then no member is created or removed");
        }
        if (size < 0 || size > EtcdCluster.LARGEST_SIZE) {
            return Optional.of("spec.size must be between 0 and " + EtcdCluster.LARGEST_SIZE);
        }
        return size == 0 && !spec.persistent()
                ? Optional.of("spec.size 0 hibernates the cluster and keeps only its volumes, so it needs"
                        + " spec.storage.persistent: without it all data would be lost")
                : Optional.empty();
    }

    private static Optional<String> version(ClusterSpec spec) {
        if (!KNOWN.matcher(spec.version()).matches()) {
            return Optional.of("spec.version is " + spec.version() + ", but " + VERSION_ADVICE);
        }
        return CORRUPT.matcher(spec.version()).matches()
                ? Optional.of("spec.version: " + CORRUPTING_ADVICE)
                : Optional.empty();
    }
}
