package io.operatorlib.postgres.demo;

import io.operatorlib.postgres.PostgresCluster;
import io.operatorlib.postgres.instance.InstanceManager;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import io.operatorlib.testing.network.TcpProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import testsupport.Checkout;
import testsupport.Programs;

/**
 * What this machine has to run the demo with.
 *
 * @param programs the folder with PostgreSQL's programs
 * @param module the folder of the operator's module, built
 */
record Machine(Path programs, Path module) {
    private static final List<String> SMALL =
            List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xshare:auto", "-XX:-UsePerfData");

    /** This machine with the PostgreSQL that tests use. */
    static Machine needed() {
        return with(Programs.postgres());
    }

    /** This machine with the PostgreSQL of that folder. */
    static Machine with(Path programs) {
        return new Machine(programs.toAbsolutePath(), Checkout.file("postgres-operator-sketch"));
    }

    /** The folder with the programs and all that they need: above {@code usr} in Debian's layout, and else above {@code bin}. */
    private static Path findRoot(Path programs) {
        String debian = programs.toString().replaceFirst("/usr/lib/postgresql/\\d+/bin$", "/");
        return debian.equals(programs.toString()) ? programs.resolve("..").normalize() : Path.of(debian);
    }

    /** The variables with which the programs find their libraries, if their packages are unpacked and not installed. */
    static Map<String, String> findLibraries(Path programs) {
        String processor = System.getProperty("os.arch").replace("amd64", "x86_64");
        Path libraries = findRoot(programs).resolve("usr/lib/" + processor + "-linux-gnu");
        return programs.startsWith("/usr") ? Map.of() : Map.of("LD_LIBRARY_PATH", libraries.toString());
    }

    // region through
    /**
     * A local cluster with two images, the operator as it was just built, and PostgreSQL with the instance manager; and with a
     * proxy between its pods, and between each and the API server.
     */
    LocalCluster cluster(Path folder, TcpProxy network, Class<?> operator) throws IOException {
        return LocalCluster.start(LocalClusterOptions.in(folder)
                .backoff(Duration.ofMillis(500), Duration.ofSeconds(5))
                .through(
                        network,
                        PostgresCluster.CLIENT_PORT,
                        PostgresCluster.REPLICATION_PORT,
                        PostgresCluster.STATE_PORT)
                .images(ImageCatalog.of(
                        java("*/postgres-operator:*", operator),
                        instance(java("*/postgres-instance:*", InstanceManager.class), folder))));
    }
    // endregion

    private LocalImage java(String pattern, Class<?> program) throws IOException {
        try (Stream<Path> jars = Files.list(module.resolve("target/lib"))) {
            String classPath = Stream.concat(
                            Stream.of(module.resolve("target/classes"), module.resolve("target/test-classes")),
                            jars.sorted())
                    .map(Path::toString)
                    .collect(Collectors.joining(":"));
            return LocalImage.java(pattern, classPath, program.getName(), SMALL.toArray(String[]::new));
        }
    }

    /** With PostgreSQL, and with the user that it runs as. */
    private LocalImage instance(LocalImage java, Path folder) throws IOException {
        Path users = Files.writeString(
                folder.resolve("passwd"), "root:x:0:0::/:/bin/sh\npostgres:x:999:999::/var/lib/postgresql:/bin/sh\n");
        var files = new LinkedHashMap<>(java.files());
        files.put("/etc/passwd", users);
        var environment = new LinkedHashMap<>(java.environment());
        environment.put("PATH", programs + ":" + environment.get("PATH"));
        environment.putAll(findLibraries(programs));
        if (!programs.startsWith("/usr") || programs.startsWith("/usr/local")) {
            files.put(findRoot(programs).toString(), findRoot(programs));
        }
        return new LocalImage(java.pattern(), files, environment, java.entrypoint(), java.arguments());
    }
}
