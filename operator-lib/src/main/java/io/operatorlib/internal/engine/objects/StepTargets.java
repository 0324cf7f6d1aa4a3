package io.operatorlib.internal.engine.objects;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Meta;
import io.operatorlib.ModelKind;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which object a step concerns, and of which kind that is. */
public final class StepTargets implements StepName.Kinds {
    private final Declarations<?, ?> controller;
    private final Caches caches;
    private final Map<Class<?>, KindRef> declared = new HashMap<>();

    StepTargets(Declarations<?, ?> controller, Caches caches) {
        this.controller = controller;
        this.caches = caches;
        controller
                .selections()
                .forEach(selection -> selection
                        .kind()
                        .filter(ModelKind.class::isInstance)
                        .ifPresent(kind -> declared.put(selection.type(), KindRef.of(kind))));
    }

    /** All objects that these single steps name. */
    public Stream<ObjectRef> namedBy(List<Step> steps, Meta resource) {
        return steps.stream()
                .flatMap(step -> object(step)
                        .flatMap(object -> kind(object).map(kind -> new ObjectRef(kind, key(object, kind, resource))))
                        .or(() -> observed(step).flatMap(this::target))
                        .stream());
    }

    /** The objects that these single steps build or keep. */
    public Stream<ObjectRef> wantedBy(List<Step> steps, Meta resource) {
        return namedBy(steps.stream().filter(step -> object(step).isPresent()).toList(), resource);
    }

    /** The objects without an owner reference that these steps build or keep. */
    public Set<ObjectRef> findOwnerless(List<Step> steps, Meta resource) {
        var ownerless = new ArrayList<Step>();
        for (Step step : steps) {
            object(step)
                    .map(KubernetesObject::getMetadata)
                    .filter(meta -> meta.getOwnerReferences() == null
                            || meta.getOwnerReferences().isEmpty())
                    .ifPresent(_ -> ownerless.add(step));
        }
        return ownerless.isEmpty() ? Set.of() : namedBy(ownerless, resource).collect(Collectors.toSet());
    }

    /** The object that a step applies. */
    public static Optional<KubernetesObject> applied(Step step) {
        return step instanceof Step.Apply || step instanceof Step.ApplyWorkload ? object(step) : Optional.empty();
    }

    public static ResourceKey key(KubernetesObject object, KindRef kind, Meta resource) {
        V1ObjectMeta meta = object.getMetadata();
        String namespace = Objects.requireNonNullElse(meta.getNamespace(), "");
        String implied = namespace.isEmpty() ? resource.namespace() : namespace;
        return new ResourceKey(kind.namespaced() ? implied : "", Objects.requireNonNull(meta.getName()));
    }

    /** The object that a step builds or keeps. */
    public static Optional<KubernetesObject> object(Step step) {
        return step instanceof Step.OnBuilt built ? Optional.of(built.object()) : Optional.empty();
    }

    /** The object that a step patches or deletes. */
    public static Optional<Step.Target> observed(Step step) {
        return step instanceof Step.OnObserved change ? Optional.of(change.target()) : Optional.empty();
    }

    @Override
    public String nameKind(KubernetesObject built) {
        return kind(built).map(KindRef::kind).orElse(built.getClass().getSimpleName());
    }

    @Override
    public String nameKind(Step.Target observed) {
        return kind(observed).map(KindRef::kind).orElse("object");
    }

    /** The kind of the object that a step concerns. */
    public Optional<KindRef> kindOf(Step step) {
        return switch (step) {
            case Step.OnBuilt built -> kind(built.object());
            case Step.OnObserved change -> kind(change.target());
            case Step.Action _,
                    Step.DryRun _,
                    Step.Prune _,
                    Step.Remember _,
                    Step.ApplyExternal _,
                    Step.PruneExternal _,
                    Step.Expanded _,
                    Step.Wait _,
                    Step.Report _,
                    Step.Compound _,
                    Step.Together _,
                    Step.Independent _ -> Optional.empty();
        };
    }

    public Optional<KindRef> kind(KubernetesObject object) {
        KindRef kind = declared.get(object.getClass());
        return kind == null ? ObjectCodec.kindOf(object) : Optional.of(kind);
    }

    /**
     * The kind of an observed object. Where several kinds have the same class, the object is looked up in their caches;
     * empty if it is there no more.
     */
    private Optional<KindRef> kind(Step.Target target) {
        return Optional.ofNullable(declared.get(target.type()))
                .or(() -> BuiltInKinds.find(target.type()))
                .or(() -> controller
                        .selections()
                        .filter(selection -> selection.type() == (Class<?>) target.type())
                        .map(KindRef::of)
                        .filter(kind -> caches.holding(kind).stream()
                                .flatMap(cache -> cache.get(target.key()).stream())
                                .anyMatch(object -> object.uid().equals(target.uid())))
                        .findFirst())
                .or(() -> Optional.of(KindRef.of(controller.kind()))
                        .filter(own -> caches.of(own)
                                .get(target.key())
                                .filter(resource -> resource.uid().equals(target.uid()))
                                .isPresent()));
    }

    public Optional<ObjectRef> target(Step.Target target) {
        return kind(target).map(kind -> new ObjectRef(kind, target.key()));
    }
}
