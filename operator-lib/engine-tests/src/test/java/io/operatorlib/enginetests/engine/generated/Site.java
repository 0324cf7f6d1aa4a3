package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Model.Violation;
import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Option;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One resource and its objects, as the last look has found them. A site has the name of the namespace with its children. The copy of
 * a resource shares that namespace, so its site ends with "-copy".
 */
final class Site {
    private static final String COPY = "copy";

    String name;
    private final Situation now;

    private List<Item> own = List.of();
    /** Whether a plan without the optional parts may still be running. */
    private boolean turnedOff;

    Site(Situation now, String name) {
        this.now = now;
        this.name = name;
    }

    /** The site of a resource or of its pod. */
    static String nameOf(String namespace, String object) {
        return object.startsWith(COPY) ? namespace + "-" + COPY : namespace;
    }

    static String namespaceOf(String site) {
        return site.replace("-" + COPY, "");
    }

    static String resourceOf(String site) {
        return site.endsWith(COPY) ? COPY : "app";
    }

    void update(List<Item> objects) {

        own = objects.stream().filter(item -> item.site().equals(name)).toList();
        turnedOff = !now.spec.extras() || (turnedOff && !allControllersReport());
    }

    List<Item> objects() {
        return own;
    }

    Optional<Item> resource() {
        return find("", "apps").findFirst();
    }

    Stream<Item> find(String part, String plural) {
        return own.stream().filter(item -> item.is(plural) && item.part().equals(part));
    }

    String value(String part, String plural, String path) {
        return find(part, plural)
                .filter(item -> !item.deleting())
                .map(item -> item.at(path))
                .collect(Collectors.joining(","));
    }

    Violation violation(String rule) {
        return new Violation(
                rule,
                name + " has "
                        + resource().stream()
                                .flatMap(resource -> resource.conditions("").stream())
                                .map(it -> it.at("type") + "=" + it.at("status") + " " + it.at("reason") + " "
                                        + it.at("message"))
                                .toList());
    }

    /** Tells whether the present process has reported a condition as true. */
    boolean reports(String type) {
        return resource().stream()
                .flatMap(resource -> resource.conditions(type).stream())
                .anyMatch(
                        it -> it.at("status").equals("True") && it.at("message").equals("start " + now.starts));
    }

    List<String> reconciled() {
        return resource().stream()
                .flatMap(resource -> resource.conditions("Reconciled").stream())
                .map(condition -> condition.at("status"))
                .distinct()
                .toList();
    }

    boolean succeeds() {
        return reconciled().equals(List.of("True")) && allControllersReport();
    }

    boolean allControllersReport() {
        return now.controllers().stream().allMatch(number -> reports("Controller" + number));
    }

    boolean isAlive() {
        return resource().filter(resource -> !resource.deleting()).isPresent();
    }

    /** The UID of the resource; empty once it is deleted. */
    String uid() {
        return value("", "apps", "metadata.uid");
    }

    boolean hasFinalizer(String part) {
        return resource()
                .filter(resource -> resource.at("metadata.finalizers").contains(part))
                .isPresent();
    }

    /** Tells whether a pod of a part has become unready after its rollout was complete. */
    boolean hasFailedPod(String part) {
        return find(part, "pods").anyMatch(Readiness::fails);
    }

    boolean mayBePruned(Part part) {
        return turnedOff && part.is(Option.OPTIONAL) && now.program.is(Trait.PRUNES);
    }

    /** Tells whether the plan for the present spec leaves a child out. */
    boolean isObsolete(Item child, Part part) {
        boolean hasVersionInName = part.feature() == Feature.RENAMED
                || (part.feature() == Feature.COPIED && child.is("persistentvolumeclaims"));
        return !now.wants(part) || (hasVersionInName && !child.path().endsWith("-" + now.spec.version()));
    }

    List<String> inputs(String part) {
        return now.inputs(name, part);
    }

    /** The messages of {@code Reconciled}. */
    String messages() {
        return resource().stream()
                .flatMap(resource -> resource.conditions("Reconciled").stream())
                .map(condition -> condition.at("message"))
                .collect(Collectors.joining(" "));
    }

    /** The annotations that {@code Reconciled} asks the user to set to the UID of the resource. */
    List<String> choices() {
        String suffix = "=" + uid();
        return Stream.of(messages().split(" ", -1))
                .filter(word -> word.contains(suffix) && isAlive())
                .map(word -> word.substring(0, word.indexOf(suffix)))
                .distinct()
                .toList();
    }

    void require(boolean holds, String rule, String part) {
        if (!holds) {
            throw violation(rule + " (" + now.parts().get(part).feature() + ")");
        }
    }
}
