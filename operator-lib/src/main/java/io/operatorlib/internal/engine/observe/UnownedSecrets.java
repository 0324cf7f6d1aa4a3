package io.operatorlib.internal.engine.observe;

import com.google.common.hash.Hashing;
import io.operatorlib.Observed;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The Secrets of {@code generate} steps that the caches do not show as children: retained ones, and those that users have
 * supplied. The resource remembers them, and its observation has them among the owned objects.
 *
 * <p><b>Guarantees.</b> An entry has the UID of its Secret. So a user who may edit the resource, but may not read Secrets, cannot
 * make the reconciler see another one by its name. For a Secret with a value that a user has chosen, the entry has only a digest of the UID,
 * because that UID is the salt of the value's hashes.
 */
public final class UnownedSecrets {
    private static final Pattern ENTRY = Pattern.compile("([a-z0-9-]++)/([a-z0-9][a-z0-9.-]*+)=(\\S++)");

    /** 128 bits of SHA-256. */
    private static final int DIGITS = 32;

    private final List<WatchSelector> selectors;
    private final Caches caches;
    private final KubeClient client;
    private final KeyIndex index = new KeyIndex();

    UnownedSecrets(Declarations<?, ?> controller, Caches caches, KubeClient client) {
        this.selectors = selectors(controller);
        this.caches = caches;
        this.client = client;
    }

    public static boolean isSecret(KindRef kind) {
        return SeenSecrets.isSecret(kind);
    }

    /** The selections of Secrets that a controller owns. */
    public static List<WatchSelector> selectors(Declarations<?, ?> controller) {
        return controller.owned().stream()
                .map(WatchSelector::of)
                .filter(selector -> isSecret(selector.kind()))
                .toList();
    }

    /** The key under which a resource remembers the entries. */
    public static String memoryOf(ResourceKey resource) {
        return Remembered.keyOf("secrets", resource);
    }

    /** What an entry has in place of a UID that must not be public. */
    public static String digest(String uid) {
        return Hashing.sha256()
                .hashString(uid, StandardCharsets.UTF_8)
                .toString()
                .substring(0, DIGITS);
    }

    /** Tells whether an entry stands for the Secret with this UID. */
    public static boolean isOf(@Nullable String entry, String uid) {
        return uid.equals(entry) || digest(uid).equals(entry);
    }

    /** The UID of each Secret in a remembered value, or its digest. */
    public static Map<ResourceKey, String> parse(String value) {
        var uids = new TreeMap<ResourceKey, String>();
        ENTRY.matcher(value)
                .results()
                .forEach(entry -> uids.put(new ResourceKey(entry.group(1), entry.group(2)), entry.group(3)));
        return uids;
    }

    /** The value to remember. */
    public static String format(Map<ResourceKey, String> uids) {
        return uids.entrySet().stream()
                .map(entry -> entry.getKey().namespace() + "/" + entry.getKey().name() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
    }

    /**
     * Adds the remembered Secrets to the children of one selection.
     *
     * @param seen the observation of the resource alone
     */
    List<StoredObject> addTo(List<StoredObject> children, Caches.KindCache cache, Observed<?, ?> seen) {
        ResourceKey resource = seen.meta().key();
        Map<ResourceKey, String> uids =
                parse(seen.remembered(memoryOf(resource)).orElse(""));
        index.put(resource, uids.keySet()); // before the caches are read, so that no event is missed
        var all = new TreeMap<ResourceKey, StoredObject>();
        uids.forEach((key, uid) -> cache.get(key)
                .flatMap(cache::withContent)
                .or(() -> readUnselected(cache, key))
                .filter(secret -> isOf(uid, secret.uid()))
                .ifPresent(secret -> all.put(key, secret)));
        children.forEach(child -> all.put(child.key(), child));
        return List.copyOf(all.values());
    }

    /** A user's Secret lacks the operator's labels. It is shown with the first selection. */
    private Optional<StoredObject> readUnselected(Caches.KindCache cache, ResourceKey key) {
        WatchSelector first = selectors.get(0);
        if (!cache.selector().equals(first)
                || !cache.covers(key)
                || (first.labels().isEmpty() && first.fields().isEmpty())
                || selectors.stream().anyMatch(any -> caches.of(any).get(key).isPresent())) {
            return Optional.empty();
        }
        return client.find(first.kind(), key).map(cache.informers().get(0).store()::withContent);
    }

    /** The resources that observe an object without owning it. */
    public List<ResourceKey> observers(KindRef kind, ResourceKey object) {
        return isSecret(kind) ? index.sources(object) : List.of();
    }

    void forget(ResourceKey resource) {
        index.put(resource, Set.of());
    }
}
