package io.operatorlib.kubectl.internal.migration;

import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Text;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates a StatefulSet into the spec of an EtcdCluster and its Secrets, and names what it leaves out. */
final class MigrationPlan {
    private static final Map<String, String> NUMBERS = Map.of(
            "quota-backend-bytes",
            "quotaBackendBytes",
            "max-request-bytes",
            "maxRequestBytes",
            "max-txn-ops",
            "maxTxnOps",
            "snapshot-count",
            "snapshotCount",
            "heartbeat-interval",
            "heartbeatIntervalMillis",
            "election-timeout",
            "electionTimeoutMillis");

    /** Names and addresses, which the operator sets itself, and the settings that have their own method here. */
    private static final Pattern REPLACED =
            Pattern.compile("name|data-dir|initial-cluster(-state|-token)?|on-k8s|cluster-domain"
                    + "|(listen|advertise|initial-advertise)-(client|peer)-urls|root-password(-file)?|auto-compaction-(mode|retention)"
                    + "|auth-token|client-cert-auth");

    /** Flags that name no file or address, and that each version has which can restore. */
    private static final Pattern PORTABLE = Pattern.compile(
            "auth-token(-ttl)?|bcrypt-cost|backend-batch-(limit|interval)|max-(concurrent-streams|snapshots|wals)"
                    + "|grpc-keepalive-(interval|min-time|timeout)|log-level|metrics|tls-(min|max)-version|cipher-suites"
                    + "|(experimental-)?(compaction-(batch-limit|sleep-interval)|corrupt-check-time"
                    + "|warning-apply-duration|watch-progress-notify-interval)");

    /** Features of Bitnami's image, which its chart lists even when they are off. */
    private static final Set<String> UNUSED =
            Set.of("start-from-snapshot=no", "disaster-recovery=no", "log-level=info");

    private static final Pattern CANNOT_RESTORE = Pattern.compile("v?3\\.([0-4]\\..*|5\\.\\d)");
    private static final String KEY_VOLUME = "imported-key";
    private static final String KEY_FOLDER = "/etc/etcd-imported-key";

    /** Holds a database of the default quota twice, as a restore needs, and etcd's log. */
    private static final String DEFAULT_STORAGE = "8Gi";

    /** That of etcd, and of the operator. */
    private static final long DEFAULT_QUOTA = 2L << 30;

    /** etcd refuses the write that would exceed the quota, so a full database can be a little smaller than that. */
    private static final double FULL = 0.9;

    private final SourceStatefulSet source;
    private final SourceSettings settings;
    private final String name;
    private final Map<String, Doc> secrets = new LinkedHashMap<>();
    private final List<String> omitted = new ArrayList<>();
    private Doc spec;

    /** @param edits a merge patch for the spec; {@link Doc#NONE} if the user has given none */
    MigrationPlan(SourceStatefulSet source, SourceAccess access, String name, String version, Doc edits) {
        this.source = source;
        this.settings = source.settings();
        this.name = name;
        this.spec =
                Doc.NONE.with("size", source.object().number("spec.replicas")).with("version", version);
        copyStorage();
        copyPodSettings();
        copyOptions(edits);
        copyCompaction();
        if (edits.is("options.signedTokens", "true")) {
            omitted.add("the setting auth-token: with signedTokens, the operator creates a key");
        } else {
            copyTokenKey();
        }
        copyPassword(access);
        if (!access.tlsSecret.isEmpty()) {
            // a trusted CA makes etcd demand certificates too, and hidden settings may
            spec = spec.with("tls.clients", "Required")
                    .with(
                            "tls.requireClientCertificate",
                            settings.isOn("client-cert-auth")
                                    || !settings.get("trusted-ca-file").isEmpty()
                                    || !settings.hiddenIn().isEmpty());
            omitted.add("the certificates: the operator issues new ones, unless --spec sets tls.secrets");
        } else if (settings.isOn("peer-auto-tls")
                || !settings.get("peer-cert-file").isEmpty()) {
            spec = spec.with("tls.clients", "Optional");
        }
        spec = edits.exists() ? spec.merge(edits) : spec;
        stateTlsAndCompaction(access);
        mountTokenKey();
        keepServiceNames();
        if (CANNOT_RESTORE.matcher(spec.text("version")).matches()) {
            throw new Failure("a restore needs etcd 3.5.10 or later, not " + spec.text("version")
                    + ". Choose a version, as in: --spec '{version: 3.5.37}'");
        }
    }

    Doc spec() {
        return spec;
    }

    /** The data of each Secret, by its name. They are copies, because Helm deletes its own together with the StatefulSet. */
    Map<String, Doc> secrets() {
        return secrets;
    }

