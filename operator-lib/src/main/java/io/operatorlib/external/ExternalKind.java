package io.operatorlib.external;

import io.operatorlib.Observed;
import io.operatorlib.internal.external.Listing;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A kind of objects in an external system. An object has a name, and a value that describes it. An immutable value.
 *
 * <pre>{@code
 * record Queue(int partitions, String id) {}
 *
 * static final ExternalKind<Queue> QUEUE =
 *         ExternalKind.of("queue", Queue.class).comparing(Queue::partitions).holdsData().identifiedBy(Queue::id);
 * }</pre>
 *
 * <p>Each kind needs either {@link #holdsData} or {@link #holdsNoData}. One with data also needs either {@link #identifiedBy} or {@link #withoutIds}.
 *
 * <p>The comparison and the options count only on the value that {@link ExternalSystem#kind} gets, and not on one in a plan.
 *
 * @param <D> describes an object; usually a record
 */
public final class ExternalKind<D> {
    /** What the author has said about the objects. */
    private enum Content {
        UNSTATED,
        DATA,
        DATA_WITHOUT_IDS,
        NO_DATA
    }

    private final String name;
    private final Class<D> type;
    private final BiFunction<D, D, Comparison> comparison;
    private final Content content;
    private final @Nullable Function<D, ?> id;
    private final boolean continuesAfterRefusal;

    private ExternalKind(
            String name,
            Class<D> type,
            BiFunction<D, D, Comparison> comparison,
            Content content,
            @Nullable Function<D, ?> id,
            boolean continuesAfterRefusal) {
        this.name = name;
        this.type = type;
        this.comparison = comparison;
        this.content = content;
        this.id = id;
        this.continuesAfterRefusal = continuesAfterRefusal;
    }

    /**
     * A kind whose objects are as wanted if their values are equal. Messages name the components of a record that differ, and not their values.
     *
     * @param name a noun for messages, as in "the queue orders"
     * @param type a class that no other kind or poll of the controller has
     */
    public static <D> ExternalKind<D> of(String name, Class<D> type) {
        if (name.isBlank()) {
            throw new IllegalArgumentException(
                    "the kind of " + type.getSimpleName() + " needs a name, such as \"queue\"");
        }
        return new ExternalKind<>(
                name, type, ExternalKind::compareWhole, Content.UNSTATED, null, /* continuesAfterRefusal= */ false);
    }

    private static <D> Comparison compareWhole(D found, D wanted) {
        return found.equals(wanted) ? Comparison.asWanted() : Comparison.ofDifferent(found, wanted);
    }

    /**
     * Compares only a part of each value. Leave out what the system chooses, such as an ID. If objects take time to become usable, or
     * get defaults, use {@link #comparedBy} instead.
     *
     * <pre>{@code
     * ExternalKind.of("queue", Queue.class).comparing(Queue::partitions)
     * }</pre>
     */
    public ExternalKind<D> comparing(Function<D, ?> part) {
        Objects.requireNonNull(part);
        return withComparison((found, wanted) -> Comparison.asWanted()
                .updateIf(!Objects.equals(part.apply(found), part.apply(wanted)), "shows its update"));
    }

    /**
     * Lets a pure function decide what a listed object needs. It gets the found value first, and then the wanted one. It replaces an earlier
     * {@link #comparing}.
     *
     * <pre>{@code
     * ExternalKind.of("cache", Cache.class).comparedBy((found, wanted) -> Comparison.asWanted()
     *         .waitIf(BUSY.contains(found.state()), found.state())
     *         .updateIf(found.nodes() != wanted.nodes(), "number of nodes")
     *         .updateIf(wanted.window() != null && !wanted.window().equals(found.window()), "window")
     *         .waitIf(!found.state().equals("available"), found.state()))
     * }</pre>
     *
     * <p>A comparison that ignores a setting that the user has left out cannot notice that the user has removed it, so the setting keeps its last
     * value. You can do better if the system tells its defaults from explicit settings, as Kafka does. List only the explicit settings, compare
     * them with {@code equals}, and let {@code update} reset those that are not wanted.
     */
    public ExternalKind<D> comparedBy(BiFunction<D, D, Comparison> function) {
        Objects.requireNonNull(function);
        return withComparison((found, wanted) -> {
            Comparison answer = Objects.requireNonNull(
                    function.apply(found, wanted), () -> "comparedBy of the kind " + name + " has returned null");
            return answer.prefix(answer.need() == Comparison.Need.WAIT ? "is usable: " : "shows its update: ");
        });
    }

    private ExternalKind<D> withComparison(BiFunction<D, D, Comparison> next) {
        return new ExternalKind<>(name, type, next, content, id, continuesAfterRefusal);
    }

    /**
     * Declares that an empty object cannot replace a lost one, as for a database. The resource then remembers each object that it applies,
     * and a user has to decide on these writes:
     *
     * <ul>
     *   <li>An object that was usable and is now missing is not created again. The step fails with the reason {@code ObjectLost}.
     *   <li>An object that the resource has never applied is not pruned, because the resource may come from an older backup. The step
     *       fails with {@code ObjectUnknown}.
     *   <li>An object that was missing when a cleanup of the controller ended, and has returned, is not deleted with the resource, because
     *       that cleanup could not back it up. This step fails with {@code ObjectUnknown} too.
     * </ul>
     *
     * <p>{@link ExternalSystem#keptIf} decides whether the deletion of the resource deletes its objects. After this call, also call
     * {@link #identifiedBy}, or {@link #withoutIds} if the system has no IDs.
     *
     * <p>You can add this call for running resources, and it then protects each listed object. The records contain a hash of the kind's name and of
     * the owner key, so keep both in later releases. A resource notices no loss if it is created again without its annotations. After a reverted removal
     * or a takeover, an object is protected once it is usable. Only {@link io.operatorlib.Plan#prune(ExternalKind)} drops the record of an object that is gone.
     *
     * <p>The plan stops at a lost object, so later objects get no update and no rotated password. A cleanup that applies a lost object stops too. If
     * removing the annotation does not help there, as after {@code kubectl replace}, remove the finalizer. With a plain status, the Event expires after
     * an hour, and only the log keeps the message.
     *
     * <p>A resource has room for about 3,000 records, and a plan with more fails with {@code TooManyObjects} before it creates anything. From about 600
     * records on, or with a plain status, {@code kubectl replace} erases them, and the operator records the listed objects again. An object that is lost at
     * that time returns empty.
     */
    public ExternalKind<D> holdsData() {
        return new ExternalKind<>(name, type, comparison, Content.DATA, id, continuesAfterRefusal);
    }

    /** Declares that a new object is as good as a lost one, as for a user or a permission. The library creates a missing object without asking. */
    public ExternalKind<D> holdsNoData() {
        return new ExternalKind<>(name, type, comparison, Content.NO_DATA, null, continuesAfterRefusal);
    }

    /**
     * Names the ID that the system gives each new object, so that an object counts as lost if somebody has deleted it and created it again.
     *
     * <pre>{@code
     * ExternalKind.of("topic", Topic.class).comparing(Topic::partitions).holdsData().identifiedBy(Topic::id)
     * }</pre>
     *
     * <p>The resource remembers a hash of the ID. If a listing shows another ID, the object gets no update, and its step fails with {@code ObjectLost}
     * until a user accepts the new object. A restore from a dump usually changes the ID too, so the user has to confirm it in the same way.
     *
     * <p>A resource that has no ID of an object yet adopts the present one. An ID takes a second record, so a resource has room for about 1,400
     * such objects, and a plan with more fails only after their creation.
     *
     * @param function a pure function of a listed value. IDs are compared by their {@code toString()}. Null means that the ID is not known yet
     * @throws IllegalStateException if {@link #holdsData} has not been called
     */
    public ExternalKind<D> identifiedBy(Function<D, ?> function) {
        requireData("identifiedBy(...)");
        return new ExternalKind<>(
                name, type, comparison, Content.DATA, Objects.requireNonNull(function), continuesAfterRefusal);
    }

    /**
     * Declares that the system shows nothing that tells an object from an earlier one with the same name: no ID, and no time of creation.
     * The library then notices a loss only if a listing lacks the object. Prefer {@link #identifiedBy} wherever the system allows it.
     *
     * @throws IllegalStateException if {@link #holdsData} has not been called
     */
    public ExternalKind<D> withoutIds() {
        requireData("withoutIds()");
        return new ExternalKind<>(name, type, comparison, Content.DATA_WITHOUT_IDS, null, continuesAfterRefusal);
    }

    private void requireData(String call) {
        if (!hasData()) {
            throw new IllegalStateException(call + " is about data: call holdsData() first for the kind " + name);
        }
    }

    /**
     * Tries the other deletions of this kind after the client has failed to delete an object, when the kind is pruned and in the cleanup.
     * Use it if the system refuses to delete one object before another, such as a primary before its replica. Do not use it if the deletion
     * of one object also removes another that the system protects.
     *
     * <p>The failure is still reported and retried. A {@link RetryAfterException}, an edit and the end of the leadership stop
     * all deletions. So do the deadline, and a request that uses up the timeout of {@link ExternalCall#beginRequest}.
     */
    public ExternalKind<D> continuesAfterRefusedDeletion() {
        return new ExternalKind<>(name, type, comparison, content, id, /* continuesAfterRefusal= */ true);
    }

    /**
     * The resource's object with this name, as it was last listed; empty if it does not exist.
     *
     * <p>It is also empty while the listing fails. The library then leaves the fields of the status as they are, stops the plan at the
     * first step of this kind, and holds back cleanups and pruning, as for any {@linkplain Observed#externalState unknown state}. Put a
     * child that needs the object after the object's own step.
     */
    public Optional<D> find(Observed<?, ?> seen, String objectName) {
        return Listing.of(seen, this).map(listing -> listing.get(objectName)).map(type::cast);
    }

    /** The class of the values. */
    public Class<D> type() {
        return type;
    }

    /** The text of the result completes "waiting until the queue orders". */
    Comparison compare(D found, D wanted) {
        return comparison.apply(found, wanted);
    }

    boolean hasData() {
        return content == Content.DATA || content == Content.DATA_WITHOUT_IDS;
    }

    boolean lacksStatementOnIds() {
        return content == Content.DATA && id == null;
    }

    boolean statesContent() {
        return content != Content.UNSTATED;
    }

    Optional<String> findId(Object listed) {
        return Optional.ofNullable(id)
                .map(function -> function.apply(type.cast(listed)))
                .map(Object::toString);
    }

    boolean continuesAfterRefusal() {
        return continuesAfterRefusal;
    }

    /** The name of the kind. */
    @Override
    public String toString() {
        return name;
    }
}
