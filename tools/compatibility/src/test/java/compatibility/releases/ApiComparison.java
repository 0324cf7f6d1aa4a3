package compatibility.releases;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtBehavior;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/** Finds the changes between two sets of jars that break users' sources or class files, with japicmp. */
final class ApiComparison {
    /**
     * japicmp also reports these for sealed types, and for a method that has a default in a subtype, which is how we rename
     * one. {@link ExtraRules} compares the methods that users must really implement.
     */
    private static final Set<JApiCompatibilityChangeType> LEFT_TO_EXTRA_RULES = Set.of(
            JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT,
            JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE);

    private ApiComparison() {}

    /** One line for each break, which begins with the name of the class. */
    static List<String> findBreaks(List<Path> oldJars, List<Path> newJars, List<Path> libraries)
            throws IOException, ClassNotFoundException {
        Map<String, ClassNode> before = Jars.read(oldJars, ClassReader.SKIP_CODE);
        Map<String, ClassNode> after = Jars.read(newJars, ClassReader.SKIP_CODE);
        var options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(
                Jars.concat(oldJars, libraries).stream().map(Path::toString).toList());
        options.setNewClassPath(
                Jars.concat(newJars, libraries).stream().map(Path::toString).toList());
        options.getFilters().getExcludes().add((ClassFilter)
                type -> type.getName().contains(".internal."));
        List<String> breaks = new ArrayList<>();
        try (URLClassLoader oldLoader = Jars.open(Jars.concat(oldJars, libraries));
                URLClassLoader newLoader = Jars.open(Jars.concat(newJars, libraries))) {
            for (JApiClass type : new JarArchiveComparator(options).compare(archives(oldJars), archives(newJars))) {
                String name = type.getFullyQualifiedName();
                String file = name.replace('.', '/');
                if (!Jars.isPublic(file, before) || isUnstable(before.get(file))) {
                    continue;
                }
                List<String> found = listChanges(type, before);
                if (after.containsKey(file)) {
                    found.addAll(ExtraRules.findBreaks(oldLoader.loadClass(name), newLoader.loadClass(name)));
                    found.addAll(ExtraRules.findChangedDeclarations(before.get(file), after.get(file)));
                }
                found.forEach(each -> breaks.add(name + each));
            }
        }
        return breaks;
    }

    /** Only the released type is asked, so a later annotation takes no promise back. */
    private static boolean isUnstable(ClassNode released) {
        return released.invisibleAnnotations != null
                && released.invisibleAnnotations.stream()
                        .anyMatch(each -> each.desc.endsWith("InternalApi;")
                                && List.<Object>of("stable", false).equals(each.values));
    }

    private static List<JApiCmpArchive> archives(List<Path> jars) {
        return jars.stream()
                .map(jar -> new JApiCmpArchive(jar.toFile(), "n.a."))
                .toList();
    }

    private static List<String> listChanges(JApiClass type, Map<String, ClassNode> before) {
        List<String> breaks = new ArrayList<>(describe("", type));
        breaks.addAll(describe(" superclass", type.getSuperclass()));
        type.getInterfaces()
                .forEach(each -> breaks.addAll(describe(" implements " + each.getFullyQualifiedName(), each)));
        type.getFields().forEach(each -> breaks.addAll(describe("." + each.getName(), each)));
        type.getConstructors().stream()
                .filter(each -> each.getOldConstructor()
                        .filter(old -> wasUsable(old, before))
                        .isPresent())
                .forEach(each -> breaks.addAll(describe(parameters(each), each)));
        // japicmp takes a new element of an annotation for an abstract method, even if it has a default
        boolean isAnnotation = type.getOldClass().orElseThrow().isAnnotation();
        type.getMethods().stream()
                .filter(each ->
                        each.getOldMethod().map(old -> wasUsable(old, before)).orElse(!isAnnotation))
                .forEach(each -> breaks.addAll(describe("." + each.getName() + parameters(each), each)));
        return breaks;
    }

    /** Whether the member was visible, and users could name the types that it takes and returns. */
    private static boolean wasUsable(CtBehavior member, Map<String, ClassNode> before) {
        Type signature = Type.getMethodType(member.getSignature());
        return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                && Stream.concat(Stream.of(signature.getReturnType()), Stream.of(signature.getArgumentTypes()))
                        .map(Type::getInternalName)
                        .allMatch(name -> !before.containsKey(name) || Jars.isPublic(name, before));
    }

    private static String parameters(JApiBehavior behavior) {
        return behavior.getParameters().stream()
                .map(JApiParameter::getType)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static List<String> describe(String name, JApiCompatibility element) {
        List<JApiCompatibilityChange> changes = new ArrayList<>(element.getCompatibilityChanges());
        if (element instanceof JApiBehavior behavior) {
            behavior.getParameters().forEach(each -> changes.addAll(each.getCompatibilityChanges()));
            behavior.getGenericTemplates().forEach(each -> changes.addAll(each.getCompatibilityChanges()));
        }
        if (element instanceof JApiMethod method) {
            changes.addAll(method.getReturnType().getCompatibilityChanges());
        } else if (element instanceof JApiClass type) {
            type.getGenericTemplates().forEach(each -> changes.addAll(each.getCompatibilityChanges()));
        }
        return changes.stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .filter(change -> !LEFT_TO_EXTRA_RULES.contains(change.getType()))
                .map(change -> name + ": " + change.getType())
                .toList();
    }
}
