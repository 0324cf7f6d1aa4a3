package io.operatorlib.testing.contract;

import static io.operatorlib.spi.ApiRequest.Method.PATCH;
import static io.operatorlib.spi.ApiRequest.Method.POST;
import static io.operatorlib.spi.ApiRequest.Method.PUT;
import static io.operatorlib.testing.contract.ControlPlane.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which roles and bindings a user may write. Each case has a namespace and an account of its own. */
interface EscalationContract extends ControlPlane {
    String GROUP = "rbac.authorization.k8s.io";
    String RBAC = "/apis/" + GROUP + "/v1/";
    String SECRETS = "{apiGroups: [''], resources: [secrets], verbs: [get, list]}";

    private static String in(String namespace, String rest) {
        return RBAC + "namespaces/" + namespace + "/" + rest;
    }

    private static String object(String kind, String name, String fields) {
        return "{apiVersion: %s/v1, kind: %s, metadata: {name: %s}, %s}".formatted(GROUP, kind, name, fields);
    }

    private static String role(String name, String rules) {
        return object("Role", name, "rules: [" + rules + "]");
    }

    private static String grant(String kind, String role, String namespace, String account) {
        return "roleRef: {apiGroup: %s, kind: %s, name: '%s'}, subjects: [{kind: ServiceAccount, namespace: %s, name: %s}]"
                .formatted(GROUP, kind, role, namespace, account);
    }

    private static String binding(String kind, String role) {
        return object("RoleBinding", role, grant(kind, role, "default", "other"));
    }

