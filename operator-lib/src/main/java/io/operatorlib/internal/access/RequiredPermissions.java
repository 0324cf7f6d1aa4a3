package io.operatorlib.internal.access;

import static io.operatorlib.admission.AdmissionInternals.settingsOf;

import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Kind;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.access.RequiredPermission.Need;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredMembers.FormerClaims;
import io.operatorlib.internal.declarations.Watch;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.UnreadyAddresses;
import io.operatorlib.leader.LeaderElection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The permissions that an operator needs, derived from its CRDs and controllers. */
public final class RequiredPermissions {
    private static final List<String> READ = List.of("get", "list", "watch");
    private static final List<String> WRITE = List.of("create", "patch", "delete");
    private static final KindRef EVENTS = new KindRef("events.k8s.io", "v1", "Event", "events", true);

    private static final KindRef CORE_EVENTS = new KindRef("", "v1", "Event", "events", true);
    private static final KindRef SECRETS = new KindRef("", "v1", "Secret", "secrets", true);

    private static final KindRef SLICES =
            new KindRef("discovery.k8s.io", "v1", "EndpointSlice", "endpointslices", true);

    private static final KindRef LEASES = new KindRef("coordination.k8s.io", "v1", "Lease", "leases", true);

    // by resource, verb and namespace, so that a permission that is always needed stays so
    private final Map<List<?>, RequiredPermission> all = new LinkedHashMap<>();
    private final List<String> crdNames;

    /** The permissions of an operator. */
    public static RequiredPermissions of(List<Crd> crds, CrdPolicy policy, List<Declarations<?, ?>> controllers) {
        var permissions = new RequiredPermissions(crds);
        crds.forEach(crd -> permissions.add(crd, policy));
        controllers.forEach(permissions::add);
        permissions.add(EVENTS, "", "", Need.ALWAYS, List.of("create", "patch"));
        // optional: without it, kubectl cannot sort the Events by time
        permissions.add(CORE_EVENTS, "", "", Need.IF_PLANNED, List.of("create", "patch"));
        return permissions;
    }

    private RequiredPermissions(List<Crd> crds) {
        this.crdNames = crds.stream().map(Crd::name).toList();
    }

    private static String crdName(Kind<?, ?> kind) {
        return kind.plural() + "." + kind.group();
    }

    /** Adds the permissions for a leader election whose namespace is set. */
    public void electing(LeaderElection election) {
        String namespace = election.namespace();
        addIn(namespace, LEASES, "", Need.AT_TIMES, List.of("create"));
        addIn(namespace, LEASES, election.name(), Need.ALWAYS, List.of("get", "update"));
        addIn(namespace, LEASES, election.name(), Need.AT_TIMES, List.of("watch"));
    }

    /** Adds the permissions of a shard. They name no Lease: it reads those of the other shards, and all share their roles. */
    public void sharding(String namespace, List<Declarations<?, ?>> controllers) {
        addIn(namespace, LEASES, "", Need.AT_TIMES, List.of("create", "watch"));
        addIn(namespace, LEASES, "", Need.ALWAYS, List.of("get", "update"));
        controllers.forEach(controller -> add(KindRef.of(controller.kind()), "", "", Need.ALWAYS, List.of("patch")));
    }

    /**
     * Adds the permissions of a webhook server whose namespace is set: to use its Secret, to create an object of each version as
     * a dry run, and to list the pods behind its Service.
     */
    public void serving(ConversionServer server) {
        if (server.certificateFolder().isPresent()) {
            return;
        }
        String namespace = server.namespace();
        if (server.certificatesFromElsewhere()) {
            addIn(namespace, SECRETS, server.secret(), Need.ALWAYS, List.of("get"));
        } else {
            addIn(namespace, SECRETS, "", Need.AT_TIMES, List.of("create"));
            addIn(namespace, SECRETS, server.secret(), Need.ALWAYS, List.of("get", "update"));
        }
        if (!server.service().isEmpty() && !server.conversions().isEmpty()) {
            addIn(namespace, SLICES, "", Need.AT_TIMES, List.of("list"));
        }
        for (Conversion<?, ?> conversion : server.conversions()) {
            addIn(namespace, KindRef.of(conversion.hub()), "", Need.ALWAYS, List.of("create"));
            if (crdNames.contains(crdName(conversion.hub()))) {
                // the server writes its CA bundle under every policy
                add(CrdManifest.KIND, "", crdName(conversion.hub()), Need.AT_TIMES, List.of("patch"));
            }
        }
    }

