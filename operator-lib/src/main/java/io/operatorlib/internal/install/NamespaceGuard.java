package io.operatorlib.internal.install;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.KeepAnnotations;
import io.operatorlib.internal.webhook.ConversionReviews;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The admission policy that keeps users' resources out of the Namespace of an install manifest, because deleting the manifest would delete them.
 *
 * <p>Two bindings select that Namespace. One selects it by a label, which stays when a kustomize overlay or a chart gives the Namespace another
 * name. The other selects it by the operator's name, for users who apply the Namespace once and upgrade only the rest. Without the label, the
 * policy knows the manifest's Namespace by an annotation against pruning, so it refuses nothing in a namespace that a user has created.
 */
@SuppressWarnings("InlineFormatString") // the long templates would hide the code that uses them
final class NamespaceGuard {
    private static final String ALLOW = "operatorlib.io/allow-resources";
    private static final String LABEL = "operatorlib.io/namespace-of";

    // matchConstraints and matchResources are atomic, so they spell out their defaults, or another field manager would
    // conflict
    private static final String POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: "%1$s-namespace"}
            spec:
              failurePolicy: Fail
              matchConstraints:
                matchPolicy: Equivalent
                namespaceSelector: {}
                objectSelector: {}
                resourceRules: [%2$s]
              matchConditions:
              - name: not-by-the-operator
                expression: "request.userInfo.username != 'system:serviceaccount:' + request.namespace + ':%1$s'"
              - name: no-conversion-probe
                expression: "!object.metadata.?annotations[?'%3$s'].hasValue()"
              validations:
              - expression: >-
                  !namespaceObject.metadata.?labels[?'%6$s'].hasValue()
                  && !namespaceObject.metadata.?annotations[?'%4$s'].hasValue()
                  || namespaceObject.metadata.?annotations[?'%5$s'].orValue('') == 'true'
                messageExpression: >-
                  "deleting the operator's manifest deletes this namespace with all data in it, so choose another namespace. If you will
                  never do that, run: kubectl annotate namespace " + request.namespace + " %5$s=true"
                reason: Forbidden
            """;

    private static final String RULE =
            "{apiGroups: [\"%s\"], apiVersions: [\"*\"], operations: [CREATE], resources: [\"%s\"], scope: Namespaced}";

    private static final String BINDING = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: "%1$s-%2$s"}
            spec:
              policyName: "%1$s-namespace"
              validationActions: [Deny]
              matchResources:
                matchPolicy: Equivalent
                namespaceSelector: {matchLabels: {%3$s: "%1$s"}}
                objectSelector: {}
            """;

    private NamespaceGuard() {}

    /** The Namespace of the manifest. GitOps tools never delete it. */
    static JsonObject namespaceFor(OperatorDefinition operator) {
        JsonObject namespace = InstallObjects.object("v1", "Namespace", operator.instance());
        Json.object(namespace, "metadata").add("labels", InstallObjects.entry(LABEL, operator.instance()));
        return KeepAnnotations.addTo(namespace);
    }

    /** The policy and its bindings. An operator without a namespaced CRD needs none. */
    static List<JsonObject> objectsFor(OperatorDefinition operator) {
        String rules = operator.crds().stream()
                .map(Crd::kind)
                .filter(Kind::namespaced)
                .map(kind -> RULE.formatted(kind.group(), kind.plural()))
                .collect(Collectors.joining(", "));
        if (rules.isEmpty()) {
            return List.of();
        }
        String name = operator.instance();
        return List.of(
                InstallObjects.tree(
                        POLICY.formatted(name, rules, ConversionReviews.PROBE, KeepAnnotations.FLUX, ALLOW, LABEL)),
                InstallObjects.tree(BINDING.formatted(name, "namespace", "kubernetes.io/metadata.name")),
                InstallObjects.tree(BINDING.formatted(name, "namespace-by-label", LABEL)));
    }
}
