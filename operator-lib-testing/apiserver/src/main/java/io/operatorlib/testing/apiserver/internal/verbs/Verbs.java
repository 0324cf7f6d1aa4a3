package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonObject;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.Webhooks;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.kinds.Kinds;
import io.operatorlib.testing.apiserver.internal.store.Store;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Dispatches each request to the class that implements its verb. */
public final class Verbs {
    private final Store store;
    private final Supplier<Webhooks> webhooks;
    private final Admission admission;
    private final Identities identities;
    private final Ownership ownership;
    private final Reads reads;
    private final Watches watches;
    private final Writes writes;
    private final Patches patches;
    private final Deletion deletion;
    private final Scales scales;
    private final PodSubresources pods;
    private final Tokens tokens;
    private final Reviews reviews;
    private final Escalations escalations;

    public Verbs(Scheduler scheduler, Store store, Kinds kinds, Rbac rbac, Supplier<Webhooks> webhooks) {
        this.store = store;
        this.webhooks = webhooks;
        this.admission = Admission.NONE;
        identities = new Identities(scheduler);
        var definitions = new Definitions(store, kinds, identities);
        ownership = new Ownership(identities);
        reads = new Reads(store);
        watches = new Watches(store, scheduler);
        writes = new Writes(
                store,
                reads,
                identities,
                new Strategies(store, identities),
                ownership,
                definitions,
                admission,
                (_, _) -> {});
        patches = new Patches(store, writes, ownership);
        deletion = new Deletion(store, reads, identities, definitions);
        scales = new Scales(reads, writes);
        pods = new PodSubresources(store, reads, writes, deletion, identities);
        tokens = new Tokens(scheduler, store, reads);
        reviews = new Reviews(rbac, ownership, tokens::caller);
        escalations = new Escalations(rbac);
    }

    /** The same for one request, about which admission webhooks and a guard are asked. */
    private Verbs(Verbs all, Admission admission, BiConsumer<JsonObject, JsonObject> guard) {
        store = all.store;
        webhooks = all.webhooks;
        this.admission = admission;
        identities = all.identities;
        ownership = all.ownership;
        reads = all.reads;
        watches = all.watches;
        writes = all.writes.admitting(admission, guard);
        patches = new Patches(store, writes, ownership);
        deletion = all.deletion;
        scales = new Scales(reads, writes);
        pods = new PodSubresources(store, reads, writes, deletion, identities);
        tokens = all.tokens;
        reviews = all.reviews;
        escalations = all.escalations;
    }

    /** Sets whether UIDs follow from names, so that they are the same in two runs. */
    public void deriveUids(boolean derive) {
        identities.derivesUids = derive;
    }

    public boolean validates(ServedKind kind) {
        return writes.strategies.validates(kind);
    }

    public Reads reads() {
        return reads;
    }

    public Watches watches() {
        return watches;
    }

    public Escalations escalations() {
        return escalations;
    }

    public Tokens tokens() {
        return tokens;
    }

    public Reply answer(Caller caller, Call call, ServedKind kind) {
        if (Reviews.isReview(kind)) {
            return reviews.create(caller, call, kind);
        }
        Admission asked = Admission.of(store, webhooks, caller, call, kind);
        boolean grants = Escalations.concerns(caller, call);
        if (asked == Admission.NONE && !grants) {
            return dispatchVerb(caller, call, kind);
        }
        BiConsumer<JsonObject, JsonObject> guard =
                grants ? (next, before) -> escalations.check(caller, call, next, before) : (_, _) -> {};
        Reply reply = new Verbs(this, asked, guard).dispatchVerb(caller, call, kind);
        return asked.warnings().isEmpty()
                ? reply
                : reply.warning(Stream.concat(reply.warnings().stream(), asked.warnings().stream())
                        .toList());
    }

    private Reply dispatchVerb(Caller caller, Call call, ServedKind kind) {
        if (!call.subresource().isEmpty()) {
            return subresource(call, kind);
        }
        if (kind.namespaced() && call.namespace().isEmpty() && !call.verb().equals("list")) {
            throw notAllowed();
        }
        return switch (call.verb()) {
            case "get" -> reads.get(call, kind);
            case "list" -> reads.list(call, kind);
            case "create" -> create(caller, call, kind);
            case "update" -> call.name().isEmpty() ? refused() : writes.update(call, kind);
            case "patch" -> call.name().isEmpty() ? refused() : patches.patch(call, kind);
            case "delete" -> {
                if (admission != Admission.NONE) {
                    JsonObject old =
                            reads.find(kind, call.namespace(), call.name()).json(kind);
                    admission.check(new JsonObject(), old);
                }
                yield deletion.delete(call, kind);
            }
            case "deletecollection" ->
                kind.resource().equals("namespaces") ? refused() : deletion.deleteAll(call, kind);
            default -> throw notAllowed();
        };
    }

    private Reply create(Caller caller, Call call, ServedKind kind) {
        return call.name().isEmpty() ? writes.create(caller, call, kind) : refused();
    }

    private Reply subresource(Call call, ServedKind kind) {
        String head = call.subresource().split("/", 2)[0];
        if (!kind.subresources().contains(head)) {
            throw ApiError.noSuchPath();
        }
        return switch (call.subresource()) {
            case "status", "finalize", "approval" -> mainOrStatus(call, kind);
            case "scale" -> scales.serve(call, kind);
            case "eviction" -> call.verb().equals("create") ? pods.evict(call, kind) : refused();
            case "binding" -> call.verb().equals("create") ? pods.bind(call, kind) : refused();
            case "token" -> call.verb().equals("create") ? tokens.create(call, kind) : refused();
            default -> throw ApiError.notImplemented("the subresource " + call.qualifiedResource());
        };
    }

    private Reply mainOrStatus(Call call, ServedKind kind) {
        return switch (call.verb()) {
            case "get" -> reads.get(call, kind);
            case "update" -> writes.update(call, kind);
            case "patch" -> patches.patch(call, kind);
            default -> throw notAllowed();
        };
    }

    private static Reply refused() {
        throw notAllowed();
    }

    private static ApiError notAllowed() {
        return ApiError.methodNotAllowed("the server does not allow this method on the requested resource");
    }
}
