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
import io.operatorlib.internal.secrets.SecretValues;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * <p><b>Limits.</b> See {@link SecretValues} for what counts as a value. A value that equals the name or the namespace of the resource is
 * public already, and stays.
 */
public final class SeenSecrets {
    /** Enough for what the cluster has and what the plan wants, in each form in which it is seen, and for the former values. */
    private static final int MOST_VERSIONS = 8;

    /** For a resource whose Secrets keep getting new names. Those that it has not seen for the longest time are dropped. */
    private static final int MOST_SECRETS = 2_000;

    private final ResourceKey resource;
    private final Interner<SecretValues> shared;

    /** The versions of each Secret, the one that was seen last first. */
    private final Map<ResourceKey, List<Version>> secrets = new LinkedHashMap<>(2, 0.75f, /* accessOrder= */ true);

    private record Version(long fingerprint, Supplier<SecretValues> parser) {
        /** After the first call, the parser no longer holds the Secret. */
        SecretValues parse() {
            return parser.get();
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
            add(object.key(), object.fingerprint(), () -> SecretValues.of(object.json()));
        }
    }

    /** Adds what the cache of a selector keeps of an object, if that is a Secret. */
    public void add(WatchSelector selector, StoredObject object) {
        if (selector.seenAs() == JsonObject.class) {
            add(selector.kind(), object);
        } else if (!object.confidential().isEmpty()) {
            Set<String> kept = object.confidential();
            add(object.key(), object.fingerprint() + kept.hashCode(), () -> new SecretValues(kept));
        }
    }

    /**
     * Adds an object that was read or is to be written, or a patch for it, if it is a Secret. A new version is parsed at once, because the
     * caller may change the object, and no cache shares its memory.
     */
    public void add(KindRef kind, ResourceKey key, JsonObject object) {
        if (isSecret(kind)) {
            long fingerprint = Fingerprint.of(Json.object(object, "data"))
                    + 31 * Fingerprint.of(Json.object(object, "stringData"));
            add(key, fingerprint, () -> SecretValues.of(object)).parse();
        }
    }

    /** Adds a value that is used as a password, whatever its key. */
    public void addPassword(String password) {
        long fingerprint = Fingerprint.of(new JsonPrimitive(password));
        add(new ResourceKey("", Long.toString(fingerprint)), fingerprint, () -> SecretValues.ofPassword(password));
    }

    private synchronized Version add(ResourceKey key, long fingerprint, Supplier<SecretValues> parser) {
        List<Version> versions = secrets.computeIfAbsent(key, _ -> new ArrayList<>(1));
        Version seen = null;
        for (int i = 0; seen == null && i < versions.size(); i++) {
            if (versions.get(i).fingerprint() == fingerprint) {
                seen = versions.remove(i);
            }
        }
        if (seen == null) {
            versions.forEach(Version::parse); // so that they keep no object alive that the cache has dropped
            seen = new Version(fingerprint, Suppliers.memoize(() -> shared.intern(parser.get())));
        }
        versions.add(0, seen);
        if (versions.size() > MOST_VERSIONS) {
            versions.remove(MOST_VERSIONS);
        }
        if (secrets.size() > MOST_SECRETS) {
            secrets.remove(secrets.keySet().iterator().next());
        }
        return seen;
    }

    /** The message with {@code ***} in place of each value. */
    public synchronized String conceal(String message) {
        if (secrets.isEmpty() || message.isEmpty()) {
            return message;
        }
        var found = new BitSet();
        for (List<Version> versions : secrets.values()) {
            for (Version version : versions) {
                for (String text : version.parse().texts()) {
                    if (!text.equals(resource.name()) && !text.equals(resource.namespace())) {
                        SecretValues.mark(text, message, found);
                    }
                }
            }
        }
        return SecretValues.mask(message, found);
    }
}
