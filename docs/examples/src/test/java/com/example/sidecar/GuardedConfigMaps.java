package com.example.sidecar;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import java.util.List;

/** A webhook for a kind without a spec, which selects by a label's value and also gets deletions. */
record GuardedConfigMaps(PodUser user) {
    static final AdmissionWebhook<V1ConfigMap> WEBHOOK = AdmissionWebhook.of(
                    Selection.of(V1ConfigMap.class).withLabel("guarded", "always"))
            .watchesMetadata("team")
            .validates(request -> Verdict.allow().denyIf(request.oldSpec().isPresent(), "data", "is frozen"))
            .validatesDeletion(
                    request -> Verdict.allow().denyIf(request.key().name().equals("kept"), "metadata.name", "is kept"));

    private static JsonObject named(String name) {
        return PodUser.parse("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {namespace: default, name: %s, labels: {guarded: always}, finalizers: [example.com/hold]}
                data: {a: b}
                """.formatted(name));
    }

    void create() {
        user.create(named("kept"));
        user.create(named("leaving"));
    }

    void checkRules() {
        var trial = new PodUser(user.client().dryRun());
        for (String edit :
                List.of("data: {a: c}", "data: null", "immutable: true", "metadata: {labels: {team: web}}")) {
            assertThatThrownBy(() -> trial.patch(named("kept"), edit), "%s", edit)
                    .hasMessageContaining("is frozen");
        }
        assertThatThrownBy(() -> user.delete(named("kept"))).hasMessageContaining("is kept");
        user.delete(named("leaving"));
    }

    void checkOutage() {
        assertThatThrownBy(() -> user.delete(named("kept"))).hasMessageContaining("failed calling webhook");
        user.delete(named("leaving"));
        user.patch(named("leaving"), "metadata: {finalizers: null}");
        user.patch(named("kept"), "metadata: {labels: {guarded: never}}");
        user.delete(named("kept"));
    }
}