    /** Adds the permissions of {@link UnreadyAddresses}. An operator whose Service always publishes them does without. */
    public void publishingUnreadyAddresses(ConversionServer server) {
        addIn(server.namespace(), UnreadyAddresses.SERVICES, server.service(), Need.AT_TIMES, List.of("get", "patch"));
    }

    /** The permission that does as well as this one: Events are written to the core API wherever that is allowed. */
    static Optional<RequiredPermission> findSubstitute(RequiredPermission permission) {
        return permission.group().equals(EVENTS.group())
                ? Optional.of(new RequiredPermission(
                        CORE_EVENTS.group(),
                        permission.resource(),
                        permission.object(),
                        permission.verb(),
                        permission.namespace(),
                        permission.need()))
                : Optional.empty();
    }

    /** Adds the permissions of admission webhooks: for their lookups, and for the two configurations with this name. */
    public void admitting(String name, List<AdmissionWebhook<?>> webhooks, boolean managedElsewhere) {
        if (!webhooks.isEmpty() && !managedElsewhere) {
            for (AdmissionPhase phase : AdmissionPhase.values()) {
                require(phase.kind(), name, List.of("get", "create", "patch"));
            }
        }
        for (AdmissionWebhook<?> webhook : webhooks) {
            settingsOf(webhook)
                    .lookups()
                    .forEach(lookup -> require(KindRef.of(lookup.selection()), "", List.of("get")));
        }
    }

    /** Adds what an operator that watches only some namespaces needs outside of them. */
    public void outsideOfWatchedNamespaces(List<Crd> crds, CrdPolicy policy, List<Declarations<?, ?>> controllers) {
        if (controllers.stream().anyMatch(controller -> !controller.kind().namespaced())) {
            // the Events about cluster-scoped objects
            addIn("default", EVENTS, "", Need.AT_TIMES, List.of("create", "patch"));
            addIn("default", CORE_EVENTS, "", Need.IF_PLANNED, List.of("create", "patch"));
        }
        for (Crd crd : crds) {
            if (crd.migratesStorage(policy)) {
                addIn("", KindRef.of(crd.kind()), "", Need.MIGRATION, List.of("list", "patch"));
            }
        }
    }

    /** Adds verbs that are always needed, for the object with this name; with an empty name, for all objects. */
    public void require(KindRef kind, String object, List<String> verbs) {
        add(kind, "", object, Need.ALWAYS, verbs);
    }

    /** Adds verbs that the operator's author has declared. A subresource begins with a slash. */
    public void declare(KindRef kind, String subresource, Need need, List<String> verbs) {
        add(kind, subresource, "", need, verbs);
    }

    /** The permissions with one of these needs. */
    public List<RequiredPermission> of(Need... needs) {
        return all.values().stream()
                .filter(permission -> List.of(needs).contains(permission.need()))
                .toList();
    }

    private static String objectOf(Selection<?, ?> selection) {
        return selection.fields().getOrDefault("metadata.name", "");
    }

    private void add(Crd crd, CrdPolicy policy) {
        add(CrdManifest.KIND, "", crd.name(), Need.ALWAYS, List.of("get", "watch"));
        if (policy == CrdPolicy.APPLY) {
            add(CrdManifest.KIND, "", "", Need.ALWAYS, List.of("create"));
        }
        if (policy == CrdPolicy.APPLY || crd.migratesStorage(policy)) {
            add(CrdManifest.KIND, "", crd.name(), Need.ALWAYS, List.of("patch"));
        }
        if (crd.migratesStorage(policy)) {
            add(CrdManifest.KIND, "/status", crd.name(), Need.ALWAYS, List.of("patch"));
            add(KindRef.of(crd.kind()), "", "", Need.ALWAYS, List.of("list", "patch"));
        }
    }

