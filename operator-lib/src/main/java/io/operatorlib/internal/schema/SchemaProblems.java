package io.operatorlib.internal.schema;

import io.operatorlib.Kind;
import io.operatorlib.internal.json.JavaNames;
import java.util.LinkedHashSet;
import java.util.Set;

/** The reasons why types have no schema. They are collected, so that an author learns all of them from one attempt. */
final class SchemaProblems {
    /** Types that contain each other have a problem on each of exponentially many paths. */
    private static final int MAX_PROBLEMS = 100;

    private final Set<String> found = new LinkedHashSet<>();

    /** Runs a step, and records its refusal. Does nothing once there are {@link #MAX_PROBLEMS}. */
    void collect(Runnable step) {
        if (found.size() < MAX_PROBLEMS) {
            try {
                step.run();
            } catch (IllegalArgumentException e) {
                String.valueOf(e.getMessage()).lines().forEach(found::add);
            }
        }
    }

    int count() {
        return found.size();
    }

    /** An exception that names all problems of a kind whose first problem is known. */
    static IllegalArgumentException describeAll(Kind<?, ?> kind, JavaNames names, IllegalArgumentException first) {
        var problems = new SchemaProblems();
        String.valueOf(first.getMessage()).lines().forEach(problems.found::add);
        var schemas = TypeSchemas.collecting(names, problems);
        problems.collect(() -> schemas.schema(kind.spec(), "spec"));
        if (kind.status() != Void.class) {
            problems.collect(() -> schemas.schema(kind.status(), "status"));
        }
        if (problems.count() == 1) {
            return first;
        }
        return new IllegalArgumentException(String.join("\n", problems.found)
                + "\nThe types of " + kind + " have " + (problems.count() < MAX_PROBLEMS ? "" : "at least ") + "these "
                + problems.count()
                + " problems. To keep the types and a CRD that you already have, use Crd.fromManifest");
    }
}
