package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.net.URL;
import java.util.function.Predicate;

/** A webhook that can refuse a new pod, or each status of a pod so that it stays pending. */
public final class PodWebhook {
    private static final String URL = "https://" + Marks.MARK + ".invalid/refuse";

    private static final String CONFIGURATION = """
            {"webhooks": [{"name": "refuse.%s.test", "clientConfig": {"url": "%s"}, "sideEffects": "None",
              "admissionReviewVersions": ["v1"], "rules": [
                {"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"], "operations": ["CREATE"]},
                {"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods/status"], "operations": ["UPDATE"]}]}]}""".formatted(Marks.MARK, URL);

    private PodWebhook() {}

    /** @param allows gets the request of an AdmissionReview */
    public static void install(Stage stage, Predicate<JsonObject> allows) {
        stage.cluster.server().webhook(URL, review -> answer(Json.object(Json.parse(review), "request"), allows));
        stage.requireInjected(stage.api.create(
                new ObjectKey("validatingwebhookconfigurations.admissionregistration.k8s.io", "", Marks.MARK),
                Json.parse(CONFIGURATION)));
    }

    private static String answer(JsonObject request, Predicate<JsonObject> allows) {
        return """
                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
                 "response": {"uid": "%s", "allowed": %s}}""".formatted(Json.text(request, "uid"), allows.test(request));
    }
}
