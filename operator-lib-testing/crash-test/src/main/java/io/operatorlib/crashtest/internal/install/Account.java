package io.operatorlib.crashtest.internal.install;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.scenario.Installation;
import io.operatorlib.crashtest.internal.scenario.Manifest;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.internal.yaml.YamlWriter;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.testing.apiserver.Call;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/** The operator's ServiceAccount, and the permissions that it lacks. Thread-safe. */
public final class Account {
    /** Longer than any run. */
    private static final Duration TOKEN_LIFETIME = Duration.ofDays(30);

    private static final String TOKEN_USER = "service-account";
    private static final String RBAC = "rbac.authorization.k8s.io";

    private final ClusterClient cluster;
    private final Installation installation;
    private final ResourceKey key;
    private final Set<String> missing = new ConcurrentSkipListSet<>();
    private volatile boolean writesNewerEvents;

    public Account(ClusterClient cluster, Installation installation) {
        this.cluster = cluster;
        this.installation = installation;
        this.key = installation.account();
    }

    /** Creates the account if necessary, and returns a token. */
    public String token() {
        return installation.operator() == null ? administratorToken() : requestToken(key);
    }

    /** The same for an account that may do everything. */
    public String administratorToken() {
        ResourceKey administrator = Installation.ADMINISTRATOR;
        cluster.ensure(Json.parse("""
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
                 "metadata": {"name": "%2$s"},
                 "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"},
                 "subjects": [{"kind": "ServiceAccount", "namespace": "%1$s", "name": "%2$s"}]}
                """.formatted(administrator.namespace(), administrator.name())));
        return requestToken(administrator);
    }

    private String requestToken(ResourceKey account) {
        cluster.ensure(Manifest.object("v1", "Namespace", new ResourceKey("", account.namespace())));
        cluster.ensure(Manifest.object("v1", "ServiceAccount", account));
        String path = "/api/v1/namespaces/" + account.namespace() + "/serviceaccounts/" + account.name() + "/token";
        return Json.text(ask(path, Map.of("expirationSeconds", TOKEN_LIFETIME.toSeconds())), "token");
    }

    /**
     * Lets the context of a kubeconfig use a token, as a pod does. Without Bouncy Castle, fabric8 6.8 cannot read the key of a
     * client certificate. The first user stays, for scripts that take the certificate from the file.
     */
    public static String useToken(String kubeconfig, String token) {
        JsonObject config = YamlReader.KUBECTL.first(kubeconfig).orElseThrow().getAsJsonObject();
        config.getAsJsonArray("users")
                .add(new Gson().toJsonTree(Map.of("name", TOKEN_USER, "user", Map.of("token", token))));
        Json.object(Json.objects(config, "contexts").get(0), "context").addProperty("user", TOKEN_USER);
        return YamlWriter.of(config);
    }

    /** Notes the reply to a request of the operator. Admission also answers 403, so the authorizer is asked. */
    public void observe(Call call, int status) {
        if (status != 403 && describe(call).equals("create events.events.k8s.io")) {
            writesNewerEvents = true;
        }
        if (status == 403 && !missing.contains(describe(call)) && !allows(call)) {
            missing.add(describe(call));
        } else if (status == 403 && call.group().equals(RBAC) && !missing.contains(describe(call))) {
            noteEscalation(call);
        }
    }

    /** Notes a role or a binding that an administrator could have written. The proxy keeps no replies, so a dry run asks. */
    private void noteEscalation(Call call) {
        if (!Set.of("create", "update", "patch").contains(call.verb())) {
            return;
        }
        JsonObject object;
        try {
            object = cluster.sendWithRetries(call.request().with("dryRun", "All"));
        } catch (ApiException _) {
            return; // refused for another reason, such as a namespace that is being deleted
        }
        boolean binding = object.has("roleRef");
        String plural = binding ? KindRef.pluralOf(Json.text(object, "roleRef", "kind")) : call.resource();
        String name = binding ? Json.text(object, "roleRef", "name") : call.name();
        var exemption =
                new Call(binding ? "bind" : "escalate", RBAC, "v1", plural, "", call.namespace(), name, call.request());
        var creation =
                new Call("create", RBAC, "v1", call.resource(), "", call.namespace(), call.name(), call.request());
        if (Json.resourceVersion(object).isEmpty() && !allows(creation)) {
            missing.add(describe(creation)); // an apply that creates the object needs it too
        } else if (!allows(exemption)) {
            missing.add((describe(exemption) + " " + name).strip());
        }
    }

    /** For example {@code list secrets} and {@code update deployments.apps/status}. */
    public Set<String> missingPermissions() {
        var all = new TreeSet<>(missing);
        if (writesNewerEvents) {
            // operator-lib tries the core API first, and does not need it
            all.removeAll(Set.of("create events", "patch events"));
        }
        return all;
    }

    /** Names a request by the permission that it needs. */
    public static String describe(Call call) {
        return call.verb() + " "
                + (call.resource().isEmpty() ? call.request().path() : call.resource())
                + (call.group().isEmpty() ? "" : "." + call.group())
                + (call.subresource().isEmpty() ? "" : "/" + call.subresource());
    }

    private boolean allows(Call call) {
        var spec = new HashMap<String, Object>();
        spec.put("user", "system:serviceaccount:" + key.namespace() + ":" + key.name());
        spec.put(
                "groups",
                List.of("system:authenticated", "system:serviceaccounts", "system:serviceaccounts:" + key.namespace()));
        if (call.resource().isEmpty()) {
            spec.put(
                    "nonResourceAttributes",
                    Map.of("verb", call.verb(), "path", call.request().path()));
        } else {
            spec.put(
                    "resourceAttributes",
                    Map.of(
                            "verb", call.verb(),
                            "group", call.group(),
                            "resource", call.resource(),
                            "subresource", call.subresource(),
                            "namespace", call.namespace(),
                            "name", call.name()));
        }
        return Json.flag(ask("/apis/authorization.k8s.io/v1/subjectaccessreviews", spec), "allowed");
    }

    private JsonObject ask(String path, Map<String, Object> spec) {
        var request =
                ApiRequest.of(Method.POST, path).withBody("application/json", new Gson().toJson(Map.of("spec", spec)));
        return Json.object(cluster.sendWithRetries(request), "status");
    }
}
