package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonObject;
import io.operatorlib.internal.formats.ChildNames;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.LongNames;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Removals;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Each name that a CRD accepts must work. A name cannot be edited, so a user who learns of the limit too late has to delete the resource.
 *
 * <p><b>Flow.</b> A copy of a resource gets the longest accepted name → if it does not work, further runs search for the longest name that does →
 * a further copy gets a name with a dot, which no host name of a pod or a Service may have.
 *
 * <p><b>Limits.</b> Nothing is judged if a copy with a short name does not work either, as for a singleton.
 */
public final class AcceptedNames {
    private final ObjectKey original;
    private final Phase start;

    private AcceptedNames(ObjectKey original, Phase start) {
        this.original = original;
        this.start = start;
    }

    /** For each custom resource, one run after the setup, and one after each edit that adds a child. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        var trials = new ArrayList<Trial>();
        for (int i = 0; i < survey.phases().size(); i++) {
            Phase phase = survey.phases().get(i);
            if (i == 0 || addsChild(phase, survey.phases().subList(0, i))) {
                survey.resources().stream()
                        .filter(id -> !phase.schemas()
                                .getOrDefault(id, new JsonObject())
                                .isEmpty())
                        .forEach(id -> trials.add(new Trial(
                                phase.describe() + ", a copy of " + id + " gets a long name, or one with a dot",
                                stage -> new AcceptedNames(id, phase).play(stage, judge))));
            }
        }
        return trials;
    }

    private static boolean addsChild(Phase phase, List<Phase> earlier) {
        return phase.children().keySet().stream()
                .map(ObjectKey::resource)
                .anyMatch(kind -> earlier.stream().allMatch(other -> count(other, kind) < count(phase, kind)));
    }

    private static long count(Phase phase, String kind) {
        return phase.children().keySet().stream()
                .filter(id -> id.resource().equals(kind))
                .count();
    }

    /** The place of a copy with the longest name, up to a limit, that the API server accepts. */
    static ObjectKey findLongest(Stage stage, ObjectKey original, JsonObject manifest, int limit) {
        String name = (original.name() + "-" + "long".repeat(ChildNames.LONGEST)).substring(0, limit);
        while (name.length() > 1 && !stage.api.accepts(original.named(name), manifest)) {
            name = name.substring(0, name.length() - 1);
        }
        return original.named(name);
    }

    private void play(Stage stage, Judge judge) {
        String kind = original.resource().replaceFirst("[.].*", "");
        if (judge.isExempt(kind)) {
            return;
        }
        begin(stage);
        for (ObjectKey copy :
                listLimits().map(limit -> findCopy(stage, limit)).distinct().toList()) {
            Optional<String> problem = create(stage, copy);
            if (problem.isPresent()) {
                reportLength(stage, judge, kind, copy.name().length(), problem.get());
                return;
            }
        }
        ObjectKey dotted = original.named(original.name() + ".b");
        if (stage.api.accepts(dotted, stage.history.get(original).orElseThrow())) {
            create(stage, dotted).ifPresent(problem -> reportDot(stage, judge, kind, dotted, problem));
        }
    }

    /** A name with which a StatefulSet's is just accepted can fail although a longer one, which is shortened, works. */
    private Stream<Integer> listLimits() {
        Stream<Integer> ofSets = Removals.listStatefulSets(start)
                .filter(set -> set.name().contains(original.name()))
                .map(set -> ChildNames.LONGEST_LABEL
                        - set.name().length()
                        + original.name().length())
                .filter(limit -> limit > original.name().length() + 1);
        return Stream.concat(ofSets, Stream.of(ChildNames.LONGEST)).sorted();
    }

