package io.operatorlib.internal.engine.status;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Condition;
import io.operatorlib.Kind;
import io.operatorlib.Outcome;
import io.operatorlib.internal.fields.StatusOwners;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Texts;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the next status of one resource from the stored one and from what a reconcile reports: the fields and conditions of
 * its plan, {@code observedGeneration}, and the condition {@code Reconciled}.
 *
 * <p><b>Guarantees.</b> What other managers have written stays: see {@link StatusOwners}. A condition keeps the time of its
 * last transition while its value is the same. {@code Ready} is not {@code True} for a generation whose steps have failed or
 * are still rolling out. A resource whose plan is unfinished always has a {@code Ready}, because Flux and Helm take one without it for ready.
 */
public final class StatusDocument {
    /** Bytes. The API allows 32 KiB for the message of a condition. Nobody reads that much, and it is copied often. */
    private static final int LONGEST_MESSAGE = 1024;

    /** Of a longer message this many characters at the end are kept, because a cause often stands there. */
    private static final int KEPT_END = 80;

    private static final String NOT_RECONCILED = "NotReconciled";

    /** The reason of a {@code Ready} that only stands in for a missing one, and goes when a plan has been carried out. */
    private static final String PLAN_UNFINISHED = "PlanUnfinished";

    private static final Condition CARRIED_OUT =
            Condition.of(Condition.RECONCILED, true, "Reconciled", "the last plan was carried out");

    private static final String CONDITIONS = "conditions";
    private static final String GENERATION = "observedGeneration";
    private static final String TRANSITION = "lastTransitionTime";

    private final JsonObject stored;
    private final StatusOwners owners;
    private final Predicate<String> own;
    private final boolean open;
    private final long generation;
    private final Instant now;

    private final Map<String, JsonObject> reported = new LinkedHashMap<>();
    private JsonObject fields;
    private boolean complete;

    /**
     * A status in which nothing is reported yet.
     *
     * @param own tells whether the condition of a type is this controller's
     * @param open see {@link StatusForm#isOpen}
     * @param generation the generation that was observed
     */
    StatusDocument(
            JsonObject stored, StatusOwners owners, Predicate<String> own, boolean open, long generation, Instant now) {
        this.stored = stored;
        this.owners = owners;
        this.own = own;
        this.open = open;
        this.generation = generation;
        this.now = now;

        this.fields = withoutConditions(stored);
    }

    /**
     * Reports what a plan says. A plan without a status leaves the fields as they are, and if the controller has written some,
     * also the conditions that it does not name: it reports only a part.
     *
     * @param status the fields of the plan, which may have conditions of their own; null if it has no status
     */
    void plan(@Nullable JsonObject status, List<Condition> conditions) {

        complete = status != null
                || (!conditions.isEmpty()
                        && fields.keySet().stream().noneMatch(name -> !name.equals(GENERATION) && owners.wrote(name)));
        if (status != null) {
            fields = owners.members(fields, withoutConditions(status));
            Json.list(status, CONDITIONS).forEach(this::reportField);
        }
        conditions.forEach(this::report);
        if (open) {
            fields.addProperty(GENERATION, generation);
        }
    }

    private void reportField(JsonElement item) {
        if (!(item instanceof JsonObject condition)
                || Json.text(condition, "type").isEmpty()) {
            throw new IllegalArgumentException(
                    "each item of the status field conditions needs a type, as V1Condition has:"
                            + " rename the field, or remove it and use Plan.condition");
        }
        if (open) {
            String given = Json.text(condition, TRANSITION);
            condition.addProperty(
                    TRANSITION, findTransition(stored, condition).orElse(given.isEmpty() ? timestamp() : given));
            condition.addProperty(GENERATION, Json.number(generation, condition, GENERATION));
            condition.addProperty("message", shortenMessage(Json.text(condition, "message")));
        }
        reported.put(Json.text(condition, "type"), condition);
    }

    /** Reports one condition, in place of an earlier one of its type. */
    void report(Condition condition) {
        var json = new JsonObject();
        json.addProperty("type", condition.type());
        json.addProperty("status", condition.status().text());
        if (open) { // most built-in conditions have no such field
            json.addProperty(GENERATION, generation);
        }
        json.addProperty(TRANSITION, findTransition(stored, json).orElseGet(this::timestamp));
        json.addProperty("reason", condition.reason());
        json.addProperty("message", shortenMessage(condition.message()));
        reported.put(condition.type(), json);
    }

    /** Leaves the stored condition of a type as it is. */
    void keep(String type) {
        condition(stored, type).ifPresent(condition -> reported.put(type, condition));
    }

    /** Takes back the plan's condition of a type, and leaves the stored one. */
    void withhold(String type) {
        reported.remove(type);
        keep(type);
    }

