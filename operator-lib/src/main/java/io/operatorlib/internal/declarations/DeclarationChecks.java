package io.operatorlib.internal.declarations;

import io.operatorlib.Meta;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.external.ExternalInternals;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.kube.ClusterName;
import io.operatorlib.internal.kube.KindRef;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Refuses controllers that cannot work, alone or together, before the operator starts. */
public final class DeclarationChecks {
    private DeclarationChecks() {}

    /** Throws {@link IllegalArgumentException} if a controller lacks something for which there can be no default. */
    public static void check(List<Declarations<?, ?>> controllers) {
        var unnamed = new HashSet<String>();
        var finalizers = new HashSet<String>();
        for (Declarations<?, ?> controller : controllers) {
            checkCleanups(controller);
            checkSystemsAndSecrets(controller);
            String kind = ChildRecord.identify(KindRef.of(controller.kind()), "");
            if (controller.name().isEmpty() && !controller.isImperative() && !unnamed.add(kind)) {
                throw new IllegalArgumentException("two controllers of " + controller.kind()
                        + " have no name, so their children cannot be told apart: use .reconcile(name, reconciler)");
            }
            for (DeclaredCleanup<?, ?> cleanup : controller.cleanups()) {
                if (!finalizers.add(kind + " " + cleanup.finalizer())) {
                    throw new IllegalArgumentException(
                            "two controllers of " + controller.kind() + " have the finalizer " + cleanup.finalizer()
                                    + ", so one cleanup could be skipped: rename one of them");
                }
            }
        }
        checkOwnerKeys(controllers);
    }

    private static void checkCleanups(Declarations<?, ?> controller) {
        if (controller.isImperative()
                && (!controller.cleanups().isEmpty()
                        || controller.whileDeleted().isPresent())) {
            throw new IllegalArgumentException(
                    "the controller of " + controller.kind()
                            + " makes no plans, so it must manage its finalizers itself: remove .cleanup(...) and .whileDeleted(...)");
        }
    }

    /** Throws {@link IllegalStateException} if two controllers of one kind have the same name. */
    public static void requireDistinctNames(List<Declarations<?, ?>> controllers) {
        var taken = new HashSet<String>();
        for (Declarations<?, ?> controller : controllers) {
            String name = controller.name();
            if (!name.isEmpty() && !taken.add(ChildRecord.identify(KindRef.of(controller.kind()), name))) {
                throw new IllegalStateException(
                        "two controllers of " + controller.kind() + " are named " + name + ": rename the new one");
            }
        }
    }

    /** Throws {@link IllegalArgumentException} if the systems or the needed Secrets of a controller cannot work. */
    private static void checkSystemsAndSecrets(Declarations<?, ?> controller) {
        for (DeclaredPoll.ExternalObjects<?, ?, ?> listing : controller.externalKinds()) {
            Class<?> type = listing.kind().type();
            Stream<Class<?>> types = Stream.concat(
                    controller.polls().stream().map(DeclaredPoll::type),
                    controller.lookups().stream().map(Lookup::type));
            if (types.filter(type::equals).count() > 1) {
                throw new IllegalArgumentException(
                        "the controller of " + controller.kind() + " has two kinds or polls with the class "
                                + type.getSimpleName() + ": give each a record of its own");
            }
            checkStatementsOnData(listing.system(), listing.kind());
            checkClusterInKey(listing.system());
        }
        for (SecretNeed<?, ?> need : controller.secretNeeds()) {
            if (!controller.finalizers().contains(need.cleanup())) {
                throw new IllegalArgumentException("cleanupNeedsSecrets names " + need.cleanup()
                        + ", but the controller's finalizers are " + controller.finalizers());
            }
        }
    }

