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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Checkout;
import testsupport.Prerequisites;
import testsupport.Programs;

/**
 * Runs all commands of the tutorials. The steps in a clone are skipped, because the build has installed the library into
 * a Maven repository for these tests. With {@code -Doperatorlib.newcomer=true} they run, too, in a clone of the committed
 * state and with an empty Maven repository.
 */
@Execution(ExecutionMode.CONCURRENT) // they wait more than they work
class TutorialE2E {
    private static final boolean NEWCOMER = Boolean.getBoolean("operatorlib.newcomer");

    /** Maven 3.8 uses sun.misc.Unsafe, of which Java 24 and later complain in the output of each command. */
    private static final String MAVEN_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
            + " -XX:+IgnoreUnrecognizedVMOptions --sun-misc-unsafe-memory-access=allow";

    @Test
    void yourFirstOperator(@TempDir Path place) throws Exception {
        Path settings = Files.createDirectories(place.resolve("home/.m2")).resolve("settings.xml");
        String maven = MAVEN_JVM + " -Duser.home=" + place.resolve("home");
        if (NEWCOMER) {
            Path clone = place.resolve("clone");
            var git = List.of("git", "clone", "-q", Checkout.ROOT.toString(), clone.toString());
            assertThat(new ProcessBuilder(git).inheritIO().start().waitFor()).isZero();
            follow("getting-started/first-operator", place, place.resolve("work"), clone, Map.of("MAVEN_OPTS", maven));
            return;
        }
        // third-party libraries come from this machine's repository first
        Files.copy(Path.of("target/samples/interpolated-settings.xml"), settings);
        maven += " -Dmaven.repo.local=" + Path.of("target/repository").toAbsolutePath();
        follow(
                "getting-started/first-operator",
                place,
                place.resolve("work"),
                Checkout.ROOT,
                Map.of("MAVEN_OPTS", maven));
    }

    @Test
    void runEtcd(@TempDir Path place) throws Exception {
        Prerequisites.require(
                Files.isDirectory(Checkout.file("etcd-operator/demo/target/lib")),
                "the module etcd-quickstart, packaged");
        Programs.etcd();
        String cache = System.getenv()
                .getOrDefault("OPERATORLIB_CACHE", System.getProperty("user.home") + "/.cache/operatorlib");
        follow(
                "etcd-operator/tutorial",
                place,
                Checkout.ROOT,
                Checkout.ROOT,
                Map.of("OPERATORLIB_BUILT", "yes", "OPERATORLIB_CACHE", cache));
    }

    private static void follow(String name, Path place, Path folder, Path clone, Map<String, String> machine)
            throws Exception {
        Programs.onPath("mvn");
        var environment = new HashMap<>(machine);
        environment.put("PATH", Programs.kubectl().getParent() + File.pathSeparator + System.getenv("PATH"));
        var page = Page.read(Checkout.file("docs/" + name + ".md"));
        try (var reader = new Reader(place, folder, clone, environment)) {
            reader.follow(NEWCOMER ? page : page.withoutClone());
        } finally {
            keep(name, place.resolve("logs"));
        }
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
