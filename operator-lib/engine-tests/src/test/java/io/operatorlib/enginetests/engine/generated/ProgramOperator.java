package io.operatorlib.enginetests.engine.generated;

import io.kubernetes.client.openapi.models.V1ClusterRoleBinding;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.ValueInternals;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Move;
import io.operatorlib.enginetests.engine.generated.Program.Option;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import io.operatorlib.enginetests.engine.generated.Situation.Run;
import io.operatorlib.enginetests.engine.generated.Situation.Spec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One release of the operator that a program describes, written in the way that first comes to mind. */
final class ProgramOperator {
    record Status(@Nullable String unused) {}

    record Call(String part, String verb) implements ExternalAction {}

    record Health(boolean up) {}

    private static final Plan<Status> EMPTY = Plan.withoutStatus();

    private final Situation now;
    private final Program program;
    private final Kind<Spec, Status> kind;
    private final int release;
    private final int start;
    private final Runnable beforeAction;

    ProgramOperator(Situation now, Runnable beforeAction) {
        this.beforeAction = beforeAction;
        this.now = now;
        this.program = now.program;
        this.release = now.release;
        this.start = now.starts;
        var namespaced = Kind.of(now.group(), "v1", "App", Spec.class, Status.class);
        this.kind = program.is(Trait.CLUSTER_SCOPED) ? namespaced.clusterScoped() : namespaced;
    }

    Operator operator() {
        var watched = new ArrayList<>(List.of("a", "b"));
        if (program.has(Feature.ROUTED) || program.history().contains(Move.FORBID)) {
            watched.add("routes");
        }
        if (program.has(Feature.REMOTE) && !program.is(Trait.REMOTE_UNWATCHED)) {
            watched.add("remote");
        }
        var operator = Operator.named("apps").crd(Crd.hub(kind));
        for (int number : now.controllers()) {
            operator = operator.controller(controller(number));
        }
        var options = ControllerOptions.of(kind)
                .retryDelays(Duration.ofSeconds(1), Duration.ofSeconds(3))
                .plansMay(V1ClusterRoleBinding.class, "create", "patch", "delete");
        options = program.is(Trait.NO_SHORTCUTS) ? ValueInternals.withoutShortcuts(options) : options;
        options = referencesClaims() ? options.plansMay(V1PersistentVolumeClaim.class, "patch") : options;
        return operator.namespaces(watched.stream().map(now::namespace).toList())
                .options(options);
    }

    private Controller<Spec, Status> controller(int number) {
        var made = Controller.of(kind).workers(2).owns(V1ConfigMap.class).handles(Call.class, (call, seen, _) -> {
            if (now.refuses(call.part())) {
                throw new IOException("the external system refuses " + call);
            }
            beforeAction.run();
            String input =
                    call.verb().equals("backup") ? "backup:" + seen.spec().version() : call.verb();
            now.runs.add(new Run(site(seen), call.part(), input));
            now.contents.onAction(site(seen), call.part());
        });
        made = program.has(Feature.CLAIM, Feature.FILLED, Feature.COPIED)
                ? made.owns(V1PersistentVolumeClaim.class)
                : made;
        made = program.has(Feature.PASSWORD, Feature.ROTATED, Feature.DATABASE) ? made.owns(V1Secret.class) : made;
        made = program.has(Feature.DATABASE, Feature.LOADED, Feature.INITIALIZED)
                ? made.owns(V1StatefulSet.class)
                : made;
        made = program.has(Feature.SERVER, Feature.ACCOUNT) ? made.owns(V1Deployment.class) : made;
        made = program.has(
                        Feature.MIGRATION,
                        Feature.IMPORT,
                        Feature.LOADED,
                        Feature.LAST_BACKUP,
                        Feature.FILLED,
                        Feature.COPIED,
                        Feature.ACCOUNT)
                ? made.owns(V1Job.class)
                : made;
        if (program.has(Feature.ROUTED)) {
            var all = Set.copyOf(List.of(
                    key(now.namespace("a")), key(now.namespace("b")), key(Site.nameOf(now.namespace("a"), "copy"))));
            made = made.watches(Selection.of(V1ServiceAccount.class).withLabel("route"), _ -> all);
        }
        if (program.has(Feature.BINDING)) {
            made = made.watches(
                    Selection.of(V1ClusterRoleBinding.class).withLabel("run", now.id),
                    binding -> Set.of(key(binding.getMetadata().getLabels().get("site"))));
        }
        if (program.is(Trait.POLLS)) {
            made = made.polls(Health.class, Duration.ofSeconds(2), _ -> new Health(true));
        }
        var parts = now.partsOf(number);
        if (referencesClaims()) {
            made = made.referencesLocal(
                    V1PersistentVolumeClaim.class,
                    resource -> parts.keySet().stream()
                            .filter(name -> parts.get(name).feature().fillsStatefulSet())
                            .map(name ->
                                    Steps.claimOfStatefulSet(resource.meta().name() + "-" + name))
                            .collect(Collectors.toSet()));
        }
        for (var part : parts.entrySet()) {
            if (part.getValue().feature().hasCleanup()) {
                made = declareCleanup(made, part.getKey(), part.getValue());
            }
        }
        Reconciler<Spec, Status> reconciler = seen -> Plan.<Status>withoutStatus()
                .condition(Condition.of("Controller" + number, true, "Started", "start " + start))
                .and(reconcile(seen, parts));
        return now.named() ? made.reconcile("controller-" + number, reconciler) : made.reconcile(reconciler);
    }

