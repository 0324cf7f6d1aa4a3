package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.apiserver.RoleUse;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Compares the roles of the install manifest with the requests of the operator. */
public final class InstalledRoles {
    /** The service account of the installed operator. */
    public static final Caller OPERATOR = Caller.serviceAccount("etcd-operator", "etcd-operator");

    private static final String RBAC = "rbac.authorization.k8s.io";

    /** The kinds that roles consist of, and their namespace. */
    private static final List<KindRef> KINDS = List.of(
            new KindRef("", "v1", "Namespace", "namespaces", false),
            new KindRef(RBAC, "v1", "ClusterRole", "clusterroles", false),
            new KindRef(RBAC, "v1", "ClusterRoleBinding", "clusterrolebindings", false),
            new KindRef(RBAC, "v1", "Role", "roles", true),
            new KindRef(RBAC, "v1", "RoleBinding", "rolebindings", true));

    private InstalledRoles() {}

    /** How the operator used its roles, according to a log of its requests. */
    public static RoleUse use(String manifest, Collection<LoggedRequest> requests) {
        var server = ApiServer.create(new RealScheduler());
        var admin = new KubeClient(server.as(Caller.ADMIN));
        for (Object document : new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(manifest)) {
            JsonObject object = new Gson().toJsonTree(document).getAsJsonObject();
            KINDS.stream()
                    .filter(kind -> kind.kind().equals(object.get("kind").getAsString()))
                    .forEach(kind -> admin.create(kind, namespace(object), object, "server"));
        }
        RoleUse use = server.roleUse(OPERATOR);
        requests.forEach(use::note);
        return use;
    }

    private static String namespace(JsonObject object) {
        var namespace = object.getAsJsonObject("metadata").get("namespace");
        return namespace == null ? "" : namespace.getAsString();
    }

    /** Grants for backups, which the simulation covers. */
    private static final String OF_BACKUPS =
            "(create|delete|patch) (cron)?jobs[.]batch|(create|patch|delete) (serviceaccounts|deployments[.]apps)|update etcd(backups|restores)/finalizers.*";

    /** Grants for renewed certificates, and for those of former members, which the simulation covers. */
    private static final String OF_CERTIFICATES = "(patch|delete) secrets";

    /**
     * The unused grants, without those that are needed only after failures, which the simulation covers: reading an object after
     * the reply to a write was lost, and listing objects if the API server cannot stream lists.
     */
    public static Set<String> unused(RoleUse use) {
        var unused = new TreeSet<>(use.unused());
        unused.removeIf(grant ->
                grant.matches("(get|list) \\S+") || grant.matches(OF_BACKUPS) || grant.matches(OF_CERTIFICATES));
        return unused;
    }

    public static void assertNoneRefused(RoleUse use) {
        assertThat(use.forbidden()).as("refused under the shipped roles").isEmpty();
    }
}
