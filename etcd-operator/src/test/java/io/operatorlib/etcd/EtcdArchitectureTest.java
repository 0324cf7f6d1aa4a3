package io.operatorlib.etcd;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.client.EtcdErrors;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.MembershipActionHandler;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.membership.VersionObserver;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.steps.Disruption;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.cluster.view.RequestedChanges;
import io.operatorlib.etcd.internal.continuous.CatchUp;
import io.operatorlib.etcd.internal.coreos.ImportCommand;
import io.operatorlib.etcd.internal.integrity.ComparisonObserver;
import io.operatorlib.etcd.internal.integrity.DisarmCorrupt;
import io.operatorlib.etcd.internal.maintenance.Databases;
import io.operatorlib.etcd.internal.maintenance.MaintenanceAction;
import io.operatorlib.etcd.internal.reconcile.MembershipObserver;
import io.operatorlib.etcd.internal.restore.seed.RestoredMember;
import io.operatorlib.etcd.internal.restore.seed.UnchangedMembers;
import io.operatorlib.etcd.internal.security.Users;
import io.operatorlib.etcd.sim.MemberFaults;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.annotation.processing.Generated;
import org.junit.jupiter.api.Test;
import testsupport.LibraryInternals;
import testsupport.StaticCheck;

/**
 * The structure of the etcd operator: which packages and classes may depend on which.
 *
 * <p>The core runs a cluster and knows no feature. Each feature is one package tree on top of the core. Only the composition knows
 * all features.
 */
