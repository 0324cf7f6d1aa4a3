package io.operatorlib.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.operatorlib.Controller;
import io.operatorlib.internal.engine.declarations.Carriers;
import io.operatorlib.internal.engine.declarations.Declarations;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Only the package of {@link Declarations} knows how a controller stores its declarations. */
class CarriersTest {
    private static final Set<String> COMPONENTS = Set.of("observations", "watched", "performers", "reconciler");

    private static final ArchRule NO_OTHER_READER = noClasses()
            .that()
            .resideOutsideOfPackage(Declarations.class.getPackageName())
            .and()
            .doNotBelongToAnyOf(Controller.class)
            .should()
            .accessTargetWhere(describe(
                    "it is a component of Controller that can hold a carrier",
                    access -> access.getTargetOwner().isEquivalentTo(Controller.class)
                            && COMPONENTS.contains(access.getName())))
            .because("the engine reads Declarations");

    @Test
    void noOtherPackageReadsTheComponentsThatHoldCarriers() {
        NO_OTHER_READER.check(LayersTest.CLASSES);
    }

    @Test
    void noOtherClassCanTestForTheTypeOfACarrier() {
        classes()
                .that()
                .haveNameMatching(Carriers.class.getName() + "[$].*")
                .should()
                .bePrivate()
                .check(LayersTest.CLASSES);
    }

    @Test
    void theRuleFindsCallsAndMethodReferences() {
        var result = NO_OTHER_READER.evaluate(new ClassFileImporter().importClasses(Offender.class));

        assertThat(result.getFailureReport().toString())
                .contains("Controller.watched()", "Controller.observations()")
                .doesNotContain("Controller.owned()");
    }

    interface Offender {
        default List<Object> read(Controller<?, ?> controller) {
            Supplier<Object> reference = controller::observations;
            return List.of(controller.watched(), reference, controller.owned());
        }
    }
}
