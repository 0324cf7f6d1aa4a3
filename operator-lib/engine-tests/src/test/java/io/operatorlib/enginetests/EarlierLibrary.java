package io.operatorlib.enginetests;

import io.operatorlib.Operator;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/** For the operators that tests of upgrades also run on the jars of an earlier release. It uses no other class of the tests. */
public final class EarlierLibrary {
    private EarlierLibrary() {}

    /** An operator with the latest rules of the library on the class path. Up to release 0.6.0, an operator had to select them. */
    public static Operator createOperator(String name) {
        Operator operator = Operator.named(name);
        for (Method method : Operator.class.getMethods()) {
            if (method.getName().equals("defaults")) {
                Object[] rules = method.getParameterTypes()[0].getEnumConstants();
                try {
                    return (Operator) method.invoke(operator, rules[rules.length - 1]);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("cannot select the rules of the earlier release", e);
                }
            }
        }
        return operator;
    }

    /** Tells whether a class of the library on the class path has a public method. */
    public static boolean hasMethod(Class<?> type, String name) {
        return Stream.of(type.getMethods()).anyMatch(method -> method.getName().equals(name));
    }
}
