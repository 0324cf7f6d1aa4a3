package testsupport;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.security.CodeSource;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Finds what keeps users from copying a test: its dependencies on internal classes of the library and of the test kit. */
public final class LibraryInternals {
    private LibraryInternals() {}

    /**
     * Describes each such dependency of a test, and of the test classes of its module that it uses, directly or not.
     *
     * @param operatorPackage the root package of the operator under test, whose own internal classes the test may use
     */
    public static Set<String> findUses(Class<?> test, String operatorPackage) {
        var uses = new TreeSet<String>();
        var reached = new HashSet<Class<?>>(List.of(test));
        var open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            for (var dependency :
                    new ClassFileImporter().importClass(open.remove()).getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (target.getName().startsWith(operatorPackage + ".")) {
                    Class<?> type = target.reflect();
                    if (Objects.equals(sourceOf(type), sourceOf(test)) && reached.add(type)) {
                        open.add(type);
                    }
                } else if (isInternal(target)) {
                    uses.add(dependency.getDescription());
                }
            }
        }
        return uses;
    }

    private static CodeSource sourceOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource();
    }

    private static boolean isInternal(JavaClass type) {
        return type.getName().startsWith("io.operatorlib.")
                && (type.getName().contains(".internal.")
                        || type.getAnnotations().stream()
                                .anyMatch(annotation ->
                                        annotation.getRawType().getSimpleName().equals("InternalApi")));
    }
}