    /** Settings appear without their values, which may be confidential. */
    List<String> omitted() {
        return omitted;
    }

    /** A warning if the database fills the new quota. A quantity such as 4Gi is not judged: the user has just chosen it. */
    Optional<String> findLackOfRoom(long sizeBytes) {
        long quota = spec.has("options.quotaBackendBytes") ? spec.number("options.quotaBackendBytes") : DEFAULT_QUOTA;
        return quota == 0 || sizeBytes < FULL * quota
                ? Optional.empty()
                : Optional.of("the database has " + Text.size(sizeBytes) + ", and the quota of " + name + " is "
                        + Text.size(quota)
                        + ", so it may refuse all writes. Raise the quota, as in --spec '{options: {quotaBackendBytes: "
                        + ((2 * sizeBytes) >> 20) + "Mi}}'.");
    }

    private void copyStorage() {
        var claim = source.findClaim().at("spec");
        spec = spec.with(
                "storage.persistent",
                claim.only("storageClassName")
                        .with("size", Text.or(claim.text("resources.requests.storage"), DEFAULT_STORAGE)));
        if (!claim.exists()) {
            omitted.add("storage without a claim: each member gets a volume of " + DEFAULT_STORAGE);
        }
    }

    private void copyPodSettings() {
        var template = source.object().at("spec.template");
        var pod = template.at("spec");
        var container = pod.find("containers", "name", source.container().text("name"));
        copy("resources.requests", container.at("resources.requests"));
        copy("resources.limits", container.at("resources.limits"));
        copy("scheduling", pod.only("nodeSelector", "tolerations", "priorityClassName"));
        copy("pod", pod.only("imagePullSecrets"));
        if (!pod.list("affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution")
                .isEmpty()) {
            spec = spec.with("scheduling.antiAffinity", "Required");
        }
        omitted.add("the image " + container.text("image"));
        omitted.add("the pods' labels, annotations, probes, security context and ServiceAccount");
        Stream.of(
                        "affinity.nodeAffinity",
                        "affinity.podAffinity",
                        "topologySpreadConstraints",
                        "hostAliases",
                        "hostNetwork",
                        "dnsConfig",
                        "runtimeClassName")
                .filter(pod::has)
                .forEach(field -> omitted.add("the pods' " + field));
        Stream.concat(pod.list("initContainers").stream(), pod.list("containers").stream())
                .filter(other -> !other.equals(container))
                .forEach(other -> omitted.add("the container " + other.text("name")));
        container.list("env").stream()
                .filter(variable -> !variable.has("valueFrom.fieldRef"))
                .map(variable -> variable.text("name"))
                .filter(variable ->
                        !variable.matches("(ETCD|ETCDCTL|BITNAMI)_.*|MY_STS_NAME|ALLOW_NONE_AUTHENTICATION"))
                .forEach(variable -> omitted.add("the variable " + variable));
    }

    private void copy(String path, Doc object) {
        if (!object.fields().isEmpty()) {
            spec = spec.with(path, object);
        }
    }

    private void copyOptions(Doc edits) {
        if (!settings.hiddenIn().isEmpty()) {
            if (!edits.has("options")) {
                throw new Failure("the settings of " + source.name() + " are in " + settings.hiddenIn()
                        + ", which the plugin cannot read.\n"
                        + "State the quota and the compaction, as in --spec '{options: {quotaBackendBytes: 4Gi}}',"
                        + " or accept etcd's defaults with --spec '{options: {}}'.");
            }
            omitted.add("the settings in " + settings.hiddenIn());
        }
        settings.values().forEach((flag, value) -> {
            if (UNUSED.contains(flag + "=" + value) || REPLACED.matcher(flag).matches()) {
                return;
            }
            if (NUMBERS.containsKey(flag) && value.matches("[1-9]\\d{0,17}")) {
                spec = spec.with("options." + NUMBERS.get(flag), Long.parseLong(value));
            } else if (PORTABLE.matcher(flag).matches()) {
                spec = spec.with("options.flags." + flag, value);
            } else if (flag.equals("enable-v2") && settings.isOn(flag)) {
                omitted.add(
                        "the setting enable-v2: keys of the v2 API are not copied, and their writers are not noticed");
            } else {
                omitted.add("the setting " + flag);
            }
        });
    }

    /** etcd does not compact without a retention, whatever the mode. */
    private void copyCompaction() {
        String retention = settings.get("auto-compaction-retention");
        if (!retention.matches("(0[hms]?)*")) {
            spec = spec.with("options.autoCompactionMode", Text.or(settings.get("auto-compaction-mode"), "periodic"))
                    .with("options.autoCompactionRetention", retention);
        }
    }

