package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The annotations that keep Argo CD, Flux and Helm from deleting an object, such as a CRD, whose deletion takes the users' resources along. */
public final class KeepAnnotations {
    private static final String ARGO = "argocd.argoproj.io/sync-options";
    private static final String HELM = "helm.sh/resource-policy";

    /** The one for Flux. */
    public static final String FLUX = "kustomize.toolkit.fluxcd.io/prune";

    private KeepAnnotations() {}

    /** Adds them to an object, and returns it. Its further options for Argo CD stay, such as {@code ServerSideApply=true}. */
    public static JsonObject addTo(JsonObject object) {
        JsonObject annotations = Json.object(object, "metadata", "annotations");
        annotations.addProperty(
                ARGO,
                Stream.of((Json.text(annotations, ARGO) + ",Prune=false,Delete=false").split(",", -1))
                        .map(String::strip)
                        .filter(option -> !option.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(",")));
        annotations.addProperty(FLUX, "disabled");
        annotations.addProperty(HELM, "keep");
        Json.object(object, "metadata").add("annotations", annotations);
        return object;
    }

    /** The advice for a CRD that leaves a manifest. It ends with a command on a line of its own. */
    public static String describeProtection(String crd) {
        return "If such a tool has synced it, first run:\n  kubectl annotate --overwrite crd " + crd + " " + ARGO
                + "=Prune=false,Delete=false " + FLUX + "=disabled " + HELM + "=keep";
    }

    /** Tells whether Argo CD and Flux keep an object that has disappeared from their manifests. */
    public static boolean preventPruning(JsonObject object) {
        JsonObject annotations = Json.object(object, "metadata", "annotations");
        return Json.text(annotations, ARGO).contains("Prune=false")
                && Json.text(annotations, FLUX).equals("disabled");
    }
}