    /**
     * Tells whether a status has an older {@code observedGeneration}, such as the default of its CRD, and nothing that a plan has reported. Then even a plan
     * without reports has to advance that field, or Flux and Helm would wait for ever.
     */
    static boolean isOnlyBehind(JsonObject status, long generation) {
        return Json.number(generation, status, GENERATION) < generation
                && Set.of(GENERATION, CONDITIONS).containsAll(status.keySet())
                && Json.objects(status, CONDITIONS).stream()
                        .map(condition -> Json.text(condition, "type"))
                        .allMatch(type -> type.equals(Condition.RECONCILED)
                                || type.equals(RememberedValues.CONDITION)
                                || (type.equals(Condition.READY) && hasStandIn(status)));
    }

    /** Reports that a plan without a status and conditions has been carried out. */
    void advanceGeneration() {
        if (open && isOnlyBehind(stored, generation)) {
            fields.addProperty(GENERATION, generation);
        }
    }

    /** The types of the reported conditions. */
    Set<String> types() {
        return reported.keySet();
    }

    /**
     * Replaces the controller's {@code Ready=True} by {@code Unknown} if the library knows better. Neither a rollout nor a
     * passing failure of the API server casts doubt on a generation that has been ready already.
     *
     * @param rollout finds a child that is rolling out
     */
    void doubtReady(Outcome outcome, Supplier<Optional<String>> rollout) {
        Optional<JsonObject> before = condition(stored, Condition.READY).filter(StatusDocument::holds);
        JsonObject planned = reported.get(Condition.READY);
        if (planned == null && open && lacksReady()) {
            if (outcome instanceof Outcome.Failed failed) {
                report(Condition.unknown(Condition.READY, PLAN_UNFINISHED, message(failed)));
            }
            return;
        }
        if (planned == null
                && !complete
                && own.test(Condition.READY)
                && hasReason(stored, Condition.READY, NOT_RECONCILED)) {
            // a plan without Ready, as that of a cleanup, must not leave the message of an earlier step behind
            report(Condition.unknown(
                    Condition.READY,
                    NOT_RECONCILED,
                    outcome instanceof Outcome.Failed failed
                            ? message(failed)
                            : "no plan has reported this condition since a step was not done"));
        }
        if (planned == null ? complete || before.isEmpty() || !own.test(Condition.READY) : !holds(planned)) {
            return;
        }
        boolean proven = before.filter(ready -> Json.number(generation, ready, GENERATION) == generation)
                .isPresent();
        if (outcome instanceof Outcome.Failed failed) {
            if (!proven || failed.cause() != Outcome.Cause.UNAVAILABLE) {
                report(Condition.unknown(Condition.READY, NOT_RECONCILED, message(failed)));
            }
        } else if (!proven && planned != null) {
            rollout.get()
                    .ifPresent(child -> report(
                            Condition.unknown(Condition.READY, "RollingOut", child + " has not rolled out yet")));
        }
    }

    /** Tells whether the next status would have no {@code Ready}, unless one is reported. */
    private boolean lacksReady() {
        return condition(stored, Condition.READY).isEmpty() || isRemoved(Condition.READY);
    }

    /** Tells whether the stored condition of a type goes, unless it is reported. */
    private boolean isRemoved(String type) {
        return (complete || (type.equals(Condition.READY) && hasStandIn(stored)))
                && own.test(type)
                && !type.equals(RememberedValues.CONDITION);
    }

    /** Tells whether the {@code Ready} of a status is the library's, for want of the controller's. */
    static boolean hasStandIn(JsonObject status) {
        return hasReason(status, Condition.READY, PLAN_UNFINISHED);
    }

    /** The next status. */
    JsonObject json() {
        reported.remove(RememberedValues.CONDITION); // a reconciler may pass the stored conditions on
        JsonArray conditions = StatusOwners.conditions(
                Json.objects(stored, CONDITIONS), List.copyOf(reported.values()), this::isRemoved);
        conditions
                .asList()
                .sort(Comparator.comparing(
                        item -> RememberedValues.isCopy(item.getAsJsonObject()))); // people read the others
        if (!conditions.isEmpty()) {
            fields.add(CONDITIONS, conditions);
        }
        return fields;
    }

    /** The status of a resource with this copy of its {@link RememberedValues}, or without one if that is empty. */
    public static JsonObject withCopy(JsonObject resource, String copy) {
        var condition = new JsonObject();
        condition.addProperty("type", RememberedValues.CONDITION);
        condition.addProperty("status", Condition.Status.TRUE.text());
        condition.addProperty(TRANSITION, Json.text(resource, "metadata", "creationTimestamp"));
        condition.addProperty("reason", "CopyOfAnnotations");
        condition.addProperty("message", copy);
        JsonObject status = Json.object(resource, "status");
        return Json.with(
                status,
                CONDITIONS,
                StatusOwners.conditions(
                        Json.objects(status, CONDITIONS),
                        copy.isEmpty() ? List.of() : List.of(condition),
                        RememberedValues.CONDITION::equals));
    }

    private static JsonObject withoutConditions(JsonObject status) {
        var fields = new JsonObject();
        fields.asMap().putAll(status.asMap());
        fields.remove(CONDITIONS);
        return fields;
    }

