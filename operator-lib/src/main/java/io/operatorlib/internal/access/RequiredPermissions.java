package io.operatorlib.internal.access;

import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Selection;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.access.RequiredPermission.Need;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.engine.observe.ReferencedObjects;
import io.operatorlib.internal.kube.KindRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The permissions that an operator needs, derived from its CRDs and controllers. */
public final class RequiredPermissions {
    private static final List<String> READ = List.of("get", "list", "watch");
    private static final List<String> WRITE = List.of("create", "patch", "delete");
    private static final KindRef CRDS =
            new KindRef("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", false);
    private static final KindRef EVENTS = new KindRef("events.k8s.io", "v1", "Event", "events", true);

    private static final KindRef SECRETS = new KindRef("", "v1", "Secret", "secrets", true);

    private static final KindRef SLICES =
            new KindRef("discovery.k8s.io", "v1", "EndpointSlice", "endpointslices", true);

    private static final KindRef LEASES = new KindRef("coordination.k8s.io", "v1", "Lease", "leases", true);

    // by resource and verb, so that a permission that is always needed stays so
    private final Map<List<String>, RequiredPermission> all = new LinkedHashMap<>();

    /** The permissions of an operator. */
    public static RequiredPermissions of(List<Crd> crds, CrdPolicy policy, List<Controller<?, ?>> controllers) {
        var permissions = new RequiredPermissions();
        crds.forEach(crd -> permissions.add(crd, policy));
        controllers.forEach(permissions::add);
        permissions.add(EVENTS, "", "", Need.ALWAYS, List.of("create", "patch"));
        return permissions;
    }

    private RequiredPermissions() {}

    /** Adds the permissions for leader election. */
    public RequiredPermissions electing(String lease) {
        add(LEASES, "", "", Need.ALWAYS, List.of("create"));
        add(LEASES, "", lease, Need.ALWAYS, List.of("get", "update", "watch"));
        return this;
    }

    /**
     * Adds the permissions of a conversion webhook: to use its Secret, to create an object of each version as a dry
     * run, and to list the pods behind its Service.
     */
    public RequiredPermissions converting(ConversionServer server) {
        if (server.certificatesFromElsewhere()) {
            add(SECRETS, "", server.secret(), Need.ALWAYS, List.of("get"));
        } else {
            add(SECRETS, "", "", Need.ALWAYS, List.of("create"));
            add(SECRETS, "", server.secret(), Need.ALWAYS, List.of("get", "update"));
        }
        if (!server.service().isEmpty() && !server.conversions().isEmpty()) {
            add(SLICES, "", "", Need.ALWAYS, List.of("list"));
        }
        server.conversions()
                .forEach(conversion -> add(KindRef.of(conversion.hub()), "", "", Need.ALWAYS, List.of("create")));
        return this;
    }

    /** Adds verbs that are always needed, for the object with this name; with an empty name, for all objects. */
    public void require(KindRef kind, String object, List<String> verbs) {
        add(kind, "", object, Need.ALWAYS, verbs);
    }

    /** The permissions with this need. */
    public List<RequiredPermission> of(Need need) {
        return all.values().stream()
                .filter(permission -> permission.need() == need)
                .toList();
    }

    private void add(Crd crd, CrdPolicy policy) {
        add(CRDS, "", crd.name(), Need.ALWAYS, List.of("get", "watch"));
        if (policy != CrdPolicy.APPLY) {
            return;
        }
        add(CRDS, "", "", Need.ALWAYS, List.of("create"));
        add(CRDS, "", crd.name(), Need.ALWAYS, List.of("patch"));
        if (crd.versions().size() > 1) {
            // for storage migration
            add(CRDS, "/status", crd.name(), Need.ALWAYS, List.of("patch"));
            add(KindRef.of(crd.kind()), "", "", Need.ALWAYS, List.of("list", "patch"));
        }
    }

    private void add(Controller<?, ?> controller) {
        Kind<?, ?> kind = controller.kind();
        KindRef primary = KindRef.of(kind);
        add(primary, "", "", Need.ALWAYS, READ);
        if (kind.status() != Void.class) {
            add(primary, "/status", "", Need.ALWAYS, List.of("patch"));
        }
        if (!controller.finalizers().isEmpty()) {
            add(primary, "", "", Need.ALWAYS, List.of("patch"));
        }
        if (!controller.owned().isEmpty()) {
            // an owner reference with blockOwnerDeletion requires the permission to update the finalizers of the owner
            add(primary, "/finalizers", "", Need.ALWAYS, List.of("update"));
        }
        controller.owned().forEach(this::addWatched);
        controller.watched().forEach(watched -> addWatched(watched.selection()));
        controller.observations().forEach(observation -> {
            if (DeprecatedTypes.sourceOf(observation) instanceof ReferencedObjects<?, ?, ?, ?> objects) {
                add(objects.kind(), "", "", Need.ALWAYS, List.of("get"));
            }
        });
    }

    /** A controller that watches objects of one name only needs no permission to read others. */
    private void addWatched(Selection<?, ?> selection) {
        KindRef kind = KindRef.of(selection);
        add(kind, "", selection.fields().getOrDefault("metadata.name", ""), Need.ALWAYS, READ);
        add(kind, "", "", Need.IF_PLANNED, WRITE);
    }

    private void add(KindRef kind, String subresource, String object, Need need, List<String> verbs) {
        for (String verb : verbs) {
            String resource = kind.plural() + subresource;
            all.merge(
                    List.of(kind.group(), resource, object, verb),
                    new RequiredPermission(kind.group(), resource, object, verb, kind.namespaced(), need),
                    (a, b) -> a.need() == Need.ALWAYS ? a : b);
        }
    }
}
