package io.operatorlib.etcd.e2e.histories;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Suppliers;
import io.operatorlib.etcd.e2e.ObjectStore;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.spi.ToolProvider;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.MemoryTempDir;
import testsupport.Programs;
import testsupport.Servers;

/**
 * The operator of the last build as one folder with a class archive, like its image. The tests start it for every Job, and
 * would spend much of their time on mounting jars and loading classes.
 */
public final class ArchivedOperator {
    private static final Path JAVA = Path.of(System.getProperty("java.home"));

    /** All tests of a JVM share it. */
    private static final Supplier<LocalImage> IMAGE = Suppliers.memoize(ArchivedOperator::buildImage);

    private ArchivedOperator() {}

    /** The options of a local cluster with these programs, and with this form of the operator. */
    public static LocalClusterOptions options(LocalPrograms programs, Path folder) throws IOException {
        var options = programs.options(folder, Programs.etcdctl());
        var images = new ArrayList<>(List.of(IMAGE.get()));
        options.images().images().stream()
                .filter(image -> !image.pattern().equals(IMAGE.get().pattern()))
                .map(ArchivedOperator::limitToOneCore)
                .forEach(images::add);
        return options.images(new ImageCatalog(images));
    }

    /** Starts a cluster with these {@link #options}. */
    public static LocalCluster startCluster(LocalPrograms programs, Path folder) throws IOException {
        return LocalCluster.start(options(programs, folder));
    }

    /** Many members share the machine. On one core each, they spend a fifth less CPU time, because they wake fewer threads. */
    private static LocalImage limitToOneCore(LocalImage etcd) {
        var environment = new HashMap<>(etcd.environment());
        environment.put("GOMAXPROCS", "1");
        return new LocalImage(etcd.pattern(), etcd.files(), environment, etcd.entrypoint(), etcd.arguments());
    }

    private static LocalImage buildImage() {
        try {
            Path folder = MemoryTempDir.folder("operator-image-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Folders.delete(folder)));
            String host = Loopback.host();
            try (var store = ObjectStore.start(Programs.s3Server(), folder.resolve("s3"), host, "backups")) {
                return buildImage(folder, store, host);
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("cannot build the operator's image", e);
        }
    }

    /** @param host a loopback address for the etcd of which the training run stores a snapshot */
    private static LocalImage buildImage(Path folder, ObjectStore store, String host)
            throws IOException, InterruptedException {
        Path app = Files.createDirectory(folder.resolve("app"));
        Path built = Checkout.file("etcd-operator/target");
        try (var jars = Files.list(built.resolve("lib"))) {
            for (Path jar : jars.toList()) {
                Files.copy(jar, app.resolve(jar.getFileName()));
            }
        }
        String[] pack = {"-c0f", app + "/classes.jar", "-C", built + "/classes", "."};
        assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, pack))
                .isZero();
        train(folder, command(app, "-XX:ArchiveClassesAtExit="), store, host);
        return new LocalImage(
                "*/etcd-operator:*",
                Map.of(JAVA.toString(), JAVA, app.toString(), app),
                Map.of(),
                command(app, "-XX:SharedArchiveFile="),
                List.of());
    }

    private static List<String> command(Path app, String archiveOption) {
        return List.of(
                JAVA + "/bin/java",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseTransparentHugePages",
                "-Xlog:pagesize=off",
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                archiveOption + app + "/classes.jsa",
                "-cp",
                app + "/*",
                LocalPrograms.OPERATOR);
    }

    private static void train(Path folder, List<String> operator, ObjectStore store, String host) {
        String url = "http://" + host + ":2379";
        try (var etcd = Servers.etcd(Programs.etcd(6).resolve("etcd"), "default", host, folder.resolve("training"))
                .start()) {
            etcd.await(() -> Servers.listens(host, 2379));
            Command.of(operator, "snapshot", "save", "--cluster=training/db", "--endpoints=" + url, "--keep=1")
                    .with("--target=s3://backups", "--s3-endpoint=" + store.url())
                    .env(Servers.S3_CREDENTIALS)
                    .run()
                    .successful();
        }
    }
}
