package io.operatorlib.internal.declarations;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.kube.Texts;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The resource in which an external system runs, as {@code ExternalSystem.hostedBy} declares it. It decides when the system can be called.
 *
 * <p>A host is <em>gone</em> if neither it, nor a pod or a claim with its label, exists. Nothing else proves that its objects cannot return.
 *
 * @param system the name of the system
 * @param name gives the name of the host, which is in the resource's namespace
 */
public record Host<S, T>(String system, Kind<?, ?> kind, Function<Resource<S, T>, String> name, InstanceLabel label)
        implements PollInput<S, T> {
    /** A part of the message of a deletion that waits for claims. The test kit finds such a deletion by it. */
    public static final String KEEPS_DATA = " is gone, but may return with the data of ";

    /** Declares the watches of the host, its pods and its claims. */
    ImmutableDeclarations<S, T> addWatches(ImmutableDeclarations<S, T> controller) {
        var watching = label.addWatches(controller, resource -> locate(resource).name(), "hostedBy(...)");
        if (controller.watches().stream().anyMatch(watch -> watch.selection().equals(Selection.of(kind)))) {
            throw new IllegalArgumentException("hostedBy(...) references " + kind.kind()
                    + ", and the controller does so already: remove that call. seen.watched still has the host");
        }
        return watching.withWatches(Declarations.plus(
                watching.watches(), new Watch.ByReference<>(Selection.of(kind), resource -> Set.of(locate(resource)))));
    }

    /** A deleted resource follows the host that has its objects, whatever its spec names by now. */
    public ResourceKey locate(Resource<S, T> resource) {
        Meta meta = resource.meta();
        String former = meta.deleting() ? meta.annotations().get(Remembered.annotation(keyOfRecord())) : null;
        return new ResourceKey(meta.namespace(), former == null ? name.apply(resource) : former);
    }

    /** The key under which a resource remembers the name of the host that may have its objects. It has a form that all releases hide from the reconciler. */
    public String keyOfRecord() {
        return Remembered.hashed("child.host", system);
    }

    /**
     * {@inheritDoc}
     *
     * <ol>
     *   <li>A deleted resource without its host waits until that is gone.
     *   <li>A resource that names another host than before waits, because its objects would stay in the former one.
     *   <li>The host must exist.
     *   <li>The host needs a pod that serves.
     *   <li>If such pods mount claims, one of those needs the label, or the data would later seem to be gone.
     * </ol>
     */
    @Override
    public Optional<String> findAwaited(Observed<S, T> seen) {
        String named = name.apply(seen.resource());
        String host = "the " + kind.kind() + " " + named;
        String former = seen.remembered(keyOfRecord()).orElse(named);
        if (seen.deleting() && seen.watched(kind).isEmpty()) {
            return describeRemains(seen, "the " + kind.kind() + " " + former);
        }
        if (!former.equals(named)) {
            return Optional.of("this resource names the " + kind.kind() + " " + former
                    + " again, which has its objects. To leave them there and move to " + named
                    + ", remove the annotation " + Remembered.annotation(keyOfRecord()));
        }
        if (seen.watched(kind).isEmpty()) {
            return Optional.of(host + " exists");
        }
        String selector = label.key() + "=" + InstanceLabel.toValue(named);
        List<V1Pod> serving =
                seen.watched(V1Pod.class).stream().filter(InstanceLabel::serves).toList();
        if (serving.isEmpty()) {
            return Optional.of(host + " has a ready pod with the label " + selector);
        }
        List<String> mounted = serving.stream()
                .flatMap(pod -> InstanceLabel.listClaims(pod).stream())
                .toList();
        return mounted.isEmpty() || !Collections.disjoint(mounted, listNames(seen, V1PersistentVolumeClaim.class))
                ? Optional.empty()
                : Optional.of(
                        "the claims of " + host + " have the label " + selector + ": " + Texts.abbreviate(mounted));
    }

    private static Optional<String> describeRemains(Observed<?, ?> seen, String host) {
        List<String> pods = listNames(seen, V1Pod.class);
        if (!pods.isEmpty()) {
            return Optional.of("the pods of " + host + " are gone, or it exists again: " + Texts.abbreviate(pods));
        }
        List<String> claims = listNames(seen, V1PersistentVolumeClaim.class);
        return claims.isEmpty()
                ? Optional.empty()
                : Optional.of("this resource's objects cannot return: " + host + KEEPS_DATA + "the claims "
                        + Texts.abbreviate(claims)
                        + ". Delete those claims, or create it again to have the objects deleted there");
    }

    private static List<String> listNames(Observed<?, ?> seen, Class<? extends KubernetesObject> type) {
        return seen.watched(type).stream()
                .map(object -> Objects.toString(object.getMetadata().getName()))
                .toList();
    }

    /** Tells whether a deleted resource has no objects any more, because its host is gone. */
    public boolean isGone(Observed<S, T> seen) {
        return seen.watched(kind).isEmpty() && findAwaited(seen).isEmpty();
    }

    /** A listing from before a change of this value does not count, because a server may forget objects when it restarts. */
    @Override
    public Object fingerprint(Observed<S, T> seen) {
        List<String> host = seen.watched(kind).stream()
                .map(found ->
                        found.getMetadata().getUid() + " " + found.getMetadata().getGeneration())
                .toList();
        return List.of(findAwaited(seen), host, InstanceLabel.fingerprintPods(seen.watched(V1Pod.class).stream()));
    }
}
