package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.builtin.ClaimResize;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.kinds.Versions;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.store.ChangeListener;
import io.operatorlib.testing.apiserver.internal.store.Store;
import io.operatorlib.testing.apiserver.internal.store.Stored;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The verbs create and update, and the steps that patches share with them. */
final class Writes {
    /** A generated name that is taken is replaced this many times, as on a real server. */
    private static final int NAME_ATTEMPTS = 8;

    private final Store store;
    private final Reads reads;
    private final Identities identities;
    final Strategies strategies;
    private final Ownership ownership;
    private final ChangeListener listener;
    private final Admission admission;

    /** Gets the next and the present state of an object, and throws if the caller may not make that change. */
    private final BiConsumer<JsonObject, JsonObject> guard;

    Writes(
            Store store,
            Reads reads,
            Identities identities,
            Strategies strategies,
            Ownership ownership,
            ChangeListener listener,
            Admission admission,
            BiConsumer<JsonObject, JsonObject> guard) {
        this.store = store;
        this.reads = reads;
        this.identities = identities;
        this.strategies = strategies;
        this.ownership = ownership;
        this.listener = listener;
        this.admission = admission;
        this.guard = guard;
    }

    /** The same for one request, about which admission webhooks and a guard are asked. */
    Writes admitting(Admission other, BiConsumer<JsonObject, JsonObject> otherGuard) {
        return new Writes(store, reads, identities, strategies, ownership, listener, other, otherGuard);
    }

    Reply create(Caller caller, Call call, ServedKind kind) {
        Options options = Options.of(call, "CreateOptions");
        BodyParser.Body body = BodyParser.object(call, kind, options);
        JsonObject sent = SigningRequests.from(caller, kind, body.object());
        return create(kind, call.namespace(), sent, options, Managers.Writer.update(options, ""))
                .warning(body.warnings());
    }

    /** Creates an object that was parsed from a request. */
    Reply create(ServedKind kind, String namespace, JsonObject sent, Options options, Managers.Writer writer) {
        JsonObject complete = kind.rules().defaulted(BodyParser.inNamespace(kind, sent, namespace));
        // the writer does not own what a webhook adds
        JsonObject placed =
                admission.mutated(ownership.track(kind, new JsonObject(), complete, writer), new JsonObject());
        boolean generate = Meta.name(placed).isEmpty()
                && !Json.text(Meta.of(placed), "generateName").isEmpty();
        for (int attempt = 1; ; attempt++) {
            JsonObject object = initializeObject(kind, generate ? identities.named(placed) : placed);
            admit(kind, object);
            admission.check(object, new JsonObject());
            String key = Versions.key(kind, namespace, Meta.name(object));
            Stored existing = store.get(Versions.stored(kind), key);
            if (existing == null) {
                JsonObject toStore = Versions.toStore(kind, object);
                if (options.dryRun()) {
                    return Reply.of(201, Versions.served(kind, toStore), false).about(Meta.name(object));
                }
                Stored stored = store.put(Versions.stored(kind), key, null, toStore);
                if (stored != null) {
                    identities.countCreation(kind, object);
                    Reply reply = Reply.of(201, stored.text(kind), true).about(Meta.name(object));
                    listener.stored(kind, stored);
                    return reply;
                }
                existing = store.get(Versions.stored(kind), key);
            }
            if (!generate || attempt == NAME_ATTEMPTS) {
                throw existing != null && Meta.terminating(existing.json())
                        ? ApiError.stillTerminating(kind, Meta.name(object))
                        : ApiError.alreadyExists(kind, Meta.name(object));
            }
        }
    }

    private JsonObject initializeObject(ServedKind kind, JsonObject sent) {
        JsonObject object = kind.rules().begun(identities.begin(kind, sent));
        return strategies.begun(kind, object);
    }

    private void admit(ServedKind kind, JsonObject object) {
        strategies.admitNamespace(kind, object);
        guard.accept(object, new JsonObject());
        refuse(
                kind,
                object,
                strategies.addIngressCauses(
                        kind, object, /* isNew= */ true, kind.rules().create(object)));
    }

    static void refuse(ServedKind kind, JsonObject object, List<Cause> causes) {
        if (!causes.isEmpty()) {
            throw ApiError.invalid(kind, Meta.name(object), causes);
        }
    }

    Reply update(Call call, ServedKind kind) {
        Options options = Options.of(call, "UpdateOptions");
        BodyParser.Body body = BodyParser.object(call, kind, options);
        JsonObject sent = BodyParser.inNamespace(kind, body.object(), call.namespace());
        if (Meta.name(sent).isEmpty()) {
            throw ApiError.badRequest("the name of the object (" + call.name()
                    + " based on URL) was undeterminable: name must be provided");
        }
        if (!Meta.name(sent).equals(call.name())) {
            throw ApiError.badRequest("the name of the object (" + Meta.name(sent)
                    + ") does not match the name on the URL (" + call.name() + ")");
        }
        Managers.Writer writer = Managers.Writer.update(options, call.subresource());
        String key = Versions.key(kind, call.namespace(), call.name());
        if (strategies.createsOnUpdate(kind)
                && call.subresource().isEmpty()
                && store.get(Versions.stored(kind), key) == null) {
            return create(kind, call.namespace(), sent, options, writer).warning(body.warnings());
        }
        return change(call, kind, options, writer, _ -> sent).warning(body.warnings());
    }

