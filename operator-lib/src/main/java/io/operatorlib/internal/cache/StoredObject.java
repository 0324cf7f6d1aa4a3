package io.operatorlib.internal.cache;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.formats.CleanupHold;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Fingerprint;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.LargeSpecs;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One object as the API server sent it, or what the projection keeps of it. Immutable. It is stored as text, which
 * takes a tenth of the memory of a tree. So each call of {@link #json()} parses it, and returns a new tree.
 */
public final class StoredObject {
    private static final CompressedText NO_CONTENT = CompressedText.plain("");

    private final ResourceKey key;
    private final String uid;
    private final String resourceVersion;
    private final List<String> owners;
    private final List<ChildRecord> formerOwners;
    private final boolean deleting;
    private final long spec;
    private final long substance;
    private final long managed;
    private final @Nullable Object summary;
    private final CompressedText text;
    private final @Nullable String problem;
    private final Set<String> confidential;

    // weak, so that it costs no memory that anything else needs
    private volatile @Nullable WeakReference<Decoded> decoded;

    private record Decoded(Object type, Object value) {}

    private StoredObject(
            JsonObject json,
            CompressedText text,
            @Nullable String problem,
            @Nullable Object summary,
            Set<String> confidential) {
        this.key = Json.key(json);
        this.uid = Json.uid(json);
        this.resourceVersion = Json.resourceVersion(json);
        List<String> others = findOtherOwners(json, uid);
        this.owners = CleanupHold.of(json)
                .map(hold ->
                        Stream.concat(others.stream(), Stream.of(hold.format())).toList())
                .orElse(others);
        List<ChildRecord> records = others.isEmpty() ? ChildRecord.of(json) : List.of();
        this.formerOwners = records.isEmpty()
                ? List.of()
                : List.copyOf(records.stream().filter(ChildRecord::owned).toList());
        this.deleting = Json.deleting(json);
        this.spec = Fingerprint.ofSpec(json);
        this.substance = Fingerprint.withoutStatus(json, spec);
        this.managed = hashManagedFields(json, false);
        this.summary = summary;
        this.text = text;
        this.problem = problem;
        this.confidential = confidential;
    }

    private static List<String> findOtherOwners(JsonObject json, String uid) {
        var others = new ArrayList<String>();
        for (JsonObject reference : Json.objects(json, "metadata", "ownerReferences")) {
            String owner = Json.text(reference, "uid");
            if (uid.isEmpty() || !owner.equals(uid)) {
                others.add(owner);
            }
        }
        return List.copyOf(others);
    }

    /**
     * Stores a whole object.
     *
     * @throws CodecException if it has no name
     */
    public static StoredObject of(JsonObject json) {
        return of(json, Projection.whole(), CompressedText::of, _ -> null);
    }

    /**
     * Stores what the projection keeps of an object. If the projection fails, the object exists in the store all the
     * same, and reading it throws.
     *
     * @throws CodecException if it has no name
     */
    static StoredObject of(
            JsonObject json,
            Projection projection,
            Function<String, CompressedText> storage,
            Function<JsonObject, @Nullable Object> summarizer) {
        if (Json.text(json, "metadata", "name").isEmpty()) {
            throw new CodecException("metadata.name", "is required");
        }
        try {
            String kept = projection.of(json).toString();
            return new StoredObject(
                    json, storage.apply(kept), null, summarizer.apply(json), projection.findConfidential(json, kept));
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            String problem = e instanceof CodecException ? e.getMessage() : "the projection has failed: " + e;
            return new StoredObject(json, storage.apply(references(json)), String.valueOf(problem), null, Set.of());
        }
    }

    /**
     * Stores which version of an object exists, without its content.
     *
     * @throws CodecException if it has no name
     */
    static StoredObject withoutContent(JsonObject json) {
        if (Json.text(json, "metadata", "name").isEmpty()) {
            throw new CodecException("metadata.name", "is required");
        }
        return new StoredObject(json, NO_CONTENT, null, null, Set.of()).withoutContent();
    }

    /** The same version without its content. */
    StoredObject withoutContent() {
        return new StoredObject(this);
    }

    private StoredObject(StoredObject whole) {
        this.key = new ResourceKey(whole.key.namespace().intern(), whole.key.name());
        this.uid = whole.uid;
        this.resourceVersion = whole.resourceVersion;
        this.owners = List.copyOf(whole.owners);
        this.formerOwners = whole.formerOwners;
        this.deleting = whole.deleting;
        this.spec = whole.spec;
        this.substance = whole.substance;
        this.managed = whole.managed;
        this.summary = whole.summary;
        this.text = NO_CONTENT;
        this.problem = null;
        this.confidential = Set.of();
    }

    /** Tells whether the content was kept: see {@link Retention}. If not, it cannot be read. */
    public boolean hasContent() {
        return text != NO_CONTENT;
    }

    private static String references(JsonObject json) {
        JsonObject metadata = only(Json.object(json, "metadata"), "labels", "annotations", "ownerReferences");
        JsonObject kept = only(json, "spec");
        if (!metadata.isEmpty()) {
            kept.add("metadata", metadata);
        }
        return kept.isEmpty() ? "" : kept.toString();
    }

    private static JsonObject only(JsonObject json, String... fields) {
        var kept = new JsonObject();
        Stream.of(fields).filter(json::has).forEach(field -> kept.add(field, json.get(field)));
        return kept;
    }

    /** The stored content; if the projection failed, the parts of the object that can refer to others. */
    public JsonObject remains() {
        return text.size() == 0 ? new JsonObject() : LargeSpecs.parseObject(text.text());
    }

    public ResourceKey key() {
        return key;
    }

    public String uid() {
        return uid;
    }

    public String resourceVersion() {
        return resourceVersion;
    }

    /** The UIDs of the owners. In place of the object's own UID stands its {@linkplain CleanupHold#format hold}. */
    public List<String> owners() {
        return owners;
    }

    /** If the object has lost its owner references, the resources whose child it was. */
    public List<ChildRecord> formerOwners() {
        return formerOwners;
    }

    /** Tells whether the object is being deleted, and still exists because of its finalizers or its grace period. */
    public boolean deleting() {
        return deleting;
    }

    /** Tells whether it equals another version in everything except the status. */
    public boolean sameButForStatus(StoredObject other) {
        return substance == other.substance;
    }

    /** A fingerprint of all that an apply is compared with: the object without its status, and the managers of those fields. */
    public long fingerprint() {
        return substance + managed;
    }

    /** The {@link #fingerprint} that an object has in a store that keeps no managed fields but the applied ones. */
    public static long fingerprintOf(JsonObject json) {
        return Fingerprint.withoutStatus(json) + hashManagedFields(json, true);
    }

    private static long hashManagedFields(JsonObject json, boolean onlyApplied) {
        long sum = 0;
        for (JsonObject entry : Json.objects(json, "metadata", "managedFields")) {
            if (!Json.text(entry, "subresource").equals("status")
                    && (!onlyApplied || Json.text(entry, "operation").equals("Apply"))) {
                sum += Fingerprint.of(entry);
                if (Json.at(entry, "fieldsV1", "f:status") != null) { // the kind has no status subresource
                    sum += Fingerprint.of(Json.object(json, "status"));
                }
            }
        }
        return sum;
    }

    /** Tells whether the projection has kept the same of both. */
    public boolean hasSameContent(StoredObject other) {
        return hasContent() && !broken() && !other.broken() && text().equals(other.text());
    }

    /** See {@link Projection#findConfidential}. */
    public Set<String> confidential() {
        return confidential;
    }

    /** See {@link Store#summarizeWith}; null if there is none. */
    public @Nullable Object summary() {
        return summary;
    }

    /** A fingerprint of the UID and of everything beside the metadata and the status. */
    public long specFingerprint() {
        return spec + Fingerprint.of(new JsonPrimitive(uid));
    }

    /** The length of the JSON before its compression, in bytes. */
    public int length() {
        return text.length();
    }

    /** An estimate of the memory that the result of {@link #json()} takes, in bytes. */
    public int treeSize() {
        return text.treeSize();
    }

    /** The size of the stored text, in bytes. */
    public int size() {
        return text.size();
    }

    /** Tells whether the projection failed on it. */
    public boolean broken() {
        return problem != null;
    }

    /**
     * The stored content as a new tree.
     *
     * @throws CodecException if the projection failed on it
     */
    public JsonObject json() {
        return LargeSpecs.parseObject(text());
    }

    /**
     * The stored content as text.
     *
     * @throws CodecException if the projection failed on it
     */
    public String text() {
        if (problem != null) {
            throw new CodecException("", problem);
        }
        return text.text();
    }

    /** Offers an immutable value that was decoded from this object to later readers, until the next garbage collection. */
    public void share(Object type, Object value) {
        decoded = new WeakReference<>(new Decoded(type, value));
    }

    /** The value of this type that an earlier reader has {@linkplain #share shared}; null if there is none. */
    public @Nullable Object shared(Object type) {
        var reference = decoded;
        Decoded last = reference == null ? null : reference.get();
        return last != null && last.type().equals(type) ? last.value() : null;
    }

    /**
     * Tells whether this is the same version of the same object. A changed CRD adds or removes fields without a new version.
     */
    boolean sameVersion(StoredObject other) {
        return uid.equals(other.uid) && resourceVersion.equals(other.resourceVersion) && sameButForStatus(other);
    }

    /** As {@link #sameVersion(StoredObject)}, for an object that has just arrived. */
    public boolean sameVersion(JsonObject json) {
        return resourceVersion.equals(Json.resourceVersion(json))
                && uid.equals(Json.uid(json))
                && substance == Fingerprint.withoutStatus(json);
    }

    @Override
    public String toString() {
        return key + "@" + resourceVersion;
    }
}