    /** An account that may write all roles and bindings, and has some more rules in all namespaces. */
    private KubeApi createWriter(String namespace, String rules) throws InterruptedException {
        String accounts = "/api/v1/namespaces/" + namespace + "/serviceaccounts";
        create("/api/v1/namespaces", "{metadata: {name: " + namespace + "}}");
        create(accounts, "{metadata: {name: writer}}");
        create(
                RBAC + "clusterroles",
                object(
                        "ClusterRole",
                        namespace,
                        "rules: [{apiGroups: [" + GROUP + "], resources: ['*'], verbs: [create, update, patch]}, "
                                + rules + "]"));
        create(
                RBAC + "clusterrolebindings",
                object("ClusterRoleBinding", namespace, grant("ClusterRole", namespace, namespace, "writer")));
        KubeApi writer = connect(Json.text(create(accounts + "/writer/token", "{spec: {}}"), "status", "token"));
        await(
                "the binding is in effect",
                () -> send(writer, POST, in(namespace, "roles"), role("empty", ""))
                                .status()
                        == 201);
        return writer;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            fewer     | resources: [pods], verbs: [get, list]               | resources: [pods], verbs: [get]                     | 201
            more      | resources: [pods], verbs: [get]                     | resources: [pods], verbs: [get, list]               | 403
            wildcard  | resources: ['*'], verbs: ['*']                      | resources: [pods/log], verbs: ['*']                 | 201
            all-verbs | resources: [pods], verbs: [get]                     | resources: [pods], verbs: ['*']                     | 403
            log       | resources: [pods], verbs: [get]                     | resources: [pods/log], verbs: [get]                 | 403
            any-log   | resources: ['*/log'], verbs: [get]                  | resources: [pods/log], verbs: [get]                 | 201
            one-name  | resources: [pods], verbs: [get]                     | resources: [pods], verbs: [get], resourceNames: [a] | 201
            all-names | resources: [pods], verbs: [get], resourceNames: [a] | resources: [pods], verbs: [get]                     | 403
            """)
    default void aRoleGrantsOnlyWhatItsWriterHolds(String namespace, String held, String granted, int status)
            throws Exception {
        KubeApi writer = createWriter(namespace, "{apiGroups: [''], " + held + "}");
        assertThat(send(writer, POST, in(namespace, "roles"), role("r", "{apiGroups: [''], " + granted + "}"))
                        .status())
                .isEqualTo(status);
    }

    @Test
    default void everyWayOfWritingIsRefusedWithTheMissingPermissions() throws Exception {
        KubeApi writer = createWriter("ways", "");
        String roles = in("ways", "roles");
        assertThat(send(writer, POST, roles, role("r", SECRETS)).message()).isEqualTo("""
                roles.rbac.authorization.k8s.io "r" is forbidden: user "system:serviceaccount:ways:writer" \
                (groups=["system:serviceaccounts" "system:serviceaccounts:ways" "system:authenticated"]) \
                is attempting to grant RBAC permissions not currently held:
                {APIGroups:[""], Resources:["secrets"], Verbs:["get" "list"]}""");
        assertThat(List.of(
                        send(writer, ApiRequest.of(POST, roles).with("dryRun", "All"), role("r", SECRETS)),
                        send(writer, POST, roles, role("empty", SECRETS)),
                        send(writer, PUT, roles + "/r", role("r", SECRETS)),
                        send(writer, PATCH, roles + "/r", role("r", SECRETS)),
                        send(writer, PUT, roles + "/empty", role("empty", SECRETS)),
                        send(
                                writer,
                                ApiRequest.of(PATCH, roles + "/empty").with("force", "true"),
                                role("empty", SECRETS)),
                        send(writer, PATCH, roles + "/empty", "{rules: [" + SECRETS + "]}"),
                        send(
                                writer,
                                POST,
                                RBAC + "clusterroles",
                                object("ClusterRole", "r", "rules: [{nonResourceURLs: [/metrics], verbs: [get]}]"))))
                .allMatch(answer -> answer.status() == 403 && answer.message().contains("not currently held"));
        assertThat(get(roles + "/r").status()).isEqualTo(404);
    }

    @Test
    default void ownersAndFinalizersMayChangeButLabelsMayNot() throws Exception {
        KubeApi writer = createWriter("metadata", "");
        String owner = "{apiVersion: v1, kind: Namespace, name: metadata, uid: '"
                + Json.uid(get("/api/v1/namespaces/metadata").body()) + "'}";
        for (String plural : List.of("roles", "rolebindings")) {
            String object = plural.equals("roles") ? role("r", SECRETS) : binding("Role", "r");
            String path = in("metadata", plural + "/r");
            create(in("metadata", plural), object);
            assertThat(Stream.of(
                                    object,
                                    "{metadata: {finalizers: [example.com/keep], ownerReferences: [" + owner + "]}}",
                                    "{metadata: {labels: {a: b}}}")
                            .map(patch -> send(writer, PATCH, path, patch).status()))
                    .containsExactly(200, 200, 403);
            assertThat(send(writer, PUT, path, get(path).body().toString()).status())
                    .isEqualTo(200);
        }
    }

    @Test
    default void bindAndEscalateLiftTheRuleForTheirNames() throws Exception {
        KubeApi writer = createWriter(
                "lifted",
                "{apiGroups: [" + GROUP + "], resources: ['*'], verbs: [bind, escalate], resourceNames: [edit, r]}");
        assertThat(List.of(
                        send(writer, POST, in("lifted", "rolebindings"), binding("ClusterRole", "edit")),
                        send(writer, POST, in("lifted", "rolebindings"), binding("ClusterRole", "cluster-admin")),
                        send(writer, POST, in("lifted", "rolebindings"), binding("Role", "r")),
                        // the path of a POST has no name
                        send(writer, POST, in("lifted", "roles"), role("r", SECRETS)),
                        send(writer, PATCH, in("lifted", "roles/r"), role("r", SECRETS))))
                .map(Answer::status)
                .containsExactly(201, 403, 201, 403, 201);
    }

    @Test
    default void aBindingNeedsItsRole() throws Exception {
        KubeApi writer = createWriter("absent", "");
        String binding = object("RoleBinding", "b", grant("Role", "r", "default", "other"));
        assertThat(List.of(
                        send(writer, POST, in("absent", "rolebindings"), binding),
                        send(writer, PATCH, in("absent", "rolebindings/b"), binding)))
                .map(answer -> answer.status() + " " + answer.message())
                .containsOnly("404 rolebindings." + GROUP + " \"r\" not found");
        assertThat(send(writer, POST, in("absent", "rolebindings"), binding("ClusterRole", "unknown"))
                        .status())
                .isEqualTo(statusOfBindingAnUnknownClusterRole());
    }

    /** The known difference: our server assumes that a real cluster has the role. */
    default int statusOfBindingAnUnknownClusterRole() {
        return 201;
    }

    @Test
    default void anAggregationRuleNeedsAllPermissions() throws Exception {
        String role = object("ClusterRole", "sum", "aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}");
        assertThat(send(createWriter("aggregation", ""), POST, RBAC + "clusterroles", role)
                        .message())
                .endsWith("must have cluster-admin privileges to use the aggregationRule");
    }

    @Test
    default void anEditorBindsViewAndEditInItsNamespaceOnly() throws Exception {
        KubeApi writer = createWriter("editor", "");
        String bindings = in("editor", "rolebindings");
        assertThat(send(writer, POST, bindings, binding("ClusterRole", "view")).status())
                .isEqualTo(403);
        create(bindings, object("RoleBinding", "own", grant("ClusterRole", "edit", "editor", "writer")));

        assertThat(List.of(
                        send(writer, POST, bindings, binding("ClusterRole", "view")),
                        send(writer, POST, bindings, binding("ClusterRole", "edit")),
                        send(writer, POST, bindings, binding("ClusterRole", "admin")),
                        send(writer, POST, in("default", "rolebindings"), binding("ClusterRole", "view")),
                        send(
                                writer,
                                POST,
                                RBAC + "clusterrolebindings",
                                object("ClusterRoleBinding", "b", grant("ClusterRole", "view", "default", "other")))))
                .map(Answer::status)
                .containsExactly(201, 201, 403, 403, 403);
    }
}