    private boolean referencesClaims() {
        return program.is(Trait.MARKS_CLAIMS) && program.has(Feature.LOADED, Feature.INITIALIZED);
    }

    private ResourceKey key(String site) {
        return new ResourceKey(program.is(Trait.CLUSTER_SCOPED) ? "" : Site.namespaceOf(site), Site.resourceOf(site));
    }

    static String site(Observed<?, ?> seen) {
        return seen.meta().labels().get("site");
    }

    private Plan<Status> reconcile(Observed<Spec, Status> seen, Map<String, Part> parts) {
        Plan<Status> plan = Plan.of(new Status(null));
        for (var entry : parts.entrySet()) {
            Part part = entry.getValue();
            Steps steps = steps(seen, entry.getKey(), part);
            boolean off = part.is(Option.OPTIONAL) && !seen.spec().extras();
            plan = plan.and(off ? steps.turnOff() : addOptions(seen, part, steps.turnOn()));
        }
        return finish(plan);
    }

    private Controller<Spec, Status> declareCleanup(Controller<Spec, Status> controller, String name, Part part) {
        Reconciler<Spec, Status> cleanup =
                seen -> addOptions(seen, part, steps(seen, name, part).cleanUp());
        // the other parts leave something behind when they are turned off
        return part.feature() == Feature.LAST_BACKUP && part.is(Option.OPTIONAL)
                ? controller.cleanup(
                        "example.com/" + name, resource -> resource.spec().extras(), cleanup)
                : controller.cleanup("example.com/" + name, cleanup);
    }

    private static Plan<Status> addOptions(Observed<Spec, Status> seen, Part part, Plan<Status> steps) {
        Plan<Status> own = part.is(Option.WHEN_OPEN)
                ? EMPTY.waitUntil(seen.spec().open(), "the app is open").and(steps)
                : steps;
        return part.is(Option.INDEPENDENTLY) ? EMPTY.independently(inner -> inner.and(own)) : own;
    }

    private Plan<Status> finish(Plan<Status> parts) {
        Plan<Status> plan = program.is(Trait.TOGETHER) ? parts.together() : parts;
        plan = program.is(Trait.PRUNES) ? plan.prune() : plan;
        return program.prunesClaims() ? plan.prune(V1PersistentVolumeClaim.class) : plan;
    }

    private Steps steps(Observed<Spec, Status> seen, String name, Part part) {
        return new Steps(now, release, start, seen, name, part);
    }
}