    /** Either default would be wrong for many programs: one loses data, and the other asks a user about each missing permission. */
    private static void checkStatementsOnData(SystemSettings<?, ?> system, ExternalKind<?> kind) {
        if (!ExternalInternals.statesContent(kind)) {
            throw new IllegalArgumentException(
                    """
                    the kind %1$s of %2$s does not say whether its objects hold data. Choose one:
                      ExternalKind.of("%1$s", %3$s.class).holdsData()    // if one is lost, the operator stops and asks, as a database needs
                      ExternalKind.of("%1$s", %3$s.class).holdsNoData()  // if one is lost, the operator creates it again, as a permission needs\
                    """.formatted(kind, system.name(), kind.type().getSimpleName()));
        }
        if (ExternalInternals.lacksStatementOnIds(kind)) {
            throw new IllegalArgumentException(
                    """
                    the kind %s of %s holds data, but does not say how to notice that somebody has deleted an object and created it again. Choose one:
                      .holdsData().identifiedBy(%s::id)  // the system lists an ID or a time of creation; if that changes, the operator stops and asks
                      .holdsData().withoutIds()  // the system lists neither, so the new object passes for the old one\
                    """.formatted(kind, system.name(), kind.type().getSimpleName()));
        }
        if (ExternalInternals.holdsData(kind) && system.keptIf().isEmpty()) {
            throw new IllegalArgumentException(
                    """
                    the kind %s holds data, but the system %s does not say what the deletion of a %s does. Choose one, or decide by a field of the spec:
                      system.keptIf(resource -> true)   // its objects stay, with their data
                      system.keptIf(resource -> false)  // its objects are deleted, with their data\
                    """.formatted(kind, system.name(), system.resources().kind()));
        }
    }

    /** Throws {@link IllegalArgumentException} if two controllers would take each other's objects for their own, and prune them. */
    private static void checkOwnerKeys(List<Declarations<?, ?>> controllers) {
        if (controllers.stream().filter(each -> !each.externalKinds().isEmpty()).count() < 2) {
            return;
        }
        var keys = new HashSet<List<Object>>();
        for (Declarations<?, ?> controller : controllers) {
            for (DeclaredPoll.ExternalObjects<?, ?, ?> listing : controller.externalKinds()) {
                String kind = controller.kind().kind();
                if (!keys.add(List.of(listing.kind().type(), computeSampleKey(listing.system(), "east")))) {
                    throw new IllegalArgumentException(
                            "the controller of " + kind + " has the same owner keys for each "
                                    + listing.kind()
                                    + " as another one, so they would delete each other's objects: put the kind into the key");
                }
            }
        }
    }

    private static String computeSampleKey(SystemSettings<?, ?> system, String cluster) {
        String uid = "uid-of-" + system.resources().kind();
        var sample = new Meta(
                "default", "example", uid, "1", 1, Map.of(), Map.of(), List.of(), List.of(), Instant.EPOCH, null);
        return String.valueOf(system.owner().apply(cluster, sample));
    }

    private static void checkClusterInKey(SystemSettings<?, ?> system) {
        if (system.needsClusterName() && computeSampleKey(system, "east").equals(computeSampleKey(system, "west"))) {
            throw new IllegalArgumentException(
                    """
                    the owner key of %1$s ignores the name of the cluster, so staging could delete the objects of production. Choose one:
                      ExternalSystem.of(KIND, "%1$s", (cluster, meta) -> cluster + "/%2$s/" + meta.key())  // for a new operator
                      ExternalSystem.withUniqueKeys(KIND, "%1$s", meta -> ...)  // no other cluster can have the same keys in this system\
                    """.formatted(system.name(), system.resources().plural()));
        }
    }

    /** Throws {@link IllegalStateException} if an owner key needs the name of the cluster, and the environment has none. */
    public static void requireClusterName(List<Declarations<?, ?>> controllers, OperatorEnvironment environment) {
        for (Declarations<?, ?> controller : controllers) {
            for (DeclaredPoll.ExternalObjects<?, ?, ?> listing : controller.externalKinds()) {
                if (listing.system().needsClusterName()
                        && environment.clusterName().isEmpty()) {
                    throw new IllegalStateException(
                            """
                            the owner keys of %s need a name for this Kubernetes cluster. Choose a name that no other cluster uses in that system, and never change it:
                              %s=staging  // a variable of the operator's process; the commands manifest and chart take it with --env
                              environment.clusterName("staging")  // if your code calls OperatorEnvironment.of, which does not read the variable\
                            """.formatted(listing.system().name(), ClusterName.VARIABLE));
                }
            }
        }
    }
}
