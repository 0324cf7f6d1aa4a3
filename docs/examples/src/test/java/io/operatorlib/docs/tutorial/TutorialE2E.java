package io.operatorlib.docs.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.FreePorts;
import testsupport.OrdinaryUser;
import testsupport.Prerequisites;
import testsupport.Programs;
import testsupport.Slow;

/**
 * Runs all commands of the tutorials, as a user who is not root, in a folder with a space.
 *
 * <p>The steps in a clone are skipped, because the build has installed the library into
 * a Maven repository for these tests. With {@code -Doperatorlib.newcomer=true} they run, too, in a clone of the committed
 * state and with an empty Maven repository.
 */
@Execution(ExecutionMode.CONCURRENT) // they wait more than they work
class TutorialE2E {
    private static final boolean NEWCOMER = Boolean.getBoolean("operatorlib.newcomer");

    /** Maven's libraries may use sun.misc.Unsafe, of which the JVM would warn in the output of each command. */
    private static final String MAVEN_JVM =
            "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UseTransparentHugePages -Xlog:pagesize=off"
                    + " --sun-misc-unsafe-memory-access=allow";

    /** The test takes a free port instead, because builds run side by side. */
    private static final String FORWARDED_PORT = "8888";

    private static final String WEBHOOK_PORT = "9443";

    /** The archetype's chaos test has hundreds of runs. A newcomer makes all of them. */
    private static final String CHAOS_SAMPLE =
            NEWCOMER ? "" : " -Doperatorlib.sim.every=20 -Doperatorlib.chaos.seeds=1";

    /** Only a run with {@code -Drelease} may record a revision. */
    private static final String RECORDS_NOTHING = " && test ! -e crd-revisions.txt";

    /** The later pages continue in the project of the first. The last ends by showing that no pod has restarted. */
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // the usual ten for each page
    void yourFirstOperatorAndItsApiChange(@TempDir Path place) throws Exception {
        var user = new OrdinaryUser(place);
        Path clone = place.resolve("my clone");
        Path work = Files.createDirectory(place.resolve("my projects"));
        if (NEWCOMER) {
            run("git", "clone", "-q", "--no-hardlinks", Checkout.ROOT.toString(), clone.toString());
        } else {
            installLibrary(user, place);
        }
        // Maven splits this variable at spaces, so the home has none
        String maven = MAVEN_JVM + " -Duser.home=" + place.resolve("home");
        var pages = List.of(
                "getting-started/first-operator",
                "getting-started/first-external-system",
                "getting-started/first-api-change");
        follow(pages, user, place, work, clone, Map.of("MAVEN_OPTS", maven));

        assertThat(work.resolve("website-operator/.gitattributes")).content().contains("eol=lf");
        assertThat(work.resolve("website-operator/.gitignore")).content().contains("target/");
        assertThat(Files.getOwner(work.resolve("website-operator/target")).getName())
                .isNotEqualTo("root");
    }

    /** Gives the user a Maven repository with the library. Third-party libraries come from this machine's repository first. */
    private static void installLibrary(OrdinaryUser user, Path place) throws IOException, InterruptedException {
        Path repository = place.resolve("my repository");
        run(
                "cp",
                "-R",
                "target/repository/io/operatorlib",
                Files.createDirectories(repository.resolve("io")).toString());
        Path machine = user.share(Path.of(System.getProperty("localRepository")), "machine");
        Files.writeString(
                Files.createDirectories(place.resolve("home/.m2")).resolve("settings.xml"),
                Files.readString(Checkout.file("docs/samples/settings.xml"))
                        .replace("@localRepositoryUrl@", machine.toUri().toString())
                        .replace("<profiles>", "<localRepository>" + repository + "</localRepository><profiles>"));
    }

    private static void run(Object... command) {
        Command.of(command).run().successful();
    }

    @Slow
    @Test
    void runEtcd(@TempDir Path place) throws Exception {
        Prerequisites.require(
                Files.isDirectory(Checkout.file("etcd-operator/demo/target/lib")),
                "the module etcd-quickstart, packaged");
        var user = new OrdinaryUser(place);
        Path clone = user.shareCheckout();
        follow(List.of("etcd-operator/tutorial"), user, place, clone, clone, user.shareEtcd(List.of(Programs.etcd())));
    }

    @Test
    void runPostgres(@TempDir Path place) throws Exception {
        Path module = Checkout.file("postgres-operator-sketch");
        Prerequisites.require(
                Files.isDirectory(module.resolve("target/demo-lib")), "the module postgres-operator-sketch, packaged");
        var user = new OrdinaryUser(place);
        Path clone = user.shareCheckout();
        user.share(module, "my clone/postgres-operator-sketch");
        var machine = Map.of("PG_BIN_DIR", user.sharePostgres().toString(), "OPERATORLIB_BUILT", "yes");
        follow(List.of("postgres-operator/tutorial"), user, place, clone, clone, machine);

        assertThat(clone.resolve("target")).as("the files after Ctrl-C").isEmptyDirectory();
        assertThat(ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream()))
                .as("the processes after Ctrl-C")
                .noneMatch(command -> command.contains(place.toString()));
    }

    private static void follow(
            List<String> names, OrdinaryUser user, Path place, Path folder, Path clone, Map<String, String> machine)
            throws Exception {
        Programs.onPath("mvn");
        var environment = new HashMap<>(machine);
        Path kubectl = user.share(Programs.kubernetes(), "kubernetes")
                .resolve(Programs.kubectl().getFileName());
        environment.put("PATH", kubectl.getParent() + File.pathSeparator + System.getenv("PATH"));
        Files.createDirectories(place.resolve("home"));
        Files.createDirectories(place.resolve("logs"));
        try (var reader = new Reader(place, folder, clone, environment, user.handOver())) {
            for (String name : names) {
                String port = freePort(); // no page has both
                var page = Page.read(
                        Checkout.file("docs/" + name + ".md"),
                        line -> line.replaceAll(FORWARDED_PORT + "|" + WEBHOOK_PORT, port)
                                .replaceFirst("^mvn -q test$", "$0" + CHAOS_SAMPLE + RECORDS_NOTHING));
                reader.follow(NEWCOMER ? page : page.withoutClone());
            }
        } finally {
            keep(names.get(0), place.resolve("logs"));
        }
    }

    private static String freePort() throws IOException {
        return String.valueOf(FreePorts.pick());
    }

    /** Keeps the commands and their output in {@code target/tutorial}. */
    private static void keep(String name, Path logs) throws IOException {
        Path kept = Files.createDirectories(Path.of("target/tutorial", name));
        try (var all = Files.list(logs)) {
            for (Path log : all.filter(file -> file.toString().endsWith(".log")).toList()) {
                Files.copy(log, kept.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
