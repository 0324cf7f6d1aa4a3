package io.operatorlib.testing.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.StaticCheck;

/** The allowed dependencies between the packages of the test tools. */
@StaticCheck
class TestingLayersTest {
    private static final String SIMULATION = "io.operatorlib.testing";
    private static final String SIMULATION_INTERNALS = "io.operatorlib.testing.internal..";
    private static final String CORE = "io.operatorlib.testing.apiserver";
    private static final String CORE_INTERNALS = "io.operatorlib.testing.apiserver.internal..";
    private static final String HTTP = "io.operatorlib.testing.apiserver.internal.http..";
    private static final String CLUSTER = "io.operatorlib.testing.cluster..";
    private static final String PROCESS = "io.operatorlib.testing.cluster.internal.process..";
    private static final String RUNNER = "io.operatorlib.testing.internal.process";
    private static final String CONTRACT = "io.operatorlib.testing.contract..";
    private static final String SCHEMAS = CORE + ".internal.(schema|cel|custom|builtin)";

    static List<ArchRule> rules() {
        return List.of(
                independent(CORE, HTTP, CLUSTER, SIMULATION, CONTRACT)
                        .because("the core does not depend on its callers"),
                noClasses()
                        .that(resideInAPackage(CORE_INTERNALS).and(not(resideInAPackage(HTTP))))
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(HTTP, CLUSTER, SIMULATION, CONTRACT)
                        .because("the core does not depend on its callers"),
                noClasses()
                        .that()
                        .resideInAPackage(SCHEMAS)
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(CORE, CORE + ".internal.(kinds|store|verbs)", HTTP, CLUSTER, SIMULATION)
                        .because("a schema is checked without a server"),
                independent(HTTP, CLUSTER, SIMULATION, CONTRACT).because("the HTTP layer serves only the core"),
                independent(SIMULATION, HTTP, CLUSTER, CONTRACT, RUNNER)
                        .because("neither sockets nor processes are simulated"),
                independent(SIMULATION_INTERNALS, HTTP, CLUSTER, CONTRACT, "io.operatorlib.testing.chaos..")
                        .because("chaos tests are built on the simulation"),
                independent(RUNNER, "io.operatorlib..").because("it starts any program"),
                noClasses()
                        .that()
                        .resideInAPackage(CONTRACT)
                        .should()
                        .dependOnClassesThat(resideInAPackage("io.operatorlib.testing..")
                                .and(not(resideInAnyPackage(CONTRACT, RUNNER))))
                        .because("the contract holds for any server"),
                independent("io.operatorlib.testing.network", "io.operatorlib.testing..")
                        .because("a proxy forwards bytes of any protocol"),
                independent("io.operatorlib.testing.apiproxy..", CLUSTER, CONTRACT, "io.operatorlib.testing.chaos..")
                        .because("a proxy works in front of any API server"),
                independent("io.operatorlib.testing.cluster.kubelet..", CORE, HTTP, PROCESS, SIMULATION)
                        .because("a kubelet is a client of any API server, on any runtime"),
                independent(
                                "io.operatorlib.testing.cluster.controllers..",
                                CORE,
                                HTTP,
                                PROCESS,
                                "io.operatorlib.testing.cluster.kubelet..",
                                SIMULATION)
                        .because("controllers are clients of any API server"),
                independent(PROCESS, HTTP, "io.operatorlib.testing.cluster", SIMULATION)
                        .because("processes are run for a kubelet, in any cluster"));
    }

    private static ArchRule independent(String name, String... others) {
        return noClasses()
                .that()
                .resideInAPackage(name)
                .should()
                .dependOnClassesThat(resideInAnyPackage(others).and(not(resideInAPackage(name))));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void holds(ArchRule rule) {
        rule.check(ForbiddenCallsTest.CLASSES);
    }

    /** Public types may delegate to internal ones, which use them in turn; so each side is checked by itself. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void packagesHaveNoCycles(boolean internal) {
        slices().matching("io.operatorlib.testing.(**)")
                .should()
                .beFreeOfCycles()
                .check(ForbiddenCallsTest.CLASSES.that(describe(
                        "are on this side", type -> type.getPackageName().contains(".internal") == internal)));
    }

    @Test
    void nobodyKeepsStaticState() {
        List<String> found = ForbiddenCallsTest.CLASSES.stream()
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getModifiers().contains(JavaModifier.STATIC)
                        && !field.getModifiers().contains(JavaModifier.FINAL)
                        && !field.getModifiers().contains(JavaModifier.SYNTHETIC))
                .map(field -> field.getFullName())
                .toList();
        assertThat(found).isEmpty();
    }
}