    /**
     * Replaces an object by the result of a function of its present state. The function runs again if another client
     * has changed the object meanwhile.
     */
    Reply change(
            Call call, ServedKind kind, Options options, Managers.Writer writer, UnaryOperator<JsonObject> change) {
        while (true) {
            Stored old = reads.find(kind, call.namespace(), call.name());
            JsonObject wanted = change.apply(old.json(kind));
            JsonObject next = next(call, kind, old, wanted, writer);
            Reply reply = replace(kind, old, next, options);
            if (reply != null) {
                return reply;
            }
        }
    }

    private JsonObject next(Call call, ServedKind kind, Stored old, JsonObject wanted, Managers.Writer writer) {
        JsonObject before = old.json(kind);
        boolean put = call.verb().equals("update");
        checkVersion(kind, old, wanted, put);
        if (put) {
            checkUid(kind, before, wanted);
        }
        JsonObject complete = kind.rules().defaulted(Meta.kept(wanted, before));
        JsonObject owned = admission.mutated(ownership.track(kind, before, complete, writer), before);
        JsonObject next = strategies.updated(kind, call.subresource(), owned, before);
        guard.accept(next, before);
        List<Cause> causes = switch (call.subresource()) {
            case "status" -> kind.rules().updateStatus(next, before);
            // a binding may change fields that an update may not
            case "binding" -> List.of();
            default ->
                strategies.addIngressCauses(
                        kind, next, /* isNew= */ false, kind.rules().update(next, before));
        };
        refuse(kind, before, causes);
        if (kind.resource().equals("persistentvolumeclaims")) {
            ClaimResize.check(
                    next,
                    before,
                    name -> Optional.ofNullable(store.get("storageclasses.storage.k8s.io", name))
                            .map(Stored::json));
        }
        admission.check(next, before);
        return next;
    }

    private void checkVersion(ServedKind kind, Stored old, JsonObject wanted, boolean required) {
        String version = Meta.resourceVersion(wanted);
        if (version.isEmpty() || version.equals("0")) {
            // a patch without a version applies to the present one
            if ((required || version.equals("0")) && !strategies.unconditional(kind)) {
                throw ApiError.invalid(
                        kind.group(),
                        kind.plural(),
                        Meta.name(wanted),
                        List.of(new Cause(
                                "FieldValueInvalid",
                                "Invalid value: 0: must be specified for an update",
                                "metadata.resourceVersion")));
            }
        } else if (!version.equals(Long.toString(old.revision()))) {
            throw ApiError.modified(kind, Meta.name(old.json()));
        }
    }

    private static void checkUid(ServedKind kind, JsonObject before, JsonObject wanted) {
        String uid = Meta.uid(wanted);
        if (!uid.isEmpty() && !uid.equals(Meta.uid(before))) {
            String key = Versions.key(kind, Meta.namespace(before), Meta.name(before));
            String resource = kind.custom() ? kind.group() + "/" + kind.plural() : kind.plural();
            throw ApiError.conflict(
                    kind,
                    Meta.name(before),
                    "StorageError: invalid object, Code: 4, Key: /registry/" + resource + "/" + key
                            + ", ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: "
                            + uid + ", UID in object meta: " + Meta.uid(before));
        }
    }

    /** Stores the next state unless nothing changed; null if the object is no longer in the old state. */
    private @Nullable Reply replace(ServedKind kind, Stored old, JsonObject next, Options options) {
        JsonObject toStore = Versions.toStore(kind, next);
        JsonObject present = Meta.with(old.json(), "resourceVersion", (JsonElement) null);
        if (Managers.withoutTimes(toStore).equals(Managers.withoutTimes(present))) {
            return Reply.ok(old.text(kind));
        }
        if (options.dryRun()) {
            JsonObject wouldBe = Versions.served(kind, toStore);
            return Reply.of(200, Meta.with(wouldBe, "resourceVersion", Meta.resourceVersion(old.json())), false);
        }
        String key = Versions.key(kind, Meta.namespace(next), Meta.name(next));
        if (Deletion.completes(next)) {
            Stored last = store.remove(Versions.stored(kind), key, old);
            if (last == null) {
                return null;
            }
            listener.removed(kind, last);
            return Reply.of(200, Meta.with(next, "resourceVersion", Meta.resourceVersion(old.json())), true);
        }
        Stored stored = store.put(Versions.stored(kind), key, old, toStore);
        if (stored == null) {
            return null;
        }
        Reply reply = Reply.of(200, stored.text(kind), true);
        listener.stored(kind, stored);
        return reply;
    }
}
