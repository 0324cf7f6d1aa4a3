package io.operatorlib.internal.install;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.schema.KeepAnnotations;
import io.operatorlib.internal.webhook.ConversionReviews;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The admission policy that keeps users' resources out of the Namespace of an install manifest, because deleting the manifest would delete them.
 *
 * <p>It knows the manifest's Namespace by an annotation against pruning. So it refuses nothing if a user has created the namespace, and applies
 * only the rest of the manifest.
 */
@SuppressWarnings("InlineFormatString") // the long templates would hide the code that uses them
final class NamespaceGuard {
    private static final String ALLOW = "operatorlib.io/allow-resources";

    // matchConstraints is atomic, so it spells out its defaults, or another field manager would conflict
    private static final String POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: "%1$s-namespace"}
            spec:
              failurePolicy: Fail
              matchConstraints:
                matchPolicy: Equivalent
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "%1$s"}}
                objectSelector: {}
                resourceRules: [%2$s]
              matchConditions:
              - name: not-by-the-operator
                expression: "request.userInfo.username != 'system:serviceaccount:%1$s:%1$s'"
              - name: no-conversion-probe
                expression: "!object.metadata.?annotations[?'%3$s'].hasValue()"
              validations:
              - expression: >-
                  !namespaceObject.metadata.?annotations[?'%4$s'].hasValue()
                  || namespaceObject.metadata.?annotations[?'%5$s'].orValue('') == 'true'
                message: >-
                  deleting the operator's manifest deletes this namespace with all data in it, so choose another namespace. If you will
                  never do that, run: kubectl annotate namespace %1$s %5$s=true
                reason: Forbidden
            """;

    private static final String RULE =
            "{apiGroups: [\"%s\"], apiVersions: [\"*\"], operations: [CREATE], resources: [\"%s\"], scope: Namespaced}";

    private static final String BINDING = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: "%1$s-namespace"}
            spec: {policyName: "%1$s-namespace", validationActions: [Deny]}
            """;

    private NamespaceGuard() {}

    /** The policy and its binding, for the namespace that has the operator's name. An operator without a namespaced CRD needs none. */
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
                        POLICY.formatted(name, rules, ConversionReviews.PROBE, KeepAnnotations.FLUX, ALLOW)),
                InstallObjects.tree(BINDING.formatted(name)));
    }
}
