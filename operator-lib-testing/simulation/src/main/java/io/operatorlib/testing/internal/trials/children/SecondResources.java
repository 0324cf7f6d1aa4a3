package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonObject;
import io.operatorlib.internal.formats.ChildNames;
import io.operatorlib.testing.internal.SimCallers;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A second resource with the spec of the scenario's own, and a name that can make trouble.
 *
 * <p><b>Flow.</b> The second resource is created → the scenario's edits are made → the second resource is deleted → the
 * scenario's expectations must be true. The operator must come to rest after each of these.
 *
 * <p><b>Guarantees.</b> What is done for one of the two resources changes no child of the other, and no pod of such a child. The second one need not
 * work: a condition may say why it does not.
 */
public final class SecondResources {

    private final Stage stage;
    private final ObjectKey first;

    /** The resource for which the operator has no reason to work now. */
    private @Nullable ObjectKey idle;

    private SecondResources(Stage stage, ObjectKey first) {
        this.stage = stage;
        this.first = first;
    }

    /** A copy beside each resource, one in another namespace, and one for each name that makes children collide. */
    public static List<Trial> colliding(Survey survey) {
        var trials = new ArrayList<Trial>();
        for (ObjectKey first : survey.resources()) {
            var seconds = new LinkedHashSet<ObjectKey>();
            collidingNames(first.name(), survey.children()).forEach(name -> seconds.add(first.named(name)));
            seconds.add(first.named(first.name() + "-2"));
            if (!first.namespace().isEmpty()) {
                seconds.add(new ObjectKey(first.resource(), Stage.OTHER_NAMESPACE, first.name()));
            }
            seconds.forEach(second -> trials.add(new Trial(
                    second + " has the same spec as " + first,
                    stage -> new SecondResources(stage, first).play(_ -> second))));
        }
        return trials;
    }

    /** The names for which one child would get the name of another: {@code web-client} for {@code web} and its Services. */
    static Set<String> collidingNames(String name, List<ObjectKey> children) {
        var names = new TreeSet<String>();
        for (ObjectKey pattern : children) {
            int at = pattern.name().indexOf(name);
            if (at < 0) {
                continue;
            }
            var form = Pattern.compile(Pattern.quote(pattern.name().substring(0, at)) + "([a-z0-9](?:.*[a-z0-9])?)"
                    + Pattern.quote(pattern.name().substring(at + name.length())));
            children.stream()
                    .filter(taken -> taken.resource().equals(pattern.resource()))
                    .map(taken -> form.matcher(taken.name()))
                    .filter(match -> match.matches() && !match.group(1).equals(name))
                    .forEach(match -> names.add(match.group(1)));
        }
        return names;
    }

    /** A copy of each resource with the longest name that the API server accepts, and one that just fits into a label. */
    public static List<Trial> longest(Survey survey) {
        var trials = new ArrayList<Trial>();
        for (ObjectKey first : survey.resources()) {
            for (int limit : List.of(ChildNames.LONGEST, ChildNames.LONGEST_LABEL)) {
                trials.add(new Trial(
                        "a copy of " + first + " has the longest allowed name of at most " + limit + " characters",
                        stage -> new SecondResources(stage, first)
                                .play(manifest -> AcceptedNames.findLongest(stage, first, manifest, limit))));
            }
        }
        return trials;
    }

    private void play(Function<JsonObject, ObjectKey> naming) {
        stage.setUp();
        stage.requireInjected(stage.history.get(first).isPresent());
        JsonObject manifest = stage.history.get(first).orElseThrow();
        ObjectKey second = naming.apply(manifest);
        var usual = stage.history.conditions(first);
        int earlier = stage.history.descendants().size();
        if (!second.namespace().equals(first.namespace())) {
            stage.prepareNamespace(first, second.namespace());
        }
        stage.leaveScenario();
        stage.history.listen(change -> check(change, second));
        idle = first;
        if (!stage.api.create(second, manifest)) {
            stage.impossible("the API server refuses " + second);
            return;
        }
        stage.awaitReportedRest(second, usual);
        var made = stage.history.descendants().stream()
                .skip(earlier)
                .filter(uid -> !belongsToAnother(uid, second))
                .toList();
        for (String edit : stage.scenario.edits()) {
            idle = second;
            stage.scenario.edit(edit);
            stage.awaitRest(Stage.SETTLED);
        }
        idle = first;
        stage.delete(List.of(second), "Background");
        stage.awaitRest(Stage.SETTLED);
        idle = null;
        stage.requireGone(
                made.stream().filter(uid -> !belongsToAnother(uid, second)).toList(), second.toString());
        stage.scenario.converge();
    }

    private boolean belongsToAnother(String uid, ObjectKey second) {
        Set<ObjectKey> chain = listControllers(stage.history.find(uid));
        return stage.history.resources().stream().anyMatch(id -> !id.equals(second) && chain.contains(id));
    }

    /** An object, its controller, the controller of that, and so on. */
    private Set<ObjectKey> listControllers(Optional<ObjectKey> object) {
        var visited = new HashSet<ObjectKey>();
        Optional<ObjectKey> owner = object;
        while (owner.isPresent() && visited.add(owner.get())) {
            owner = stage.history.get(owner.get()).flatMap(stage.history::controller);
        }
        return visited;
    }

    private void check(History.Change change, ObjectKey second) {
        if (change.request().caller().equals(SimCallers.USER.name())
                && !change.id().equals(first)) {
            idle = null; // both resources may depend on that object
        }
        JsonObject before = change.before();
        ObjectKey owner = idle;
        if (owner != null
                && before != null
                && change.byOperator()
                && !stage.isPeriodic(change)
                && listControllers(stage.history.controller(before)).contains(owner)) {
            stage.violated("the operator " + change.verb() + " " + change.id() + ", which belongs to " + owner
                    + ", when it worked for " + (owner.equals(first) ? second : first) + "\n" + change);
        }
    }
}
