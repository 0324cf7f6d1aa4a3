package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.Difference;
import io.operatorlib.testing.internal.state.Expectation;
import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.Normalizer;
import io.operatorlib.testing.internal.state.ObjectId;
import io.operatorlib.testing.internal.state.Snapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What must hold after a user action. An action changes the history, so the traces of history are not compared. */
final class ActionChecks {
    /** Fields of a status that tell how often or when something happened. */
    private static final Pattern HISTORY = Pattern.compile(
            "(?i)(?<!observed)generation|revision|history|previous|attempt|retries|restart|reconcil\\w*count|\\]\\.(message|reason)$");

    private static final Pattern NUMBER = Pattern.compile("\"\\d+\"");

    private final Scenario scenario;

    ActionChecks(Scenario scenario) {
        this.scenario = scenario;
    }

    /** The differences from the state that fault-free runs have after a step, and this run had as {@code then}. */
    List<Difference> compare(Expectation expected, Snapshot then, Snapshot now) {
        return expected
                .differences(new Snapshot(now.objects(), then.before(), then.replaced(), now.changing()))
                .stream()
                .filter(difference -> !isHistory(difference))
                .toList();
    }

    /** A new resource may get the next number from an external system, show it in its status, and pass it to its children. */
    static List<Difference> withoutNewIds(List<Difference> differences) {
        List<Difference> ids = differences.stream()
                .filter(one -> one.field().path().startsWith("status.")
                        && one.expected()
                                .replaceAll("\\d+", "0")
                                .equals(one.actual().replaceAll("\\d+", "0")))
                .toList();
        return differences.stream()
                .filter(one -> ids.stream().noneMatch(id -> followsFrom(one, id)))
                .toList();
    }

    private static boolean followsFrom(Difference one, Difference id) {
        boolean concealed = one.field().object().kind().equals("Secret")
                && !one.expected().isEmpty()
                && !one.actual().isEmpty();
        return concealed
                || one.expected()
                        .replace(id.expected().replace("\"", ""), id.actual().replace("\"", ""))
                        .equals(one.actual());
    }

    private static boolean isHistory(Difference difference) {
        ObjectId object = difference.field().object();
        String path = difference.field().path();
        boolean onOneSide =
                difference.expected().isEmpty() || difference.actual().isEmpty();
        if (difference.actual().matches("<(un)?changed>")
                || (onOneSide && (difference.expected() + difference.actual()).contains("<time>"))) {
            return true;
        }
        if (object.kind().equals("PersistentVolumeClaim")
                || object.kind().equals("Job")
                || path.startsWith("spec.volumeClaimTemplates")) {
            return true; // claims are kept and cannot shrink, and a Job belongs to a change
        }
        if (path.startsWith("status")) {
            boolean addedCondition = onOneSide
                    && path.contains("onditions[")
                    && !(difference.expected() + difference.actual()).equals("\"True\"");
            return !StepObjects.isCustom(object)
                    || addedCondition
                    || HISTORY.matcher(path).find();
        }
        return path.contains("metadata.annotations.")
                && (StepObjects.isCustom(object)
                        || path.contains("operatorlib.io/")
                        || path.contains("javaoperatorsdk.io/")
                        || (onOneSide && path.startsWith("spec."))
                        || NUMBER.matcher(difference.actual()).matches());
    }

    /** The changes of the objects that existed, including their random values and their pods. */
    List<Symptom> findChanges(Expectation expected, Snapshot then, Snapshot now, Predicate<Difference> counts) {
        var changes = new ArrayList<Difference>();
        Normalizer.normalize(now.objects(), scenario.ignored())
                .changesSince(Normalizer.normalize(then.objects(), scenario.ignored()))
                .stream()
                .filter(field -> field.path().startsWith("spec.template."))
                .forEach(field -> changes.add(new Difference(field, "<unchanged>", "<changed>")));
        changes.addAll(
                0,
                new Expectation(List.of(Snapshot.of(then.objects())), scenario.ignored())
                        .differences(Snapshot.of(now.objects())));
        var seen = new HashSet<Field>();
        Stream<Symptom> fields = changes.stream()
                .filter(change -> seen.add(change.field())
                        && counts.test(change)
                        && !then.changing().contains(change.field()))
                .filter(change -> !change.field().path().matches("(status|metadata\\.annotations)\\..*")
                        || !(isHistory(change) || expected.varying().contains(change.field())))
                .map(Symptom::of);
        return Stream.of(fields, findReplaced(then.objects(), now.objects()), findLostPods(then, now))
                .flatMap(each -> each)
                .toList();
    }

