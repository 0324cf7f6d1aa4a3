package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.common.collect.Sets;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.store.StoreOptions;
import io.operatorlib.etcd.internal.jobs.snapshot.store.Target;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The arguments of the command {@code snapshot}, as {@code --name value} or {@code --name=value}. */
public record Arguments(String command, Map<String, String> options, Map<String, String> environment) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofHours(1);

    private static final Set<String> SWITCHES = Set.of(
            "--extra",
            "--s3-path-style",
            "--workload-identity",
            "--without-manifest",
            "--or-file",
            "--or-empty",
            "--require-marker",
            "--scheduled",
            "--no-fallback",
            "--accept-unproven");

    private static final Set<String> STORE = Set.of(
            "--store-endpoint",
            "--store-ca",
            "--proxy",
            "--no-proxy",
            "--workload-identity",
            "--s3-endpoint",
            "--s3-region",
            "--s3-path-style",
            "--s3-encryption",
            "--s3-kms-key-id",
            "--timeout");

    private static final Set<String> SAVE = Set.of(
            "--cluster",
            "--cluster-uid",
            "--endpoints",
            "--members",
            "--target",
            "--keep",
            "--max-age-days",
            "--spare",
            "--created",
            "--owner",
            "--resource",
            "--keys",
            "--compression");

    private static final Set<String> READ =
            Set.of("--from", "--into", "--cluster", "--max-version", "--own", "--owner", "--keys", "--accept-unproven");

    private static final Map<String, Set<String>> OPTIONS = Map.of(
            "save", Sets.union(SAVE, Set.of("--extra")),
            "follow", Sets.union(SAVE, Set.of("--port")),
            "fetch",
                    Sets.union(
                            READ,
                            Set.of(
                                    "--without-manifest",
                                    "--or-file",
                                    "--or-empty",
                                    "--require-marker",
                                    "--scheduled",
                                    "--endpoints")),
            "replay", Sets.union(READ, Set.of("--to", "--no-fallback")),
            "inspect", Set.of("--from"),
            "list",
                    Set.of(
                            "--target",
                            "--cluster",
                            "--keys",
                            "--to",
                            "--snapshot",
                            "--owner",
                            "--own",
                            "--created",
                            "--max-version",
                            "--no-fallback"));

    private static final Pattern CLUSTER = Pattern.compile("[a-z0-9][a-z0-9.-]*/[a-z0-9][a-z0-9.-]*");

    public static Arguments parse(List<String> arguments, Map<String, String> environment) {
        var known = arguments.isEmpty() ? null : OPTIONS.get(arguments.get(0));
        if (known == null) {
            throw usage("write snapshot save, fetch, list, follow or replay");
        }
        var spec = CommandSpec.create();
        spec.parser().expandAtFiles(false).overwrittenOptionsAllowed(true).unmatchedArgumentsAllowed(true);
        for (String name : Sets.union(known, STORE)) {
            var option = OptionSpec.builder(name).type(String.class);
            spec.addOption((SWITCHES.contains(name) ? option.type(boolean.class) : option).build());
        }
        try {
            var parsed =
                    new CommandLine(spec).parseArgs(arguments.stream().skip(1).toArray(String[]::new));
            if (!parsed.unmatched().isEmpty()) {
                throw usage("snapshot " + arguments.get(0) + " has no option "
                        + parsed.unmatched().get(0).split("=", 2)[0]);
            }
            requireOnePathOfKeys(spec.findOption("--keys"));
            var options = new HashMap<String, String>();
            parsed.matchedOptions()
                    .forEach(option -> options.put(
                            option.longestName(), option.<Object>getValue().toString()));
            return new Arguments(arguments.get(0), Map.copyOf(options), environment);
        } catch (CommandLine.ParameterException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }

    /** An unset variable of a script must not turn the encryption off, and a second option must not drop a key. */
    private static void requireOnePathOfKeys(@Nullable OptionSpec keys) {
        List<String> paths = keys == null ? List.of() : keys.originalStringValues();
        if (paths.stream().anyMatch(String::isBlank)) {
            throw usage("--keys is empty; give the path of the keys, or leave the option out for no encryption");
        }
        if (paths.stream().distinct().count() > 1) {
            throw usage("--keys is given more than once; put all keys into one file or folder");
        }
    }

    /** These arguments with another value of an option. An empty one removes it. */
    public Arguments with(String name, String value) {
        var changed = new HashMap<>(options);
        changed.put(name, value);
        return new Arguments(command, Map.copyOf(changed), environment);
    }

    public static SnapshotException usage(String message) {
        return new SnapshotException(Reason.BadArgument, message);
    }

    public Optional<String> find(String name) {
        return Optional.ofNullable(options.get(name)).filter(value -> !value.isBlank());
    }

    public String get(String name) {
        return find(name).orElseThrow(() -> usage("snapshot " + command + " needs " + name));
    }

    public Optional<Instant> findTime(String name) {
        try {
            return find(name).map(Instant::parse);
        } catch (DateTimeParseException _) {
            throw usage(name + " is a time with its zone such as 2026-12-24T14:07:30Z, not \"" + get(name) + "\"");
        }
    }

    public boolean has(String name) {
        return find(name).filter(value -> value.equals("true")).isPresent();
    }

    public String cluster() {
        String cluster = get("--cluster");
        if (!CLUSTER.matcher(cluster).matches()) {
            throw usage("--cluster is NAMESPACE/NAME, not \"" + cluster + "\"");
        }
        return cluster;
    }

    /** The output file, as an absolute path. */
    public Path into() {
        var file = Path.of(get("--into")).toAbsolutePath();
        if (Files.isDirectory(file)) {
            throw usage("--into is a file, but " + file + " is a folder; name a file in it");
        }
        return file;
    }

    public Target target(String name) {
        return Target.parse(get(name));
    }

    public OptionalInt number(String name) {
        return find(name)
                .map(value -> {
                    try {
                        int number = Integer.parseInt(value);
                        if (number > 0) {
                            return OptionalInt.of(number);
                        }
                    } catch (NumberFormatException _) {
                        // reported below
                    }
                    throw usage(name + " is a whole number above 0, not \"" + value + "\"");
                })
                .orElse(OptionalInt.empty());
    }

    public Duration timeout() {
        var seconds = number("--timeout");
        return seconds.isPresent() ? Duration.ofSeconds(seconds.getAsInt()) : DEFAULT_TIMEOUT;
    }

    /** The values of an option that has commas between them; none if it is missing. */
    public List<String> list(String name) {
        return find(name).map(values -> List.of(values.split(","))).orElse(List.of());
    }

    public List<URI> endpoints() {
        // the members first: a Service may lead to another one each time
        return Stream.concat(
                        list("--members").stream(), Stream.of(get("--endpoints").split(",")))
                .map(url -> address("--endpoints", url.strip()))
                .toList();
    }

    /** Reads the keys anew, so a rotation takes effect. */
    public Encoding readEncoding() {
        return Encoding.of(find("--keys").map(Path::of), find("--compression"));
    }

    public StoreOptions store(Progress progress) {
        var kmsKeyId = find("--s3-kms-key-id");
        return new StoreOptions(
                Stream.of("--store-endpoint", "--s3-endpoint")
                        .flatMap(name -> find(name).map(url -> address(name, url)).stream())
                        .findFirst()
                        .orElse(null),
                find("--s3-region").orElse(null),
                has("--s3-path-style"),
                find("--s3-encryption").or(() -> kmsKeyId.map(_ -> "aws:kms")).orElse(null),
                kmsKeyId.orElse(null),
                find("--store-ca").map(Path::of).orElse(null),
                find("--proxy").orElse(null),
                find("--no-proxy").orElse(null),
                has("--workload-identity"),
                environment,
                progress::remaining);
    }

    private static URI address(String name, String url) {
        try {
            var address = URI.create(url);
            if (address.getHost() != null && Set.of("http", "https").contains(String.valueOf(address.getScheme()))) {
                return address;
            }
        } catch (IllegalArgumentException _) {
            // reported below
        }
        throw usage(name + " is a URL such as http://HOST:PORT, not \"" + url + "\"");
    }
}
