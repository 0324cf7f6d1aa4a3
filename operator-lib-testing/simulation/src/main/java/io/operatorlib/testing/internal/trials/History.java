package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.declarations.SecretNeed;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows all objects of a simulated cluster through one run: who made them, and what each request changed. */
public final class History {
    /** Resources that are written all the time, or that are no objects. */
    private static final Pattern UNTRACKED = Pattern.compile("events|leases|\\w+reviews");

    private static final String DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io";

    /** A request that changed an object. */
    public record Change(
            LoggedRequest request,
            ObjectKey id,
            @Nullable JsonObject before,
            @Nullable JsonObject after,
            boolean byOperator) {
        /** What was done, as a verb in the past tense. */
        public String verb() {
            return before == null
                    ? "created"
                    : after == null || request.verb().startsWith("delete") ? "deleted" : "changed";
        }

        @Override
        public String toString() {
            return request.caller() + " " + verb() + " " + id + (verb().equals("changed") ? ": " + difference() : "");
        }

        private String difference() {
            JsonObject patch = Json.diff(Objects.requireNonNull(before), Objects.requireNonNull(after));
            if (patch.get("metadata") instanceof JsonObject meta) {
                meta.keySet().removeAll(Set.of("managedFields", "resourceVersion", "generation"));
                if (meta.isEmpty()) {
                    patch.remove("metadata");
                }
            }
            String text = patch.toString();
            return text.length() > SHOWN ? text.substring(0, SHOWN) + "…" : text;
        }
    }

    /** The characters of a difference in a report. */
    private static final int SHOWN = 240;

    private final SimCluster cluster;
    private final NeighbourApi api;
    private final Map<ObjectKey, JsonObject> objects = new TreeMap<>();
    private final Map<String, ObjectKey> byUid = new HashMap<>();
    private final Set<String> madeByOperator = new HashSet<>();
    private final Set<ObjectKey> resources = new TreeSet<>();
    private final Set<String> descendants = new LinkedHashSet<>();
    private final Map<String, Change> disowned = new HashMap<>();
    private final List<Consumer<Change>> listeners = new ArrayList<>();
    private final Map<ObjectKey, JsonObject> firstVersions = new HashMap<>();
    private final List<ObjectKey> created = new ArrayList<>();
    private boolean setUp;

    History(SimCluster cluster, NeighbourApi api) {
        this.cluster = cluster;
        this.api = api;
        reload();
        cluster.server().observe(this::observe);
    }

    /** Reads all objects, as is necessary when they have changed without a request. */
    public void reload() {
        objects.clear();
        byUid.clear();
        api.kinds().stream()
                .filter(kind -> isTracked(kind.plural()))
                .forEach(kind -> api.list(kind.resource()).forEach(this::store));
    }

    public static boolean isTracked(String plural) {
        return !UNTRACKED.matcher(plural).matches();
    }

    /** From now on the operator makes objects for resources. What it has made so far is its installation. */
    public void beginSetup() {
        setUp = true;
    }

    public boolean isSetUp() {
        return setUp;
    }

    /** Calls a listener after each change, in the thread that made it. */
    public void listen(Consumer<Change> listener) {
        listeners.add(listener);
    }

    private void observe(LoggedRequest request) {
        if (!request.changed() || !isTracked(request.resource())) {
            return;
        }
        var id = ObjectKey.of(request);
        if (id.resource().equals(DEFINITIONS)) {
            api.forgetKinds();
        } else if (request.verb().equals("deletecollection")) {
            List.copyOf(objects.keySet()).stream()
                    .filter(other -> other.resource().equals(id.resource()))
                    .forEach(other -> update(request, other));
        } else {
            update(request, id);
        }
    }

    private void update(LoggedRequest request, ObjectKey id) {
        JsonObject before = objects.get(id);
        JsonObject after = api.get(id).orElse(null);
        if (Objects.equals(before, after)) {
            return;
        }
        var change = new Change(request, id, before, after, cluster.isByOperator(request));
        if (after == null) {
            objects.remove(id);
            byUid.remove(Json.uid(Objects.requireNonNull(before)));
        } else {
            store(id, after);
            classify(change, after);
        }
        List.copyOf(listeners).forEach(listener -> listener.accept(change));
    }

