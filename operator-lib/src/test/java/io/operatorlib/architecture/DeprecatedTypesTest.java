package io.operatorlib.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.operatorlib.Controller;
import io.operatorlib.Fact;
import io.operatorlib.Operator;
import io.operatorlib.Step;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.engine.declarations.Carriers;
import io.operatorlib.internal.engine.declarations.ControllerDraft;
import io.operatorlib.internal.engine.declarations.ImmutableControllerDraft;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The engine runs on the current types. The compiler's warning is not enough, because it can be suppressed. */
class DeprecatedTypesTest {
    /** The conversions, and the classes that read and copy the components of a controller. */
    private static final Class<?>[] EDGE = {
        DeprecatedTypes.class, Carriers.class, ControllerDraft.class, ImmutableControllerDraft.class
    };

    @Test
    void onlyTheEdgeOfTheEngineUsesDeprecatedTypesAndMembers() {
        List<JavaClass> engine = LayersTest.CLASSES.stream()
                .filter(type -> type.getPackageName().startsWith("io.operatorlib.internal"))
                .filter(type -> !belongToAnyOf(EDGE).test(type))
                .toList();
        assertThat(engine).hasSizeGreaterThan(100);
        assertThat(engine.stream().flatMap(DeprecatedTypesTest::deprecatedUses))
                .as("use the current type or member, or convert in DeprecatedTypes")
                .isEmpty();
    }

    @Test
    void theRuleFindsEachKindOfUse() {
        var classes = new ClassFileImporter()
                .importClasses(Offender.class, Operator.class, Step.Perform.class, Controller.class);
        String uses =
                String.join("\n", deprecatedUses(classes.get(Offender.class)).toList());
        assertThat(uses)
                .contains("Fact$Known", "Operator.roles()", "Operator.definitions()")
                .contains("Step$Perform.act()", "Controller.performers()")
                .doesNotContain("Operator.name()");
    }

    @SuppressWarnings("deprecation")
    interface Offender {
        default List<Object> use(Fact.Known<?> known, Operator operator, Step.Perform step, Controller<?, ?> of) {
            Function<Operator, String> reference = Operator::definitions;
            return List.of(known, operator.roles(), reference, step.act(), of.performers(), operator.name());
        }
    }

    private static Stream<String> deprecatedUses(JavaClass type) {
        return Stream.concat(
                type.getDirectDependenciesFromSelf().stream()
                        .filter(dependency -> isDeprecated(dependency.getTargetClass()))
                        .map(dependency -> dependency.getDescription()),
                type.getAccessesFromSelf().stream()
                        .filter(access -> isDeprecated(access.getTarget()))
                        .map(access -> access.getDescription()));
    }

    /** {@link Controller.Performance} counts, too: it has no annotation only because {@link Controller} names it. */
    private static boolean isDeprecated(JavaClass type) {
        JavaClass base = type.getBaseComponentType();
        return base.getPackageName().startsWith("io.operatorlib")
                && (base.isAnnotatedWith(Deprecated.class)
                        || base.isEquivalentTo(Controller.Performance.class)
                        || base.getEnclosingClass()
                                .filter(DeprecatedTypesTest::isDeprecated)
                                .isPresent());
    }

    /** A member counts if it is deprecated, or if it takes or returns a deprecated type. */
    private static boolean isDeprecated(AccessTarget target) {
        return target.getOwner().getPackageName().startsWith("io.operatorlib")
                && target.resolveMember().stream().anyMatch(DeprecatedTypesTest::isDeprecated);
    }

    private static boolean isDeprecated(JavaMember member) {
        return member.isAnnotatedWith(Deprecated.class)
                || member.getAllInvolvedRawTypes().stream().anyMatch(DeprecatedTypesTest::isDeprecated);
    }
}
