package io.operatorlib.crashtest.internal.cli;

import io.operatorlib.crashtest.internal.isolation.Namespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Prerequisites;
import testsupport.Slow;

/** The command on an operator that binds the role {@code edit} without holding it. */
@Slow
class EscalationIT {
    @Test
    void theMissingBindIsNamed(@TempDir Path folder) throws IOException {
        Prerequisites.require(Namespaces.find().isPresent(), "mount and network namespaces");
        Path scenario = ExampleRun.copy(folder, "shipped/crash-test.yaml");
        insertAfter(
                folder.resolve("install.yaml"),
                "resources: [configmaps], verbs: [create, patch]}\n",
                "  - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create, patch]}\n");
        insertAfter(folder.resolve("manager.py"), "fieldManager=gadgets\", child)\n", """
                    send("PATCH", "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings/team?fieldManager=gadgets",
                         {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "metadata": {"name": "team"},
                          "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "edit"}})
                """);

        ExampleRun.of(scenario, List.of("--faults=none"))
                .ends(1, "lacks the permission to bind clusterroles.rbac.authorization.k8s.io edit");
    }

    private static void insertAfter(Path file, String text, String more) throws IOException {
        Files.writeString(file, Files.readString(file).replace(text, text + more));
    }
}
