package io.operatorlib.testing.architecture;

import static com.tngtech.archunit.core.domain.properties.CanBeAnnotated.Predicates.annotatedWith;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.operatorlib.internal.InternalApi;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Public types that are marked as internal stay out of the API that users see. */
class InternalTypesTest {
    private static final List<JavaClass> PUBLIC = ForbiddenCallsTest.CLASSES.stream()
            .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
            .filter(type -> !type.getPackageName().matches(".*[.]internal([.].*)?"))
            .toList();

    private static boolean isInternal(JavaClass type) {
        return annotatedWith(InternalApi.class).test(type);
    }

    @Test
    void theBridgesBetweenThePackagesOfTheKitAreMarked() {
        assertThat(PUBLIC.stream().filter(InternalTypesTest::isInternal).map(JavaClass::getName))
                .contains("io.operatorlib.testing.SimInternals", "io.operatorlib.testing.apiserver.ApiServerInternals");
    }

    @Test
    void noSignatureForUsersHasAnInternalType() {
        var exposed = PUBLIC.stream()
                .filter(type -> !isInternal(type))
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC)
                        || method.getModifiers().contains(JavaModifier.PROTECTED))
                .filter(method -> Stream.concat(
                                Stream.of(method.getRawReturnType()), method.getRawParameterTypes().stream())
                        .anyMatch(InternalTypesTest::isInternal))
                .map(method -> method.getFullName())
                .toList();
        assertThat(exposed).isEmpty();
    }
}
