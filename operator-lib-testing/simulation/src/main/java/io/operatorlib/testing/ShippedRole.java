package io.operatorlib.testing;

import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.Caller;
import java.nio.file.Path;
import java.util.List;

/**
 * The earlier name of {@link InstallManifestRbac}.
 *
 * @deprecated use {@link InstallManifestRbac}
 */
@Deprecated(since = "0.1.0")
public record ShippedRole(Caller operator, List<JsonObject> manifests) {
    public ShippedRole {
        manifests = List.copyOf(manifests);
    }

    /** The same as {@link InstallManifestRbac#read}. */
    public static ShippedRole read(String account, Path manifest) {
        var rbac = InstallManifestRbac.read(account, manifest);
        return new ShippedRole(rbac.operator(), rbac.manifests());
    }

    /** The same as {@link InstallManifestRbac#cluster}. */
    public SimCluster cluster(Sim sim) {
        return new InstallManifestRbac(operator, manifests).cluster(sim);
    }
}