    private static Stream<Symptom> findLostPods(Snapshot then, Snapshot now) {
        Set<String> running = now.pods().after().stream().map(Json::uid).collect(Collectors.toSet());
        return then.pods().after().stream()
                .filter(pod -> !running.contains(Json.uid(pod)))
                .limit(1)
                .map(pod -> Symptom.ofAction("restarted pods", ObjectId.of(pod) + " was restarted"));
    }

    private Stream<Symptom> findReplaced(List<JsonObject> then, List<JsonObject> now) {
        return then.stream()
                .filter(old -> !isIgnored(old, "metadata.uid")
                        && StepObjects.find(now, old)
                                .filter(found -> !Json.uid(found).equals(Json.uid(old)))
                                .isPresent())
                .map(old -> Symptom.ofAction(
                        ObjectId.patternOf(old) + ": metadata.uid",
                        ObjectId.of(old) + " was deleted and created again"));
    }

    /** The claims and the values of Secrets that are equal in two earlier states, and are lost now. */
    List<Symptom> findLostData(List<JsonObject> one, List<JsonObject> other, List<JsonObject> now) {
        var lost = new ArrayList<Symptom>();
        for (JsonObject old : one) {
            JsonObject kept = StepObjects.find(other, old).orElseGet(JsonObject::new);
            JsonObject found = StepObjects.find(now, old).orElseGet(JsonObject::new);
            ObjectId id = ObjectId.patternOf(old);
            if (id.kind().equals("PersistentVolumeClaim")
                    && Json.uid(old).equals(Json.uid(kept))
                    && !isIgnored(old, "metadata.uid")
                    && (!Json.uid(old).equals(Json.uid(found)) || Json.deleting(found))) {
                lost.add(Symptom.ofAction(id + ": metadata.uid", id + " was deleted, which loses its data"));
            }
            Json.object(old, "data").asMap().forEach((key, value) -> {
                if (id.kind().equals("Secret")
                        && value.equals(Json.at(kept, "data", key))
                        && !value.equals(Json.at(found, "data", key))
                        && !isIgnored(old, "data." + key)) {
                    lost.add(Symptom.ofAction(id + ": data." + key, id + ": data." + key + " has lost its value"));
                }
            });
        }
        return lost;
    }

    /** The Jobs that came with a part, and did not run again although its claims, or else its workloads, are new. */
    static List<Symptom> findSkippedJobs(StepObjects withPart, List<JsonObject> without, List<JsonObject> now) {
        List<JsonObject> part = withPart.all().stream()
                .filter(object -> StepObjects.find(without, object).isEmpty())
                .toList();
        Predicate<JsonObject> renewed = old -> now.stream()
                .anyMatch(object -> ObjectId.patternOf(object).equals(ObjectId.patternOf(old))
                        && !Json.uid(object).equals(Json.uid(old)));
        boolean hasClaims =
                now.stream().anyMatch(object -> Json.text(object, "kind").equals("PersistentVolumeClaim"));
        boolean empty = part.stream()
                .filter(object -> Json.text(object, "kind")
                        .matches(hasClaims ? "PersistentVolumeClaim" : "Deployment|StatefulSet"))
                .anyMatch(renewed);
        return part.stream()
                .filter(object -> empty
                        && Json.text(object, "kind").equals("Job")
                        && withPart.isChild(object)
                        && !renewed.test(object))
                .map(ObjectId::patternOf)
                .map(job -> Symptom.ofAction(
                        job.toString(), job + " did not run again, although its part was created anew"))
                .toList();
    }

    /** What is wrong after the resources were deleted. */
    List<Symptom> findLeftovers(StepObjects then, List<JsonObject> now) {
        var symptoms = new ArrayList<>(findUndeleted(then.resources(), now));
        List<JsonObject> left = then.children().stream()
                .filter(child -> StepObjects.find(now, child).isPresent())
                .toList();
        // the password belongs to the data
        boolean keepsData =
                left.stream().anyMatch(child -> Json.text(child, "kind").equals("PersistentVolumeClaim"));
        for (JsonObject child : left) {
            ObjectId id = ObjectId.patternOf(child);
            if (!StepObjects.hasOwner(child)
                    && !(keepsData && id.kind().matches("PersistentVolumeClaim|Secret"))
                    && !isMeantToStay(child)) {
                symptoms.add(
                        Symptom.ofAction("extra " + id.kind(), id + " is left behind, and has no owner reference"));
            } else if (StepObjects.hasOwner(child)
                    && Json.objects(child, "metadata", "ownerReferences").stream()
                            .noneMatch(owner -> now.stream()
                                    .anyMatch(object -> Json.uid(object).equals(Json.text(owner, "uid"))))) {
                symptoms.add(
                        Symptom.ofAction("extra " + id.kind(), id + " is left behind, although its owner is gone"));
            }
        }
        then.all().stream()
                .filter(object -> then.isGiven(object)
                        && !StepObjects.isCustom(object)
                        && StepObjects.find(now, object).isEmpty())
                .map(ObjectId::of)
                .forEach(id ->
                        symptoms.add(Symptom.ofAction(id.toString(), id + " was deleted, but belongs to the user")));
        return symptoms;
    }

