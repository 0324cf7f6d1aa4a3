package compatibility.generated;

import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;

/** The custom resource of all generated programs. */
final class App {
    /** @param version 1 at the creation, and 2 after the edit */
    record Spec(int version) {}

    record Status(int version) {}

    /** A call of an external system. */
    record Call(String name, boolean succeeds) implements ExternalAction {}

    /** A part of a reconciler. */
    interface Part {
        Plan<Status> plan(Observed<Spec, Status> seen);
    }

    static final Kind<Spec, Status> KIND = Kind.of("example.com", "v1", "App", Spec.class, Status.class);
    static final Plan<Status> EMPTY = Plan.withoutStatus();
    static final String FINALIZER = "example.com/cleanup";

    /** Starts the keys that the programs remember, to tell them from the library's own. */
    static final String KEY_PREFIX = "app-";

    private App() {}

    static boolean isEdited(Observed<Spec, Status> seen) {
        return seen.spec().version() > 1;
    }

    static String collection(String namespace) {
        return "/apis/example.com/v1/namespaces/" + namespace + "/apps";
    }
}
