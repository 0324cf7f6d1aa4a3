package io.operatorlib.testing.internal.trials.workloads;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.Marks;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * A mutating webhook that injects a sidecar as the first container of new pods and of the pod templates of workloads.
 *
 * <p><b>Limits.</b> Pods that run to an end get none: such a sidecar would keep them from ending, whatever the operator does.
 */
public final class SidecarWebhook {

    private static final String URL = "https://" + Marks.MARK + ".invalid/inject";
    private static final String NAME = Marks.MARK + "-proxy";

    private static final String CONFIGURATION = """
            {"webhooks": [{"name": "inject.%s.test", "clientConfig": {"url": "%s"}, "sideEffects": "None",
              "admissionReviewVersions": ["v1"], "rules": [
                {"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"], "operations": ["CREATE"]},
                {"apiGroups": ["apps"], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE"],
                 "resources": ["deployments", "statefulsets", "daemonsets"]}]}]}""".formatted(Marks.MARK, URL);

    private final Stage stage;
    private boolean injected;

    private SidecarWebhook(Stage stage) {
        this.stage = stage;
    }

    /** One run, if the scenario has pods or pod templates. */
    public static List<Trial> trials(Survey survey) {
        return survey.runsPods()
                ? List.of(new Trial(
                        "a webhook injects a sidecar as the first container",
                        stage -> new SidecarWebhook(stage).play()))
                : List.of();
    }

    private void play() {
        stage.cluster.server().webhook(URL, this::answer);
        stage.requireInjected(stage.api.create(
                new ObjectKey("mutatingwebhookconfigurations.admissionregistration.k8s.io", "", Marks.MARK),
                Json.parse(CONFIGURATION)));
        stage.history.listen(this::check);
        stage.playAndCompare(() -> {});
        stage.requireInjected(injected);
    }

    private String answer(String review) {
        JsonObject request = Json.object(Json.parse(review), "request");
        boolean pod = Json.text(request, "resource", "resource").equals("pods");
        JsonObject object = Json.object(request, "object");
        JsonObject spec = pod ? Json.object(object, "spec") : Json.object(object, "spec", "template", "spec");
        var response = new JsonObject();
        response.addProperty("uid", Json.text(request, "uid"));
        response.addProperty("allowed", true);
        boolean wanted = !pod || Survey.keepsPodsRunning("pods", object);
        if (wanted
                && Json.objects(spec, "containers").stream()
                        .noneMatch(container -> Json.text(container, "name").equals(NAME))) {
            injected = true;
            String patch = """
                    [{"op": "add", "path": "%s/spec/containers/0", "value": {"name": "%s", "image": "%s"}}]""".formatted(pod ? "" : "/spec/template", NAME, Marks.SIDECAR_IMAGE);
            response.addProperty("patchType", "JSONPatch");
            response.addProperty("patch", Base64.getEncoder().encodeToString(patch.getBytes(StandardCharsets.UTF_8)));
        }
        return "{\"apiVersion\": \"admission.k8s.io/v1\", \"kind\": \"AdmissionReview\", \"response\": " + response
                + "}";
    }

    /** The sidecar's image must not show up anywhere but in the sidecar. */
    private void check(History.Change change) {
        JsonObject after = change.after();
        if (change.byOperator()
                && after != null
                && Marks.removedFrom(after.toString()).contains(Marks.SIDECAR_IMAGE)) {
            stage.violated("the operator took the sidecar for its own container: it wrote the image "
                    + Marks.SIDECAR_IMAGE + " to " + change.id() + "\nadvice: find containers by their names");
        }
    }
}