    private void reportDot(Stage stage, Judge judge, String kind, ObjectKey copy, String problem) {
        if (!works(stage, copy.name().length()) || works(stage, _ -> copy)) {
            stage.notChecked("a name with a dot for " + original + ", because its copy fails for another reason");
            return;
        }
        stage.requireNo(
                judge.describeFirst(
                        Stream.of(
                                new Violation(
                                        kind,
                                        "the CRD of " + kind + " accepts the name " + copy.name()
                                                + ", but a name with a dot does not work: " + problem,
                                        "let the CRD refuse such names, with .rule(\"!self.metadata.name.contains('.')\", \"a name has no dot\")"))));
    }

    private void reportLength(Stage stage, Judge judge, String kind, int length, String problem) {
        int shortest = original.name().length() + 2;
        if (!works(stage, shortest) || works(stage, length)) {
            stage.notChecked("a long name of " + original + ", because its copy fails for another reason");
            return;
        }
        int working = search(stage, shortest, length);
        stage.requireNo(judge.describeFirst(Stream.of(new Violation(
                kind,
                "the CRD of " + kind + " accepts a name of " + length + " characters, but only " + working + " work: "
                        + LongNames.shortenIn(problem),
                "let the CRD refuse longer names, with .rule(\"size(self.metadata.name) <= " + working
                        + "\", \"a name has at most " + working + " characters\")"))));
    }

    /** The greatest length that works, by bisection. */
    private int search(Stage stage, int working, int failing) {
        int middle = (working + failing) / 2;
        if (middle <= working) {
            return working;
        }
        return works(stage, middle) ? search(stage, middle, failing) : search(stage, working, middle);
    }

    private boolean works(Stage stage, int length) {
        return works(stage, other -> findCopy(other, length));
    }

    /** Whether a copy works in a run in which it is the only one. */
    private boolean works(Stage stage, Function<Stage, ObjectKey> copy) {
        return stage.scenario
                .inAnotherRun(other -> {
                    begin(other);
                    return create(other, copy.apply(other)).isEmpty();
                })
                .orElse(false);
    }

    private void begin(Stage stage) {
        stage.playUntil(start);
        stage.leaveScenario();
    }

    private ObjectKey findCopy(Stage stage, int limit) {
        return findLongest(
                stage, original, stage.history.get(original).orElseThrow(), Math.min(limit, ChildNames.LONGEST));
    }

    /** Creates a copy, and tells why it does not work when its time is over; empty if it does. */
    private Optional<String> create(Stage stage, ObjectKey copy) {
        if (!stage.api.create(copy, stage.history.get(original).orElseThrow())) {
            stage.notChecked("a long name of " + original + ", because the API server refuses a copy");
            return Optional.empty();
        }
        stage.awaitRest(Stage.SETTLED);
        if (findProblem(stage, copy).isEmpty()) {
            return Optional.empty();
        }
        stage.sim.pass(stage.scenario.convergence());
        return findProblem(stage, copy);
    }

    private Optional<String> findProblem(Stage stage, ObjectKey copy) {
        Phase now = Phase.of(stage);
        var usual = stage.history.conditions(original);
        return now.findNewReports(start)
                .filter(report ->
                        report.resource().equals(copy) && !report.status().equals(usual.get(report.type())))
                .map(report -> report.summary() + ": " + report.message())
                .max(Comparator.comparing(text -> text.startsWith("Reconciled")))
                .or(() -> stage.reportsProblem(copy, usual) ? Optional.of("it gets a Warning Event") : Optional.empty())
                .or(() -> Wiring.findProblem(stage))
                .or(() -> findWithoutPods(now));
    }

    /** Kubernetes accepts a StatefulSet whose name is too long for the labels of its pods. */
    private Optional<String> findWithoutPods(Phase now) {
        return now.children().entrySet().stream()
                .filter(child ->
                        child.getKey().isWorkload() && !start.children().containsKey(child.getKey()))
                .filter(child -> !start.pods().isEmpty() && lacksPods(child.getValue()))
                .map(child -> child.getKey() + " gets no pod")
                .findFirst();
    }

    private static boolean lacksPods(JsonObject workload) {
        return Json.number(0, workload, "spec", "replicas") > 0 && Json.number(0, workload, "status", "replicas") == 0;
    }
}