    private void store(ObjectKey id, JsonObject object) {
        objects.put(id, object);
        firstVersions.putIfAbsent(id, object);
        byUid.put(Json.uid(object), id);
    }

    private void classify(Change change, JsonObject after) {
        String uid = Json.uid(after);
        JsonObject before = change.before();
        if (before == null && change.byOperator()) {
            madeByOperator.add(uid);
        }
        if (before == null && ((change.byOperator() && setUp) || owners(after).anyMatch(descendants::contains))) {
            descendants.add(uid);
        }
        if (before == null && (descendants.contains(uid) || change.id().isClaim())) {
            created.add(change.id());
        }
        if (before != null && owners(after).count() < owners(before).count()) {
            disowned.put(uid, change);
        }
        if (change.byOperator()) {
            boolean reconciled = change.request().subresource().equals("status")
                    || (before != null && !listCleanups(before).equals(listCleanups(after)));
            Stream.concat(reconciled ? Stream.of(uid) : Stream.empty(), owners(after))
                    .filter(other -> !madeByOperator.contains(other) && !descendants.contains(other))
                    .flatMap(other -> find(other).stream())
                    .forEach(resources::add);
        }
    }

    /** A Secret that is only held for the cleanup of its readers is no resource. */
    private static List<String> listCleanups(JsonObject object) {
        return Json.list(object, "metadata", "finalizers").stream()
                .map(JsonElement::getAsString)
                .filter(name -> !name.startsWith(SecretNeed.FINALIZER_PREFIX))
                .toList();
    }

    public static Stream<String> owners(JsonObject object) {
        return Json.objects(object, "metadata", "ownerReferences").stream().map(owner -> Json.text(owner, "uid"));
    }

    /** The existing object that is the controlling owner of an object. */
    public Optional<ObjectKey> controller(JsonObject object) {
        return Json.objects(object, "metadata", "ownerReferences").stream()
                .filter(owner -> Json.flag(owner, "controller"))
                .flatMap(owner -> find(Json.text(owner, "uid")).stream())
                .findFirst();
    }

    public Optional<ObjectKey> find(String uid) {
        return Optional.ofNullable(byUid.get(uid));
    }

    public Optional<JsonObject> get(ObjectKey id) {
        return Optional.ofNullable(objects.get(id));
    }

    /** The existing objects that others have made and the operator reconciles: it reports on them, or makes their children. */
    public List<ObjectKey> resources() {
        return resources.stream().filter(objects::containsKey).toList();
    }

    /** The existing objects that the operator has made for resources. */
    public List<ObjectKey> children() {
        return descendants.stream()
                .filter(madeByOperator::contains)
                .flatMap(uid -> find(uid).stream())
                .toList();
    }

    /** The UIDs of all children so far and of what they have owned, directly or not, in the order of their creation. */
    public List<String> descendants() {
        return List.copyOf(descendants);
    }

    /** All descendants and claims so far, in the order of their creation. The claims of a StatefulSet have no owner. */
    List<ObjectKey> created() {
        return List.copyOf(created);
    }

    /** An object as it was created first. */
    public JsonObject firstVersion(ObjectKey id) {
        return Objects.requireNonNull(firstVersions.get(id));
    }

    /** The change by which an object lost an owner. */
    Optional<Change> disowning(String uid) {
        return Optional.ofNullable(disowned.get(uid));
    }

    /** The status of each condition of an object, without those of neighbours. */
    public Map<String, String> conditions(ObjectKey id) {
        var conditions = new TreeMap<String, String>();
        get(id).ifPresent(object -> Json.objects(object, "status", "conditions")
                .forEach(condition -> conditions.put(Json.text(condition, "type"), Json.text(condition, "status"))));
        conditions.keySet().removeIf(type -> type.contains(Marks.MARK));
        return conditions;
    }
}