@StaticCheck
final class EtcdArchitectureTest {
    private static final String ROOT = "io.operatorlib.etcd";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);

    /**
     * The parts of the operator, each with the package trees that it consists of. The public types of {@link #ROOT} belong to no
     * part: all parts use them, and {@link #USERS_OF_INTERNAL_PACKAGES} call internal packages.
     */
    private enum Part {
        CORE("internal.cluster"),
        SECURITY("internal.security"),
        SNAPSHOT_RECORDS("internal.snapshot"),
        CHANGE_LOG("internal.continuous.log"),
        CHOICE("internal.continuous.choice"),
        CONTINUOUS("internal.continuous"),
        BACKUP("internal.backup"),
        RESTORE("internal.restore"),
        TAKE_BACK("internal.takeback"),
        INTEGRITY("internal.integrity"),
        MAINTENANCE("internal.maintenance"),
        COREOS("internal.coreos"),
        COMPOSITION("internal.reconcile", "internal.operator");

        private final ImmutableList<String> trees;

        Part(String... trees) {
            this.trees = ImmutableList.copyOf(trees);
        }

        static Optional<Part> of(JavaClass type) {
            String name = type.getBaseComponentType().getPackageName() + ".";
            return Stream.of(values())
                    .filter(part -> part.trees.stream().anyMatch(tree -> name.startsWith(ROOT + "." + tree + ".")))
                    .findFirst();
        }
    }

    /** The other parts on which each part may depend. A restore reads the snapshots that a backup has stored, and the conversion from CoreOS's resources has all three kinds as its hubs. */
    private static final Map<Part, Set<Part>> MAY_USE = Map.ofEntries(
            Map.entry(Part.CORE, Set.of()),
            Map.entry(Part.SECURITY, Set.of(Part.CORE)),
            Map.entry(Part.SNAPSHOT_RECORDS, Set.of()),
            Map.entry(Part.CHOICE, Set.of(Part.CORE, Part.CHANGE_LOG, Part.SNAPSHOT_RECORDS)),
            Map.entry(Part.BACKUP, Set.of(Part.CORE, Part.CHOICE)),
            Map.entry(Part.CONTINUOUS, Set.of(Part.CORE, Part.BACKUP, Part.CHANGE_LOG)),
            Map.entry(Part.RESTORE, Set.of(Part.CORE, Part.BACKUP, Part.SNAPSHOT_RECORDS)),
            Map.entry(Part.TAKE_BACK, Set.of(Part.CORE, Part.BACKUP)),
            Map.entry(Part.INTEGRITY, Set.of(Part.CORE)),
            Map.entry(Part.MAINTENANCE, Set.of(Part.CORE)),
            Map.entry(Part.COREOS, Set.of(Part.CORE, Part.BACKUP, Part.RESTORE)),
            Map.entry(Part.COMPOSITION, Set.of(Part.values())));

    private static final Set<Class<?>> USERS_OF_INTERNAL_PACKAGES =
            Set.of(EtcdOperator.class, JetcdEtcd.class, Planner.class, Storage.class);

    private static final DescribedPredicate<JavaClass> PLANNER = among(
            "belong to the planner",
            Planner.class,
            Decision.class,
            Move.class,
            Member.class,
            MemberState.class,
            Quorum.class,
            Reason.class);

    private static final DescribedPredicate<JavaClass> CLIENT =
            among("are the client for etcd", JetcdEtcd.class).or(resideInAPackage(EtcdErrors.class.getPackageName()));

    /** The log of a continuous backup and the choice among its states, which hold etcd's events and use Guava. */
    private static final DescribedPredicate<JavaClass> CHANGES = resideInAPackage(ROOT + ".internal.continuous.*");

    private static DescribedPredicate<JavaClass> among(String description, Class<?>... types) {
        var names = List.of(types).stream().map(Class::getName).toList();
        return DescribedPredicate.describe(
                description,
                type -> names.stream()
                        .anyMatch(name -> (type.getBaseComponentType().getName() + "$").startsWith(name + "$")));
    }

    @Test
    void theTestThatUsersCopyNeedsOnlyPublicApi() {
        assertThat(LibraryInternals.findUses(EtcdChecksTest.class, ROOT)).isEmpty();
        assertThat(LibraryInternals.findUses(MemberFaults.class, ROOT))
                .as("the search also finds indirect uses")
                .anyMatch(use -> use.contains("ClusterState") && use.contains("internal.json.Json"));
    }

    @Test
    void everyPackageBelongsToTheCoreAFeatureOrTheComposition() {
        assertThat(CLASSES)
                .filteredOn(type ->
                        !type.getPackageName().equals(ROOT) && Part.of(type).isEmpty())
                .as("classes of packages that are in no Part")
                .isEmpty();
    }

    @Test
    void featuresDependOnTheCoreAndTheCoreOnNoFeature() {
        var wrong = new TreeSet<String>();
        for (JavaClass type : CLASSES) {
            Part.of(type).ifPresent(from -> {
                for (var dependency : type.getDirectDependenciesFromSelf()) {
                    Part.of(dependency.getTargetClass())
                            .filter(to -> to != from
                                    && !MAY_USE.getOrDefault(from, Set.of()).contains(to))
                            .ifPresent(to -> wrong.add(from + " uses " + to + ": " + dependency.getDescription()));
                }
            });
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void publicTypesUseInternalPackagesOnlyWhereTheyDelegateToThem() {
        noClasses()
                .that()
                .resideInAPackage(ROOT)
                .and(DescribedPredicate.not(
                        among("delegate to internal packages", USERS_OF_INTERNAL_PACKAGES.toArray(Class<?>[]::new))))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + ".internal..")
                .check(CLASSES);
    }

    /** Others may put a reason into a report. To branch on one, they would have to get it back from a method. */
    @Test
    void noDecisionReadsAReason() {
        var output = Set.of("StatusReport", "Summary", "SpecAcceptance", "Report", "Reason");
        var readers = CLASSES.stream()
                .filter(type -> !output.contains(nameOfFile(type)))
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(unit -> Stream.concat(
                                unit.getMethodCallsFromSelf().stream(), unit.getMethodReferencesFromSelf().stream())
                        .anyMatch(call -> call.getTarget().getRawReturnType().isEquivalentTo(Reason.class)
                                || (call.getTargetOwner().isEquivalentTo(Reason.class)
                                        && !call.getName().equals("code"))))
                .map(EtcdArchitectureTest::nameOf);
        assertThat(readers)
                .as("only the planner, for the reason that it has just chosen")
                .containsOnly("Planner.rest");
    }

    @Test
    void onlyOneClassDeletesPodsOfMembersOrMovesTheLeadership() {
        var deleting = CLASSES.stream()
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(unit -> (uses(unit, PodView.class, "named") && uses(unit, Plan.class, "delete"))
                        || uses(unit, EtcdAct.MoveLeader.class, "<init>"))
                .map(unit -> nameOfFile(unit.getOwner()));
        assertThat(deleting).containsOnly("Disruption");
    }

    @Test
    void onlyPodsBesideAFormedClusterAreDeletedWithoutAProposalThatNamesThem() {
        assertThat(findOtherUsers(Disruption.class, "deleteIdlePod"))
                .containsOnly("SeedSteps", "VolumeReaders", "RestoreTarget", "Replacement", "TakeBack");
        assertThat(findOtherUsers(Disruption.class, "deleteUnstartedPod")).containsOnly("Bootstrap");
        assertThat(CLASSES.get(Disruption.class).getMethods())
                .filteredOn(method -> !method.getModifiers().contains(JavaModifier.PRIVATE))
                .map(JavaCodeUnit::getName)
                .as("no further way around the guard")
                .containsOnly("plan", "awaitsBudget", "deleteIdlePod", "deleteUnstartedPod");
    }

    @Test
    void noFurtherStepYieldsToCorruptionOrMaintenanceWithoutAHold() {
        var readers = findCode(unit -> Part.of(unit.getOwner())
                        .filter(part -> part != Part.COMPOSITION && part != Part.MAINTENANCE)
                        .isPresent()
                && !unit.getOwner().isEquivalentTo(RequestedChanges.class)
                && (uses(unit, ClusterView.class, "isCorrupt") || uses(unit, RequestedChanges.class, "busy")));
        assertThat(readers.map(EtcdArchitectureTest::nameOf))
                .as("these end a move, or decide on steps that are no proposals")
                .containsOnly("ServingCluster.<init>", "ServingCluster.upkeep", "ServingCluster.rollOut");
    }

    @Test
    void featuresDoNotSeeEachOthersPlans() {
        var features = CLASSES.stream()
                .filter(type -> !type.getPackageName().equals(Arbiter.class.getPackageName())
                        && !nameOfFile(type).equals("Disruption"))
                .filter(type ->
                        Part.of(type).filter(part -> part != Part.COMPOSITION).isPresent())
                .flatMap(type -> type.getCodeUnits().stream())
                .toList();
        assertThat(features)
                .as("methods that read steps, or that could be given the result of another package")
                .isNotEmpty()
                .noneMatch(unit -> uses(unit, Contribution.class, "upkeep")
                        || uses(unit, Contribution.class, "prerequisite")
                        || uses(unit, Proposal.class, "steps"))
                .noneMatch(unit -> unit.getModifiers().contains(JavaModifier.PUBLIC)
                        && unit.getParameterTypes().stream()
                                .flatMap(type -> type.getAllInvolvedRawTypes().stream())
                                .anyMatch(among("are results", Contribution.class, Proposal.class)));
    }

    @Test
    void theReconcilerGivesFeaturesTheViewAlone() {
        var raw = among("are not the view", Observed.class, MemberInventory.class, BootstrapRecord.class);
        var callers = findCode(unit -> unit.getCallsFromSelf().stream()
                        .anyMatch(call -> isClusterFeature(call.getTargetOwner())
                                && call.getTarget().getRawParameterTypes().stream()
                                        .anyMatch(raw)))
                .filter(unit -> unit.getOwner().getPackageName().equals(ROOT + ".internal.reconcile"));
        assertThat(callers.map(EtcdArchitectureTest::nameOf))
                .as("only to build the view")
                .containsOnly("ClusterReconciler.view");
    }

    @Test
    void featuresParseTheRecordAndTheInventoryOnlyWhereNoViewExists() {
        var parsers = findCode(unit -> isClusterFeature(unit.getOwner())
                && (uses(unit, BootstrapRecord.class, "find") || uses(unit, MemberInventory.class, "of")));
        assertThat(parsers.map(unit -> nameOfFile(unit.getOwner())))
                .containsOnly(
                        // observers, and what they read
                        "Users",
                        "Databases",
                        "DefragmentationRecord",
                        "ComparisonObserver",
                        // action handlers
                        "MaintenanceAction",
                        "DisarmCorrupt",
                        "RestoredMember",
                        "UnchangedMembers",
                        // before and after the reconciler
                        "MissingObjects",
                        "DeletionProtection");
    }

    @Test
    void noFeatureKeepsTheObservationBesideTheView() {
        var keepers = CLASSES.stream()
                .filter(EtcdArchitectureTest::isClusterFeature)
                .filter(type -> type.getFields().stream()
                        .anyMatch(field -> field.getRawType().isEquivalentTo(Observed.class)));
        assertThat(keepers.map(EtcdArchitectureTest::nameOfFile))
                .containsOnly(
                        "LostLabels", // also runs in the cleanup of a deleted cluster
                        "RestoringMember", // renders a pod, as MemberPod does
                        "RestoreReconciler"); // observes an EtcdRestore
    }

    private static boolean isClusterFeature(JavaClass type) {
        return Part.of(type)
                .filter(Set.of(Part.SECURITY, Part.TAKE_BACK, Part.MAINTENANCE, Part.INTEGRITY, Part.RESTORE)::contains)
                .isPresent();
    }

    private static Stream<JavaCodeUnit> findCode(Predicate<JavaCodeUnit> test) {
        return CLASSES.stream().flatMap(type -> type.getCodeUnits().stream()).filter(test);
    }

    private static Stream<String> findOtherUsers(Class<?> owner, String method) {
        return findCode(unit -> !unit.getOwner().isEquivalentTo(owner) && uses(unit, owner, method))
                .map(unit -> nameOfFile(unit.getOwner()));
    }

    private static String nameOf(JavaCodeUnit unit) {
        return nameOfFile(unit.getOwner()) + "." + unit.getName();
    }

    private static boolean uses(JavaCodeUnit unit, Class<?> owner, String prefix) {
        return unit.getAccessesFromSelf().stream()
                .anyMatch(access -> access.getTargetOwner().isEquivalentTo(owner)
                        && access.getName().startsWith(prefix));
    }

    private static String nameOfFile(JavaClass type) {
        return type.getName().replaceAll(".*[.]|[$].*", "");
    }

    @Test
    void thePlannerDependsOnNothingElse() {
        classes()
                .that(PLANNER)
                .should()
                .onlyDependOnClassesThat(PLANNER.or(
                        resideInAnyPackage("java.lang..", "java.util", "java.util.stream", "org.jspecify..")))
                .check(CLASSES);
    }

    @Test
    void onlyTheClientUsesGrpc() {
        noClasses()
                .that(DescribedPredicate.not(CLIENT.or(CHANGES)))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.etcd..", "io.grpc..", "io.netty..", "com.google.protobuf..", "com.google.common..")
                .check(CLASSES);
    }

    @Test
    void onlyTheObserverAndTheActionHandlerCallEtcd() {
        noClasses()
                .that(DescribedPredicate.not(among(
                        "observe, change, or are etcd",
                        MembershipObserver.class,
                        VersionObserver.class,
                        MembershipActionHandler.class,
                        RestoredMember.class,
                        UnchangedMembers.class,
                        Survivors.class,
                        ComparisonObserver.class,
                        DisarmCorrupt.class,
                        Users.class,
                        Databases.class,
                        CatchUp.class,
                        MaintenanceAction.class,
                        JetcdEtcd.class)))
                .should()
                .callMethodWhere(DescribedPredicate.describe(
                        "call etcd",
                        call -> call.getTargetOwner().isEquivalentTo(Etcd.class)
                                // those that return a client only configure it
                                && !call.getTarget().getRawReturnType().isEquivalentTo(Etcd.class)))
                .check(CLASSES);
    }

    @Test
    void theOperatorUsesOnlyThePublicTypesOfTheLibrary() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.operatorlib.internal..", "io.operatorlib.spi..")
                .check(CLASSES);
    }

    @Test
    void outsideTheClientThereIsNoInputOutputOrThread() {
        classes()
                .that(DescribedPredicate.not(
                        CLIENT.or(CHANGES).or(among("read and write text", EtcdOperator.class, ImportCommand.class))))
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(
                                "java.lang..",
                                "java.math",
                                "java.util",
                                "java.util.function",
                                "java.util.stream",
                                "java.time..",
                                "java.util.regex",
                                "java.nio",
                                "java.nio.charset",
                                "java.security",
                                "java.security.spec",
                                "javax.crypto",
                                "org.jspecify..",
                                "org.immutables.value", // annotations only
                                "com.google.gson..",
                                "io.kubernetes.client.common",
                                "io.kubernetes.client.custom",
                                "io.kubernetes.client.openapi.models",
                                "io.kubernetes.client.util.generic.dynamic",
                                "io.operatorlib",
                                "io.operatorlib.conversion",
                                "io.operatorlib.crd",
                                "io.operatorlib.tls",
                                "io.operatorlib.yaml",
                                "io.operatorlib.etcd..")
                        .or(JavaClass.Predicates.equivalentTo(Generated.class)))
                .check(CLASSES);
    }

    @Test
    void outsideTheClientNothingReadsAClockDrawsARandomNumberOrStartsAThread() {
        var types = Set.of("java.lang.Thread", "java.util.Random", "java.util.concurrent.ThreadLocalRandom");
        var calls = Set.of("now", "randomUUID", "random", "nanoTime", "currentTimeMillis", "identityHashCode");
        var streams = Set.of("parallel", "parallelStream");
        noClasses()
                .that(DescribedPredicate.not(CLIENT))
                .should()
                .accessTargetWhere(DescribedPredicate.describe("are forbidden", (JavaAccess<?> access) -> {
                    String owner = access.getTargetOwner().getName();
                    return types.contains(owner)
                            || streams.contains(access.getName())
                            || (owner.startsWith("java.") && calls.contains(access.getName()));
                }))
                .check(CLASSES);
    }
}
