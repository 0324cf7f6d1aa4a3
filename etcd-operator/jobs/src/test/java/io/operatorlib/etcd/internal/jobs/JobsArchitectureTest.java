package io.operatorlib.etcd.internal.jobs;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.jobs.snapshot.content.KeyHash;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import org.junit.jupiter.api.Test;
import testsupport.StaticCheck;

/** The structure of the programs of Jobs: which packages may depend on which, and what they may use of the operator. */
@StaticCheck
final class JobsArchitectureTest {
    private static final String INTERNAL = "io.operatorlib.etcd.internal";
    private static final String JOBS = INTERNAL + ".jobs";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(JOBS);

    private static final DescribedPredicate<JavaClass> SNAPSHOT_CONTENT =
            resideInAPackage(KeyHash.class.getPackageName());

    @Test
    void packagesHaveNoCycles() {
        slices().matching(INTERNAL + ".(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void theProgramsUseOnlyTheCoreAndTheRecordsOfTheOperator() {
        var allowed = resideInAnyPackage(
                JOBS + "..",
                INTERNAL + ".cluster..",
                INTERNAL + ".snapshot",
                INTERNAL + ".continuous.log",
                INTERNAL + ".continuous.choice");
        noClasses()
                .that()
                .doNotBelongToAnyOf(Commands.class)
                .should()
                .dependOnClassesThat(resideInAPackage(INTERNAL + "..").and(DescribedPredicate.not(allowed)))
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Etcd.class, Reason.class)
                .check(CLASSES);
    }

    @Test
    void snapshotsKnowNothingOfContinuousBackups() {
        noClasses()
                .that()
                .resideInAPackage(JOBS + ".snapshot..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(INTERNAL + ".continuous..", JOBS + ".segment", JOBS + ".upload", JOBS + ".replay")
                .check(CLASSES);
    }

    @Test
    void theProgramsUseOnlyThePublicTypesOfTheLibrary() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.operatorlib.internal..", "io.operatorlib.spi..")
                .check(CLASSES);
    }

    @Test
    void onlyTheStoresUseTheLibrariesOfClouds() {
        noClasses()
                .that()
                .resideOutsideOfPackage(SnapshotStore.class.getPackageName())
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "software.amazon..",
                        "com.azure..",
                        "com.microsoft..",
                        "com.google.api..",
                        "com.google.auth..",
                        "reactor..")
                .check(CLASSES);
    }

    @Test
    void theContentOfSnapshotsIsReadWithoutInputOrOutput() {
        classes()
                .that(SNAPSHOT_CONTENT)
                .should()
                .onlyDependOnClassesThat(SNAPSHOT_CONTENT.or(resideInAnyPackage(
                        "java.lang..",
                        "java.nio",
                        "java.nio.charset",
                        "java.util",
                        "java.util.stream",
                        "java.util.zip",
                        "org.jspecify..")))
                .check(CLASSES);
    }
}
