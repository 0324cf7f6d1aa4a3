package com.example.sidecar;

import static com.example.sidecar.PodUser.OWN;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The webhook configurations that the release 0.4.0 has stored in a real cluster. Never change that file. */
class StoredWebhooksTest {
    private static final Path FILE = Path.of("src/test/resources/stored/0.4.0/pod-webhook.yaml");

    /** During an upgrade, the stored entries lead to today's replicas, which recognize their entries by name. */
    @Test
    void todaysWebhooksHaveTheSameNamesPathsAndSelectors() throws IOException {
        String manifest = SidecarOperator.operator()
                .webhookServer(ConversionServer.behindService(OWN).managedElsewhere(Path.of("certs")))
                .installManifest("--image=a", "--namespace=" + OWN);

        assertThat(describeWebhooks(manifest)).hasSize(2).isEqualTo(describeWebhooks(Files.readString(FILE)));
    }

    private static Map<String, List<Object>> describeWebhooks(String yaml) {
        Map<String, List<Object>> webhooks = new HashMap<>();
        for (JsonObject configuration : YamlReader.KUBECTL.objects(yaml)) {
            for (JsonObject entry : Json.objects(configuration, "webhooks")) {
                webhooks.put(
                        Json.text(entry, "name"),
                        List.of(
                                Json.text(configuration, "metadata", "name"),
                                Json.object(entry, "clientConfig", "service"),
                                Json.object(entry, "namespaceSelector"),
                                Json.object(entry, "objectSelector")));
            }
        }
        return webhooks;
    }
}
