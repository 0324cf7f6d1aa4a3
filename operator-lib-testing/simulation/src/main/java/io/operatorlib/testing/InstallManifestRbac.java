package io.operatorlib.testing;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The service account and the RBAC manifests of an operator, as read from its install manifest. A test that runs the
 * operator under them fails when a permission is missing.
 *
 * @param operator the service account
 * @param manifests namespaces, service accounts, roles and role bindings; without CRDs, which the operator applies itself,
 *     and without the Deployment
 */
public record InstallManifestRbac(Caller operator, List<JsonObject> manifests) {
    private static final Set<String> KINDS =
            Set.of("Namespace", "ServiceAccount", "ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding");

    public InstallManifestRbac {
        manifests = List.copyOf(manifests);
    }

    /**
     * Reads an install manifest.
     *
     * @param account the name of the operator's service account, and of the namespace that it is in
     * @param manifest a file of YAML documents
     */
    public static InstallManifestRbac read(String account, Path manifest) {
        try {
            var manifests = new ArrayList<JsonObject>();
            for (JsonObject object : YamlReader.KUBECTL.objects(YamlReader.text(manifest))) {
                if (KINDS.contains(Json.text(object, "kind"))) {
                    manifests.add(object);
                }
            }
            return new InstallManifestRbac(Caller.serviceAccount(account, account), manifests);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + manifest.toAbsolutePath(), e);
        }
    }

    /** A simulated cluster in which the operator has these permissions and no others. */
    public SimCluster cluster(Sim sim) {
        var cluster = SimCluster.in(sim, operator);
        manifests.forEach(cluster::create);
        return cluster;
    }
}
