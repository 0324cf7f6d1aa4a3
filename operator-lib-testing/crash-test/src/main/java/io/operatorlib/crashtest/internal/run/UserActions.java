package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.FaultKind;
import io.operatorlib.crashtest.internal.scenario.Manifest;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.internal.state.Difference;
import io.operatorlib.testing.internal.state.Expectation;
import io.operatorlib.testing.internal.state.Glob;
import io.operatorlib.testing.internal.state.ObjectId;
import io.operatorlib.testing.internal.state.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plays one user action after a step whose state was right. Used by one thread.
 *
 * <p><b>Flow.</b> An action has one or two phases. Each changes something as the user, and waits until the state is right.
 * The first phase that stays wrong ends the action.
 */
final class UserActions {

    /** Finds what is wrong in a state. */
    interface Check {
        List<Symptom> find(Snapshot now) throws InterruptedException;
    }

    /** The API server does not let the user do this, as with an immutable field, or there is nothing to do it to. */
    static final class ImpossibleException extends Exception {
        private static final long serialVersionUID = 1;

        ImpossibleException(@Nullable String why) {
            super(why);
        }
    }

    private final Run run;
    private final Scenario scenario;
    private final Testbed testbed;
    private final ClusterClient cluster;
    private final Traffic traffic;
    private final List<Expectation> expected;
    private final List<Snapshot> snapshots;
    private final ActionChecks checks;
    private final int step;
    private final Snapshot start;
    private final StepObjects objects;

    /** @param snapshots of the steps that the run has played */
    UserActions(
            Run run,
            Scenario scenario,
            Testbed testbed,
            Traffic traffic,
            List<Expectation> expected,
            List<Snapshot> snapshots) {
        this.run = run;
        this.scenario = scenario;
        this.testbed = testbed;
        this.cluster = testbed.cluster().client();
        this.traffic = traffic;
        this.expected = expected;
        this.snapshots = new ArrayList<>(snapshots);
        this.checks = new ActionChecks(scenario);
        this.step = snapshots.size() - 1;
        this.start = snapshots.get(step);
        this.objects = objectsAfter(step);
    }

    /** Whether a fault is an action that follows this step. A refused edit takes the place of its step. */
    static boolean follows(Fault fault, int step) {
        return fault.kind().isUserAction() && fault.step() == step + (fault.kind() == FaultKind.EDIT_REFUSED ? 1 : 0);
    }

    List<Symptom> play(Fault action) throws IOException, InterruptedException, ImpossibleException {
        traffic.note("FAULT " + action);
        return switch (action.kind()) {
            case RESTARTED -> restart();
            case RECREATED -> recreate();
            case EDIT_REVERTED -> revertAndRepeat();
            case EDIT_REFUSED -> refuseEdit();
            case CHILD_DELETED -> deleteChild(action.write());
            case COPIED -> copy(false);
            case COPIED_TO_NAMESPACE -> copy(true);
            case KILLED_AFTER,
                    KILLED_BEFORE,
                    REPLY_LOST,
                    CONFLICT,
                    SERVER_ERROR,
                    OUTAGE,
                    STALE_WATCH,
                    STALE_RESTART,
                    KILLED_THEN_DELETED,
                    MISSED_EVENTS -> throw new IllegalArgumentException(action + " is no user action");
        };
    }

    private List<Symptom> restart() throws IOException, InterruptedException {
        testbed.operator().kill();
        return run.await(
                "after a restart of the operator",
                now -> checks.findChanges(expected.get(step), start, now, _ -> true),
                _ -> run.unachieved(step));
    }

    private List<Symptom> recreate() throws IOException, InterruptedException, ImpossibleException {
        for (JsonObject resource : objects.resources()) {
            delete(resource);
        }
        List<Symptom> left =
                run.await("after the resources were deleted", now -> checks.findLeftovers(objects, now.objects()));
        if (!left.isEmpty()) {
            return left;
        }
        for (JsonObject resource : objects.resources()) {
            apply(objects.manifestOf(resource, step).orElseGet(() -> StepObjects.export(resource)));
        }
        if (objects.edited().isEmpty()) {
            return run.await(
                    "after the resources were deleted and created again",
                    now -> compareNew(now).stream().map(Symptom::of).toList(),
                    _ -> run.unachieved(step));
        }
        // of an edited resource and a new one, the new one is more likely right
        return run.await(
                "after the edit, compared with a new resource that has the same spec",
                now -> compareNew(now).stream()
                        .map(one -> one.actual().matches("<unrelated>|<changing>")
                                ? one
                                : new Difference(
                                        one.field(), /* expected= */ one.actual(), /* actual= */ one.expected()))
                        .map(Symptom::of)
                        .toList());
    }

