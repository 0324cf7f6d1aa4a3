package io.operatorlib.internal.engine.concealment;

import com.google.common.base.Suppliers;
import com.google.common.collect.Interner;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.json.Fingerprint;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.secrets.MarkedMessage;
import io.operatorlib.internal.secrets.SecretValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The values of the Secrets that the reconciles and polls of one resource have seen. Thread-safe.
 *
 * <p><b>Flow.</b> Each part of the engine that hands a Secret to the author's code, or gets one from it, adds the Secret here. Each part
 * that publishes a text about the resource passes it through {@link #conceal} first.
 *
 * <p><b>Guarantees.</b> A value stays concealed after the reconcile or poll that has seen it, and after its Secret has changed. So a
 * message does not change with the work that happened to run last. Values of other resources are not concealed, so nobody can test a
 * guess by writing it into a spec. Each version of a Secret is parsed at most once, and one from a cache only when a message or a newer
 * version arrives.
 *
 * <p><b>Limits.</b> See {@link SecretValues} for what counts as a value. A value stays visible within the name of the resource, of its
 * namespace, or of an object that it owns or plans, because those names are public.
 *
 * <p>Memory follows the Secrets that exist. A <em>round</em> is one reconcile, or one call of a function that reads Secrets by their
 * names. A version is <em>former</em> once the last rounds have not seen it. Former versions share a fixed room, the newest first, and
 * one that does not fit keeps only its short texts, such as the passwords in a file.
 */
public final class SeenSecrets {
    /** Enough for what the cluster has and what the plan wants, in each form in which it is seen, and for the former values. */
    private static final int MOST_VERSIONS = 8;

    /** For a resource whose Secrets keep getting new names. Those that it has not seen for the longest time are dropped. */
    private static final int MOST_SECRETS = 2_000;

    /** A round may end before it sees a Secret, and a poll may outlast a reconcile. */
    private static final int RECENT_ROUNDS = 2;

    /** In characters. Enough for some dozens of passwords, or several private keys. */
    private static final int ROOM_OF_FORMER = 16 << 10;

    /** The length of a short text. A version takes about as much memory without any text. */
    private static final int SHORT = 256;

    /** The reader of all Secrets that no other reader is named for. */
    private static final Object RECONCILES = SeenSecrets.class;

    private final ResourceKey resource;
    private final Interner<SecretValues> shared;

    /** The versions of each Secret, the one that was seen last first. */
    private final SequencedMap<ResourceKey, List<Version>> secrets =
            new LinkedHashMap<>(2, 0.75f, /* accessOrder= */ true);

    /** The number of the present round of each reader. It stays empty for a resource without Secrets. */
    private final Map<Object, Integer> rounds = new HashMap<>(2);

    private volatile List<String> ownedNames = List.of();
    private volatile List<String> plannedNames = List.of();

    private static final class Version {
        final long fingerprint;
        Supplier<SecretValues> parser;
        boolean shortened;
        Object reader = RECONCILES;
        int round;

        Version(long fingerprint, Supplier<SecretValues> parser) {
            this.fingerprint = fingerprint;
            this.parser = parser;
        }

        /** After the first call, the parser no longer holds the Secret. */
        SecretValues parse() {
            return parser.get();
        }

        void shorten() {
            if (!shortened) {
                parser = Suppliers.ofInstance(parse().keepUpTo(SHORT));
                shortened = true;
            }
        }
    }

    /** @param shared keeps one copy of a Secret that many resources see */
    public SeenSecrets(ResourceKey resource, Interner<SecretValues> shared) {
        this.resource = resource;
        this.shared = shared;
    }

    public static boolean isSecret(KindRef kind) {
        return kind.group().isEmpty() && kind.kind().equals("Secret");
    }

    /** The values in what the cache of a selector keeps of an object; none if that is no Secret. */
    public static SecretValues findValues(WatchSelector selector, StoredObject object) {
        return isSecret(selector.kind()) && selector.seenAs() == JsonObject.class
                ? SecretValues.of(object.remains())
                : new SecretValues(object.confidential());
    }

    /** Adds a whole object from a cache, if it is a Secret. */
    public void add(KindRef kind, StoredObject object) {
        if (isSecret(kind) && object.hasContent() && !object.broken()) {
            add(RECONCILES, object.key(), object.fingerprint(), () -> SecretValues.of(object.json()));
        }
    }

    /** Adds what the cache of a selector keeps of an object, if that is a Secret. */
    public void add(WatchSelector selector, StoredObject object) {
        if (selector.seenAs() == JsonObject.class) {
            add(selector.kind(), object);
        } else if (!object.confidential().isEmpty()) {
            Set<String> kept = object.confidential();
            add(RECONCILES, object.key(), object.fingerprint() + kept.hashCode(), () -> new SecretValues(kept));
        }
    }

    /**
     * Adds an object that was read or is to be written, or a patch for it, if it is a Secret. A new version is parsed at once, because the
     * caller may change the object, and no cache shares its memory.
     */
    public void add(KindRef kind, ResourceKey key, JsonObject object) {
        add(RECONCILES, kind, key, object);
    }

    /** Adds an object that a reader with {@linkplain #beginRound rounds of its own} has read, if it is a Secret. */
    public void add(Object reader, KindRef kind, ResourceKey key, JsonObject object) {
        if (isSecret(kind)) {
            long fingerprint = Fingerprint.of(Json.object(object, "data"))
                    + 31 * Fingerprint.of(Json.object(object, "stringData"));
            var _ = add(reader, key, fingerprint, () -> SecretValues.of(object)).get();
        }
    }

    /** Adds a value that is used as a password, whatever its key. */
    public void addPassword(String password) {
        long fingerprint = Fingerprint.of(new JsonPrimitive(password));
        add(
                RECONCILES,
                new ResourceKey("", Long.toString(fingerprint)),
                fingerprint,
                () -> SecretValues.ofPassword(password));
    }

    private synchronized Supplier<SecretValues> add(
            Object reader, ResourceKey key, long fingerprint, Supplier<SecretValues> parser) {
        List<Version> versions = secrets.computeIfAbsent(key, _ -> new ArrayList<>(1));
        Version seen = null;
        for (int i = 0; seen == null && i < versions.size(); i++) {
            if (versions.get(i).fingerprint == fingerprint) {
                seen = versions.remove(i);
            }
        }
        if (seen == null || seen.shortened) {
            versions.forEach(Version::parse); // so that they keep no object alive that the cache has dropped
            seen = new Version(fingerprint, Suppliers.memoize(() -> shared.intern(parser.get())));
        }
        seen.reader = reader;
        seen.round = rounds.getOrDefault(reader, 0);
        versions.addFirst(seen);
        if (versions.size() > MOST_VERSIONS) {
            versions.remove(MOST_VERSIONS);
        }
        if (secrets.size() > MOST_SECRETS) {
            secrets.pollFirstEntry();
        }
        return seen.parser;
    }

    /** Begins the round of a reconcile. */
    public void beginReconcile() {
        beginRound(RECONCILES);
    }

    /** Begins a round of a reader. What it has read stays whole until its later rounds have done without, however many reconciles run meanwhile. */
    public synchronized void beginRound(Object reader) {
        if (secrets.isEmpty()) {
            return;
        }
        rounds.merge(reader, 1, Integer::sum);
        long room = ROOM_OF_FORMER;
        for (var all = secrets.sequencedValues().reversed().iterator(); all.hasNext(); ) {
            List<Version> versions = all.next();
            room = fitFormer(versions, room);
            if (versions.isEmpty()) {
                all.remove();
            }
        }
    }

    /** Shortens or drops the former versions that do not fit into a room, and returns what is left of it. */
    private long fitFormer(List<Version> versions, long room) {
        long left = room;
        for (var all = versions.iterator(); all.hasNext(); ) {
            Version version = all.next();
            if (rounds.getOrDefault(version.reader, 0) - version.round <= RECENT_ROUNDS) {
                continue;
            }
            if (SHORT + version.parse().size() > left) {
                version.shorten();
            }
            long size = version.parse().size();
            if (size == 0 || SHORT + size > left) {
                all.remove();
            } else {
                left -= SHORT + size;
            }
        }
        return left;
    }

    /** Takes the names of the resource's children. */
    public void spareOwned(List<String> names) {
        ownedNames = names;
    }

    /** Takes the names of the objects in the resource's plan. They are only listed for a resource that has seen a Secret. */
    public void sparePlanned(Supplier<List<String>> names) {
        if (hasSecrets()) {
            plannedNames = names.get();
        }
    }

    private synchronized boolean hasSecrets() {
        return !secrets.isEmpty();
    }

    /** The message with {@code ***} in place of each value. */
    public synchronized String conceal(String message) {
        if (secrets.isEmpty() || message.isEmpty()) {
            return message;
        }
        var marked = new MarkedMessage(message);
        for (List<Version> versions : secrets.values()) {
            for (Version version : versions) {
                version.parse().markIn(marked);
            }
        }
        if (marked.hasMarks()) {
            marked.spare(resource.name());
            marked.spare(resource.namespace());
            secrets.keySet().forEach(secret -> marked.spare(secret.name()));
            ownedNames.forEach(marked::spare);
            plannedNames.forEach(marked::spare);
        }
        return marked.mask();
    }
}
