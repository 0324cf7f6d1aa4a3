package compatibility.generated;

import com.google.gson.JsonObject;
import compatibility.generated.App.Call;
import compatibility.generated.App.Part;
import compatibility.generated.App.Spec;
import compatibility.generated.App.Status;
import compatibility.generated.Vocabulary.Join;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One run of a program, in a simulation of its own. Circumstances change the fields before the operator starts.
 *
 * <p><b>Flow.</b> Create a resource → the incidents, if any → edit the resource → delete it. The state is recorded after each.
 */
final class ProgramRun {
    static final String CORE = "/api/v1/namespaces/default/";
    static final String RESOURCE = App.collection("default") + "/a";

    private static final Duration RETRY_DELAY = Duration.ofSeconds(20);

    /** Enough for a rollout, and for two retries. */
    private static final Duration SETTLING = Duration.ofSeconds(60);

    /** Far more than a phase needs. A program whose parts undo each other has no state that could be compared. */
    private static final int MOST_RECONCILES = 60;

    final Sim sim;
    final SimCluster cluster;
    final ClusterState state;
    final List<Runnable> incidents = new ArrayList<>();
    Operator operator = Operator.named("apps").crd(Crd.hub(App.KIND));
    ControllerOptions options = ControllerOptions.of(App.KIND).retryDelays(RETRY_DELAY, RETRY_DELAY);
    Controller<Spec, Status> controller = Controller.of(App.KIND)
            .workers(1)
            .owns(V1ConfigMap.class)
            .owns(V1Secret.class)
            .owns(V1RoleBinding.class);

    /** Gives the controller its plan, both for a living resource and for a deleted one. */
    BiFunction<Controller<Spec, Status>, Part, Controller<Spec, Status>> lifecycle =
            (declared, plan) -> declared.finalizer(App.FINALIZER)
                    .reconcile(seen ->
                            seen.deleting() ? plan.plan(seen) : plan.plan(seen).finalizer(App.FINALIZER));

    /** Gets the complete controller. */
    UnaryOperator<Controller<Spec, Status>> lastCall = complete -> complete;

    /** The resources that the operator may use. */
    String granted = "'*'";

    /** The namespaces in which the operator may use them; an empty name stands for all. */
    List<String> grantedIn = List.of("");

    private final JsonObject phases = new JsonObject();
    private Part plan = Parts::begin;
    private int reconciles;

    private ProgramRun(Sim sim) {
        this.sim = sim;
        this.cluster = SimCluster.in(sim, Caller.user("apps"));
        this.state = new ClusterState(cluster);
    }

    /** Returns the state after each phase. */
    static JsonObject play(Vocabulary words, String program) {
        try (var sim = Sim.seeded(1)) {
            sim.allowRepeatedEffects();
            var run = new ProgramRun(sim);
            run.start(words, program);
            run.record(
                    "created",
                    () -> run.create(
                            App.collection("default"),
                            "{'apiVersion':'example.com/v1','kind':'App','metadata':{'name':'a'},'spec':{'version':1}}"));
            if (!run.incidents.isEmpty()) {
                run.record("disturbed", () -> run.incidents.forEach(Runnable::run));
            }
            run.record("edited", () -> run.cluster.patch(RESOURCE, "{\"spec\":{\"version\":2}}"));
            run.record("deleted", () -> run.cluster.delete(RESOURCE));
            return run.phases;
        }
    }

    /** The JSON may have single quotes. */
    void create(String collection, String json) {
        cluster.create(collection, json.replace('\'', '"'));
    }

    void append(Part part) {
        Part before = plan;
        plan = seen -> before.plan(seen).and(part.plan(seen));
    }

    /** Writes an input of the reconciler into a ConfigMap, so that it is compared. */
    void show(String name, Function<Observed<Spec, Status>, Object> input) {
        append(seen -> App.EMPTY.apply(new V1ConfigMap()
                .metadata(seen.childMeta(name))
                .putDataItem("seen", input.apply(seen).toString())));
    }

    void showState(String name, Class<?> type) {
        show(name, seen -> seen.externalState(type).known());
    }

    private void start(Vocabulary words, String program) {
        create("/api/v1/namespaces", "{'metadata':{'name':'other'}}");
        Set<Consumer<ProgramRun>> prerequisites = new LinkedHashSet<>();
        for (String word : program.split(" +")) {
            if (words.defaults.containsKey(word)) {
                Vocabulary.lookUp(words.defaults, word).accept(this);
            } else if (word.startsWith("@")) {
                Vocabulary.lookUp(words.circumstances, word).accept(this);
            } else if (word.startsWith("+")) {
                Vocabulary.lookUp(words.declarations, word).accept(this);
            } else {
                Part before = plan;
                Join join = Vocabulary.lookUp(words.joins, word.substring(0, word.indexOf(':') + 1));
                String name = word.substring(word.indexOf(':') + 1);
                Part part = Vocabulary.lookUp(words.parts, name);
                Optional.ofNullable(words.prerequisites.get(name)).ifPresent(prerequisites::add);
                plan = seen -> join.add(before.plan(seen), part.plan(seen), seen);
            }
        }
        prerequisites.forEach(prerequisite -> prerequisite.accept(this));
        // the other programs run much faster without the controllers of workloads
        if (program.contains("rollout") || program.contains("job")) {
            controller = controller.owns(V1StatefulSet.class).owns(V1Job.class);
            SimulatedWorkloads.addTo(cluster);
        }
        grant("", "crds", "'customresourcedefinitions'");
        grantedIn.forEach(namespace -> grant(namespace, "apps", granted));
        Operator complete =
                operator.controller(lastCall.apply(completeController())).options(options);
        if (program.contains("+")) {
            phases.add("installed", Installations.describe(complete));
        }
        cluster.operator(ports -> complete.start(ports.environment()));
        sim.pass(Duration.ofSeconds(10));
    }

    private Controller<Spec, Status> completeController() {
        var handling = controller.handles(Call.class, (call, seen, context) -> {
            state.recordCall(call.name() + " for " + seen.meta().namespace() + "/"
                    + seen.meta().name());
            if (!call.succeeds()) {
                throw new IOException("the external system is down");
            }
        });
        return lifecycle.apply(handling, seen -> {
            if (++reconciles > MOST_RECONCILES) {
                throw new IllegalStateException("the program does not converge");
            }
            return plan.plan(seen);
        });
    }

    private void grant(String namespace, String name, String resources) {
        String kind = namespace.isEmpty() ? "ClusterRole" : "Role";
        String path = "/apis/rbac.authorization.k8s.io/v1/"
                + (namespace.isEmpty() ? "" : "namespaces/" + namespace + "/") + kind.toLowerCase(Locale.ROOT);
        create(
                path + "s",
                "{'metadata':{'name':'%s'},'rules':[{'apiGroups':['*'],'resources':[%s],'verbs':['*']}]}"
                        .formatted(name, resources));
        create(path + "bindings", """
                {'metadata':{'name':'%s'},'subjects':[{'kind':'User','name':'apps'}],
                 'roleRef':{'apiGroup':'rbac.authorization.k8s.io','kind':'%s','name':'%s'}}
                """.formatted(name, kind, name));
    }

    private void record(String phase, Runnable change) {
        if (reconciles <= MOST_RECONCILES) {
            reconciles = 0;
            change.run();
            sim.pass(SETTLING);
        }
        if (reconciles <= MOST_RECONCILES) {
            phases.add(phase, state.describe());
        } else {
            phases.addProperty(phase, "does not converge");
        }
    }
}
