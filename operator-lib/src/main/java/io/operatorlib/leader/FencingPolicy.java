package io.operatorlib.leader;

import io.operatorlib.internal.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A ValidatingAdmissionPolicy by which the API server itself refuses the writes of an operator's pod that does not hold
 * the Lease. The administrator installs it together with the operator, which needs no permission for it.
 *
 * <p>The policy identifies a pod by the pod name in the token that the kubelet requested for it, so a write needs no
 * extra field. It reads the Lease from a cache of the API server, which lags by some milliseconds. The margin of a
 * {@link LeaderElection} is longer than that.
 *
 * <p><b>Limits.</b> The policy distinguishes pods, not the terms of one pod. If a pod loses the Lease and acquires it
 * again, a request from its earlier term is accepted. While the Lease does not exist, no write is refused.
 *
 * @param election the election whose leader may write; it must name a namespace, and its identity must be the pod's
 *     name, which is the default
 * @param serviceAccount the service account of the operator's pods, as {@code namespace:name}
 * @param rules the resources that only the leader may write
 */
public record FencingPolicy(LeaderElection election, String serviceAccount, List<Rule> rules) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]*[a-z0-9])?");
    private static final Pattern ACCOUNT = Pattern.compile("[-a-z0-9.]+:[-a-z0-9.]+");
    private static final Pattern RESOURCE = Pattern.compile("\\*|[a-z0-9.]+(/(\\*|[a-z]+))?");

    /**
     * Resources of one group.
     *
     * @param group empty for the core group
     * @param resources plural names; a subresource follows after a slash
     */
    public record Rule(String group, List<String> resources) {
        public Rule {
            resources = List.copyOf(resources);
            resources.forEach(resource -> check(RESOURCE, resource, "a resource"));
            if (!group.isEmpty()) {
                check(NAME, group, "a group");
            }
        }
    }

    public FencingPolicy {
        rules = List.copyOf(rules);
        check(NAME, election.name(), "a lease's name");
        check(NAME, election.namespace(), "a lease's namespace");
        check(ACCOUNT, serviceAccount, "a service account");
    }

    private static void check(Pattern pattern, String text, String what) {
        if (!pattern.matcher(text).matches()) {
            throw new IllegalArgumentException("not " + what + ": \"" + text + "\"");
        }
    }

    /** A policy that fences nothing yet. */
    public static FencingPolicy of(LeaderElection election, String serviceAccount) {
        return new FencingPolicy(election, serviceAccount, List.of());
    }

    /** Adds resources that only the leader may write. */
    public FencingPolicy fencing(String group, String... resources) {
        var all = new ArrayList<>(rules);
        all.add(new Rule(group, List.of(resources)));
        return new FencingPolicy(election, serviceAccount, all);
    }

    /**
     * The policy and its binding, as a manifest for {@code kubectl apply}. Both are cluster-scoped, and named
     * {@code <namespace>.<Lease>-fence}.
     */
    public String yaml() {
        // The API server looks for the Lease before it evaluates matchConditions. So parameterNotFoundAction: Deny
        // would refuse the writes of all users before the operator's first start, and after its removal.
        return """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata:
                  name: %1$s
                spec:
                  failurePolicy: Fail
                  paramKind:
                    apiVersion: coordination.k8s.io/v1
                    kind: Lease
                  matchConstraints:
                    resourceRules:
                %2$s
                  matchConditions:
                    - name: of-the-operator
                      expression: request.userInfo.username == "system:serviceaccount:%3$s"
                  variables:
                    - name: holder
                      expression: 'has(params.spec.holderIdentity) ? params.spec.holderIdentity : ""'
                    - name: pod
                      expression: >-
                        "authentication.kubernetes.io/pod-name" in request.userInfo.extra
                        ? request.userInfo.extra["authentication.kubernetes.io/pod-name"][0] : ""
                  validations:
                    - expression: variables.pod != "" && variables.holder.startsWith(variables.pod + "_")
                      messageExpression: '"the lease is held by \\"" + variables.holder + "\\", not by pod \\"" + variables.pod + "\\""'
                      reason: Forbidden
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata:
                  name: %1$s
                spec:
                  policyName: %1$s
                  validationActions: [Deny]
                  paramRef:
                    name: %4$s
                    namespace: %5$s
                    parameterNotFoundAction: Allow
                """.formatted(
                        YamlWriter.text(election.namespace() + "." + election.name() + "-fence"),
                        rules.stream().map(FencingPolicy::formatRule).collect(Collectors.joining("\n")),
                        serviceAccount,
                        YamlWriter.text(election.name()),
                        YamlWriter.text(election.namespace()));
    }

    private static String formatRule(Rule rule) {
        String resources = rule.resources().stream()
                .map(resource -> "\"" + resource + "\"")
                .collect(Collectors.joining(", "));
        return """
                      - apiGroups: ["%s"]
                        apiVersions: ["*"]
                        operations: [CREATE, UPDATE, DELETE]
                        resources: [%s]""".formatted(rule.group(), resources).indent(6).stripTrailing();
    }
}
