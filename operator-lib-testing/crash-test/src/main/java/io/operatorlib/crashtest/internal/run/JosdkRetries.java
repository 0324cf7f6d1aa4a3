package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.scenario.JvmLaunch;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells whether a Java Operator SDK in this JVM is retrying failed reconciles. Without a logging backend, nothing else shows
 * that. Thread-safe.
 *
 * <p><b>Limits.</b> It reads private fields, and finds the operator only in what stops it, such as {@code operator::stop}.
 * If that fails, the answer is unknown.
 */
final class JosdkRetries {
    private static final String OPERATOR = "io.javaoperatorsdk.operator.Operator";

    /** Enough for a lambda that holds a wrapper of the operator. */
    private static final int MAX_DEPTH = 3;

    private static final List<String> PATH_TO_RESOURCES =
            List.of("controllerManager", "controllers", "eventProcessor", "resourceStateManager", "states");

    private volatile List<Object> operators = List.of();

    /** The same launch, whose latest start is observed. */
    JvmLaunch observe(JvmLaunch launch) {
        return new JvmLaunch(
                context -> {
                    AutoCloseable stop = launch.start().call(context);
                    operators = Stream.ofNullable(stop)
                            .flatMap(root -> findOperators(root, MAX_DEPTH))
                            .toList();
                    return stop;
                },
                launch.warnings());
    }

    /** Whether the last reconcile of every resource has thrown; empty if that is unknown. */
    Optional<Boolean> allFail() {
        Stream<Object> found = operators.stream();
        for (String name : PATH_TO_RESOURCES) {
            found = found.flatMap(object -> read(object, name::equals))
                    .flatMap(value -> value instanceof Map<?, ?> map ? map.values().stream() : Stream.of(value));
        }
        return found.map(resource -> read(resource, "retry"::equals).findAny().isPresent())
                .reduce(Boolean::logicalAnd);
    }

    private static Stream<Object> findOperators(Object root, int depth) {
        if (root.getClass().getName().equals(OPERATOR)) {
            return Stream.of(root);
        }
        return depth == 0 ? Stream.empty() : read(root, _ -> true).flatMap(value -> findOperators(value, depth - 1));
    }

    private static Stream<Object> read(Object object, Predicate<String> names) {
        var values = new ArrayList<Object>();
        try {
            for (Field field : object.getClass().getDeclaredFields()) {
                if (names.test(field.getName())
                        && !Modifier.isStatic(field.getModifiers())
                        && field.trySetAccessible()) {
                    Optional.ofNullable(field.get(object)).ifPresent(values::add);
                }
            }
        } catch (IllegalAccessException | LinkageError _) {
            return Stream.empty();
        }
        return values.stream();
    }
}