    private boolean isMeantToStay(JsonObject child) {
        return scenario.steps().stream()
                .filter(Step::deletes)
                .flatMap(step -> step.waits().stream())
                .anyMatch(wait -> wait.target().matches(ObjectId.of(child)) && wait.holds(List.of(child)));
    }

    static List<Symptom> findUndeleted(List<JsonObject> deleted, List<JsonObject> now) {
        return deleted.stream()
                .flatMap(resource -> StepObjects.find(now, resource).stream())
                .map(resource -> Symptom.ofAction(
                        ObjectId.of(resource) + ": metadata.finalizers",
                        ObjectId.of(resource) + " is not deleted, and has the finalizers "
                                + Json.list(resource, "metadata", "finalizers")))
                .toList();
    }

    /** The Services of the original that select a pod of its copy. */
    List<Symptom> findSharedSelectors(StepObjects original, Snapshot then, Snapshot now) {
        return original.children().stream()
                .filter(child -> Json.text(child, "kind").equals("Service")
                        && StepObjects.hasOwner(child)
                        && !isIgnored(child, "spec.selector"))
                .filter(service -> countSelected(service, now) > countSelected(service, then))
                .map(service -> ObjectId.patternOf(service) + ": spec.selector")
                .map(field -> Symptom.ofAction(field, field + " also selects the pods of another resource"))
                .toList();
    }

    private static long countSelected(JsonObject service, Snapshot state) {
        Map<String, JsonElement> selector =
                Json.object(service, "spec", "selector").asMap();
        return state.pods().after().stream()
                .filter(pod -> !selector.isEmpty()
                        && Json.key(pod).namespace().equals(Json.key(service).namespace())
                        && Json.object(pod, "metadata", "labels").entrySet().containsAll(selector.entrySet()))
                .count();
    }

    /** The ConfigMaps and Secrets of the operator that have changed under a pod which read them as variables at its start. */
    List<Symptom> findStaleVariables(StepObjects objects, Snapshot then, Snapshot now) {
        Set<String> running = now.pods().after().stream().map(Json::uid).collect(Collectors.toSet());
        var stale = new ArrayList<Symptom>();
        for (JsonObject source : objects.children()) {
            JsonObject changed = Json.diff(
                    Json.object(source, "data"),
                    Json.object(StepObjects.find(now.objects(), source).orElse(source), "data"));
            ObjectId id = ObjectId.of(source);
            then.pods().after().stream()
                    .filter(pod -> running.contains(Json.uid(pod))
                            && changed.keySet().stream().anyMatch(key -> readsVariable(pod, id, key)))
                    .limit(1)
                    .forEach(pod -> stale.add(Symptom.ofAction(
                            "stale variables: " + id,
                            ObjectId.of(pod) + " was not restarted, and still has the old variables of " + id)));
        }
        return stale;
    }

    private static boolean readsVariable(JsonObject pod, ObjectId source, String key) {
        String kind = source.kind().equals("Secret") ? "secret" : "configMap";
        return Json.key(pod).namespace().equals(source.namespace())
                && Json.objects(pod, "spec", "containers").stream()
                        .anyMatch(container -> Json.objects(container, "envFrom").stream()
                                        .anyMatch(from -> Json.text(from, kind + "Ref", "name")
                                                .equals(source.name()))
                                || Json.objects(container, "env").stream()
                                        .map(variable -> Json.object(variable, "valueFrom", kind + "KeyRef"))
                                        .anyMatch(from -> Json.text(from, "name")
                                                        .equals(source.name())
                                                && Json.text(from, "key").equals(key)));
    }

    private boolean isIgnored(JsonObject object, String path) {
        return scenario.ignored().stream()
                .anyMatch(ignore -> ignore.covers(
                        Json.text(object, "kind"), Json.key(object).name(), path));
    }
}