    /** The stored time of a condition, if its value has not changed. */
    static Optional<String> findTransition(JsonObject stored, JsonObject condition) {
        return condition(stored, Json.text(condition, "type"))
                .filter(before -> Json.text(before, "status").equals(Json.text(condition, "status")))
                .map(before -> Json.text(before, TRANSITION))
                .filter(time -> !time.isEmpty());
    }

    private String timestamp() {
        return now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    static boolean holds(JsonObject condition) {
        return Json.text(condition, "status").equals(Condition.Status.TRUE.text());
    }

    /** The condition of a type in a status. */
    static Optional<JsonObject> condition(JsonObject status, String type) {
        for (JsonObject condition : Json.objects(status, CONDITIONS)) {
            if (Json.text(condition, "type").equals(type)) {
                return Optional.of(condition);
            }
        }
        return Optional.empty();
    }

    static boolean hasReason(JsonObject status, String type, String... reasons) {
        return condition(status, type)
                .filter(found -> List.of(reasons).contains(Json.text(found, "reason")))
                .isPresent();
    }

    /**
     * Reports that a plan was made before a poll had ended. A verdict on the same generation stays, as after a restart.
     *
     * @param harmless whether {@code Ready} may be true without the answer
     */
    void awaitPoll(Outcome.Failed poll, boolean harmless) {
        Optional<JsonObject> verdict =
                condition(stored, Condition.RECONCILED).filter(last -> Json.number(0, last, GENERATION) == generation);
        if (verdict.isEmpty()) {
            report(reconciled(poll));
            doubtReady(harmless ? new Outcome.Done() : poll, Optional::empty);
            return;
        }
        keep(Condition.RECONCILED);
        JsonObject ready = reported.get(Condition.READY);
        if (!holds(verdict.get())
                && (ready == null
                        ? hasStandIn(stored)
                        : holds(ready) || Json.text(ready, "reason").equals(NOT_RECONCILED))) {
            keep(Condition.READY);
        }
    }

    /** The condition {@code Reconciled} for an outcome. */
    static Condition reconciled(Outcome outcome) {
        if (outcome instanceof Outcome.Failed failed) {
            return Condition.of(Condition.RECONCILED, false, failed.reason(), message(failed));
        }
        return CARRIED_OUT;
    }

    /** Tells whether a status shows a failure. */
    static boolean shows(JsonObject status, Outcome.Failed failed) {
        return condition(status, Condition.RECONCILED)
                .filter(condition -> Json.text(condition, "message").equals(message(failed)))
                .isPresent();
    }

    static String message(Outcome.Failed failed) {
        return shortenMessage(failed.step() + ": " + failed.message());
    }

    /** The generation of the object for which its status was written last; 0 if there is none. */
    public static long observedGeneration(JsonObject object) {
        return Json.number(0, object, "status", GENERATION);
    }

    /** A copy of a status without the times of its conditions. */
    static JsonObject withoutTimes(JsonObject status) {
        JsonObject copy = status.deepCopy();
        Json.objects(copy, CONDITIONS).forEach(condition -> condition.remove(TRANSITION));
        return copy;
    }

    /** A type that several conditions of a planned status have. */
    static Optional<String> findRepeatedType(JsonObject status) {
        var types = new TreeSet<String>();
        for (JsonObject condition : Json.objects(status, CONDITIONS)) {
            String type = Json.text(condition, "type");
            if (!types.add(type)) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }

    /**
     * Checks that a status record's own field {@code conditions}, if it has one, can be stored among the other conditions.
     *
     * @throws IllegalArgumentException if it is no list of objects with a type
     */
    static void checkOwnConditions(Kind<?, ?> kind) {
        if (!(kind.status() instanceof Class<?> status) || !status.isRecord()) {
            return;
        }
        for (RecordComponent field : status.getRecordComponents()) {
            if (field.getName().equals(CONDITIONS) && !listOfConditions(field)) {
                throw new IllegalArgumentException(
                        "the field conditions of " + status.getSimpleName() + " must be a list of"
                                + " objects with a type, such as V1Condition: rename it, or remove it and use Plan.condition");
            }
        }
    }

    private static boolean listOfConditions(RecordComponent field) {
        if (!Collection.class.isAssignableFrom(field.getType())
                || !(field.getGenericType() instanceof ParameterizedType list)) {
            return false;
        }
        return !(list.getActualTypeArguments()[0] instanceof Class<?> item)
                || Stream.of(item.getMethods())
                        .anyMatch(method -> Set.of("type", "getType").contains(method.getName()));
    }

    /** The names of the top-level fields that differ between two statuses. */
    static List<String> changedFields(JsonObject before, JsonObject after) {
        var names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> Json.equal(before.get(name), after.get(name)));
        return List.copyOf(names);
    }

    static String shortenMessage(String message) {
        if (Texts.shortened(message, LONGEST_MESSAGE).length() == message.length()) {
            return message;
        }
        String end = "…" + message.substring(message.offsetByCodePoints(message.length(), -KEPT_END));
        return Texts.shortened(message, LONGEST_MESSAGE - end.getBytes(StandardCharsets.UTF_8).length) + end;
    }
}
