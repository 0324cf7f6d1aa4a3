package io.operatorlib.admission;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Kind;
import io.operatorlib.ObjectKind;
import io.operatorlib.Selection;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.internal.webhook.ImmutableWebhookSettings;
import io.operatorlib.internal.webhook.SelectedObjects;
import io.operatorlib.internal.webhook.WebhookSettings;
import io.operatorlib.internal.webhook.WebhookSettings.Lookup;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sets defaults in the specs of one custom kind, and validates them, before the API server stores them. An immutable
 * value: each method returns a new one.
 *
 * <pre>{@code
 * operator.webhookServer(ConversionServer.behindService("site-operator"))
 *         .admission(AdmissionWebhook.of(SITE)
 *                 .validates(request -> Verdict.allow()
 *                         .denyIf(request.spec().replicas() % 2 == 0, "spec.replicas", "must be odd")))
 * }</pre>
 *
 * <p>The functions are called when an object is created, and when its spec changes. Deletions need {@link #validatesDeletion}, and
 * changes of metadata {@link #watchesMetadata}. Changes of the status reach no function.
 * The functions must be pure: every replica calls them, from several threads, and for dry runs too.
 *
 * <p>For pods and other built-in kinds, begin with {@link #of(Selection)}.
 *
 * @param <S> the type of the spec; for a built-in kind, the class of the whole object
 */
public final class AdmissionWebhook<S> {
    private final ImmutableWebhookSettings<S> settings;

    private AdmissionWebhook(ImmutableWebhookSettings<S> settings) {
        this.settings = settings;
    }

    /**
     * A webhook for a custom kind, to which you add its functions. The API server converts objects of other versions to
     * this one.
     *
     * @throws IllegalArgumentException if the kind is built in, or has no spec
     */
    public static <S> AdmissionWebhook<S> of(Kind<S, ?> kind) {
        boolean builtIn = !kind.group().contains(".")
                || BuiltInKinds.known(KindRef.of(kind)).isPresent();
        if (builtIn || (kind.spec() instanceof Class<?> type && KubernetesObject.class.isAssignableFrom(type))) {
            throw new IllegalArgumentException("AdmissionWebhook.of(Kind) is for custom resources with a spec, not for "
                    + kind + ". For a built-in kind, pass Selection.of(its class).withLabel(...)");
        }
        return new AdmissionWebhook<>(ImmutableWebhookSettings.of(kind));
    }

    /**
     * A webhook for those objects of a built-in kind that have certain labels. In its requests, {@link AdmissionRequest#spec} is the
     * whole object.
     *
     * <pre>{@code
     * AdmissionWebhook.of(Selection.of(V1Pod.class).withLabel("example.com/agent"))
     *         .edits(request -> addSidecar(request.spec()))
     * }</pre>
     *
     * <p>The operator's own namespace and {@code kube-system} are left out, so that their pods start while the operator is down. The
     * function of {@link #validates} is called for a new object, and when a selecting label or anything outside of the metadata and the
     * status changes. An update that takes the object out of the selection reaches no function.
     *
     * @throws IllegalArgumentException if the selection has no label, selects by a field, or is not of a built-in kind's class
     */
    public static <O extends KubernetesObject> AdmissionWebhook<O> of(Selection<O, O> selection) {
        return new AdmissionWebhook<>(ImmutableWebhookSettings.of(SelectedObjects.requireKind(selection))
                .withSelector(selection.labels()));
    }

    /**
     * Sets the function that changes a new object of a built-in kind. It gets its own copy of the object, and returns the whole object as it
     * is to be stored. Fields that client-java does not know stay. The function is not called for updates.
     *
     * <pre>{@code
     * webhook.edits(request -> {
     *     V1PodSpec pod = request.spec().getSpec();
     *     if (!hasProxy(pod)) {
     *         pod.getInitContainers().add(0, proxy());
     *     }
     *     return request.spec();
     * })
     * }</pre>
     *
     * <p>The object may have your changes already: as a copy of an admitted one, or because the webhook is {@link #reinvoked}. So check first.
     *
     * <p>In the API server's messages, this function's webhook has a name that begins with {@code merge}, as in {@code merge.pods.sidecar-operator}.
     *
     * <p>An item of a list loses the fields that client-java lacks if you change its key, such as the name of a container or the path of a mount.
     * An item without a key, such as a toleration, loses them if you change both the item and the length of its list. An item that you replace
     * under the same key or in the same place inherits them.
     *
     * @throws IllegalStateException if there is such a function already, or the kind is a custom one
     */
    public AdmissionWebhook<S> edits(Function<AdmissionRequest<S>, S> function) {
        if (settings.selector().isEmpty()) {
            throw new IllegalStateException("edits(...) is for built-in kinds: use defaults(...) for " + kind());
        }
        requireFirst(settings.editor(), "edits");
        return new AdmissionWebhook<>(settings.withEditor(function));
    }

    /**
     * Has the API server call the function of {@link #edits} once more if something else changes the object after it, for example if another
     * webhook adds a container. This is Kubernetes' reinvocation policy {@code IfNeeded}.
     *
     * @throws IllegalStateException if {@link #edits} has not been called
     */
    public AdmissionWebhook<S> reinvoked() {
        if (settings.editor().isEmpty()) {
            throw new IllegalStateException(
                    "reinvoked() is for the function of edits(...): call that first for " + kind());
        }
        return new AdmissionWebhook<>(settings.withReinvoked(true));
    }

    /**
     * Sets the function that returns the spec with its defaults. It runs before the API server checks the schema, so
     * values may be out of range. Fields that it fills in must be optional in the type of the spec.
     *
     * @throws IllegalStateException if there is such a function already, or the kind is built in
     */
    public AdmissionWebhook<S> defaults(Function<AdmissionRequest<S>, S> function) {
        requireCustomKind("defaults");
        requireFirst(settings.defaulter(), "defaults");
        return new AdmissionWebhook<>(settings.withDefaulter(function));
    }

    /**
     * Sets the function that allows or denies a spec, which has its defaults and fits the schema.
     *
     * @throws IllegalStateException if there is such a function already
     */
    public AdmissionWebhook<S> validates(Function<AdmissionRequest<S>, Verdict> function) {
        requireFirst(settings.validator(), "validates");
        return new AdmissionWebhook<>(settings.withValidator(function));
    }

    /**
     * Sets the function that returns labels to put on the object; its other labels stay. Its request has the spec with the {@link #defaults}.
     *
     * @throws IllegalStateException if there is such a function already, or the kind is built in
     */
    public AdmissionWebhook<S> labels(Function<AdmissionRequest<S>, Map<String, String>> function) {
        requireCustomKind("labels");
        requireFirst(settings.labeler(), "labels");
        return new AdmissionWebhook<>(settings.withLabeler(function));
    }

    /**
     * Sets the function that allows or denies the deletion of an object. Its request has the stored object. A denial also holds up the
     * garbage collector and the deletion of the namespace, and so does an operator that is down, unless the webhook {@linkplain #failOpen
     * fails open}.
     *
     * @throws IllegalStateException if there is such a function already
     */
    public AdmissionWebhook<S> validatesDeletion(Function<AdmissionRequest<S>, Verdict> function) {
        requireFirst(settings.deletionValidator(), "validatesDeletion");
        return new AdmissionWebhook<>(settings.withDeletionValidator(function));
    }

    /**
     * Also calls the functions when only a label or an annotation with one of these keys is added, changed or removed.
     *
     * @throws IllegalArgumentException if a string cannot be such a key
     */
    public AdmissionWebhook<S> watchesMetadata(String... keys) {
        Stream.of(keys).forEach(key -> Names.requireQualified("a label or an annotation", key));
        return new AdmissionWebhook<>(
                settings.withMetadataKeys(Stream.concat(settings.metadataKeys().stream(), Stream.of(keys))
                        .distinct()
                        .toList()));
    }

    /**
     * Reads objects of a built-in kind from the API server when another function calls {@link AdmissionRequest#lookedUp}.
     * If a read fails, the request is rejected. The generated roles get the permission.
     *
     * @param names a pure function that names at most 20 objects, in the request's namespace or without one. It can use earlier lookups
     * @throws IllegalArgumentException if the kind is looked up already, or needs a namespace that the webhook's kind does not have
     */
    public <O extends KubernetesObject> AdmissionWebhook<S> looksUp(
            Class<O> type, Function<AdmissionRequest<S>, Set<String>> names) {
        return add(new Lookup<>(Selection.of(type), names));
    }

    /** As {@link #looksUp(Class, Function)}, for any other kind. */
    public <O extends KubernetesObject> AdmissionWebhook<S> looksUp(
            ObjectKind<O> type, Function<AdmissionRequest<S>, Set<String>> names) {
        return add(new Lookup<>(Selection.of(type), names));
    }

    private AdmissionWebhook<S> add(Lookup<S, ?> lookup) {
        KindRef type = KindRef.of(lookup.selection());
        if (type.namespaced() && !kind().namespaced()) {
            throw new IllegalArgumentException(kind().kind() + " has no namespace in which to look up objects");
        }
        if (settings.lookups().stream()
                .anyMatch(known -> KindRef.of(known.selection()).equals(type))) {
            throw new IllegalArgumentException(type + " is looked up twice: return all names from one function");
        }
        var all = new ArrayList<>(settings.lookups());
        all.add(lookup);
        return new AdmissionWebhook<>(settings.withLookups(all));
    }

    private void requireCustomKind(String method) {
        if (!settings.selector().isEmpty()) {
            throw new IllegalStateException(method + "(...) is for custom kinds: use edits(...) for " + kind());
        }
    }

    private void requireFirst(Optional<?> function, String method) {
        if (function.isPresent()) {
            throw new IllegalStateException(
                    method + "(...) was called twice for " + kind() + ": combine the two functions");
        }
    }

    /**
     * Lets the API server store specs unchecked and without defaults while it cannot reach the webhook. By default it
     * refuses them.
     */
    public AdmissionWebhook<S> failOpen() {
        return new AdmissionWebhook<>(settings.withFailsOpen(true));
    }

    /**
     * States that the schema alone validates the field that {@code kubectl scale} and autoscalers set. They write to the scale subresource, which
     * reaches no function. Without this call, an operator does not start if it {@link #validates} a kind whose CRD has that subresource.
     */
    public AdmissionWebhook<S> exceptScale() {
        return new AdmissionWebhook<>(settings.withExceptsScale(true));
    }

    /** The kind whose objects are admitted. */
    public Kind<S, ?> kind() {
        return settings.kind();
    }

    WebhookSettings<S> settings() {
        return settings;
    }
}
