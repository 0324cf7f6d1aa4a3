package io.operatorlib.kubectl.internal.migration;

import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Text;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The operator's rules for a new cluster that the CRD's schema lacks, so that a dry run finds what the operator would refuse. The
 * plugin does not depend on the operator; {@code SpecBoundsTest} gives both the same specs.
 *
 * <p><b>Limits.</b> It covers all that a migration takes from a StatefulSet. Some free-form fields of {@code --spec} have many more rules,
 * and {@link #listUnchecked} names them.
 */
public record SpecBounds(Doc spec) {
    private static final long SMALLEST_QUOTA = 16 << 20;
    private static final long SMALLEST_REQUEST = 1 << 10;
    private static final long LARGEST_REQUEST = 128 << 20;

    /** Above this, the operator gives the snapshot program a multiple of the request limit as its memory. */
    private static final long USUAL_REQUEST = 16 << 20;

    private static final int MEMORY_PER_REQUEST = 40;
    private static final String EXPERIMENTAL = "experimental-";
    private static final Pattern QUANTITY =
            Pattern.compile("([-+]?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][-+]?\\d{1,3})?)(?:([KMGTPE])i|([numkMGTPE]))?");
    private static final String LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern DNS_NAME_OR_IPV4 = Pattern.compile(
            "(?i)(\\*\\.)?(" + LABEL + "\\.)*(?!\\d+\\.?$)" + LABEL + "\\.?|(" + OCTET + "\\.){3}" + OCTET);

    private record Form(String flags, String values, String advice) {}

    /** Flags that name no file or address, and that the operator accepts for each version that can restore. */
    private static final List<Form> PORTABLE = List.of(
            new Form(
                    "auth-token-ttl|bcrypt-cost|backend-batch-limit|max-(concurrent-streams|snapshots|wals)"
                            + "|(experimental-)?compaction-batch-limit",
                    "0|[1-9]\\d{0,17}",
                    "a number"),
            new Form(
                    "backend-batch-interval|grpc-keepalive-(interval|min-time|timeout)|(experimental-)?"
                            + "(compaction-sleep-interval|corrupt-check-time|warning-apply-duration|watch-progress-notify-interval)",
                    "0|(\\d{1,6}(\\.\\d+)?(ns|us|ms|s|m|h)){1,6}",
                    "a duration with its unit, such as 5s"),
            new Form("log-level", "debug|info|warn|error|panic|fatal", "debug, info, warn, error, panic or fatal"),
            new Form("metrics", "basic|extensive", "basic or extensive"),
            new Form("tls-(min|max)-version", "TLS1\\.[23]", "TLS1.2 or TLS1.3"),
            new Form("cipher-suites|auth-token", "(?s).*", "a text"));

    static boolean isPortable(String flag) {
        return PORTABLE.stream().anyMatch(form -> flag.matches(form.flags()));
    }

    /** What the operator would refuse in a spec that the schema accepts. Each problem begins with its field. */
    public List<String> listProblems() {
        var problems = new ArrayList<String>();
        if (readBytes("options.quotaBackendBytes").orElse(SMALLEST_QUOTA) < SMALLEST_QUOTA) {
            problems.add("options.quotaBackendBytes must be at least 16Mi");
        }
        long request = readBytes("options.maxRequestBytes").orElse(SMALLEST_REQUEST);
        if (request < SMALLEST_REQUEST || request > LARGEST_REQUEST) {
            problems.add("options.maxRequestBytes must be from 1Ki to 128Mi");
        }
        String retention = spec.text("options.autoCompactionRetention");
        if (spec.has("options.autoCompactionMode")
                && !retention.matches(spec.is("options.autoCompactionMode", "revision") ? "\\d+" : ".+")) {
            problems.add("options.autoCompactionRetention must be set, and with the mode revision be a number");
        }
        checkFlags(problems);
        checkAccess(problems);
        long size = spec.number("size");
        long evictable = Math.max(1, (size - 1) / 2);
        if (size > 0
                && !spec.is("disruptionBudget.enabled", "false")
                && spec.number("disruptionBudget.maxUnavailable") > evictable) {
            problems.add("disruptionBudget.maxUnavailable must be at most " + evictable);
        }
        return problems;
    }

    private void checkFlags(List<String> problems) {
        var flags = spec.at("options.flags");
        flags.fields().forEach((flag, value) -> {
            if (value.text().isEmpty()) {
                return;
            }
            PORTABLE.stream()
                    .filter(form -> flag.matches(form.flags()) && !value.text().matches(form.values()))
                    .forEach(form -> problems.add("options.flags." + flag + " must be " + form.advice()));
            if (!flags.field(EXPERIMENTAL + flag).text().isEmpty()) {
                problems.add("options.flags." + flag + " is set with and without " + EXPERIMENTAL);
            }
        });
        if (spec.is("options.signedTokens", "true") && !flags.text("auth-token").isEmpty()) {
            problems.add("options.flags.auth-token cannot be set beside options.signedTokens");
        }
    }

    private void checkAccess(List<String> problems) {
        if (spec.is("tls.requireClientCertificate", "false")
                && spec.list("authentication.users").stream()
                        .anyMatch(user -> user.text("secret").isEmpty())) {
            problems.add("tls.requireClientCertificate is false, so each of authentication.users needs a secret");
        }
        var service = spec.at("clientService");
        if (service.number("nodePort") != 0 && !service.text("type").matches("NodePort|LoadBalancer")) {
            problems.add("clientService.nodePort needs the type NodePort or LoadBalancer");
        }
        if (!String.join("", service.texts("loadBalancerSourceRanges")).isEmpty()
                && !service.is("type", "LoadBalancer")) {
            problems.add("clientService.loadBalancerSourceRanges needs the type LoadBalancer");
        }
        service.at("labels").fields().keySet().stream()
                .filter(label -> label.matches("app|etcd_cluster|etcd_node") || label.startsWith(Resources.GROUP + "/"))
                .forEach(label -> problems.add("clientService.labels has " + label + ", which the operator sets"));
        if (readDomain().isEmpty() || !isHost("svc." + readDomain())) {
            problems.add("tls.clusterDomain must be a DNS name such as cluster.local");
        }
        spec.texts("tls.extraNames").stream()
                .filter(name -> !name.isEmpty() && !isHost(name))
                .forEach(name ->
                        problems.add("tls.extraNames has " + name + ", which is neither a DNS name nor an IP address"));
    }

    /** The DNS domain of the Kubernetes cluster. */
    String readDomain() {
        return Text.or(spec.text("tls.clusterDomain"), "cluster.local").replaceAll("^\\.|\\.$", "");
    }

    private static boolean isHost(String name) {
        try {
            return DNS_NAME_OR_IPV4.matcher(name).matches() || new URI("//[" + name + "]").getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** The fields of this spec that only the operator can judge. */
    public List<String> listUnchecked() {
        return Stream.concat(
                        Stream.of(
                                        "pod.template",
                                        "maintenance",
                                        "legacy",
                                        "storage.persistent.labels",
                                        "storage.persistent.annotations")
                                .filter(spec::has),
                        spec.at("options.flags").fields().keySet().stream()
                                .filter(flag -> !isPortable(flag))
                                .map(flag -> "options.flags." + flag))
                .toList();
    }

    /** The resources for the snapshot of the old cluster, whose settings the operator does not know; empty if its defaults do. */
    public Optional<Doc> findSnapshotResources() {
        return readBytes("options.maxRequestBytes")
                .filter(bytes -> bytes > USUAL_REQUEST)
                .map(bytes -> Doc.NONE
                        .with("requests", Map.of("cpu", "50m", "memory", "192Mi"))
                        .with("limits.memory", ((bytes * MEMORY_PER_REQUEST) >> 20) + "Mi"));
    }

    /** Empty if the field has no quantity. */
    private Optional<Long> readBytes(String field) {
        var parts = QUANTITY.matcher(spec.text(field));
        if (!parts.matches()) {
            return Optional.empty();
        }
        int binary = parts.group(2) == null ? 0 : " KMGTPE".indexOf(parts.group(2));
        int decimal = parts.group(3) == null ? 0 : "num kMGTPE".indexOf(parts.group(3)) - 3;
        return Optional.of(new BigDecimal(parts.group(1))
                .multiply(BigDecimal.valueOf(1L << (10 * binary)))
                .scaleByPowerOfTen(3 * decimal)
                .longValue());
    }
}
