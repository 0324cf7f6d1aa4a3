package io.operatorlib.crashtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.Arrays;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Command;

/** Tests the packaged jar. The samples in docs/samples use it beside Quarkus, Spring Boot and fabric8. */
class ShadedJarIT {
    private static final String CRD = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: shops.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {kind: Shop, plural: shops}
              versions:
                - name: v1
                  served: true
                  storage: true
                  schema:
                    openAPIV3Schema:
                      type: object
                      properties:
                        spec:
                          type: object
                          properties:
                            currency: {type: string, maxLength: 10}
                          x-kubernetes-validations:
                            - rule: "self.currency.matches('^[A-Z]{3}$') || duration('1s') > duration('2s')"
                              messageExpression: "self.currency + ' is no currency'"
            """;

    private static Path findJar() throws Exception {
        return Path.of(CrashTests.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
    }

    @Test
    void crdFilesAreComparedFromATestAndWithTheJarAlone(@TempDir Path folder) throws Exception {
        Path released = Files.writeString(folder.resolve("released.yaml"), CRD);
        Path next = Files.writeString(folder.resolve("next.yaml"), CRD.replace("currency: {", "money: {"));
        String change = "shops.example.com v1 .spec.currency: field removed";

        ShadedCrdCheck.verify(released, released);
        assertThatThrownBy(() -> ShadedCrdCheck.verify(released, next)).hasMessageContaining(change);
        assertThat(ShadedCrdCheck.findBreakingChanges(released, next)).containsExactly(change);
        assertThatCheckEnds(released, next, 1, change);
    }

    @ParameterizedTest
    @CsvSource({"60, too large for the heap", "300, large.yaml: it is larger than 256 MiB"})
    void anOversizedCrdFileDoesNotCountAsBreaking(long mebibytes, String message, @TempDir Path folder)
            throws Exception {
        Path large = Files.writeString(folder.resolve("large.yaml"), CRD);
        try (var file = new RandomAccessFile(large.toFile(), "rw")) {
            file.setLength(mebibytes << 20);
        }
        assertThatCheckEnds(large, large, 2, message);
    }

    private static void assertThatCheckEnds(Path released, Path next, int exitCode, String message) throws Exception {
        var result = Command.of(
                        Command.JAVA, "-Xmx32m", "-cp", findJar(), ShadedCrdCheck.class.getName(), released, next)
                .run();
        assertThat(result.output()).contains(message);
        assertThat(result.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void allClassesResourcesAndServicesAreInOurPackage() throws Exception {
        try (var jar = new ZipFile(findJar().toFile())) {
            assertThat(jar.getName()).contains("crash-test-shaded");
            assertThat(jar.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName))
                    .filteredOn(name -> !name.startsWith("io/operatorlib/crashtest/")
                            && !name.startsWith("META-INF/services/io.operatorlib.crashtest.")
                            && !name.startsWith("META-INF/maven/"))
                    .allMatch(name -> name.matches("META-INF/(MANIFEST|LICENSE|NOTICE|COPYRIGHT|THIRD-PARTY)[^/]*"));
        }
    }

    @Test
    void theClusterEvaluatesCelRulesAndAddsNoSecurityProvider(@TempDir Path folder) throws Exception {
        String providers = Arrays.toString(Security.getProviders());
        Path shop = Files.writeString(
                folder.resolve("shop.yaml"),
                "{apiVersion: example.com/v1, kind: Shop, metadata: {name: a}, spec: {currency: shells}}");
        var tests = CrashTests.of(_ -> () -> {})
                .set("report", folder.resolve("report").toString())
                .setup(Files.writeString(folder.resolve("crd.yaml"), CRD))
                .setup(shop)
                .delete(shop);

        assertThatThrownBy(tests::trials).hasStackTraceContaining("shells is no currency");
        assertThat(Arrays.toString(Security.getProviders())).isEqualTo(providers);
    }
}