    private void add(Declarations<?, ?> controller) {
        Kind<?, ?> kind = controller.kind();
        KindRef primary = KindRef.of(kind);
        add(primary, "", "", Need.ALWAYS, READ);
        if (kind.status() != Void.class) {
            add(primary, "/status", "", Need.ALWAYS, List.of("patch"));
        }
        if (!controller.finalizers().isEmpty()) {
            add(primary, "", "", Need.ALWAYS, List.of("patch"));
        } else if (crdNames.contains(crdName(kind))) {
            // plans keep annotations on their resource; on the kinds of others, that has to be declared
            add(primary, "", "", Need.IF_PLANNED, List.of("patch"));
        }
        if (!controller.owned().isEmpty()) {
            // an owner reference with blockOwnerDeletion requires the permission to update the finalizers of the owner
            add(primary, "/finalizers", "", Need.ALWAYS, List.of("update"));
        }
        for (Selection<?, ?> owned : controller.owned()) {
            addWatched(owned);
            add(KindRef.of(owned), "", "", Need.IF_PLANNED, WRITE);
        }
        addForRollouts(controller);
        addForGeneratedSecrets(controller);
        if (!controller.secretNeeds().isEmpty()) {
            add(SECRETS, "", "", Need.ALWAYS, List.of("patch"));
        }
        for (Watch<?, ?, ?, ?> watch : controller.watches()) {
            addWatched(watch.selection());
        }
        controller.requestedKinds().forEach(requested -> add(requested, "", "", Need.ALWAYS, List.of("get")));
    }

    /** Whether a reconciler uses rollouts is not known. These controllers are those for which counters can mislead most. */
    private void addForRollouts(Declarations<?, ?> controller) {
        Predicate<Class<?>> owns = type ->
                controller.owned().stream().anyMatch(owned -> owned.seenAs().equals(type));
        KindRef pods = BuiltInKinds.of(V1Pod.class);
        if (owns.test(V1StatefulSet.class)) {
            add(pods, "", "", Need.IF_PLANNED, List.of("get", "list", "patch"));
            KindRef claims = BuiltInKinds.of(V1PersistentVolumeClaim.class);
            add(claims, "", "", Need.IF_PLANNED, List.of("get", "patch"));
            if (controller
                    .members()
                    .filter(members -> members.formerClaims() == FormerClaims.DELETED)
                    .isPresent()) {
                add(claims, "", "", Need.IF_PLANNED, List.of("delete"));
            }
        } else if (owns.test(V1Job.class) && (owns.test(V1Deployment.class) || owns.test(V1DaemonSet.class))) {
            add(pods, "", "", Need.IF_PLANNED, List.of("list"));
        }
    }

    /** Before a Secret is generated, the claims that servers mount with it are checked for older data. */
    private void addForGeneratedSecrets(Declarations<?, ?> controller) {
        List<Class<?>> owned =
                controller.owned().stream().<Class<?>>map(Selection::type).toList();
        if (owned.contains(V1Secret.class)
                && !Collections.disjoint(owned, List.of(V1Deployment.class, V1DaemonSet.class, V1Pod.class))) {
            add(BuiltInKinds.of(V1PersistentVolumeClaim.class), "", "", Need.IF_PLANNED, List.of("get"));
        }
    }

    /** A controller that watches objects of one name or namespace only needs no permission to read others. */
    private void addWatched(Selection<?, ?> selection) {
        KindRef kind = KindRef.of(selection);
        String object = objectOf(selection);
        String namespace = selection.fields().get(WatchSelector.NAMESPACE);
        if (namespace == null) {
            add(kind, "", object, Need.ALWAYS, READ);
        } else {
            addIn(namespace, kind, object, Need.ALWAYS, READ);
        }
    }

    /** Adds permissions for the namespaces that the operator watches. */
    private void add(KindRef kind, String subresource, String object, Need need, List<String> verbs) {
        String namespace = kind.namespaced() ? null : "";
        verbs.forEach(verb ->
                add(new RequiredPermission(kind.group(), kind.plural() + subresource, object, verb, namespace, need)));
    }

    private void addIn(String namespace, KindRef kind, String object, Need need, List<String> verbs) {
        String place = kind.namespaced() ? namespace : "";
        verbs.forEach(verb -> add(new RequiredPermission(kind.group(), kind.plural(), object, verb, place, need)));
    }

    private void add(RequiredPermission one) {
        all.merge(
                List.of(one.group(), one.resource(), one.object(), one.verb(), Optional.ofNullable(one.namespace())),
                one,
                (a, b) -> a.need().compareTo(b.need()) <= 0 ? a : b);
    }
}
