package io.operatorlib.docs.samples;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Checkout;
import testsupport.Slow;

/** Each sample starts from its packaged form, reconciles a resource over HTTPS, and ends at SIGTERM. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class SamplesE2E {
    private static final String CLASS_PATH = "app.jar" + File.pathSeparator + "lib/*";
    private static final String GREETING_OPERATOR = "com.example.greeting.GreetingOperator";
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps/";
    private static final String METRIC = "controller_runtime_reconcile_total";

    @Test
    void aPlainMain() throws Exception {
        runsTheReadmesOperator("plain", "-cp", CLASS_PATH, GREETING_OPERATOR);
    }

    @Test
    void aShadedJarBesideRetrofit() throws Exception {
        runsTheReadmesOperator("shaded", "-jar", "app.jar");
    }

    @Test
    void oldVersionsOfOkHttpGsonAndMicrometer() throws Exception {
        assertThat(libraries("old-libraries"))
                .contains("okhttp-4.12.0.jar", "gson-2.11.0.jar", "micrometer-core-1.13.15.jar")
                .noneMatch(jar -> jar.startsWith("okhttp-jvm"));
        runsTheReadmesOperator("old-libraries", "-cp", CLASS_PATH, GREETING_OPERATOR);
    }

    @Test
    void springBoot() throws Exception {
        try (var sample = new RunningSample(built("spring-boot"), "-jar", "app.jar")) {
            reconcilesAPage(sample);
            assertThat(sample.stop()).contains("(v4.");
        }
    }

    @Test
    void theBomLeavesNettyMicrometerAndJUnitToTheFramework() {
        assertThat(Checkout.file("operator-lib/bom/pom.xml"))
                .content()
                .doesNotContain("io.netty", "io.micrometer", "junit-bom", "junit-jupiter-", "junit-platform");
    }

    @Test
    void quarkus() throws Exception {
        try (var sample = new RunningSample(
                built("quarkus"),
                "-Dquarkus.http.host=127.0.0.1",
                "-Dquarkus.http.port=0",
                "-jar",
                "quarkus-app/quarkus-run.jar")) {
            reconcilesAGreeting(sample);
            String port =
                    sample.awaitLog("Listening on: http://127.0.0.1:(\\d+)\\s").group(1);
            for (String probe : List.of("live", "ready")) {
                sample.awaitPage(port, "/q/health/" + probe, "\"operator\",\\s*\"status\": \"UP\"");
            }
            sample.awaitPage(port, "/q/metrics", METRIC);
            assertThat(sample.stop()).contains("stopped in");
        }
    }

    @Test
    void kotlinsNullableTypesAndDefaultsMakeFieldsOptional() throws Exception {
        try (var sample = new RunningSample(built("kotlin"), "-cp", CLASS_PATH, "com.example.shop.ShopOperatorKt")) {
            assertThat(applied(sample, "least", "{'title':'tea'}"))
                    .isEqualTo(
                            JsonParser.parseString("{'title':'tea','size':3,'host':'tea.example.com','zones':['a']}"));
            String all = "{'title':'tea','theme':'dark','size':1,'host':'shop','zones':[]}";
            assertThat(applied(sample, "all", all)).isEqualTo(JsonParser.parseString(all));
            assertThat(sample.awaitObject(
                                    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/shops.example.com", ".+")
                            .group())
                    .contains("\"required\":[\"title\"]", "\"minimum\":1");
            sample.stop();
        }
    }

    @Test
    void usersGetTheVersionsThatAreTested() throws IOException {
        var tested = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(jar -> new File(jar).getName())
                .toList();
        assertThat(libraries("plain"))
                .filteredOn(jar -> !jar.startsWith("operator-lib"))
                .isNotEmpty()
                .isSubsetOf(tested);
    }

    @Test
    void theJarHasItsLicenceVersionAndModuleName() throws IOException {
        String name = libraries("plain").stream()
                .filter(jar -> jar.startsWith("operator-lib"))
                .findFirst()
                .orElseThrow();
        try (var jar = new JarFile(built("plain").resolve("lib").resolve(name).toFile())) {
            var manifest = jar.getManifest().getMainAttributes();
            assertThat(jar.getEntry("META-INF/LICENSE")).isNotNull();
            assertThat(manifest.getValue("Automatic-Module-Name")).isEqualTo("io.operatorlib");
            assertThat(name).isEqualTo("operator-lib-" + manifest.getValue("Implementation-Version") + ".jar");
        }
    }

    /** The spec as the Kotlin operator has read it and written it into the status. */
    private static JsonElement applied(RunningSample sample, String name, String spec) throws Exception {
        String path = sample.create("example.com/v1", "Shop", name, spec);
        return JsonParser.parseString(
                sample.awaitObject(path, "\"applied\":(\\{.*?})").group(1));
    }

    private static void runsTheReadmesOperator(String name, String... arguments) throws Exception {
        try (var sample = new RunningSample(built(name), arguments)) {
            reconcilesAGreeting(sample);
            String port =
                    sample.awaitLog("started operator=\\S+ http=\\S+:(\\d+)\\s").group(1);
            sample.awaitPage(port, "/metrics", METRIC);
            assertThat(sample.stop()).contains("in_order=true");
        }
    }

    private static void reconcilesAGreeting(RunningSample sample) throws Exception {
        sample.create("demo.operatorlib.io/v1", "Greeting", "hello", "{'text':'Good morning'}");
        sample.awaitObject(CONFIG_MAPS + "hello-page", "Good morning");
    }

    private static void reconcilesAPage(RunningSample sample) throws Exception {
        sample.create("example.com/v1", "Page", "home", "{'text':'Welcome'}");
        sample.awaitObject(CONFIG_MAPS + "home-text", "Welcome");
    }

    private static Path built(String sample) {
        return Path.of("target/samples", sample, "target");
    }

    private static List<String> libraries(String sample) throws IOException {
        try (var jars = Files.list(built(sample).resolve("lib"))) {
            return jars.map(jar -> jar.getFileName().toString()).toList();
        }
    }
}