    /**
     * The operator's defaults are TLS and an hour of history, which would lock the old clients out or break their watches. So
     * the spec states both. This runs after the user's edits, which may set a part of {@code tls}, or remove it.
     */
    private void stateTlsAndCompaction(SourceAccess access) {
        if (!spec.has("tls.clients")) {
            spec = spec.with("tls.clients", spec.has("tls") || !access.tlsSecret.isEmpty() ? "Required" : "Disabled");
        }
        if (!spec.has("options.autoCompactionMode") && !spec.has("options.autoCompactionRetention")) {
            spec = spec.with("options.autoCompactionMode", "periodic").with("options.autoCompactionRetention", "0");
        }
    }

    /** The flag reads like {@code jwt,priv-key=/keys/token.pem,sign-method=RS256}. */
    private void copyTokenKey() {
        if (!settings.get("auth-token").startsWith("jwt")) {
            return;
        }
        var parts = new ArrayList<String>();
        var data = Doc.NONE;
        for (String part : settings.get("auth-token").split(",", -1)) {
            if (!part.matches("(priv|pub)-key=.*")) {
                parts.add(part);
                continue;
            }
            String[] option = part.split("=", 2);
            var reference = source.findSecretKey(option[1]);
            if (!reference.exists()) {
                omitted.add("the setting auth-token, because no Secret has the file " + option[1]);
                return;
            }
            data = data.withField(option[0], SourceSettings.readKey(source.kubectl(), "secrets", reference));
            parts.add(option[0] + "=" + KEY_FOLDER + "/" + option[0]);
        }
        secrets.put(name + "-" + KEY_VOLUME, data);
        spec = spec.with("options.flags.auth-token", String.join(",", parts));
    }

    /** Runs after the user's edits, whose lists would replace the mount. etcd does not start without the file. */
    private void mountTokenKey() {
        if (!spec.text("options.flags.auth-token").contains(KEY_FOLDER)) {
            return;
        }
        var volume = Doc.NONE.with("name", KEY_VOLUME);
        var pod = spec.at("pod.template.spec");
        var etcd = pod.find("containers", "name", "etcd").with("name", "etcd");
        etcd = putItem(
                etcd, "volumeMounts", volume.with("mountPath", KEY_FOLDER).with("readOnly", true));
        pod = putItem(pod, "containers", etcd);
        spec = spec.with(
                "pod.template.spec",
                putItem(pod, "volumes", volume.with("secret.secretName", name + "-" + KEY_VOLUME)));
    }

    /** A Service with an old name can later lead to the new members. The user's own certificate would be refused without such a name. */
    private void keepServiceNames() {
        var names = source.listClientServices().stream()
                .flatMap(service -> listDnsNames(service, spec).stream())
                .toList();
        if (!spec.is("tls.clients", "Disabled")
                && spec.text("tls.secrets.server").isEmpty()
                && !names.isEmpty()) {
            spec = spec.with(
                    "tls.extraNames",
                    Stream.concat(spec.texts("tls.extraNames").stream(), names.stream())
                            .distinct()
                            .toList());
        }
    }

    /** The names under which clients reach a Service. */
    static List<String> listDnsNames(Doc service, Doc spec) {
        String name = service.name() + "." + service.text("metadata.namespace");
        String domain = Text.or(spec.text("tls.clusterDomain"), "cluster.local").replaceAll("^\\.|\\.$", "");
        return List.of(service.name(), name, name + ".svc", name + ".svc." + domain);
    }

    /** Adds an item to a list, in place of one with the same name. */
    private static Doc putItem(Doc object, String list, Doc item) {
        var others = object.list(list).stream().filter(other -> !other.is("name", item.text("name")));
        return object.with(list, Stream.concat(Stream.of(item), others).toList());
    }

    private void copyPassword(SourceAccess access) {
        var password = source.findPassword();
        if (!access.userSecret.isEmpty()) {
            spec = spec.with("userSecret", access.userSecret);
        } else if (password.exists()) {
            String encoded = password.has("value")
                    ? encode(settings.get("root-password"))
                    : SourceSettings.readKey(source.kubectl(), "secrets", password.at("valueFrom.secretKeyRef"))
                            .text();
            secrets.put(
                    name + "-root",
                    Doc.NONE
                            .with("username", encode("root"))
                            .with(
                                    "password",
                                    source.findTrimmedPassword()
                                            .map(MigrationPlan::encode)
                                            .orElse(encoded)));
            spec = spec.with("userSecret", name + "-root");
        }
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
