package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.Apps.controller;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.Apps;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects without an owner reference that two resources name. */
class SharedObjectsTest {
    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRetainedSecretPassesOnOnlyWhenItsResourceIsGone(boolean hasRecord) {
        apps.start(controller().reconcile(seen -> {
            var template = new V1Secret()
                    .metadata(seen.ownedMeta("login"))
                    .putStringDataItem("host", seen.meta().name());
            return plan().generate(
                            GeneratedSecret.of(template).password("password").retained());
        }));
        apps.declare("a", "");
        if (!hasRecord) { // as release 0.2.0 has left it
            apps.cluster.patch("/api/v1/namespaces/default/secrets/login", """
                    {"metadata": {"annotations": {"child.operatorlib.io/apps.rules.example.com": null}}}""");
        }

        apps.declare("b", "");
        assertThat(apps.reconciled("b")).startsWith("False AlreadyExists").contains("belongs to App default/a");
        assertThat(apps.readSecret("login", "host")).isEqualTo("a");

        apps.delete("a");
        apps.declare("a", "");
        assertThat(apps.readSecret("login", "host")).isEqualTo("b");
        assertThat(apps.reconciled("a")).startsWith("False AlreadyExists");
    }

    @Test
    void twoResourcesCannotShareARetainedChild() {
        apps.start(controller().reconcile(seen -> {
            var key = GeneratedSecret.of(new V1Secret().metadata(seen.ownedMeta("key")))
                    .password("key")
                    .retained();
            return plan().generate(key);
        }));
        apps.declare("a", "");
        var stored = apps.cluster.get(V1Secret.class, "key").orElseThrow().getMetadata();

        apps.declare("b", "");

        assertThat(apps.reconciled("a")).startsWith("True");
        assertThat(apps.reconciled("b")).startsWith("False AlreadyExists");
        assertThat(apps.cluster.get(V1Secret.class, "key").orElseThrow().getMetadata())
                .isEqualTo(stored);
    }

    @Test
    void resourcesShareASecretThatIsNobodysChild() {
        apps.start(_ -> plan().generate(GeneratedSecret.of(new V1Secret().metadata(new V1ObjectMeta().name("key")))
                .password("key")
                .retained()));
        apps.declare("a", "");

        apps.declare("b", "");

        assertThat(apps.reconciled("b")).startsWith("True");
    }

    @Test
    void aSharedObjectPassesOnWhenItsResourceNoLongerPlansIt() {
        apps.start(controller().reconcile(seen -> switch (seen.spec().text()) {
            case "off" -> plan();
            case "pending" -> Plan.withoutStatus();
            default ->
                plan().apply(new V1ConfigMap()
                        .metadata(new V1ObjectMeta().name("queries"))
                        .putDataItem("text", seen.spec().text()));
        }));
        apps.declare("a", "1");
        apps.declare("b", "2");
        apps.declare("a", "pending");
        assertThat(apps.reconciled("b")).startsWith("False AlreadyExists");

        apps.declare("a", "off");

        assertThat(apps.reconciled("b")).startsWith("True");
        assertThat(apps.cluster.get(V1ConfigMap.class, "queries").orElseThrow().getData())
                .containsEntry("text", "2");
    }
}
