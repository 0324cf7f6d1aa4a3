package io.operatorlib.testing.apiserver;

import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.store.Store;
import io.operatorlib.testing.apiserver.internal.store.Stored;
import io.operatorlib.testing.apiserver.internal.verbs.Rbac;
import io.operatorlib.testing.apiserver.internal.verbs.Rbac.Attributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Records which permissions of its roles a caller used, and which requests were forbidden. Tests use it to show that an
 * operator's role grants what is needed and no more.
 *
 * <p>A permission is one verb on one resource of one rule. Permissions that the caller has through a group are not
 * counted. Thread-safe.
 */
public final class RoleUse {
    private final Store store;
    private final Rbac rbac;
    private final Caller caller;
    private final Caller alone;
    private final Set<Attributes> granted = ConcurrentHashMap.newKeySet();
    private final Map<String, Set<String>> tried = new ConcurrentHashMap<>(); // the verbs, by resource
    private final List<LoggedRequest> forbidden = new CopyOnWriteArrayList<>();

    RoleUse(Store store, Rbac rbac, Caller caller) {
        this.store = store;
        this.caller = caller;
        this.rbac = rbac;
        this.alone = new Caller(caller.name(), List.of());
    }

    /** Records a request, which may come from another server's log. Requests of other callers are ignored. */
    public void note(LoggedRequest request) {
        if (!request.caller().equals(alone.name())) {
            return;
        }
        verbs(request.qualifiedResource()).add(request.verb());
        if (request.status() == 403 && !isRefusedByNamespace(request)) {
            forbidden.add(request);
            return;
        }
        use(request, request.verb());
        if (request.verb().equals("patch") && request.status() == 201) {
            use(request, "create"); // an apply that creates the object needs both permissions
        }
    }

    /** Whether the roles allow a write, but its namespace is being deleted. That refusal has the status 403, too. */
    private boolean isRefusedByNamespace(LoggedRequest request) {
        Stored namespace = store.get("namespaces", request.namespace());
        return namespace != null
                && Meta.terminating(namespace.json())
                && rbac.allows(caller, toAttributes(request, request.verb()));
    }

    private void use(LoggedRequest request, String verb) {
        granted.add(toAttributes(request, verb));
    }

    private static Attributes toAttributes(LoggedRequest request, String verb) {
        String name = verb.equals("create") ? "" : request.name();
        String resource =
                request.subresource().isEmpty() ? request.resource() : request.resource() + "/" + request.subresource();
        return new Attributes(verb, request.group(), resource, request.namespace(), name, "");
    }

    /**
     * The forbidden requests, in order. A watch does not count if the caller reads the objects of its kind only one by one: that is
     * how {@code Controller.reads} finds out that it has to poll. Nor does a write of a core Event that the caller may
     * send to {@code events.k8s.io} instead, as the library then does. Nor does a creation in a namespace that is being deleted.
     */
    public List<LoggedRequest> forbidden() {
        return forbidden.stream().filter(request -> !isDispensable(request)).toList();
    }

    private boolean isDispensable(LoggedRequest request) {
        if (request.mutating() && request.qualifiedResource().equals("events")) {
            return rbac.allows(
                    alone, new Attributes(request.verb(), "events.k8s.io", "events", request.namespace(), "", ""));
        }
        if (!request.verb().equals("watch") || !request.name().isEmpty()) {
            return false;
        }
        Set<String> verbs = verbs(request.qualifiedResource());
        return verbs.contains("get") && !verbs.contains("list");
    }

    private Set<String> verbs(String qualifiedResource) {
        return tried.computeIfAbsent(qualifiedResource, _ -> ConcurrentHashMap.newKeySet());
    }

    /** The permissions that no request used, for example {@code delete pods}, sorted. */
    public Set<String> unused() {
        var unused = new TreeSet<String>();
        for (JsonObject grant : grants()) {
            if (granted.stream().noneMatch(used -> Rbac.covers(grant, used))) {
                unused.add(words(grant));
            }
        }
        return unused;
    }

    private List<JsonObject> grants() {
        var grants = new ArrayList<JsonObject>();
        for (JsonObject rule : rbac.rules(alone)) {
            for (String group : JsonValues.strings(rule, "apiGroups")) {
                for (String resource : JsonValues.strings(rule, "resources")) {
                    for (String verb : JsonValues.strings(rule, "verbs")) {
                        grants.add(grant(rule, verb, group, resource));
                    }
                }
            }
        }
        return grants;
    }

    private static JsonObject grant(JsonObject rule, String verb, String group, String resource) {
        JsonObject grant = JsonValues.shallow(rule);
        grant.add("verbs", JsonValues.arrayOf(List.of(verb)));
        grant.add("apiGroups", JsonValues.arrayOf(List.of(group)));
        grant.add("resources", JsonValues.arrayOf(List.of(resource)));
        return grant;
    }

    private static String words(JsonObject grant) {
        String group = JsonValues.strings(grant, "apiGroups").get(0);
        String names = String.join(",", JsonValues.strings(grant, "resourceNames"));
        return JsonValues.strings(grant, "verbs").get(0) + " "
                + JsonValues.strings(grant, "resources").get(0) + (group.isEmpty() ? "" : "." + group)
                + (names.isEmpty() ? "" : " " + names);
    }
}
