package io.operatorlib.quickstart;

import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.kubelet.AddressPool;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The programs of this machine that the local cluster runs.
 *
 * @param etcd the directory of the program {@code etcd}
 * @param operator the directory of the operator's module, after a build
 * @param otherEtcds the directories of other versions of {@code etcd}, for upgrades
 */
public record LocalPrograms(Path etcd, Path operator, List<Path> otherEtcds) {
    public static final String OPERATOR = "io.operatorlib.etcd.EtcdOperator";

    /** The program that restores snapshots. etcd 3.4 has none. */
    private static final String ETCDUTL = "etcdutl";

    /** The same as in the operator's image. */
    private static final String[] OPTIONS = {"-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"};

    /** For a busy machine. */
    private static final Duration VERSION_DEADLINE = Duration.ofMinutes(1);

    public LocalPrograms {
        otherEtcds = List.copyOf(otherEtcds);
    }

    /** Programs with one version of etcd. */
    public LocalPrograms(Path etcd, Path operator) {
        this(etcd, operator, List.of());
    }

    /** The version of this etcd. */
    public String etcdVersion() throws IOException {
        return version(etcd);
    }

    /** All versions of etcd, the oldest first, with their directories. */
    public SortedMap<String, Path> etcds() throws IOException {
        var etcds = new TreeMap<String, Path>(
                Comparator.comparing(version -> EtcdRelease.parse(version).orElseThrow()));
        for (Path folder : otherEtcds) {
            etcds.put(version(folder), folder);
        }
        etcds.put(etcdVersion(), etcd);
        return etcds;
    }

    /** Tells whether the newest etcd comes with the program that restores snapshots. */
    public boolean canRestore() throws IOException {
        var etcds = etcds();
        return Files.isExecutable(
                Objects.requireNonNull(etcds.get(etcds.lastKey())).resolve(ETCDUTL));
    }

    private static String version(Path etcd) throws IOException {
        String output = new Subprocess(etcd.resolve("etcd"), "--version")
                .run(VERSION_DEADLINE)
                .output();
        return output.lines()
                .filter(line -> line.startsWith("etcd Version:"))
                .map(line -> line.substring("etcd Version:".length()).strip())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(etcd + "/etcd --version prints: " + output));
    }

    private Stream<Path> libraries() throws IOException {
        try (Stream<Path> jars = Files.list(operator.resolve("target/lib"))) {
            return jars.sorted().toList().stream();
        }
    }

    /** Starts a local cluster with the images of the operator, from the last build, and of each etcd. */
    public LocalCluster cluster(Path folder) throws IOException {
        return LocalCluster.start(options(folder));
    }

    /** The same cluster, whose pods have addresses of a given range. */
    LocalCluster cluster(Path folder, AddressPool.Range pods) throws IOException {
        return LocalCluster.start(options(folder), pods);
    }

    /**
     * The options of {@link #cluster}.
     *
     * @param tools more programs for the images of etcd, such as etcdctl
     */
    public LocalClusterOptions options(Path folder, Path... tools) throws IOException {
        var images = ImageCatalog.of(LocalImage.java("*/etcd-operator:*", classPath(), OPERATOR, OPTIONS));
        for (var etcd : etcds().entrySet()) {
            images = images.with(LocalImage.programs(
                    "*/etcd:v" + etcd.getKey(),
                    Stream.concat(Stream.of("etcd", ETCDUTL).map(etcd.getValue()::resolve), Stream.of(tools))
                            .filter(Files::isExecutable)
                            .toArray(Path[]::new)));
        }
        return LocalClusterOptions.in(folder).images(images);
    }

    private String classPath() throws IOException {
        return Stream.concat(Stream.of(operator.resolve("target/classes")), libraries())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Options with which a killed operator restarts soon, however often it was killed. */
    public static LocalClusterOptions withShortBackoff(LocalClusterOptions options) {
        return options.backoff(Duration.ofMillis(100), Duration.ofSeconds(1));
    }

    /** The command that runs the operator outside a pod. */
    public List<String> operatorCommand() throws IOException {
        return Stream.of(
                        Stream.of(Subprocess.JAVA.toString()),
                        Stream.of(OPTIONS),
                        Stream.of("-cp", classPath(), OPERATOR))
                .flatMap(part -> part)
                .toList();
    }
}
