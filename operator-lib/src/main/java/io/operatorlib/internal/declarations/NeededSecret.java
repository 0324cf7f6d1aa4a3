package io.operatorlib.internal.declarations;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Observed;
import io.operatorlib.Selection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** What the cache keeps of a Secret that a cleanup or an external system needs. */
public record NeededSecret(
        String name, String version, boolean deleting, List<String> finalizers, Map<String, String> values) {
    public static final Selection<V1Secret, NeededSecret> SELECTION =
            Selection.of(V1Secret.class).transform(NeededSecret.class, NeededSecret::of);

    private static NeededSecret of(V1Secret secret) {
        V1ObjectMeta meta = Objects.requireNonNull(secret.getMetadata());
        var values = new TreeMap<String, String>();
        Objects.requireNonNullElse(secret.getData(), Map.<String, byte[]>of())
                .forEach((key, bytes) -> values.put(key, new String(bytes, StandardCharsets.UTF_8)));
        return new NeededSecret(
                Objects.requireNonNull(meta.getName()),
                Objects.requireNonNull(meta.getResourceVersion()),
                meta.getDeletionTimestamp() != null,
                Objects.requireNonNullElse(meta.getFinalizers(), List.of()),
                values);
    }

    public static Optional<NeededSecret> find(Observed<?, ?> seen, String name) {
        return seen.watched(NeededSecret.class).stream()
                .filter(secret -> secret.name.equals(name))
                .findFirst();
    }

    /** A value from a file may have a byte order mark, and a line break at its end. */
    public Optional<String> read(String key) {
        return Optional.ofNullable(values.get(key)).map(text -> text.replaceAll("^\\uFEFF|\\r?\\n\\z", ""));
    }

    @Override
    public String toString() {
        return "Secret " + name;
    }
}