    private List<Difference> compareNew(Snapshot now) {
        return ActionChecks.withoutNewIds(checks.compare(expected.get(step), start, now));
    }

    private List<Symptom> revertAndRepeat() throws IOException, InterruptedException, ImpossibleException {
        List<JsonObject> edited = objects.edited();
        Check data = now -> checks.findLostData(snapshots.get(step - 1).objects(), start.objects(), now.objects());
        restore(edited, step, step - 1);
        List<Symptom> wrong = run.await(
                "after the edit was reverted",
                unlessReported(sameAsBefore(step)),
                data,
                now -> checks.findStaleVariables(objects, start, now),
                now -> ActionChecks.findSkippedJobs(objectsAfter(step - 1), start.objects(), now.objects()));
        if (!wrong.isEmpty()) {
            return wrong;
        }
        restore(edited, step - 1, step);
        return run.await(
                "after the edit was reverted and made again",
                sameAsAfter(step, _ -> true),
                data,
                now -> ActionChecks.findSkippedJobs(
                        objects, snapshots.get(step - 1).objects(), now.objects()));
    }

    private List<Symptom> refuseEdit() throws IOException, InterruptedException, ImpossibleException {
        Set<String> groups = objects.resources().stream()
                .map(resource -> ObjectId.of(resource).group())
                .collect(Collectors.toSet());
        Injector injector = run.injector();
        injector.deny(
                call -> Calls.isWrite(call) && !call.verb().startsWith("delete") && !groups.contains(call.group()));
        traffic.note(scenario.describe(step + 1));
        run.carryOut(scenario.steps().get(step));
        snapshots.add(run.settle());
        Optional<JsonObject> lost = Stream.concat(
                        start.pods().after().stream()
                                .filter(pod -> StepObjects.hasOwner(pod)
                                        && StepObjects.find(
                                                        snapshots.get(0).pods().after(), pod)
                                                .isEmpty()),
                        objects.restorable().stream().filter(child -> !isSecret(child)))
                .findFirst();
        if (lost.isPresent()) {
            delete(lost.get());
            run.settle();
        }
        injector.endLastingFaults();
        restore(objectsAfter(step + 1).edited(), step + 1, step);
        return run.await("after the refused edit was reverted", sameAsBefore(step + 1));
    }

    private List<Symptom> deleteChild(Write target) throws IOException, InterruptedException, ImpossibleException {
        JsonObject child = objects.restorable().stream()
                .filter(each -> Json.text(each, "kind").equals(target.resource())
                        && Glob.matches(target.name(), Json.key(each).name()))
                .findFirst()
                .orElseThrow(() -> new ImpossibleException("there is no such child"));
        delete(child);
        Check restored = sameAsAfter(step, _ -> true);
        // other Secrets may depend on a Secret, and a custom resource takes its own children with it
        List<JsonObject> kept = start.objects().stream()
                .filter(object -> !StepObjects.isCustom(child) && !(isSecret(child) && isSecret(object)))
                .toList();
        return run.await(
                "after " + ObjectId.patternOf(child) + " was deleted",
                isSecret(child) ? unlessReported(restored) : restored,
                now -> checks.findLostData(kept, kept, now.objects()));
    }

    private List<Symptom> copy(boolean toNamespace) throws IOException, InterruptedException, ImpossibleException {
        List<JsonObject> copies = objects.copies(toNamespace);
        if (copies.isEmpty()) {
            throw new ImpossibleException("no resource can be copied");
        }
        for (JsonObject copy : copies) {
            if (toNamespace) {
                apply(Manifest.object(
                        "v1", "Namespace", new ResourceKey("", Json.key(copy).namespace())));
            }
            apply(copy);
        }
        // an object without a single owner may rightly list both resources
        Set<ObjectId> own = Stream.concat(
                        objects.resources().stream(),
                        objects.children().stream().filter(StepObjects::hasOwner))
                .map(ObjectId::patternOf)
                .collect(Collectors.toSet());
        List<Symptom> wrong = run.await(
                "after a copy of the resource was applied",
                now -> checks.findChanges(
                        expected.get(step),
                        start,
                        now,
                        change -> !change.expected().isEmpty()
                                && own.contains(change.field().object())),
                now -> checks.findSharedSelectors(objects, start, now));
        if (!wrong.isEmpty()) {
            return wrong;
        }
        for (JsonObject copy : copies) {
            delete(copy);
        }
        return run.await(
                "after a copy of the resource was applied and deleted",
                now -> toNamespace ? List.of() : ActionChecks.findUndeleted(copies, now.objects()),
                now -> checks.findChanges(expected.get(step), start, now, change -> !change.leftOver()),
                _ -> run.unachieved(step));
    }

