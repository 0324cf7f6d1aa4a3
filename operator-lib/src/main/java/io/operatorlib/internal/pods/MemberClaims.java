package io.operatorlib.internal.pods;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ListMultimap;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The claims of a StatefulSet by the ordinals of their members, and the mark on those of a member that has left. */
record MemberClaims(ListMultimap<Integer, V1PersistentVolumeClaim> byOrdinal) {
    /** The annotation. It and its values are stored, so they must be the same in every release. */
    static final String MARK = "operatorlib.io/former-member";

    /** A drain of the member has succeeded, and further ones may follow. The claim still counts as current. */
    static final String DRAINING = "draining";

    /** The library has seen the member leave. */
    static final String LEFT = "true";

    /** The claim is not known to have been a member's. A user may have made it, so it is never deleted. */
    static final String FOUND = "unknown";

    private static final Pattern ORDINAL = Pattern.compile("0|[1-9][0-9]{0,8}");

    /** A StatefulSet names a claim after its template, itself and the ordinal. */
    static MemberClaims of(V1StatefulSet set, List<V1PersistentVolumeClaim> claims) {
        var found = ImmutableListMultimap.<Integer, V1PersistentVolumeClaim>builder()
                .orderKeysBy(Comparator.naturalOrder());
        for (String prefix : listPrefixes(set)) {
            claims.forEach(claim -> findOrdinal(prefix, claim).ifPresent(ordinal -> found.put(ordinal, claim)));
        }
        return new MemberClaims(found.build());
    }

    /** For each template, the names of its claims without the hyphen and the ordinal. */
    static List<String> listPrefixes(V1StatefulSet set) {
        return Optional.ofNullable(set.getSpec())
                .map(V1StatefulSetSpec::getVolumeClaimTemplates)
                .orElse(List.of())
                .stream()
                .map(template -> name(template) + "-" + name(set))
                .toList();
    }

    /** The number that follows a prefix and a hyphen in the name of a pod or a claim. */
    static Optional<Integer> findOrdinal(String prefix, KubernetesObject object) {
        return Optional.of(name(object))
                .filter(name -> name.startsWith(prefix + "-"))
                .map(name -> name.substring(prefix.length() + 1))
                .filter(ORDINAL.asMatchPredicate())
                .map(Integer::valueOf);
    }

    static String name(KubernetesObject object) {
        return Objects.toString(object.getMetadata().getName());
    }

    static Optional<String> readAnnotation(KubernetesObject object, String key) {
        return Optional.ofNullable(object.getMetadata().getAnnotations()).map(annotations -> annotations.get(key));
    }

    /** Tells whether a claim is marked, and is not being deleted. */
    static boolean isKept(V1PersistentVolumeClaim claim) {
        return readAnnotation(claim, MARK).isPresent() && !isDraining(claim) && !isDeleting(claim);
    }

    static boolean isDraining(V1PersistentVolumeClaim claim) {
        return readAnnotation(claim, MARK).equals(Optional.of(DRAINING));
    }

    static boolean hasLeft(V1PersistentVolumeClaim claim) {
        return readAnnotation(claim, MARK).equals(Optional.of(LEFT));
    }

    static boolean isDeleting(KubernetesObject object) {
        return object.getMetadata().getDeletionTimestamp() != null;
    }

    /** Tells whether a claim may hold data that the application needs. */
    static boolean isCurrent(V1PersistentVolumeClaim claim) {
        return !isKept(claim) && !isDeleting(claim);
    }

    /** The merge patch that sets the mark, or removes it for null. */
    static Map<String, ?> toPatch(@Nullable String value) {
        var annotation = new HashMap<String, @Nullable String>();
        annotation.put(MARK, value);
        return Map.of("metadata", Map.of("annotations", annotation));
    }

    boolean has(int ordinal, Predicate<V1PersistentVolumeClaim> test) {
        return byOrdinal.get(ordinal).stream().anyMatch(test);
    }

    /** In the order of the ordinals. */
    List<V1PersistentVolumeClaim> find(IntPredicate ordinals, Predicate<V1PersistentVolumeClaim> test) {
        return byOrdinal.entries().stream()
                .filter(entry -> ordinals.test(entry.getKey()) && test.test(entry.getValue()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The least size that gives a pod to each current claim below a limit. */
    int sizeForCurrent(int limit) {
        return byOrdinal.keySet().stream()
                .filter(ordinal -> ordinal < limit && has(ordinal, MemberClaims::isCurrent))
                .mapToInt(ordinal -> ordinal + 1)
                .max()
                .orElse(0);
    }
}
