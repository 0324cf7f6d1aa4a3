package io.operatorlib.fabric8;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Resource;
import io.operatorlib.UntypedKind;
import io.operatorlib.fabric8.internal.Fabric8Serializer;
import io.operatorlib.fabric8.internal.Kinds;
import io.operatorlib.fabric8.internal.Models;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import java.util.List;
import java.util.function.Function;

/**
 * Lets an operator use the model classes of fabric8 7 or 8, and classes that were written for fabric8, without changing them.
 *
 * <pre>{@code
 * static final Kind<ShopSpec, ShopStatus> SHOP = Fabric8.kind(Shop.class);
 *
 * Controller.of(SHOP).owns(V1Deployment.class).reconcile(seen -> {
 *     Deployment server = desiredServer(Fabric8.model(seen.resource(), Shop.class));
 *     return Plan.of(new ShopStatus()).apply(Fabric8.child(seen, server));
 * });
 * }</pre>
 *
 * <p>A controller names Kubernetes' built-in kinds by client-java's classes, as above. Each conversion returns a copy.
 */
public final class Fabric8 {
    private Fabric8() {}

    /**
     * The kind of a custom resource class, with the names and the scope that fabric8 derives from the class. fabric8's serializer
     * reads and writes its spec and its status, so accessors and all of Jackson's annotations count.
     *
     * @throws IllegalArgumentException if the class lacks {@code @Group} or {@code @Version}
     */
    public static <S, T> Kind<S, T> kind(Class<? extends CustomResource<S, T>> type) {
        return Kinds.declare(type, Models.findSerializer(type));
    }

    /**
     * As {@link #kind(Class)}, for classes that need a customized {@code ObjectMapper}. The serialization applies to the classes
     * of the resource, the spec and the status in the whole process.
     */
    public static <S, T> Kind<S, T> kind(
            Class<? extends CustomResource<S, T>> type, KubernetesSerialization serialization) {
        return Kinds.declare(type, new Fabric8Serializer(serialization));
    }

    /**
     * The kind of a model that does not extend {@code CustomResource}, such as OpenShift's Route, for {@code owns},
     * {@code references} and {@code watches}.
     *
     * @throws IllegalArgumentException if it is a built-in kind, or if the class lacks {@code @Group} or {@code @Version}
     */
    public static UntypedKind untypedKind(Class<? extends HasMetadata> type) {
        UntypedKind kind = Kinds.describe(type);
        BuiltInKinds.findModel(KindRef.of(kind)).ifPresent(model -> {
            throw new IllegalArgumentException(
                    kind.kind() + " is a built-in kind: name it by client-java's " + model.getSimpleName() + ".class");
        });
        return kind;
    }

    /**
     * A model as a child of the observed resource, for {@link io.operatorlib.Plan#apply(KubernetesObject)} or
     * {@link io.operatorlib.Rollout#of}. The child gets an owner reference to the resource, unless the model has one.
     *
     * @throws IllegalArgumentException as {@link #object}
     */
    public static KubernetesObject child(Observed<?, ?> seen, HasMetadata model) {
        JsonObject json = Models.toJson(model);
        json.remove("status"); // the constructor of a custom resource may have set one
        JsonObject meta = Json.object(json, "metadata");
        JsonArray owners = meta.get("ownerReferences") instanceof JsonArray given ? given : new JsonArray();
        if (owners.asList().stream()
                .noneMatch(owner -> Json.text(owner, "uid").equals(seen.meta().uid()))) {
            owners.add(Codec.SHARED.encode(seen.ownerReference()));
            meta.add("ownerReferences", owners);
        }
        return Models.toObject(json);
    }

    /**
     * A model as it is, for any step of a plan: to apply an object without an owner, or to patch or delete an observed one.
     *
     * @return client-java's model of a built-in kind, such as a {@code V1Secret}; otherwise a {@code DynamicKubernetesObject}
     * @throws IllegalArgumentException if the model has no name, or sets a field that client-java's model would lose
     */
    public static KubernetesObject object(HasMetadata model) {
        return Models.toObject(Models.toJson(model));
    }

    /**
     * An object as fabric8's model, for example in the predicate of a watch.
     *
     * @throws IllegalArgumentException if the class is the model of another kind
     */
    public static <M extends HasMetadata> M model(KubernetesObject object, Class<M> type) {
        JsonObject json = ObjectCodec.encode(Codec.SHARED, object);
        ObjectCodec.kindOf(object).ifPresent(kind -> {
            if (HasMetadata.getVersion(type) != null
                    && !HasMetadata.getKind(type).equals(kind.kind())) {
                throw new IllegalArgumentException(type.getName() + " is not the model of a " + kind.title());
            }
            json.addProperty("apiVersion", kind.apiVersion());
            json.addProperty("kind", kind.kind());
        });
        return Models.toModel(json, type);
    }

    /** The reconciled resource as an instance of its class, with the metadata of {@link io.operatorlib.Meta}. */
    public static <S, T, M extends CustomResource<S, T>> M model(Resource<S, T> resource, Class<M> type) {
        return Models.toModel(Models.toJson(resource), type);
    }

    /** The objects of {@link Observed#owned(Class)} as fabric8's models. */
    public static <M extends HasMetadata> List<M> owned(Observed<?, ?> seen, Class<M> type) {
        return findModels(type, builtIn -> seen.owned(builtIn), kind -> seen.owned(kind));
    }

    /** The objects of {@link Observed#watched(Class)} as fabric8's models. */
    public static <M extends HasMetadata> List<M> watched(Observed<?, ?> seen, Class<M> type) {
        return findModels(type, builtIn -> seen.watched(builtIn), kind -> seen.watched(kind));
    }

    /** An observation finds the objects of a custom kind by its names, whether or not the controller has declared it with types. */
    private static <M extends HasMetadata> List<M> findModels(
            Class<M> type, Function<Class<?>, List<?>> byClass, Function<UntypedKind, List<?>> byKind) {
        UntypedKind kind = Kinds.describe(type);
        var builtIn = BuiltInKinds.findModel(KindRef.of(kind));
        List<?> objects = builtIn.isPresent() ? byClass.apply(builtIn.get()) : byKind.apply(kind);
        return objects.stream()
                .map(object -> model((KubernetesObject) object, type))
                .toList();
    }
}
