package io.operatorlib.testing.chaos;

import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.Glob;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The fields and objects that a scenario leaves out when final states are compared. */
record Exclusions(List<Rule> fields, List<Rule> objects) {
    static final Exclusions NONE = new Exclusions(List.of(), List.of());

    private static final Pattern RESOURCE = Pattern.compile("[a-z][a-z0-9.-]*");

    /** @param resource a plural, with or without its group */
    record Rule(String resource, String declared, List<String> globs) {
        Rule {
            if (!RESOURCE.matcher(resource).matches()) {
                throw new IllegalArgumentException("\"" + resource + "\" is not a resource: use the plural in lower"
                        + " case, such as \"configmaps\" or \"deployments.apps\"");
            }
        }

        boolean matches(String qualifiedResource, String text) {
            return covers(qualifiedResource) && globs.stream().anyMatch(glob -> Glob.matches(glob, text));
        }

        boolean covers(String qualifiedResource) {
            return (qualifiedResource + ".").startsWith(resource + ".");
        }
    }

    Exclusions withField(String resource, String path) {
        if (path.isBlank() || ".$/{".contains(path.substring(0, 1))) {
            throw new IllegalArgumentException("\"" + path + "\" is not the path of a field: write it as reports do,"
                    + " such as \"status.history\" or \"spec.ports[*].name\"");
        }
        return new Exclusions(plus(fields, resource, path, List.of(path, path + ".*", path + "[*")), objects);
    }

    Exclusions withObjects(String resource, String name) {
        if (name.isBlank() || name.contains("/")) {
            throw new IllegalArgumentException("\"" + name + "\" is not the name of an object: write it without its"
                    + " namespace, such as \"backup-*\"");
        }
        return new Exclusions(fields, plus(objects, resource, name, List.of(name)));
    }

    private static List<Rule> plus(List<Rule> rules, String resource, String declared, List<String> globs) {
        return Stream.concat(rules.stream(), Stream.of(new Rule(resource, declared, globs)))
                .toList();
    }

    /** The declarations, for a report. */
    List<String> describe() {
        return Stream.concat(
                        fields.stream().map(rule -> "ignoreField(" + rule.resource + ", " + rule.declared + ")"),
                        objects.stream().map(rule -> "ignoreObjects(" + rule.resource + ", " + rule.declared + ")"))
                .toList();
    }

    /** Whether a field or its object is left out. Its object's kind is a resource. */
    boolean has(Field field) {
        return hasField(field.object().kind(), field.path())
                || hasObject(field.object().kind(), field.object().name());
    }

    boolean hasField(String qualifiedResource, String path) {
        return !fields.isEmpty() && fields.stream().anyMatch(rule -> rule.matches(qualifiedResource, path));
    }

    boolean hasObject(String qualifiedResource, String name) {
        return objects.stream().anyMatch(rule -> rule.matches(qualifiedResource, name));
    }

    /** Whether any objects of a resource are left out. */
    boolean hasObjectsOf(String qualifiedResource) {
        return objects.stream().anyMatch(rule -> rule.covers(qualifiedResource));
    }
}
