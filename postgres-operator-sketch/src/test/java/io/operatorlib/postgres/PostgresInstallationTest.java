package io.operatorlib.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.CrdRevisions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PostgresInstallationTest {
    private static final Path SHIPPED = Path.of("deploy/install.yaml");

    @Test
    void aChangedSchemaHasANewRevision() {
        CrdRevisions.verify(
                PostgresOperator.installed((_, _, _) -> new Instances(new TreeMap<>())), Path.of("crd-revisions.txt"));
    }

    @Test
    void theShippedManifestIsTheGeneratedOne() throws IOException {
        String generated = PostgresOperator.installed((_, _, _) -> new Instances(new TreeMap<>()))
                .installManifest("--skip-crds");
        if (Boolean.getBoolean("manifest.write")) {
            Files.writeString(SHIPPED, generated);
        }
        assertThat(SHIPPED)
                .as("update it: mvn test -Dtest=PostgresInstallationTest -Dmanifest.write=true")
                .hasContent(generated);
    }
}
