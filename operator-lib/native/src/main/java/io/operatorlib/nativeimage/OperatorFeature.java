package io.operatorlib.nativeimage;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.stream.Stream;
import org.graalvm.nativeimage.AnnotationAccess;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeProxyCreation;
import org.graalvm.nativeimage.hosted.RuntimeReflection;
import org.graalvm.nativeimage.hosted.RuntimeResourceAccess;

/**
 * The GraalVM feature that registers an operator's classes for reflection, and includes its resources. This jar's
 * {@code native-image.properties} turns it on.
 *
 * @hidden
 */
@InternalApi
public final class OperatorFeature implements Feature {
    /** The methods that the library looks for in a model: in that of a kind, and in that of a condition. */
    private static final Set<String> MODEL_GETTERS = Set.of("getSpec", "getStatus", "getType");

    @Override
    public String getDescription() {
        return "registers the classes and resources of an operator";
    }

    @Override
    public void beforeAnalysis(BeforeAnalysisAccess access) {
        ClassLoader loader = access.getApplicationClassLoader();
        var own = new OperatorJars(access.getApplicationClassPath());
        var types = new CodecTypes(own, loader, type -> register(type, own, access));
        access.registerSubtypeReachabilityHandler((_, type) -> types.addReachable(type), Object.class);
        access.registerReachabilityHandler(during -> addAllKinds(during, own, types), findModelLookup());
        own.listResources().forEach(name -> RuntimeResourceAccess.addResource(loader.getUnnamedModule(), name));
        LogbackMetadata.register(access, own);
    }

    /** The method that loads a model by its name, and so needs models that are not reachable. Few programs call it. */
    private static Method findModelLookup() {
        try {
            return BuiltInKinds.class.getMethod("findModel", KindRef.class);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("operator-lib and operator-lib-native must have the same version", e);
        }
    }

    private static void addAllKinds(FeatureAccess access, OperatorJars jars, CodecTypes types) {
        jars.listModels().stream()
                .<Class<?>>map(access::findClassByName)
                .filter(model -> model != null && KubernetesObject.class.isAssignableFrom(model))
                .forEach(types::addReachable);
    }

    private static void register(Class<?> type, OperatorJars own, BeforeAnalysisAccess access) {
        RuntimeReflection.register(type);
        var constructors = Stream.of(type.getDeclaredConstructors())
                .filter(constructor -> type.isRecord() || constructor.getParameterCount() == 0)
                .toList();
        if (type.isEnum()) {
            registerMembers(type);
            // such as Jackson's @JsonValue
            findGetters(type)
                    .filter(method -> AnnotationAccess.getAnnotationTypes(method).length > 0)
                    .forEach(RuntimeReflection::register);
        } else if (CodecTypes.isModel(type)) {
            registerModel(type);
        } else if (!type.isArray() && !type.getName().startsWith("java.")) {
            registerMembers(type);
        }
        if (!Modifier.isAbstract(type.getModifiers())) {
            constructors.forEach(RuntimeReflection::register);
            if (constructors.isEmpty() && !type.isEnum() && !type.getName().startsWith("java.")) {
                access.registerAsUnsafeAllocated(type); // as Gson creates it
            }
        }
        if (type.isAnnotation()) {
            findGetters(type).forEach(RuntimeReflection::register);
        } else if (type.isInterface() && !type.isSealed() && own.contains(type)) {
            // the schema of an Immutables value takes its defaults from a proxy
            RuntimeProxyCreation.register(type);
            RuntimeReflection.register(type.getMethods());
        }
    }

    /** Makes the fields accessible. Methods are only listed, because one that can be called stays in the program. */
    private static void registerMembers(Class<?> type) {
        RuntimeReflection.register(type.getDeclaredFields());
        RuntimeReflection.registerAllFields(type);
        RuntimeReflection.registerAllDeclaredFields(type);
        RuntimeReflection.registerAllDeclaredConstructors(type);
        RuntimeReflection.registerAllMethods(type);
        RuntimeReflection.registerAllDeclaredMethods(type);
        if (type.isRecord()) {
            RuntimeReflection.registerAllRecordComponents(type);
            Stream.of(type.getRecordComponents())
                    .forEach(component -> RuntimeReflection.register(component.getAccessor()));
        }
        if (type.isSealed()) {
            RuntimeReflection.registerAllPermittedSubclasses(type);
        }
    }

    /** A program has hundreds of models, each with a constant and three methods for every field. */
    private static void registerModel(Class<?> type) {
        Stream.of(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers())
                        || field.getName().equals("openapiRequiredFields"))
                .forEach(RuntimeReflection::register);
        findGetters(type)
                .filter(method -> MODEL_GETTERS.contains(method.getName()))
                .forEach(RuntimeReflection::registerAsQueried);
    }

    private static Stream<Method> findGetters(Class<?> type) {
        return Stream.of(type.getDeclaredMethods()).filter(method -> method.getParameterCount() == 0);
    }
}