    private Check sameAsAfter(int number, Predicate<Difference> counts) {
        return now -> Stream.concat(
                        checks.compare(expected.get(number), snapshots.get(number), now).stream()
                                .filter(counts)
                                .map(Symptom::of),
                        run.unachieved(number).stream())
                .toList();
    }

    /** A revert leaves the objects that the edit's step has added, such as a Secret to which the new spec refers. */
    private Check sameAsBefore(int edit) {
        StepObjects after = objectsAfter(edit);
        Set<ObjectId> ofUser = after.all().stream()
                .filter(object -> !after.isChild(object))
                .map(ObjectId::patternOf)
                .collect(Collectors.toSet());
        return sameAsAfter(
                edit - 1,
                difference -> !difference.leftOver()
                        || !ofUser.contains(difference.field().object()));
    }

    /** An operator may refuse a downgrade, or to invent a lost password, if its resource reports that. */
    private Check unlessReported(Check check) {
        return now -> objects.resources().stream()
                        .filter(resource -> !ResourceStatus.isFailed(resource))
                        .flatMap(resource -> StepObjects.find(now.objects(), resource).stream())
                        .anyMatch(ResourceStatus::isFailed)
                ? List.of()
                : check.find(now);
    }

    /** Changes objects from what the user had made of them in one step to that of another. */
    private void restore(List<JsonObject> edited, int from, int to) throws InterruptedException, ImpossibleException {
        if (edited.isEmpty()) {
            throw new ImpossibleException("the step edits nothing");
        }
        boolean byCode = scenario.steps().stream().limit(Math.max(from, to)).anyMatch(each -> each.code() != null);
        for (JsonObject object : edited) {
            Optional<JsonObject> manifest = objects.manifestOf(object, to);
            if (manifest.isPresent() && !byCode) {
                apply(manifest.get());
            } else {
                patch(object, Json.diff(contentAfter(from, object), contentAfter(to, object)));
            }
        }
    }

    private JsonObject contentAfter(int number, JsonObject object) {
        return StepObjects.content(
                StepObjects.find(snapshots.get(number).objects(), object).orElse(object));
    }

    private StepObjects objectsAfter(int number) {
        return new StepObjects(scenario, snapshots, traffic.activity(""), number);
    }

    private static boolean isSecret(JsonObject object) {
        return Json.text(object, "kind").equals("Secret");
    }

    private void apply(JsonObject object) throws InterruptedException, ImpossibleException {
        try {
            cluster.apply(announce("applies", object));
        } catch (CannotTestException refused) {
            throw new ImpossibleException(refused.getMessage());
        }
    }

    private void patch(JsonObject object, JsonObject patch) throws ImpossibleException {
        ObjectId id = ObjectId.of(object);
        var kind = new KindRef(
                id.group(),
                Json.text(object, "apiVersion").replaceFirst(".*/", ""),
                id.kind(),
                scenario.pluralOf(id.kind()),
                !id.namespace().isEmpty());
        traffic.note("the user edits " + id);
        try {
            new KubeClient(cluster.api()).mergePatch(kind, Json.key(object), patch, "crash-test");
        } catch (ApiException refused) {
            throw new ImpossibleException(refused.getMessage());
        }
    }

    private void delete(JsonObject object) throws ImpossibleException {
        try {
            cluster.delete(announce("deletes", object));
        } catch (CannotTestException refused) {
            throw new ImpossibleException(refused.getMessage());
        }
    }

    private Manifest announce(String verb, JsonObject object) {
        traffic.note("the user " + verb + " " + ObjectId.of(object));
        return new Manifest(Path.of("a user action"), object);
    }
}
